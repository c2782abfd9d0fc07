package dev.understudy.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.OffloadTime;
import dev.understudy.sim.WakeOrder;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class OffloadScheduleTest {
  /** Shows in the trace when its job has ended. */
  private static final class Offloading extends Keeper {
    @Override
    protected void onStart() {
      super.onStart();
      offload(() -> "idle", done -> traceRole(done.result(), 0));
    }
  }

  private static final Subject SUBJECT = new KeeperSubject(Offloading::new);
  private static final String OLD_FILE = """
      {"schema":"understudy-schedule-1","subject":"keeper","seed":7,\
      "nodes":["athens","byzantium","cyrene"],"length":"PT1S","forGood":[],"wakeOrder":"seeded"}
      {"at":"PT0.2S","fault":{"Pause":{"node":"athens"}},"lasting":"PT0.3S"}
      {"at":"PT0.3S","act":{"Ask":{"times":2}}}
      """;
  private static final long OLD_HASH = 2668075381983216406L;

  private final ScheduleFile file = new ScheduleFile();

  private Schedule read(String text) {
    return file.read(text, name -> Optional.of(SUBJECT));
  }

  private static long hash(Schedule schedule) {
    return ChaosRun.of(SUBJECT, schedule).trace().hash();
  }

  @Test
  @DisplayName("A file that names no offload time plays the run of release 1.3, and gains none")
  void oldFile() {
    assertThat(hash(read(OLD_FILE))).isEqualTo(OLD_HASH);
    assertThat(file.write(SUBJECT, read(OLD_FILE))).isEqualTo(OLD_FILE);
  }

  @Test
  @DisplayName("A new file records the seeded time, which replaces that of the cluster")
  void newFile() {
    Schedule seeded = read(OLD_FILE).withOffloadTime(OffloadTime.SEEDED);
    String text = file.write(SUBJECT, seeded);
    assertThat(text).contains("\"offloadTime\":\"seeded\"");
    try (Cluster fixed = Cluster.simulated(7).offloadTime(OffloadTime.FIXED)) {
      assertThat(ChaosRun.in(fixed, SUBJECT, read(text)).trace().hash())
          .isEqualTo(hash(seeded))
          .isNotEqualTo(OLD_HASH);
    }
  }

  @Test
  @DisplayName("An unknown offload time is refused with its line number")
  void unknown() {
    assertThatIllegalArgumentException()
        .isThrownBy(
            () -> read(OLD_FILE.replace("\"wakeOrder\":\"seeded\"", "\"offloadTime\":\"x\"")))
        .withMessage("line 1: the offload time is 'x': give seeded or fixed");
  }

  @Test
  @DisplayName("A schedule that is drawn or built without an offload time has the default one")
  void byDefault() {
    Schedule built =
        new Schedule("keeper", 7, List.of("athens"), Duration.ZERO, List.of(), List.of());
    assertThat(List.of(built, Swarm.draw(SUBJECT, 7)))
        .extracting(Schedule::offloadTime)
        .containsOnly(OffloadTime.SEEDED);
  }

  @Test
  @DisplayName("Copies and shrinking keep the offload time")
  void kept() {
    for (int seed = 1; seed <= 8; seed++) {
      Schedule whole = Swarm.draw(SUBJECT, seed)
          .withOffloadTime(OffloadTime.FIXED)
          .withWakeOrder(WakeOrder.SEEDED)
          .withSeed(seed);
      assertThat(Shrinking.smallest(SUBJECT, whole, 100, any -> true).offloadTime())
          .as("seed " + seed)
          .isEqualTo(OffloadTime.FIXED);
    }
  }

  @Test
  @Tag("thorough")
  @DisplayName("The replay line of a batch needs only the seed")
  void replayLine() {
    assertThat(Batch.of(new KeeperSubject(Keeper.Hasty::new), 1, 30).problems())
        .isNotEmpty()
        .allMatch(problem -> problem.matches("(?s).*lab soak keeper --seeds 1 --seed \\d+\n.*"));
  }
}
