/**
 * Start here: {@link ApiNode}, {@link LoadBalancer}, {@link Database}, {@link StatelessMessage}.
 * {@link StatelessStage} starts them together, with four clients.
 *
 * <p><b>Problem.</b> The crash of a server without state can go unnoticed, while the same crash of
 * the database ends the service. And a client that gets no answer cannot tell whether the request
 * was lost or the answer: if it gives up, the work may be left undone, and if it retries, the work
 * may be done twice.
 *
 * <p><b>Idea.</b> An API node keeps no state, so any other one can replace it: the load balancer
 * sends a request that was not answered to the next one. All state is in one database, which
 * nothing can replace. Each request carries the name of its client and a sequence number. The
 * database stores the last number and answer of each client together with its content, so a retry
 * is harmless.
 *
 * <p><b>Promises.</b> Each is broken by a twin in the module {@code zoo}.
 *
 * <ul>
 *   <li>X1 A command is applied once, however often it is sent.
 *   <li>X2 A client that repeats a command gets the first answer again.
 *   <li>X3 An acknowledged write survives every crash in which the database keeps its disk.
 *   <li>X4 If an API node does not answer, its request goes to another one. The client notices
 *       nothing but the delay.
 *   <li>X5 A silent API node is suspected, and gets no requests while another one answers.
 * </ul>
 *
 * <p>{@link Served} computes what clients experienced from a trace alone.
 *
 * <p><b>Source.</b> Birrell and Nelson, "Implementing Remote Procedure Calls", 1984, for sequence
 * numbers that make retries harmless; Ongaro, "Consensus: Bridging Theory and Practice", 2014,
 * §6.3.
 *
 * <p><b>Left out.</b> A second load balancer: the only one is a single point of failure too, but it
 * has no state and is easy to replace. Sessions that expire. A copy of the database, which is the
 * subject of the rest of the course.
 */
package dev.understudy.stateless;
