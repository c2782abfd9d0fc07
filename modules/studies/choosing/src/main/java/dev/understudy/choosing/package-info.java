/**
 * Start here: {@link Design}, {@link Rule}, {@link LossDrill}. They describe a cluster, name its
 * mistakes, and measure what it costs to lose a part of it.
 *
 * <p>For each {@link Incident}, {@code Installation} builds the design from the nodes of the lessons,
 * {@code Rehearsal} plays the incident, and {@code WorstCase} adds what follows from arithmetic.
 *
 * <p>{@link Review} puts the findings together, for {@code ./lab review}. {@link Example} has designs to
 * copy.
 */
package dev.understudy.choosing;
