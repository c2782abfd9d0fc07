/**
 * Rewrites the calls that no seed decides. {@link Rule} lists them, and {@link Agent} applies a {@link
 * Redirection} to each class.
 */
package dev.understudy.sockets.internal.agent;
