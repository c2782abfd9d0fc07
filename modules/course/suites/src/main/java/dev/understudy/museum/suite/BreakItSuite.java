package dev.understudy.museum.suite;

import dev.understudy.chaos.ChaosRun;
import dev.understudy.chaos.Schedule;
import dev.understudy.chaos.ScheduleFile;
import dev.understudy.chaos.Step;
import dev.understudy.chaos.Subject;
import dev.understudy.chaos.Violation;
import dev.understudy.chaos.keyvalue.KeyValueAct;
import dev.understudy.chaos.keyvalue.KeyValueAct.Ask;
import dev.understudy.chaos.keyvalue.KeyValueSubject;
import dev.understudy.checker.History;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.InvariantBroken;
import dev.understudy.cluster.OffloadTime;
import dev.understudy.coach.Trial;
import dev.understudy.sim.WakeOrder;
import dev.understudy.storage.Command;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** Judges a schedule of faults: it has to lose an acknowledged write, in as few steps as possible. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
public abstract class BreakItSuite {
  private static final int SEEDS = 10;
  private static final int FEW = 6;
  private static final int FEWEST = 3;
  private static final Duration LONGEST = Duration.ofSeconds(30);
  private static final Subject SUBJECT = new KeyValueSubject("async-replicas", new AsyncReplicas());

  private static final String PLAYABLE = "G1 the schedule can be played";
  private static final String FAIR = "G2 the schedule has only faults that a cluster must survive";
  private static final String LOSES = "G3 the schedule loses an acknowledged write";
  private static final String SMALL = "G4 each step of the schedule is needed";

  /** The schedule under test. */
  protected abstract List<Step> steps();

  @Test
  @Order(11)
  @Tag("loses")
  @DisplayName("An acknowledged write is lost, whatever the seed")
  void loses() {
    Trial.withSeeds(SEEDS, this::expectLoss);
  }

  @Test
  @Order(21)
  @Tag("small")
  @DisplayName("Six steps are enough")
  void isSmall() {
    Trial.withSeeds(SEEDS, cluster -> expectAtMost(FEW, cluster));
  }

  @Test
  @Order(31)
  @Tag("smallest")
  @DisplayName("Three steps are enough")
  void isSmallest() {
    Trial.withSeeds(SEEDS, cluster -> expectAtMost(FEWEST, cluster));
  }

  private void expectAtMost(int most, Cluster cluster) {
    expectLoss(cluster);
    int size = steps().size();
    InvariantBroken.unless(
        size <= most, SMALL, () -> "it has " + size + " steps, and " + most + " can do it");
  }

  private void expectLoss(Cluster cluster) {
    Schedule schedule =
        schedule().withWakeOrder(WakeOrder.MESSAGES_FIRST).withOffloadTime(OffloadTime.FIXED);
    expectFair(schedule);
    Optional<Violation> violation = ChaosRun.in(cluster, SUBJECT, schedule).violation();
    boolean isLost =
        violation.filter(broken -> broken.invariant().equals("KV4")).isPresent();
    InvariantBroken.unless(
        isLost,
        LOSES,
        () -> violation
            .map(other -> "something else went wrong: " + other.words())
            .orElseGet(() -> whatWasKept(cluster)));
  }

  /** Writes the schedule to a file and reads it again, which detects invalid steps. */
  private Schedule schedule() {
    try {
      List<Step> steps = steps();
      Duration end = steps.stream().map(Step::at).max(Duration::compareTo).orElse(Duration.ZERO);
      List<String> nodes = SUBJECT.names().subList(0, 3);
      Schedule schedule =
          new Schedule(SUBJECT.name(), 1, nodes, end.plusSeconds(2), List.of(), steps);
      ScheduleFile file = new ScheduleFile();
      return file.read(file.write(SUBJECT, schedule), name -> Optional.of(SUBJECT));
    } catch (IllegalArgumentException wrong) {
      throw new InvariantBroken(PLAYABLE, wrong.getMessage());
    }
  }

  private static void expectFair(Schedule schedule) {
    InvariantBroken.unless(
        schedule.length().compareTo(LONGEST) <= 0,
        FAIR,
        () ->
            "it lasts " + schedule.length().toSeconds() + " s; stay below " + LONGEST.toSeconds());
    schedule
        .faults()
        .forEach(fault -> InvariantBroken.unless(
            SUBJECT.budget().covers(fault.getClass()),
            FAIR,
            () -> fault + " is not allowed: " + SUBJECT.budget().whyNot(fault.getClass())));
    for (Step step : schedule.steps()) {
      if (step instanceof Step.Act act && act.act() instanceof Ask ask) {
        InvariantBroken.unless(
            KeyValueAct.KEYS.contains(ask.command().key()),
            FAIR,
            () -> ask + " uses another key than " + KeyValueAct.KEYS);
      }
    }
  }

  private static String whatWasKept(Cluster cluster) {
    List<Command> acknowledged = History.of(cluster.trace()).operations().stream()
        .filter(one -> !one.command().isReadOnly() && one.outcome().isOk())
        .map(one -> one.command())
        .toList();
    return acknowledged.isEmpty()
        ? "no write was acknowledged, so none could be lost"
        : "none is missing after healing; acknowledged writes: " + acknowledged.size() + " "
            + acknowledged;
  }
}
