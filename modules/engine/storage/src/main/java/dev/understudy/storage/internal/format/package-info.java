/**
 * The bytes and the file names of journals and snapshots. Start with {@link RecordHeader}. Stored
 * files depend on all of this, so a change here is a change of format.
 */
package dev.understudy.storage.internal.format;
