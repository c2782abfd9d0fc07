/**
 * The effect of each fence on each fault, measured: {@link
 * dev.understudy.failover.fences.FenceTable} counts how many failovers end with damaged data, and
 * how many end without service.
 */
package dev.understudy.failover.fences;
