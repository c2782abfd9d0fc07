/** {@link dev.understudy.replication.lesson.LogReplica} under chaos. */
package dev.understudy.zoo.replication.chaos;
