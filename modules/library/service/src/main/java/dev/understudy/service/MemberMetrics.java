package dev.understudy.service;

import dev.understudy.cluster.Node;
import dev.understudy.cluster.Outcome;
import dev.understudy.distributed.RunningMember;
import dev.understudy.embedded.RaftMetrics;
import dev.understudy.metrics.ReplicationMetrics;
import dev.understudy.raft.RaftServer;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.vertx.core.AsyncResult;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;

/** The metrics of one member, under the names that {@link ReplicationMetrics} has. */
final class MemberMetrics {
  private final String name;
  private final Supplier<Optional<Node>> node;
  private final LongAdder done = new LongAdder();
  private final LongAdder refused = new LongAdder();
  private final LongAdder unknown = new LongAdder();

  MemberMetrics(String name, Supplier<Optional<Node>> node) {
    this.name = name;
    this.node = node;
  }

  /** Counts an operation that came over HTTP. */
  void count(Outcome<?> outcome) {
    (outcome.isOk() ? done : outcome instanceof Outcome.Fail ? refused : unknown).increment();
  }

  /** The text for Prometheus. The member counts as down if its node did not answer. */
  String scrape(RunningMember.Status status, AsyncResult<Optional<LogStatus>> answer) {
    PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    registry.config().commonTags("node", name);
    Optional<LogStatus> log = answer.otherwise(Optional.empty()).result();
    if (answer.failed() || log.flatMap(LogStatus::replica).isPresent()) {
      new ReplicationMetrics(registry)
          .show(Map.of(name, log.flatMap(LogStatus::replica)), Map.of());
    } else if (node.get().orElse(null) instanceof RaftServer raft) {
      RaftMetrics.register(registry, Tags.empty(), raft, () -> true);
    } else {
      gauge(registry, "up", "1 if the replica answers", 1);
      gauge(registry, "leading", "1 if it leads its term", status.role().equals("leader") ? 1 : 0);
      gauge(registry, "epoch", "its term", status.term());
    }
    Counter.builder("understudy.dropped.messages")
        .description("messages that it could not send, or refused")
        .register(registry)
        .increment((double) status.dropped());
    Map.of("done", done, "refused", refused, "unknown", unknown)
        .forEach((outcome, count) -> Counter.builder("understudy.http.operations")
            .description("operations on keys that came over HTTP")
            .tag("outcome", outcome)
            .register(registry)
            .increment(count.doubleValue()));
    return registry.scrape();
  }

  private static void gauge(MeterRegistry registry, String name, String help, long value) {
    Gauge.builder("understudy.replica." + name, () -> value).description(help).register(registry);
  }
}
