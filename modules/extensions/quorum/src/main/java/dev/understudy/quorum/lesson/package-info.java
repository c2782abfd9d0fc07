/**
 * Start here: {@link QuorumNode}. Reads and writes at quorums that overlap, in one class: every node
 * holds every key, and a client always asks the same node. {@code Keeper} adds the rest.
 */
package dev.understudy.quorum.lesson;
