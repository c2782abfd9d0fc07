package dev.understudy.lab.drill;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.lab.InEmptyProject;
import dev.understudy.lab.cli.Exit;
import dev.understudy.systems.RealSystem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

class SystemsCommandTest extends InEmptyProject {
  @Test
  @Tag("thorough")
  @DisplayName("A system stands next to the known figures, and a difference has a reason")
  void text() throws IOException {
    Path svg = folder.resolve("systems.svg");
    var result = lab.call("systems", "redis-sentinel", "--seed", "2", "--svg", svg.toString());
    assertThat(result.status()).as(result.err()).isEqualTo(Exit.HOLDS);
    assertThat(result.out())
        .contains("miniature, 1 seed", "rule of thumb", "Redis, default settings")
        .contains("above 5–15 (rule of thumb)", "The default down-after-milliseconds is 30 s");
    assertThat(result.lastLine()).startsWith("holds: ");
    assertThat(Files.readString(svg)).contains("<title>Mean outage");
  }

  @Test
  @Tag("thorough")
  @Tag("exhaustive")
  @DisplayName("JSON has every system")
  void json() throws IOException {
    var result = lab.call("systems", "--seeds", "1", "--json");
    JsonNode json = result.json();
    assertThat(json.path("schema").asString()).isEqualTo("understudy-systems-1");
    assertThat(json.path("holds").asBoolean()).isTrue();
    assertThat(json.path("systems")).hasSize(RealSystem.all().size());
    assertThat(json.path("systems").get(0).path("rtoMillis").path("p50").asDouble())
        .isPositive();
  }

  @Test
  @DisplayName("--set changes a setting, and a wrong one is refused with the right ones")
  void settings() {
    assertThat(lab.call("systems", "kafka-controller", "--seed", "1", "--set", "acks=1")
            .out())
        .contains("kafka-controller acks=1", "1 of 1 partitions", "Kafka 3.9", "left out: ");
    assertThat(lab.call("systems", "kafka-controller", "--set", "ack=1").err())
        .contains("'ack'", "min.insync.replicas");
    assertThat(lab.call("systems", "kafka-controller", "--set", "acks=2").err())
        .contains("acks is '2'", "all");
    assertThat(lab.call("systems", "--set", "acks=1").status()).isEqualTo(Exit.WRONG_INPUT);
  }
}
