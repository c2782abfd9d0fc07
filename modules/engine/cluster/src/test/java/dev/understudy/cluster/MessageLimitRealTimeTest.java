package dev.understudy.cluster;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.cluster.MessageLimitScenarioTest.Go;
import dev.understudy.cluster.MessageLimitScenarioTest.Player;
import dev.understudy.cluster.internal.diagnostics.MessageLimit;
import java.time.Duration;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("real-time")
class MessageLimitRealTimeTest {
  @Test
  @DisplayName("Messages that multiply are stopped on local event loops too")
  void flood() {
    try (Cluster cluster = Cluster.local()) {
      cluster.limitMessages(1000);
      cluster.start(
          () -> new Player(Player::toAll, (player, from) -> player.toAll()),
          "oslo",
          "lima",
          "kyiv");
      cluster.tell("anna", "oslo", new Go());
      assertThatThrownBy(() -> cluster.runFor(Duration.ofSeconds(50)))
          .hasMessageContainingAll(MessageLimit.PROMISE, "mostly Ball");
    }
  }
}
