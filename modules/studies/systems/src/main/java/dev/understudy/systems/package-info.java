/**
 * Start here: {@link StuffedAnimals}, {@link RealSystem}, {@link Measurement}. Each real system in
 * miniature is one class that puts lessons together with the real system's default settings.
 *
 * <p>A measurement lets the primary fail over many seeds, in virtual time, and {@link Comparison} puts
 * the result next to the known figures of the real system. {@link RealSystem#with} changes a setting,
 * and {@link WeakSpots} lets the replicas fail.
 */
package dev.understudy.systems;
