package dev.understudy.coach;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.chaos.Budget;
import dev.understudy.chaos.Sometimes;
import dev.understudy.chaos.Subject;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Handlers;
import dev.understudy.cluster.Node;
import dev.understudy.sim.RandomStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class JudgedOffloadTimeTest {
  private static final class Worker extends Node {
    long millis;

    @Override
    protected Handlers handlers() {
      return Handlers.of();
    }

    @Override
    protected void onStart() {
      Duration began = now();
      offload(() -> "done", done -> millis = now().minus(began).toMillis());
    }
  }

  /** Notes how long a job takes before the first fault. */
  private record Timing(List<Long> millis) implements Subject, Subject.Play {
    record Nothing() {}

    @Override
    public String name() {
      return "timing";
    }

    @Override
    public List<Integer> sizes() {
      return List.of(3);
    }

    @Override
    public Budget budget() {
      return Budget.all();
    }

    @Override
    public Class<?> acts() {
      return Nothing.class;
    }

    @Override
    public Record drawAct(RandomStream random) {
      return new Nothing();
    }

    @Override
    public List<String> hopes() {
      return List.of();
    }

    @Override
    public Play start(Cluster cluster, List<String> nodes, Sometimes sometimes) {
      cluster.start(Worker::new, nodes.toArray(String[]::new)).runFor(Duration.ofMillis(500));
      millis.add(cluster.read("athens", Worker.class, node -> node.millis));
      return this;
    }

    @Override
    public void act(Record act) {}

    @Override
    public void judge(List<String> core) {}
  }

  private final Timing timing = new Timing(new ArrayList<>());

  @Test
  @DisplayName("In a judged story offloaded work takes 400 ms, so a solution keeps its mark")
  void story() {
    Trial.withSeeds(3, cluster -> timing.start(cluster, List.of("athens"), new Sometimes()));
    assertThat(timing.millis()).containsOnly(400L);
  }

  @Test
  @DisplayName("Under judged chaos it takes 400 ms too")
  void chaos() {
    Trial.underChaos(3, timing);
    assertThat(timing.millis()).containsOnly(400L);
  }
}
