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
