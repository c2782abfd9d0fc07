/**
 * The Vertx under the nodes. A {@link ClusterWorld} deploys and crashes nodes, carries their
 * messages, and gives them clocks and disks. {@link SimulatedWorld} does so in virtual time.
 * {@link LocalWorld} does so in real time, also for one process among several, and the other
 * classes named {@code Local…} are its parts.
 */
package dev.understudy.cluster.internal.world;
