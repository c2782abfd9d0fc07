/**
 * Start here: {@link BullyNode}, {@link BullyMessage}, then {@link TermBullyNode},
 * {@link TermMessage}.
 *
 * <p><b>Problem.</b> Some work must be done by one node only, such as sending invoices. The nodes
 * have to agree on this coordinator, and on another one when it fails.
 *
 * <p><b>Idea.</b> The bully algorithm elects the node with the highest name that is alive. A node
 * asks all higher ones, and becomes coordinator if none answers within a timeout. A node that is
 * only slow or cut off then stays coordinator too. {@code TermBullyNode} therefore gives each
 * coordinator a number, its term, so that others can tell which of two is the later one.
 *
 * <p><b>Promises.</b>
 *
 * <ul>
 *   <li>E1 If nodes only crash and stay down, and every message arrives within the timeout, there
 *       are never two coordinators.
 *   <li>E2 When the faults end, all nodes soon follow one coordinator; without terms it is the
 *       highest node that is alive.
 *   <li>E3 If messages are lost or late, E1 breaks. With terms there may still be two coordinators,
 *       but never two in one term.
 * </ul>
 *
 * <p><b>Source.</b> Garcia-Molina, "Elections in a Distributed Computing System", 1982, with the
 * three messages in which textbooks present the algorithm.
 *
 * <p><b>Left out.</b> The original algorithm's step that halts the lower nodes before a takeover.
 * Election by a majority, which is the next lesson, {@code raft}.
 */
package dev.understudy.election;
