package dev.understudy.systems;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class ComparisonTest {
  @Test
  @DisplayName("One seed gives one number, and only several give a range")
  void oneSample() {
    Measurement one = Measurement.of(new Cassandra()).play(1);
    assertThat(new Comparison(List.of(one)).table().text())
        .contains("0 writes")
        .doesNotContain("(");
    assertThat(new Comparison(List.of(one.play(2))).table().text()).contains("0 writes (0–0)");
  }

  @Test
  @DisplayName("Every model of a product says whose client it measures")
  void namesTheClient() {
    assertThat(RealSystem.all())
        .filteredOn(system -> !(system instanceof StuffedAnimals))
        .allMatch(system -> system.leftOut().contains("The RTO is that of our client"));
    assertThat(new KafkaController().leftOut()).contains("request.timeout.ms");
    assertThat(new Cassandra().leftOut()).contains("basic.request.timeout");
    assertThat(new PostgresPatroni().leftOut()).contains("primary_start_timeout");
  }

  @Test
  @Tag("thorough")
  @DisplayName("A difference from a known figure is named, with its reason")
  void differences() {
    List<Measurement> measured = RealSystem.all().stream()
        .map(system -> Measurement.of(system).play(1).play(2))
        .toList();
    Comparison comparison = new Comparison(measured);
    assertThat(comparison.differences())
        .anyMatch(line -> line.startsWith("redis-sentinel: detection 30"))
        .noneMatch(line -> line.startsWith("kafka-controller"))
        .anyMatch(line -> line.contains("two primaries in 2 of 2 partitions in spite of: observer"))
        .allMatch(line -> line.matches("[a-z-]+: .+[a-z)]\\. [A-Z].+\\."));
    assertThat(comparison.table().text()).contains("rule of thumb", "miniature, 2 seeds");
    assertThat(comparison.outages().bars()).hasSize(measured.size());
  }
}
