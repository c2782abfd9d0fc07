/**
 * Tells a live picture who has ended a node, and why: see {@link Endings}. Nothing here changes a run
 * or its trace.
 */
package dev.understudy.cluster.internal.live;
