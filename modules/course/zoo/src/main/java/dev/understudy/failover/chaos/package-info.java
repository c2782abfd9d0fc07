/** Automatic failover under chaos. */
package dev.understudy.failover.chaos;
