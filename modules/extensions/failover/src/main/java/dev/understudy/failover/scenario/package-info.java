/** The stories about failover for {@code ./lab sim}. */
package dev.understudy.failover.scenario;
