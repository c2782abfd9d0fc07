/**
 * Failover under trial: {@link dev.understudy.failover.drill.Deployment} starts everything that an
 * automatic failover needs, and {@link dev.understudy.failover.drill.FailoverRun} lets the leader's
 * machine fail and counts the damage.
 */
package dev.understudy.failover.drill;
