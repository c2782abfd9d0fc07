/**
 * The content and the painters of a live picture. A {@link Story} follows the events of a cluster
 * in bounded memory. A {@link Moment} is one frame of it, which the painters draw.
 */
package dev.understudy.display.internal.live;
