package dev.understudy.lab.drill;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.failover.drill.Fencing;
import dev.understudy.lab.drill.Instrument.Question;
import dev.understudy.lab.drill.Instrument.Setup;
import dev.understudy.replication.Failure;
import dev.understudy.replication.Mode;
import dev.understudy.replication.Victim;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Asks every {@link Instrument} the same questions, and compares its answers with those of the
 * automatic drill. A new instrument needs a constant there, and its differences here.
 */
@Tag("thorough")
class InstrumentsAgreeTest {
  private static final List<Fencing> SHARED_FENCES =
      List.of(Fencing.NONE, Fencing.EPOCH, Fencing.LEASE, Fencing.STONITH);

  /** A difference that is right. It must occur wherever it is listed. */
  private record Difference(
      Instrument instrument, Question question, Predicate<Setup> where, String reason) {}

  private static final List<Difference> DIFFERENCES = List.of(
      new Difference(
          Instrument.OPERATOR,
          Question.SERVES,
          setup -> setup.mode() == Mode.SYNC,
          "the operator removes the failed member, and an orchestrator waits for it"),
      new Difference(
          Instrument.BLUEPRINT,
          Question.SERVES,
          new Setup(Mode.SYNC, Fencing.STONITH, Failure.PAUSE, Victim.LEADER)::equals,
          "its STONITH reboots the paused member, and that of an orchestrator leaves it off"));

  @Test
  @DisplayName("All instruments agree about an asynchronous leader that is cut off")
  void splitBrain() {
    compare(List.of(new Setup(Mode.ASYNC, Fencing.EPOCH, Failure.PARTITION, Victim.LEADER)));
  }

  @Test
  @Tag("exhaustive")
  @DisplayName("The instruments agree about every design that they share, or the reason is listed")
  void everyDesign() {
    compare(DrillTheoryTest.all().stream()
        .filter(setup -> SHARED_FENCES.contains(setup.fence()) && setup.victim() == Victim.LEADER)
        .filter(Instrument.AUTOMATIC::knows)
        .toList());
  }

  private static void compare(List<Setup> setups) {
    List<String> surprises = new ArrayList<>();
    for (Setup setup : setups) {
      Map<Question, Boolean> usual = Instrument.AUTOMATIC.ask(setup);
      for (Instrument other : Instrument.values()) {
        if (other != Instrument.AUTOMATIC && other.knows(setup)) {
          other.ask(setup).forEach((question, answer) -> {
            List<String> reasons = reasons(other, question, setup);
            if (answer.equals(usual.get(question)) != reasons.isEmpty()) {
              surprises.add("%s: %s is %s in %s and %s in AUTOMATIC; listed: %s"
                  .formatted(setup, question, answer, other, usual.get(question), reasons));
            }
          });
        }
      }
    }
    assertThat(surprises).isEmpty();
  }

  private static List<String> reasons(Instrument instrument, Question question, Setup setup) {
    return DIFFERENCES.stream()
        .filter(it -> it.instrument() == instrument && it.question() == question)
        .filter(it -> it.where().test(setup))
        .map(Difference::reason)
        .toList();
  }
}
