/** Automatic failover under chaos. */
package dev.understudy.zoo.failover.chaos;
