/**
 * Writes and reads snapshots in blocks, for a store and for the front of a journal. Start with
 * {@link Snapshots}, which decides which files to keep and to load. {@link SnapshotFormat}
 * describes their content.
 */
package dev.understudy.storage.internal.snapshot;
