package dev.understudy.crdt;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.cluster.WithCluster;
import dev.understudy.cluster.trace.TraceEvent;
import java.time.Duration;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class GossipTimerScenarioTest extends WithCluster {
  private static final Duration SECOND = Duration.ofSeconds(1);

  record Note(String text) {
    Note longer(Note other) {
      return text.length() < other.text.length() ? other : this;
    }
  }

  private final SortedMap<String, MergingNode<Note>> nodes = new TreeMap<>();

  private void settleWith(int letters) {
    cluster.startEach(
        name -> nodes.compute(name, (same, old) -> new MergingNode<>(new Note(""), Note::longer)),
        "athens",
        "cyrene");
    write(letters);
    cluster.runFor(SECOND.multipliedBy(2));
  }

  private void write(int letters) {
    cluster.await(nodes.get("athens").update((note, replica) -> new Note("x".repeat(letters))));
  }

  private long sentByAthensIn(Duration duration) {
    int before = cluster.trace().events().size();
    cluster.runFor(duration);
    return cluster.trace().events().stream()
        .skip(before)
        .filter(event -> event instanceof TraceEvent.Sent sent && sent.to().equals("cyrene"))
        .count();
  }

  @ParameterizedTest
  @CsvSource({"100000, 60", "200000, 6", "1600000, 4", "9000000, 2"})
  @DisplayName("An idle node sends a small value every 100 ms, and a large one every 1 to 3 s")
  void idle(int letters, long messages) {
    settleWith(letters);
    assertThat(sentByAthensIn(SECOND.multipliedBy(6))).isEqualTo(messages);
  }

  @ParameterizedTest
  @ValueSource(ints = {1500, 2300, 9050})
  @DisplayName(
      "A peer that has missed a change gets it in one round, however long the partition was")
  void afterPartition(int millis) {
    settleWith(1_600_000);
    cluster.isolate("cyrene");
    write(1_600_001);
    cluster.runFor(Duration.ofMillis(millis));
    cluster.heal();
    cluster.runFor(Duration.ofMillis(110));
    assertThat(nodes.get("cyrene").state().text().length()).isEqualTo(1_600_001);
  }

  @Test
  @DisplayName("A node that restarts soon learns that its idle peer has the value, and slows down")
  void afterRestart() {
    settleWith(9_000_000);
    cluster.runFor(SECOND); // so that the peer's next idle round is far away
    cluster.crash("athens");
    cluster.restart("athens");
    assertThat(sentByAthensIn(SECOND.multipliedBy(2))).isLessThanOrEqualTo(5);
  }

  @Test
  @DisplayName("A peer that had the value when it fell silent is not offered it more often")
  void silentPeer() {
    settleWith(200_000);
    cluster.crash("cyrene");
    assertThat(sentByAthensIn(SECOND.multipliedBy(6))).isEqualTo(6);
  }

  @Test
  @DisplayName("Duplicated messages do not keep idle nodes talking")
  void duplicates() {
    cluster.duplicate(1);
    settleWith(200_000);
    assertThat(sentByAthensIn(SECOND.multipliedBy(6))).isEqualTo(6);
  }

  @Test
  @DisplayName("The first rounds after a change or a start are quick for a large value too")
  void quickRounds() {
    settleWith(200_000);
    cluster.isolate("cyrene");
    write(200_001);
    assertThat(sentByAthensIn(SECOND)).isGreaterThanOrEqualTo(10);
    cluster.crash("athens");
    cluster.restart("athens");
    assertThat(sentByAthensIn(SECOND)).isGreaterThanOrEqualTo(10);
  }

  @Test
  @DisplayName("A very large value is not sent whole in each round, and still repairs a lost delta")
  void veryLarge() {
    settleWith(9_000_000);
    cluster.isolate("cyrene");
    write(9_000_001);
    assertThat(sentByAthensIn(SECOND.multipliedBy(2))).isBetween(2L, 4L);
    cluster.heal();
    cluster.runFor(SECOND);
    assertThat(nodes.get("cyrene").state().text().length()).isEqualTo(9_000_001);
  }

  @Test
  @DisplayName("A peer that turns out to be behind need not wait for the long interval")
  void peerIsBehind() {
    settleWith(1_600_000);
    cluster.crash("cyrene");
    cluster.loseDisk("cyrene");
    cluster.restart("cyrene");
    cluster.runFor(Duration.ofMillis(200));
    assertThat(nodes.get("cyrene").state().text().length()).isEqualTo(1_600_000);
  }

  @Test
  @DisplayName("An idle node with tombstones slows down too, and still drops them promptly")
  void tombstones() {
    cluster.start(TombstoneNode::new, "athens", "cyrene");
    TombstoneNode athens = cluster.read("athens", TombstoneNode.class, node -> node);
    athens.add("x".repeat(200_000));
    athens.add("bear");
    cluster.runFor(SECOND.multipliedBy(2));
    assertThat(sentByAthensIn(SECOND.multipliedBy(3))).isEqualTo(3);
    cluster.await(athens.remove("bear"));
    cluster.runFor(Duration.ofMillis(300));
    assertThat(athens.state().tombstones().elements()).isEmpty();
  }

  @Test
  @DisplayName("A node with tombstones also repairs a long partition in one round")
  void tombstonesAfterPartition() {
    cluster.start(TombstoneNode::new, "athens", "cyrene");
    TombstoneNode athens = cluster.read("athens", TombstoneNode.class, node -> node);
    athens.add("x".repeat(200_000));
    cluster.runFor(SECOND.multipliedBy(2));
    cluster.isolate("cyrene");
    athens.add("bear");
    cluster.runFor(Duration.ofMillis(2300));
    cluster.heal();
    cluster.runFor(Duration.ofMillis(110));
    assertThat(cluster.state("cyrene", TombstoneNode.State.class).elements()).hasSize(2);
  }
}
