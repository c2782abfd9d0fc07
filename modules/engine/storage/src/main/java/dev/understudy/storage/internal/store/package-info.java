/**
 * The parts of a store that is open. {@link Commits} takes each commit from the journal to the
 * state. {@link StateWalk} reads that state for a snapshot while it keeps changing, and {@link
 * StoreHold} holds its files for a backup.
 */
package dev.understudy.storage.internal.store;
