package dev.understudy.benchmarks.crdt;

/**
 * The cost of replaying a trace once, in processor time, which other load hardly influences.
 *
 * @param localMillis the time for editing a text
 * @param remoteMillis the time for merging the same edits into another replica, each from separate
 *     bytes
 * @param savedBytes the size of the text with its history
 */
public record TextCost(double localMillis, double remoteMillis, int savedBytes) {}
