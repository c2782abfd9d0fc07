package dev.understudy.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class OffloadTimeTest {
  private static final int JOBS = 50;

  record Drawn(long value) {}

  /** Offloads one job after the other. Byzantium sends random numbers meanwhile. */
  private static final class Worker extends Node {
    final List<Long> millis = new ArrayList<>();
    final List<String> heard = new ArrayList<>();
    private final int jobs;

    Worker(int jobs) {
      this.jobs = jobs;
    }

    @Override
    protected Handlers handlers() {
      return Handlers.of().on(Drawn.class, (from, number) -> heard.add(now() + " " + number));
    }

    @Override
    protected void onStart() {
      work();
      if (self().equals("byzantium")) {
        talk();
      }
    }

    private void work() {
      Duration began = now();
      if (millis.size() < jobs) {
        offload(() -> "done", done -> {
          millis.add(now().minus(began).toMillis());
          work();
        });
      }
    }

    private void talk() {
      setTimer("talk", Duration.ofMillis(333), () -> {
        send("athens", new Drawn(random().nextLong()));
        talk();
      });
    }
  }

  private record Run(Worker athens, Worker byzantium) {}

  private static Run run(Cluster cluster, int jobsOfByzantium) {
    try (cluster) {
      Worker athens = new Worker(JOBS);
      Worker byzantium = new Worker(jobsOfByzantium);
      cluster.startEach(name -> name.equals("athens") ? athens : byzantium, "athens", "byzantium");
      cluster.runFor(Duration.ofMillis(401L * JOBS));
      return new Run(athens, byzantium);
    }
  }

  private static List<Long> millis(Cluster cluster) {
    return run(cluster, JOBS).athens().millis;
  }

  @Test
  @DisplayName("A job takes from 1 to 400 ms, and about half of the jobs take at most 10 ms")
  void range() {
    List<Long> all = LongStream.rangeClosed(1, 20)
        .mapToObj(seed -> millis(Cluster.simulated(seed)))
        .flatMap(List::stream)
        .toList();
    assertThat(all).hasSize(1000).contains(1L).anyMatch(millis -> millis > 390);
    assertThat(all).allMatch(millis -> millis >= 1 && millis <= 400);
    assertThat(all).filteredOn(millis -> millis <= 10).hasSizeBetween(450, 575);
  }

  @Test
  @DisplayName("The jobs of a node end in order, as on its one thread in real time, and in 400 ms")
  void inOrder() {
    for (long seed = 1; seed <= 20; seed++) {
      try (Cluster cluster = Cluster.simulated(seed)) {
        Puppet puppet = cluster.join("athens", new Puppet());
        List<Integer> ended = new ArrayList<>();
        for (int i = 0; i < JOBS; i++) {
          int job = i;
          puppet.begin(_ -> puppet.offload(() -> job, done -> ended.add(done.result())));
          cluster.runFor(Duration.ofNanos(2_300_000));
        }
        cluster.runFor(Duration.ofMillis(400));
        assertThat(ended).hasSize(JOBS).isSorted();
      }
    }
  }

  @Test
  @DisplayName("The same seed gives the same times, and another seed or node gives others")
  void repeats() {
    Run run = run(Cluster.simulated(1), JOBS);
    assertThat(run.athens().millis)
        .isEqualTo(millis(Cluster.simulated(1)))
        .isNotEqualTo(millis(Cluster.simulated(2)))
        .isNotEqualTo(run.byzantium().millis);
  }

  @Test
  @DisplayName("Drawing a time changes no random number, no latency and no other node's times")
  void ownStream() {
    Run seeded = run(Cluster.simulated(1), JOBS);
    Run fixed = run(Cluster.simulated(1).offloadTime(OffloadTime.FIXED), JOBS);
    assertThat(seeded.athens().heard).isNotEmpty().isEqualTo(fixed.athens().heard);
    assertThat(seeded.athens().millis).isEqualTo(run(Cluster.simulated(1), 0).athens().millis);
  }

  @Test
  @DisplayName("With the fixed time every job takes 400 ms")
  void fixed() {
    assertThat(millis(Cluster.simulated(1).offloadTime(OffloadTime.FIXED)))
        .hasSize(JOBS)
        .containsOnly(400L);
  }
}
