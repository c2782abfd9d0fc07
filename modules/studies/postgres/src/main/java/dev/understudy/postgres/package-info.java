/**
 * Start here: {@link dev.understudy.postgres.ServerNode}, {@link
 * dev.understudy.postgres.PostgresServer}. A real PostgreSQL primary and its standby, failed over by
 * the {@link dev.understudy.failover.Orchestrator} of the course as if they were its replicas.
 */
package dev.understudy.postgres;
