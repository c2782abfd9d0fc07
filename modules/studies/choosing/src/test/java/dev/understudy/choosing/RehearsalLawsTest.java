package dev.understudy.choosing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.choosing.Design.Automatic;
import dev.understudy.choosing.Design.Decider;
import dev.understudy.choosing.Design.Detection;
import dev.understudy.choosing.Design.Loss;
import dev.understudy.choosing.Design.Member;
import dev.understudy.choosing.Design.Objectives;
import dev.understudy.choosing.Design.Role;
import dev.understudy.choosing.LossDrill.Rescue;
import dev.understudy.failover.drill.Fencing;
import dev.understudy.replication.Mode;
import dev.understudy.sim.RandomStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Holds the simulation, before any arithmetic is added to it, against a count on paper. */
class RehearsalLawsTest {
  private static final List<String> SITES = List.of("a", "b", "c", "d");
  private static final Duration DECISION = Duration.ofMinutes(15);

  /** The votes and copies on one side of an incident. It shares no code with the simulation. */
  private record Side(Design design, Incident incident, boolean isInside) {
    boolean has(String machine, String site) {
      String name = switch (incident.loss()) {
        case MACHINE -> machine;
        case SITE -> site;
        case REGION -> design.sites().get(site);
      };
      return name.equals(incident.place()) == isInside && (incident.isCut() || !isInside);
    }

    List<Member> members() {
      return design.members().stream()
          .filter(one -> has(one.name(), one.site()))
          .toList();
    }

    long copies() {
      return members().stream().filter(Member::hasData).count();
    }

    boolean hasPrimary() {
      return members().contains(design.primary());
    }

    boolean hasVotes() {
      long all = design.members().stream().filter(Member::votes).count();
      return design.automatic().stream()
          .anyMatch(automatic -> automatic
              .site()
              .map(site -> has("(observer)", site))
              .orElse(2 * members().stream().filter(Member::votes).count() > all));
    }

    boolean canAcknowledge() {
      int all = 1 + design.standbys().size();
      return switch (design.replication()) {
        case ASYNC, SEMI_SYNC -> copies() > 0;
        case QUORUM -> 2 * copies() > all;
        case SYNC ->
          copies() == all
              || (copies() > 0 && hasVotes() && design.automatic().orElseThrow().dropsDeadCopies());
      };
    }

    boolean isFence(Fencing fence) {
      return design.automatic().stream().anyMatch(automatic -> automatic.fence() == fence);
    }

    boolean failsOver() {
      boolean canFence = !isFence(Fencing.STONITH) || has("", design.primary().site());
      return !hasPrimary() && hasVotes() && canFence;
    }

    boolean servesWithoutPerson() {
      boolean isFenced = (isFence(Fencing.LEASE) && !hasVotes())
          || (isFence(Fencing.STONITH) && new Side(design, incident, !isInside).failsOver());
      return canAcknowledge() && (hasPrimary() ? !isFenced : failsOver());
    }

    Optional<Rescue> rescue() {
      if (servesWithoutPerson()) {
        return hasPrimary() ? Optional.empty() : Optional.of(Rescue.FAILOVER);
      }
      return Optional.of(copies() > 0 ? Rescue.PERSON : Rescue.NOBODY);
    }
  }

  @Test
  @Tag("thorough")
  @DisplayName("In generated designs every incident ends as the surviving votes and copies say")
  void few() {
    checkSeeds(1, Integer.getInteger("understudy.chaos.seeds", 4));
  }

  private static void checkSeeds(int first, int count) {
    Set<Optional<Rescue>> seen = new LinkedHashSet<>();
    for (int seed = first; seed < first + count; seed++) {
      Design plain = design(new RandomStream(seed, "design"));
      for (Design design : List.of(plain, inSync(plain, new RandomStream(seed, "votes")))) {
        for (Incident incident : new LossDrill(design, 1).incidents()) {
          Run run = Rehearsal.play(new Layout(design), incident, seed);
          checkOutage(design, run);
          checkLoss(design, run);
          seen.add(run.rescue());
        }
      }
    }
    assertThat(seen).as("every kind of ending occurred").hasSize(4);
  }

