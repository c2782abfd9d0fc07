/** The suites of the exercises on Raft. They judge {@code RaftNode} with the same tests. */
package dev.understudy.raft.suite;
