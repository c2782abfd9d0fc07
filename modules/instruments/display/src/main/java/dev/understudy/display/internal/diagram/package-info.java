/**
 * Draws a scene as a space-time diagram. Start with {@link DiagramPainter}: it lets the {@link
 * Composer} decide what fits, and calls one painter for each kind of shape. The trace viewer and
 * the picture of a cluster use the same signs.
 */
package dev.understudy.display.internal.diagram;
