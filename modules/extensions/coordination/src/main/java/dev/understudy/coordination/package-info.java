/**
 * Start here: {@link Coordination}, {@link CoordinationNode}, {@link Session}.
 * The messages of a watch are in {@link WatchMessage}.
 *
 * <p><b>Problem.</b> Many programs need a leader, a lock, or a list of who is alive. Each of them
 * could run an election of its own, and most would get it wrong.
 *
 * <p><b>Idea.</b> A few nodes agree on a log, and all other programs are their clients. A client
 * has a session that it renews. Its ephemeral keys last as long as the session, so such a key shows
 * that its client has renewed recently. A key that only one client can create is a lock. A client
 * that wants to know of a change sets a watch.
 *
 * <p><b>Promises.</b> All but CO4 are broken by a twin in the module {@code zoo}.
 *
 * <ul>
 *   <li>CO1 at most one session holds a lock, by the clocks of all clients;
 *   <li>CO2 each holder's fencing token is higher than those of all earlier holders;
 *   <li>CO3 all clients that watch see every change, in the same order;
 *   <li>CO4 a key whose creation was acknowledged is not lost;
 *   <li>CO5 a lock whose holder has failed is passed on.
 * </ul>
 *
 * <p>Then read {@link Orchestrator}: workers watch servers, a leader watches workers, and an
 * election replaces that leader if it fails. For an application, {@link SingletonJob} runs a
 * verticle on one instance at a time, on a log that stays short.
 *
 * <p>A real ZooKeeper passes the suite of {@link Coordination} too: see
 * {@code ZooKeeperRealTimeTest}.
 *
 * <p><b>Source.</b> Burrows, "The Chubby lock service" (2006); Hunt and others, "ZooKeeper:
 * Wait-free coordination for Internet-scale systems" (2010).
 *
 * <p><b>Left out.</b> Discarding old changes, keys with sequence numbers as in ZooKeeper, and
 * renewals of sessions that bypass the log.
 */
package dev.understudy.coordination;
