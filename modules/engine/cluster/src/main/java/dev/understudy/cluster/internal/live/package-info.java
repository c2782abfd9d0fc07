/**
 * What a live picture learns besides the trace. It takes a {@link Glance} at each node through the
 * {@code ClusterLookout}, and the {@link Reporter} of a lesson adds what only that lesson knows.
 * {@link Endings} says who has ended a node, and why. Nothing here changes a run or its trace.
 */
package dev.understudy.cluster.internal.live;
