/**
 * Start here: {@link LogReplica}. It is leader-follower replication of a log in one class: without
 * snapshots or membership changes, which {@code Replica} adds.
 */
package dev.understudy.replication.lesson;
