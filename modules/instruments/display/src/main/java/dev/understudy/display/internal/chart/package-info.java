/**
 * The parts that all charts share. A {@link Plot} draws the heading, the legend and the axes, and
 * a {@link Scale} maps values to pixels.
 */
package dev.understudy.display.internal.chart;
