package dev.understudy.lab.runs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.chaos.Budget;
import dev.understudy.chaos.Sometimes;
import dev.understudy.chaos.Subject;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Handlers;
import dev.understudy.cluster.Node;
import dev.understudy.lab.InEmptyProject;
import dev.understudy.lab.Screen;
import dev.understudy.lab.cli.Console;
import dev.understudy.lab.cli.Exit;
import dev.understudy.lab.cli.Interruption;
import dev.understudy.lab.cli.Project;
import dev.understudy.sim.RandomStream;
import dev.understudy.zoo.soak.Soak;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class SoakOffloadTest extends InEmptyProject {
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
      setTimer(
          "parse",
          Duration.ofMillis(450),
          () -> offload(() -> Integer.parseInt("two"), unread -> {}));
    }
  }

  /** Notes by seed how long a job takes before the first fault. */
  private record Timing(Map<Long, Long> millis) implements Subject, Subject.Play {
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
      millis.put(cluster.trace().seed(), cluster.read("athens", Worker.class, node -> node.millis));
      return this;
    }

    @Override
    public void act(Record act) {}

    @Override
    public void judge(List<String> core) {}
  }

  private long millisOfSeed7(String options) {
    Timing timing = new Timing(new ConcurrentSkipListMap<>());
    Console console = new Screen().console();
    SoakCommand command = new SoakCommand(
        new Project(folder), console, new Interruption(console), List.of(timing), List.of());
    assertThat(new CommandLine(command).execute(("timing --seed 7 " + options).split(" ")))
        .isEqualTo(Exit.HOLDS);
    return timing.millis().get(7L);
  }

  @Test
  @DisplayName("A soak names an exception that it passed over, and still holds")
  void passedOver() throws InterruptedException {
    Soak soak = new Soak(
        List.of(new Timing(new ConcurrentSkipListMap<>())),
        List.of(),
        failure -> "",
        line -> {},
        7);
    soak.run(() -> false);
    assertThat(soak.figures().text(Duration.ZERO))
        .containsPattern("SoakOffloadTest.java:\\d+: java.lang.NumberFormatException");
    assertThat(soak.figures().json(Duration.ZERO).path("passedOver")).hasSize(1);
  }

  @Test
  @DisplayName("A seed has the same offload time alone and among many, unless the option differs")
  void aloneAndAmongMany() {
    assertThat(millisOfSeed7("--seeds 1"))
        .isEqualTo(millisOfSeed7("--seeds 2"))
        .isEqualTo(millisOfSeed7("--seeds 1 --wake-order seeded --offload-time seeded"))
        .isLessThan(400);
    assertThat(millisOfSeed7("--seeds 1 --offload-time fixed")).isEqualTo(400);
  }

  @Test
  @DisplayName("An unknown offload time is refused")
  void unknown() {
    lab.call("soak", "--seeds", "1", "--offload-time", "soon")
        .assertRefused("there is no offload time 'soon'");
  }
}
