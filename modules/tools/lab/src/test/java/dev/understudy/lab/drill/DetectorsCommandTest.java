package dev.understudy.lab.drill;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.lab.InEmptyProject;
import dev.understudy.lab.cli.Exit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

class DetectorsCommandTest extends InEmptyProject {

  @Test
  @DisplayName("The table has a row for each setting and group of observers, and a seed repeats it")
  void table() throws IOException {
    Path svg = folder.resolve("detectors.svg");
    var result = lab.call("detectors", "--hours", "8", "--svg", svg.toString());
    assertThat(result.status()).isEqualTo(Exit.HOLDS);
    assertThat(result.out()).containsSubsequence("glitch", "overload", "alone", "2 of 3", "phi 8");
    assertThat(result.lastLine()).startsWith("8 hours, seed 1;");
    assertThat(result.err()).isEqualTo("wrote " + svg + "\n");
    assertThat(Files.readString(svg)).startsWith("<svg").contains("time to detect a crash");
    assertThat(lab.call("detectors", "--hours", "8").out()).isEqualTo(result.out());
    assertThat(lab.call("detectors", "--hours", "8", "--seed", "2").out())
        .isNotEqualTo(result.out());
  }

  @Test
  @DisplayName("As JSON, a longer time-out detects later and is wrong less often")
  void json() throws IOException {
    var result = lab.call("detectors", "--hours", "40", "--json");
    assertThat(result.out().lines()).hasSize(1);
    JsonNode rows = result.json().path("results");
    JsonNode aggressive = row(rows, "10 s, aggressive");
    JsonNode conservative = row(rows, "30 s, conservative");
    assertThat(aggressive.at("/detectionSeconds/p50").asDouble()).isBetween(9.0, 10.0);
    assertThat(conservative.at("/detectionSeconds/p50").asDouble()).isBetween(29.0, 30.0);
    assertThat(conservative.at("/falseAlarmPercent/overload").asDouble())
        .isLessThan(aggressive.at("/falseAlarmPercent/overload").asDouble());
  }

  private static JsonNode row(JsonNode rows, String setting) {
    for (JsonNode row : rows) {
      if (row.path("setting").asString().equals(setting)
          && row.path("observers").asInt() == 1) {
        return row;
      }
    }
    throw new AssertionError("no row for " + setting);
  }
}
