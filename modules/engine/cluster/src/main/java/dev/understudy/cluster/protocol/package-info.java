/**
 * What the author of a protocol may need besides {@code Node}.
 *
 * <ul>
 *   <li>{@link NodeAccess} lets a helper class send, save and set timers for its node.
 *   <li>{@link RequestFilter} rejects the requests that a key-value store cannot execute, and a
 *       {@link ReplicatedStore} executes the others in the order of a log.
 *   <li>{@link StoredValues} converts a user's values to the texts of a store, and back.
 *   <li>An {@link Elector} says whom it takes for the leader.
 *   <li>{@link NodeDownException} is the failure of a call into a node that does not run.
 *   <li>{@link ImmutableRecord} and {@link PersistentCollection} mark values that need no copy when
 *       they are sent or saved.
 *   <li>{@link DesignWeakness} says what a scenario lets go wrong on purpose.
 * </ul>
 */
package dev.understudy.cluster.protocol;
