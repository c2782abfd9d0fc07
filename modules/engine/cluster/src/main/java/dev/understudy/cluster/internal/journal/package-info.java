/**
 * The stable storage of one node. A {@link Journal} takes records at once, and makes them durable
 * when it is flushed. {@link WalJournal} keeps them in a write-ahead log on a real or simulated disk,
 * and {@link MemoryJournal} in memory. A journal does not know its node, which decides when to flush.
 */
package dev.understudy.cluster.internal.journal;
