package dev.understudy.lab.drill;

import static dev.understudy.failover.drill.Fencing.EPOCH;
import static dev.understudy.failover.drill.Fencing.NONE;
import static dev.understudy.failover.drill.Fencing.NO_WITNESS;
import static dev.understudy.failover.drill.Fencing.STONITH;
import static dev.understudy.failover.drill.Fencing.STONITH_THAT_LIES;
import static dev.understudy.failover.drill.Fencing.WITNESS;
import static dev.understudy.replication.Failure.CRASH;
import static dev.understudy.replication.Failure.PARTITION;
import static dev.understudy.replication.Failure.PAUSE;
import static dev.understudy.replication.Mode.ASYNC;
import static dev.understudy.replication.Mode.QUORUM;
import static dev.understudy.replication.Mode.SEMI_SYNC;
import static dev.understudy.replication.Mode.SYNC;
import static dev.understudy.replication.Victim.FOLLOWER;
import static dev.understudy.replication.Victim.LEADER;
import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.failover.drill.Fencing;
import dev.understudy.lab.drill.Instrument.Question;
import dev.understudy.lab.drill.Instrument.Setup;
import dev.understudy.replication.Failure;
import dev.understudy.replication.Mode;
import dev.understudy.replication.Victim;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Holds both simulated drills against what follows from the theory. */
class DrillTheoryTest {
  /** The table. Change it only with an argument, never to fit a result. */
  private static Map<Question, Boolean> theory(Instrument drill, Setup setup) {
    Mode mode = setup.mode();
    Fencing fence = setup.fence();
    // Of two machines without a witness, the survivor gets no lease.
    boolean isReplaced = setup.victim() == LEADER && fence != NO_WITNESS;
    // A leader that needs no follower acknowledges until it is stopped, and every fence takes time.
    boolean loses =
        isReplaced && setup.failure() == PARTITION && (mode == ASYNC || mode == SEMI_SYNC);
    if (drill == Instrument.OPERATOR) {
      return Instrument.answers(loses, null, true); // the operator also removes a member from SYNC
    }
    // A leader that survives writes on unless a fence works; one that restarts asks first.
    boolean overwrites =
        isReplaced && setup.failure() != CRASH && (fence == NONE || fence == STONITH_THAT_LIES);
    boolean needsAll = mode == SYNC || (mode == QUORUM && fence == WITNESS) || fence == NO_WITNESS;
    return Instrument.answers(loses, overwrites, !needsAll);
  }

  static List<Setup> all() {
    List<Setup> all = new ArrayList<>();
    for (Mode mode : Mode.values()) {
      for (Fencing fence : Fencing.values()) {
        for (Failure failure : Failure.values()) {
          for (Victim victim : Victim.values()) {
            all.add(new Setup(mode, fence, failure, victim));
          }
        }
      }
    }
    return all;
  }

  @Tag("thorough")
  @Test
  @DisplayName("Each option changes a result of the automatic drill, as the theory says")
  void automatic() {
    play(
        Instrument.AUTOMATIC,
        List.of(
            new Setup(QUORUM, NONE, PARTITION, LEADER),
            new Setup(ASYNC, NONE, PARTITION, LEADER),
            new Setup(QUORUM, STONITH, PARTITION, LEADER),
            new Setup(QUORUM, NONE, CRASH, LEADER),
            new Setup(QUORUM, NONE, PARTITION, FOLLOWER),
            new Setup(SYNC, STONITH, PAUSE, LEADER),
            new Setup(ASYNC, NO_WITNESS, CRASH, FOLLOWER),
            new Setup(ASYNC, NO_WITNESS, PAUSE, FOLLOWER)));
  }

  @Test
  @Tag("thorough")
  @DisplayName("Each option changes a result of the operator's drill, as the theory says")
  void operator() {
    play(
        Instrument.OPERATOR,
        List.of(
            new Setup(SEMI_SYNC, EPOCH, PARTITION, LEADER),
            new Setup(SYNC, EPOCH, PARTITION, LEADER),
            new Setup(SEMI_SYNC, EPOCH, CRASH, LEADER),
            new Setup(SEMI_SYNC, EPOCH, PARTITION, FOLLOWER)));
  }

  @Test
  @Tag("thorough")
  @Tag("exhaustive")
  @DisplayName("Every combination of mode, fence, failure and victim does what the theory says")
  void everyCombination() {
    for (Instrument drill : List.of(Instrument.OPERATOR, Instrument.AUTOMATIC)) {
      play(drill, all().stream().filter(drill::knows).toList());
    }
  }

  private static void play(Instrument drill, List<Setup> setups) {
    Map<Setup, Map<Question, Boolean>> results = new LinkedHashMap<>();
    SoftAssertions.assertSoftly(softly -> setups.forEach(setup -> {
      softly
          .assertThatCode(() -> results.put(setup, drill.ask(setup)))
          .as("%s, %s", drill, setup)
          .doesNotThrowAnyException();
      softly
          .assertThat(results.get(setup))
          .as("%s, %s", drill, setup)
          .isEqualTo(theory(drill, setup));
    }));
    assertMatters("mode", results, it -> List.of(it.fence(), it.failure(), it.victim()));
    assertMatters("failure", results, it -> List.of(it.mode(), it.fence(), it.victim()));
    assertMatters("victim", results, it -> List.of(it.mode(), it.fence(), it.failure()));
    if (drill == Instrument.AUTOMATIC) {
      assertMatters("fence", results, it -> List.of(it.mode(), it.failure(), it.victim()));
    }
  }

  /** Two setups that agree in the other options have different results. */
  private static void assertMatters(
      String option, Map<Setup, Map<Question, Boolean>> results, Function<Setup, Object> others) {
    assertThat(results.keySet().stream()
            .collect(
                Collectors.groupingBy(others, Collectors.mapping(results::get, Collectors.toSet())))
            .values())
        .as("the results that differ only by the " + option)
        .anyMatch(answers -> answers.size() > 1);
  }
}
