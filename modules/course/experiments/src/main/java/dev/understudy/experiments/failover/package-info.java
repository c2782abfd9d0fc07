/**
 * The effect of each fence on each fault, measured: {@link
 * dev.understudy.experiments.failover.FenceTable} counts how many failovers end with damaged data, and
 * how many end without service.
 */
package dev.understudy.experiments.failover;
