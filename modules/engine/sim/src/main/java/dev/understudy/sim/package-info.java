/**
 * Start here: {@link World}, then {@link SimulatedNode} and {@link Network}. They run ordinary
 * Vert.x verticles in virtual time.
 *
 * <p><b>Problem.</b> A test that sleeps is slow, and it still fails at random, because real threads
 * and the real clock decide the order of events. The faults that take down real systems, such as a
 * pause at the wrong moment or a late message, hardly ever happen in such a test, and they cannot
 * be repeated.
 *
 * <p><b>Idea.</b> A {@code World} is a real {@code Vertx} whose event loops run on the calling
 * thread, one task at a time. The seed decides which loop runs next, and when no loop has work, the
 * clock jumps to the next timer. Ordinary verticles run unchanged, an hour takes milliseconds, and
 * a seed that fails once fails every time.
 *
 * <p><b>Promises.</b>
 *
 * <ol>
 *   <li>The same seed and the same calls give the same run, on every JDK (M1).
 *   <li>The code of a verticle runs only in tasks of its own node's event loop, and never inside a
 *       task of another node.
 *   <li>A crashed node runs no code. Other nodes get no answer from it, and no error either.
 *   <li>A paused node runs nothing until it is resumed; then it handles everything that was
 *       waiting. The seed decides whether its overdue timers run before, among or after the
 *       messages: see {@link WakeOrder}.
 *   <li>Code that needs what a world does not have gets an exception that says what to do
 *       instead.
 * </ol>
 *
 * <p><b>Good to know.</b>
 *
 * <ul>
 *   <li>A message that is under way while its receiver crashes and restarts is handled by the
 *       restarted node if that listens at the address when the message arrives. A published
 *       message, or one with several possible receivers, was addressed to the old incarnation and
 *       is lost.
 *   <li>After {@code deploy}, unlike after {@code run}, shared data (locks, maps, counters) belongs to the one
 *       {@code Vertx} and to no node. A crashed node never releases its locks, and the entries it wrote do not expire.
 *   <li>Deployment ids come from a counter that all worlds share, so leave them out when you
 *       compare two runs.
 *   <li>A listener on a future without a context (from {@code Promise.promise()}) runs in the task
 *       that completes the future. This is how Vert.x works; it means that another node's task can
 *       run the listener, even one of a crashed node. Do not share such a promise between nodes.
 *   <li>Vert.x lists the deployments of a crashed node until the world is closed, and {@code
 *       undeploy} of one never completes.
 * </ul>
 *
 * <p><b>Left out.</b> Sockets, files and worker verticles need the module {@code
 * understudy-sockets}. A world refuses {@code Future.timeout} on a future without a context, and a
 * virtual-thread verticle, unless another verticle deploys it: then it gets a real thread, and the
 * run fails as soon as that thread reaches into an event loop of the world.
 */
package dev.understudy.sim;
