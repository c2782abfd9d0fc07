/**
 * Start here: {@link WorldChaos}. It searches for faults under which unchanged Vert.x servers and
 * clients break a promise, in virtual time.
 *
 * <p>With this module on the class path a {@link dev.understudy.sim.World} has sockets; a test
 * needs no class of this package. The parts are below {@code internal}: {@code traffic}, {@code tcp},
 * {@code agent}, {@code process} and {@code search}. Each uses only earlier ones.
 *
 * <p><b>Idea.</b> Each node is a host whose kernel keeps working while its process is paused or
 * killed. The network decides the fate of each segment. A lost segment stalls its stream until a
 * retransmission gets through, so a partition delays a request and does not lose it. {@code
 * StreamChannel} presents a socket to Netty, and everything above it is the real Vert.x.
 *
 * <p>Vert.x reads the machine's clock for keep-alive, and draws random numbers for WebSockets.
 * {@code Agent} redirects such calls to {@link Ambient}, which answers for the running node.
 *
 * <p><b>Promises.</b>
 *
 * <ol>
 *   <li>Bytes arrive once and in order, or the connection breaks.
 *   <li>A killed process refuses connections, a lost machine is silent, and a partition stalls.
 *   <li>The same seed gives the same bytes at the same times. Under TLS that holds for the plain text.
 *   <li>Outside the tasks of a world, clocks and random numbers are those of the JDK, unless
 *       the test calls {@code shareClockAndRandom}.
 * </ol>
 *
 * <p><b>Left out.</b> UDP, domain sockets, half-close, TCP keep-alive, bandwidth, the accept backlog,
 * and writing files.
 */
package dev.understudy.sockets;
