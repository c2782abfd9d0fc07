/**
 * Start here: {@link Crdt}, {@link GCounter}, {@link OrSet}, {@link DotContext}, {@link MergingNode},
 * {@link CrdtNode}.
 *
 * <p><b>Problem.</b> Replicas that accept writes without asking each other end up with different
 * values. Keeping only the last write loses changes, and keeping all versions leaves the conflict
 * to the application.
 *
 * <p><b>Idea.</b> Use data types of which any two versions can be merged: conflict-free replicated
 * data types (CRDTs). For example, a {@code GCounter} has one count for each replica. A merge takes
 * the maximum of each count, and the value is their sum. The price is that the application must
 * express its data in such types.
 *
 * <p><b>Promises.</b>
 *
 * <ul>
 *   <li>D1 Replicas that have seen the same changes have the same value, in whatever order the
 *       changes arrived, and however often.
 *   <li>D2 Merging is commutative, associative and idempotent, and never loses a change.
 *   <li>D3 In an {@link OrSet} a removal affects only the additions that its replica has seen.
 *   <li>D4 A counter is the sum of all changes, each counted once.
 *   <li>D5 What was removed does not return. {@link TombstoneNode} keeps tombstones for that, until
 *       every replica is known to have seen the removal.
 *   <li>D6 Deltas lead to the same value as whole values.
 * </ul>
 *
 * <p><b>Handles.</b> {@link SharedCounter}, {@link SharedSet}, {@link SharedRegister}, {@link
 * SharedMap} and {@link SharedValue} give a program the value of a member in its own process.
 *
 * <ul>
 *   <li>Any thread may use a handle, and none of its methods waits. A change completes when it is on
 *       the member's disk. While the member is down, calls fail. One that a crash interrupts may have
 *       taken effect, so a repeated increment may count twice.
 *   <li>A listener hears durable values in order, through restarts. Several changes may come as one. It
 *       runs on the context of the verticle that has added it, and ends with it. Without a verticle it
 *       runs on the member's event loop, and must not block. So does the condition of {@code when},
 *       whose future waits through restarts, and fails if the cluster closes.
 *   <li>Sets, registers and maps store a value as JSON, of at most a million characters. A field that an
 *       old value lacks gets its default. A value with an unknown field, or of another type, fails the
 *       calls that read or replace it, and {@code when}. Listeners hear nothing until it is gone, and a
 *       warning says so. The member still stores it and passes it on.
 *   <li>A map keeps each removed key, without its value. At about 60,000 small entries it reaches 16 MiB,
 *       and its node warns. Between processes, lost changes of such a value are no longer repaired.
 *   <li>If a merge of your own is not idempotent or not commutative on the values at hand, a simulation
 *       logs one warning that shows them. Nothing checks that it is associative.
 * </ul>
 *
 * <p><b>Repair.</b> A change goes to all peers as a delta. To repair lost deltas, each node also sends
 * its whole value to one peer every 100 ms. If the value has 2,000 parts or more and that peer has shown
 * that it has the same, the node sends it only every one to three seconds. From 40,000 parts the interval
 * grows with the value for any peer, up to three seconds. An element of a set has about seven parts, and
 * a text has one more for each 64 characters.
 *
 * <p><b>Source.</b> Shapiro et al., "A comprehensive study of Convergent and Commutative Replicated
 * Data Types" (2011); Bieniusa et al., "An Optimized Conflict-free Replicated Set" (2012); Almeida
 * et al., "Delta State Replicated Data Types" (2018).
 *
 * <p><b>Left out.</b> Limits such as "never below zero", which need coordination, for each change
 * or in advance (escrow). Removing a replica: one that is gone permanently keeps a {@code
 * TombstoneNode} from dropping tombstones. A text that several people edit is the next lesson, {@code
 * text}.
 */
package dev.understudy.crdt;
