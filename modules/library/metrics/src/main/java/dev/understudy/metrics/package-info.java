/**
 * Start here: {@link ReplicationMetrics} and {@link MetricsEndpoint}. They publish the state of
 * replicas for Prometheus.
 *
 * <p>The values come from the {@link dev.understudy.replica.Status} of a replica or the {@link
 * dev.understudy.replication.standby.Standby.Status} of a standby. {@code ReplicationMetrics}
 * converts them to Micrometer meters. {@code MetricsEndpoint} asks the replicas at every request,
 * so the values are always current. {@link ClusterUnderLoad} is an example to observe.
 *
 * <p>Names follow the conventions of Prometheus: base units (bytes, seconds), and {@code _total}
 * for values that only grow. Values that only a leader knows are published only for leaders. The
 * counters of a leader belong to one epoch and start again with the next. Those of all replicas
 * (entries set aside, snapshots sent and received) start again when the replica restarts. {@code
 * rate()} and {@code increase()} treat both as a restart.
 *
 * <p>A standby that is cut off does not know what it is missing. Therefore its lag is published
 * twice: according to the standby ({@code understudy_standby_lag_entries} and {@code _seconds}),
 * and according to the leader and its upstream, which are asked at the same time ({@code
 * understudy_standby_behind_leader_entries} and {@code _behind_upstream_entries}), if they answer.
 *
 * <p>Left out: histograms of latency, which only a client can measure, and the metrics of Vert.x
 * itself.
 */
package dev.understudy.metrics;
