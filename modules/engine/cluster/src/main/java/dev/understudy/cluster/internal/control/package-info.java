/**
 * Does the work of {@code Cluster}, on any world. {@link Members} starts nodes and knows them by
 * name across restarts, {@link Faults} begins and ends faults, {@link Waits} lets time pass, and
 * {@link Inspector} reads nodes between their turns. Our other modules come in through {@link
 * EngineAccess}.
 */
package dev.understudy.cluster.internal.control;
