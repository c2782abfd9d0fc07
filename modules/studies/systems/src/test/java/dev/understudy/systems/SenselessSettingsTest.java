package dev.understudy.systems;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.failover.Orchestrator.Settings;
import dev.understudy.failover.Resolver;
import dev.understudy.fencing.Lease;
import dev.understudy.fencing.LeaseServer;
import dev.understudy.quorum.lesson.QuorumNode;
import dev.understudy.replication.lesson.LogReplica;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** The miniatures are built from many lessons, whose constructors all follow one rule. */
class SenselessSettingsTest {
  private static final Duration SECOND = Duration.ofSeconds(1);

  private static void assertRefused(String setting, Supplier<Object> constructor) {
    assertThatThrownBy(constructor::get)
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageStartingWith(setting + " is ");
  }

  @Test
  @DisplayName("A constructor refuses a senseless setting by its name")
  void byName() {
    assertRefused("w", () -> new QuorumNode(2, 0));
    assertRefused("mode", () -> new LogReplica(null));
    assertRefused("length", () -> new LeaseServer(Duration.ofNanos(1)));
    assertRefused("length less margin", () -> new Lease(1, SECOND, SECOND));
    assertRefused("timeToLive", () -> new Resolver("dns", SECOND.negated()));
    assertRefused(
        "suspicions", () -> new Settings(List.of("one"), 2, List.of(), 0, 0, "router", SECOND));
    assertRefused("quorum", () -> new RedisSentinel(4, SECOND));
    assertRefused("ttl", () -> new PostgresPatroni().with("ttl", "30s"));
  }
}
