package dev.understudy.lab.runs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.chaos.Batch;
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
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class SoakSeedTest extends InEmptyProject {
  private static final int SEEDS = 4;

  record Tick() {}

  /** Notes its timers, its messages and its offloaded jobs in the order in which they come. */
  private static final class Ticker extends Node {
    private final List<String> events;

    Ticker(List<String> events) {
      this.events = events;
    }

    @Override
    protected Handlers handlers() {
      return Handlers.of().on(Tick.class, (from, tick) -> events.add(now() + " " + from));
    }

    @Override
    protected void onStart() {
      events.add(now() + " timer");
      send(self().equals("athens") ? "byzantium" : "athens", new Tick());
      offload(() -> "job", done -> events.add(now() + " " + done.result()));
      setTimer("tick", Duration.ofMillis(100), this::onStart);
    }
  }

  /** Keeps the events of each seed. Every run begins with a pause. */
  private record Ticking(Map<Long, List<String>> runs) implements Subject, Subject.Play {
    Ticking() {
      this(new ConcurrentSkipListMap<>());
    }

    @Override
    public String name() {
      return "ticking";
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
      return Tick.class;
    }

    @Override
    public Record drawAct(RandomStream random) {
      return new Tick();
    }

    @Override
    public List<String> hopes() {
      return List.of();
    }

    @Override
    public Play start(Cluster cluster, List<String> nodes, Sometimes sometimes) {
      List<String> events = new ArrayList<>();
      runs.put(cluster.trace().seed(), events);
      cluster.start(() -> new Ticker(events), nodes.toArray(String[]::new));
      cluster.pause("athens");
      cluster.runFor(Duration.ofMillis(500));
      cluster.resume("athens");
      cluster.runFor(Duration.ofMillis(50));
      return this;
    }

    @Override
    public void act(Record act) {}

    @Override
    public void judge(List<String> core) {}
  }

  private Map<Long, List<String>> soak(Screen screen, String options) {
    Ticking subject = new Ticking();
    Console console = screen.console();
    SoakCommand command = new SoakCommand(
        new Project(folder), console, new Interruption(console), List.of(subject), List.of());
    assertThat(new CommandLine(command).execute(("ticking " + options).split(" ")))
        .isEqualTo(Exit.HOLDS);
    return subject.runs();
  }

  @Test
  @DisplayName("A seed has the same run alone, among many and in the batch of a test")
  void aloneAndAmongMany() {
    Ticking inBatch = new Ticking();
    assertThat(Batch.of(inBatch, 1, SEEDS).failed()).isEmpty();
    Map<Long, List<String>> many = soak(new Screen(), "--seed 1 --seeds " + SEEDS);
    for (long seed = 1; seed <= SEEDS; seed++) {
      assertThat(soak(new Screen(), "--seeds 1 --seed " + seed).get(seed))
          .as("seed " + seed)
          .isEqualTo(many.get(seed))
          .isEqualTo(inBatch.runs().get(seed));
    }
    for (String option : List.of("--wake-order messages-first", "--offload-time fixed")) {
      Map<Long, List<String>> other = soak(new Screen(), option + " --seed 1 --seeds " + SEEDS);
      assertThat(LongStream.rangeClosed(1, SEEDS))
          .as(option + " gives other runs")
          .anyMatch(seed -> !other.get(seed).equals(many.get(seed)));
    }
  }
}
