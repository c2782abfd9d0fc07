package dev.understudy.coach;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.understudy.chaos.Budget;
import dev.understudy.chaos.ChaosRun;
import dev.understudy.chaos.Sometimes;
import dev.understudy.chaos.Subject;
import dev.understudy.chaos.Swarm;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Handlers;
import dev.understudy.cluster.InvariantBroken;
import dev.understudy.cluster.Node;
import dev.understudy.coach.SuiteVerdict.Failure;
import dev.understudy.sim.RandomStream;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class UnderChaosTest {
  private static final String NOBODY = "T1 nobody is called who is not there";

  private static long firstFailing(Subject subject) {
    long seed = 1;
    while (ChaosRun.of(subject, Swarm.draw(subject, seed)).violation().isEmpty()) {
      seed++;
    }
    return seed;
  }

  private static TrialFailure failure(Subject subject) {
    return catchThrowableOfType(TrialFailure.class, () -> Trial.underChaos(50, subject));
  }

  @Test
  @Tag("thorough")
  @DisplayName("A failure under chaos is reported in words, with the few steps that cause it")
  void told() {
    Subject subject = new Called(() -> false);
    TrialFailure failure = failure(subject);
    assertThat(failure.seed()).isEqualTo(firstFailing(subject));
    assertThat(failure.getMessage().lines().toList())
        .satisfiesExactly(
            line -> assertThat(line).isEqualTo(NOBODY + " — but athens is called and is down"),
            line -> assertThat(line).isEqualTo("  subject  called, 1 node"),
            line -> assertThat(line).matches("  seed     \\d+, noticed at 0\\.\\d+ s"),
            line -> assertThat(line)
                .matches(
                    "  shrunk   from \\d+ steps on 1 node to 2 steps on 1 node, in \\d+ runs.*"),
            line -> assertThat(line).contains(" athens"),
            line -> assertThat(line).contains("somebody calls"),
            line -> assertThat(line).contains("all is healed"));
  }

  @Test
  @Tag("thorough")
  @DisplayName("The report shows the shrunk run, and the seed reproduces the same text")
  void shown() {
    TrialFailure failure = failure(new Called(() -> false));
    assertThat(failure.trace().events().size()).isLessThan(20);
    Failure learners =
        Failures.of(failure, Calling.class.getName(), "E99 called", Optional.empty());
    assertThat(learners.text()).isEqualTo(failure.getMessage());
    assertThat(learners.seed()).contains(failure.seed());
    assertThat(learners.place()).startsWith("UnderChaosTest.java:");
    assertThat(learners.picture()).contains("E99 called, seed " + failure.seed());
    assertThat(failure(new Called(() -> false))).hasMessage(failure.getMessage());
  }

  @Tag("thorough")
  @Test
  @DisplayName("A failure that the same seed does not reproduce is reported as such")
  void notDeterministic() {
    boolean[] wasThrown = {false};
    TrialFailure failure = failure(new Called(() -> {
      boolean before = wasThrown[0];
      wasThrown[0] = true;
      return before;
    }));
    assertThat(failure)
        .hasMessageStartingWith(
            "M1 the same seed gives the same run — but this failure occurred only once")
        .hasMessageContaining(NOBODY);
  }

  @Test
  @Tag("thorough")
  @DisplayName("A subject that keeps its promises passes")
  void passes() {
    assertThat(failure(new Called(() -> true))).isNull();
  }

  @Test
  @Tag("thorough")
  @Tag("later-jdk")
  @DisplayName("A replay plays the shrunk schedule and no other, also after a repair")
  void replayed() {
    int[] calls = {0};
    Failure first = Replays.search(() -> Trial.underChaos(50, new Called(() -> false)));
    Subject counted = new Called(() -> ++calls[0] < 0);
    Subject repaired = new Called(() -> ++calls[0] > 0);

    assertThat(Replays.replay(first, () -> Trial.underChaos(50, counted)).map(Failure::text))
        .contains(first.text());
    assertThat(calls[0]).isEqualTo(1);
    assertThat(Replays.replay(first, () -> Trial.underChaos(50, repaired))).isEmpty();
    assertThat(calls[0]).isEqualTo(2);
  }

  private sealed interface Act {
    /** Calls athens. */
    record Call() implements Act {}
  }

  private static final class Idle extends Node {
    @Override
    protected Handlers handlers() {
      return Handlers.of();
    }
  }

  /** Athens is called, and must be up unless it is excused. */
  private record Called(BooleanSupplier isExcused) implements Subject {
    @Override
    public String name() {
      return "called";
    }

    @Override
    public List<Integer> sizes() {
      return List.of(1);
    }

    @Override
    public List<String> bystanders() {
      return List.of("alice");
    }

    @Override
    public Budget budget() {
      return Budget.all();
    }

    @Override
    public Class<?> acts() {
      return Act.class;
    }

    @Override
    public Record drawAct(RandomStream random) {
      return new Act.Call();
    }

    @Override
    public String words(Record act) {
      return "somebody calls";
    }

    @Override
    public List<String> hopes() {
      return List.of();
    }

    @Override
    public Play start(Cluster cluster, List<String> nodes, Sometimes sometimes) {
      cluster.start(Idle::new, nodes.get(0));
      cluster.client("alice");
      return new Calling(cluster, nodes.get(0), isExcused);
    }
  }

  private record Calling(Cluster cluster, String node, BooleanSupplier isExcused)
      implements Subject.Play {
    @Override
    public void act(Record act) {
      InvariantBroken.unless(
          cluster.isRunning(node) || isExcused.getAsBoolean(),
          NOBODY,
          node + " is called and is down");
    }

    @Override
    public void judge(List<String> core) {}
  }
}
