package dev.understudy.embedded;

import dev.understudy.raft.RaftNode.Role;
import dev.understudy.raft.RaftServer;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.MultiGauge.Row;
import io.micrometer.core.instrument.Tags;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** The gauges of a {@link RaftServer}, for an {@link EmbeddedMember} and for {@code ./lab cluster}. */
public final class RaftMetrics {
  private static final String PREFIX = "understudy.replica.";

  private final MeterRegistry registry;
  private final Tags tags;
  private final RaftServer server;
  private final MultiGauge lag;

  private RaftMetrics(MeterRegistry registry, Tags tags, RaftServer server) {
    this.registry = registry;
    this.tags = tags;
    this.server = server;
    lag = MultiGauge.builder(PREFIX + "follower.lag.entries")
        .description("entries that its disk lacks")
        .tags(tags)
        .register(registry);
  }

  /** Registers gauges with these tags. They read the server whenever they are read. */
  public static RaftMetrics register(
      MeterRegistry registry, Tags tags, RaftServer server, BooleanSupplier isUp) {
    RaftMetrics metrics = new RaftMetrics(registry, tags, server);
    metrics.showServer(isUp);
    metrics.showFollowers();
    return metrics;
  }

  /** Gives each present follower a gauge, and removes the others. Call it after each change. */
  public synchronized void showFollowers() {
    lag.register(server.health().lag().keySet().stream()
        .<Row<?>>map(follower -> Row.of(
            Tags.of("follower", follower), () -> server.health().lag().getOrDefault(follower, 0L)))
        .toList());
  }

  private void showServer(BooleanSupplier isUp) {
    gauge("up", "1 if the replica answers", () -> isUp.getAsBoolean() ? 1 : 0);
    gauge("ready", "1 if it has caught up with a leader", () -> server.status().isReady() ? 1 : 0);
    gauge("leading", "1 if it leads its term", () -> server.status().role() == Role.LEADER ? 1 : 0);
    gauge("epoch", "its term", () -> server.status().term());
    gauge("log.last.index", "the last entry on its disk", () -> server.status().lastIndex());
    gauge("log.applied.index", "the last entry applied", () -> server.status().commitIndex());
    gauge("warnings", "present troubles", () -> server.health().warnings().size());
  }

  private void gauge(String name, String help, Supplier<Number> value) {
    Gauge.builder(PREFIX + name, value).description(help).tags(tags).register(registry);
  }
}
