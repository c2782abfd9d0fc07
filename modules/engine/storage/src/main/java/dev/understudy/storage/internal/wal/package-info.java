/**
 * The segments of a {@code WriteAheadLog}. {@link JournalScan} reads them after a stop, and finds
 * where the intact records end. {@link JournalRules} has the rules that a broken twin may leave
 * out.
 */
package dev.understudy.storage.internal.wal;