  private static void checkOutage(Design design, Run run) {
    Optional<Rescue> expected = new Side(design, run.incident(), false).rescue();
    assertThat(run.rescue()).as("%s of %s", run, design).isEqualTo(expected);
    if (!expected.equals(Optional.of(Rescue.NOBODY))) {
      Duration silence = design.detection().silence();
      Duration wait = expected
          .map(rescue -> rescue == Rescue.PERSON ? silence.plus(DECISION) : silence)
          .orElse(waitsForDrop(design, run.incident()) ? silence : Duration.ZERO);
      assertThat(run.rto().orElse(null))
          .as("%s of %s", run, design)
          .isBetween(wait.minusMillis(250), wait.plusSeconds(4));
    }
  }

  private static boolean waitsForDrop(Design design, Incident incident) {
    return design.replication() == Mode.SYNC
        && new Side(design, incident, false).copies() <= design.standbys().size();
  }

  /** The same machines with in-sync replication, and some copies without a vote. */
  private static Design inSync(Design design, RandomStream random) {
    List<Member> members = new ArrayList<>();
    for (Member one : design.members()) {
      boolean votes = members.isEmpty() || !one.hasData() || random.nextInt(2) == 0;
      members.add(new Member(one.name(), one.site(), one.role(), votes));
    }
    Automatic automatic = design.automatic().orElse(new Automatic(Decider.MAJORITY, Fencing.LEASE));
    return new Design(
        design.name(),
        design.objectives(),
        design.sites(),
        members,
        Mode.SYNC,
        1,
        design.detection(),
        Optional.of(automatic.droppingDeadCopies()),
        DECISION,
        Design.NEVER,
        List.of(),
        1);
  }

  private static void checkLoss(Design design, Run run) {
    Incident incident = run.incident();
    Side inside = new Side(design, incident, true);
    Side failed = new Side(design, new Incident(incident.loss(), incident.place(), true), true);
    Duration silence = design.detection().silence();
    var rpo = assertThat(run.rpo().orElseThrow()).as("%s of %s", run, design);
    if (inside.servesWithoutPerson()) {
      rpo.isCloseTo(silence.plus(DECISION), Duration.ofSeconds(1));
    } else if (inside.hasPrimary() && inside.canAcknowledge()) {
      rpo.isCloseTo(silence, Duration.ofSeconds(2));
    } else if (failed.hasPrimary() && failed.canAcknowledge()) {
      rpo.isLessThan(Duration.ofMillis(100));
    } else {
      rpo.isZero();
    }
  }

  private static Design design(RandomStream random) {
    Map<String, String> sites = new TreeMap<>();
    SITES.forEach(site -> sites.put(site, random.pick(List.of("east", "east", "west", "south"))));
    List<Member> members = new ArrayList<>();
    int size = 1 + random.nextInt(7);
    int primary = random.nextInt(size);
    for (int index = 0; index < size; index++) {
      Role role = random.pick(List.of(Role.STANDBY, Role.STANDBY, Role.WITNESS));
      members.add(
          new Member("db" + index, random.pick(SITES), index == primary ? Role.PRIMARY : role));
    }
    Fencing fence =
        random.pick(List.of(Fencing.NONE, Fencing.EPOCH, Fencing.LEASE, Fencing.STONITH));
    Automatic automatic = random.nextInt(3) == 0
        ? new Automatic(Decider.OBSERVER, fence, Optional.of(random.pick(SITES)), false)
        : new Automatic(Decider.MAJORITY, fence);
    return new Design(
        "generated",
        new Objectives(Duration.ofMinutes(1), Duration.ZERO, Loss.REGION),
        sites,
        members,
        random.pick(List.of(Mode.values())),
        1,
        new Detection(
            Duration.ofMillis(random.pick(List.of(100, 500, 1000, 2000, 60_000))),
            Duration.ofMillis(random.pick(List.of(200, 2000))),
            1 + random.nextInt(3)),
        random.nextInt(5) == 0 ? Optional.empty() : Optional.of(automatic),
        DECISION,
        Design.NEVER,
        List.of(),
        1);
  }
}
