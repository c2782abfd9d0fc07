/**
 * The Vertx under the nodes. A {@link ClusterWorld} deploys and crashes nodes, carries their
 * messages, and gives them clocks and disks. {@link SimulatedWorld} does so in virtual time.
 * In real time, {@link LocalWorld} has all nodes, and {@link DistributedWorld} those of one process
 * among several. What these two share is in {@link RealTimeWorld} and its parts, the other classes
 * named {@code Local…}.
 */
package dev.understudy.cluster.internal.world;
