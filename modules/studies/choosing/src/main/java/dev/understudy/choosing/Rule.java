package dev.understudy.choosing;

import dev.understudy.choosing.Design.Automatic;
import dev.understudy.choosing.Design.Decider;
import dev.understudy.choosing.Design.Loss;
import dev.understudy.choosing.Design.Member;
import dev.understudy.failover.drill.Fencing;
import dev.understudy.replication.Mode;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * A mistake that can be seen in the description of a design.
 *
 * @param name its name for programs
 * @param problem what is wrong
 * @param consequence what it leads to
 * @param cure what to change
 * @param notebook the notebook that explains it
 */
record Rule(
    String name,
    String problem,
    String consequence,
    String cure,
    String notebook,
    Predicate<Design> isBroken) {
  private static final Duration HASTY = Duration.ofSeconds(1); // less than etcd's default
  private static final Duration PATIENT = Duration.ofSeconds(3);
  private static final int ENOUGH_CHECKS = 3;
  private static final Duration FRESHEST_BACKUP = Duration.ofMinutes(1);

  /** The rules, in the order in which a reader should look at them. */
  static final List<Rule> ALL = List.of(
      new Rule(
          "one-place",
          "all copies are lost together",
          "The standbys are in the site or region that may be lost, and go down with the primary.",
          "move a standby to another site or region",
          "N17",
          design -> hasData(design.survivors(Loss.MACHINE))
              && !hasData(design.survivors(design.objectives().survive()))),
      new Rule(
          "no-majority",
          "the survivors have no majority",
          "After a loss at most half of the votes remain. No copy can be promoted or dropped, and a primary"
              + " that needs a lease stops.",
          "spread three or five voters over at least three of the places that may be lost (a witness"
              + " needs no data); or, if only a machine may be lost,"
              + " give two a power switch and write \"decidedBy\": \"pair\"",
          "N13",
          Rule::lacksMajority),
      new Rule(
          "one-observer",
          "a single observer decides",
          "It cannot tell a dead primary from a broken cable of its own, and replaces a healthy one. If the"
              + " observer fails, nobody notices a failure.",
          "let a majority of three voters decide; or, if the primary goes on while it reaches a standby,"
              + " as with Data Guard, list the observer as a witness and write \"decidedBy\": \"monitor\"",
          "N10",
          design -> new Layout(design).hasSingleObserver()),
      new Rule(
          "no-fence",
          "nothing stops the old primary",
          "A primary that is only cut off goes on acknowledging writes. There are two primaries, and what"
              + " one of them acknowledged is lost.",
          "fence it by a lease from three voters or, within a site, by a power switch (stonith); or have"
              + " three copies, and write quorum or \"minCopies\": 2",
          "N13",
          design -> design.automatic().map(Automatic::fence).equals(Optional.of(Fencing.NONE))
              && acknowledgesAlone(design)
              && 2 * design.minCopies() <= Math.max(2, 1 + design.standbys().size())),
      new Rule(
          "hasty-detection",
          "the detection is hasty",
          "A short pause or a lost message or two is taken for a failure, and each false alarm is an"
              + " outage.",
          "wait for at least a second and three missed checks, or use phi accrual",
          "N07",
          design -> design.automatic().isPresent() && isHasty(design.detection())),
      new Rule(
          "slow-detection",
          "the detection alone takes longer than the RTO",
          "Nobody has begun to act when the service has to be back.",
          "check more often, or accept fewer missed checks",
          "N07",
          design -> design.detection().silence().compareTo(design.objectives().rto()) > 0),
      new Rule(
          "acknowledged-alone",
          "an RPO of 0, but writes wait for no other copy",
          "What the primary acknowledged last was still on its way when it failed. Semi-synchronous"
              + " replication falls back to this when the standbys are slow.",
          "wait for a standby: quorum with three copies, or in-sync with three voters",
          "N04",
          design -> design.objectives().rpo().isZero() && isAsynchronous(design)),
      new Rule(
          "only-standby",
          "each write waits for the only standby",
          "If the standby fails, no write is acknowledged: two machines fail more often than one.",
          "have three copies of which one may be missing, as with quorum; or let three voters drop a dead"
              + " copy: in-sync, without \"minCopies\"",
          "N05",
          design -> design.standbys().size() == 1
              && (design.minCopies() > 1
                  || !(isAsynchronous(design) || new Layout(design).dropsDeadCopies()))),
      new Rule(
          "ocean",
          "each write waits for another region",
          "The round trip, 80 to 160 ms in the drills, is part of every write, even when nothing"
              + " fails.",
          "keep enough copies for an acknowledgement in one region, and a learner abroad; or, to fail"
              + " over to another region automatically, write async",
          "N05",
          Rule::waitsForAnotherRegion),
      new Rule(
          "backup-at-home",
          "no backup outside the site of the primary",
          "A fire takes the data and its backup. Standbys do not help against a wrong DELETE: it reaches them"
              + " within milliseconds.",
          "copy a backup to another site",
          "N03",
          design -> design.backupsAfter(Loss.SITE).isEmpty()),
      new Rule(
          "rare-backup",
          "the backups are further apart than the RPO",
          "After a wrong DELETE only a backup brings the data back, without what was written since.",
          "archive the log as well, so that every moment can be restored",
          "N03",
          design -> design.backups().stream()
              .noneMatch(backup -> backup.every().compareTo(rpo(design)) <= 0)));

  private static boolean hasData(List<Member> members) {
    return members.stream().anyMatch(Member::hasData);
  }

  private static Duration rpo(Design design) {
    Duration rpo = design.objectives().rpo();
    return rpo.compareTo(FRESHEST_BACKUP) < 0 ? FRESHEST_BACKUP : rpo;
  }

  /** True if a primary that reaches no other machine can acknowledge a write. */
  static boolean acknowledgesAlone(Design design) {
    Layout layout = new Layout(design);
    return isAsynchronous(design)
        || (layout.isDecidedBy(Decider.PAIR)
            && layout.fence() == Fencing.NONE
            && layout.dropsDeadCopies()
            && design.minCopies() == 1);
  }

  private static boolean isHasty(Design.Detection detection) {
    Duration silence = detection.silence();
    return silence.compareTo(HASTY) < 0
        || (silence.compareTo(PATIENT) < 0 && silence.dividedBy(detection.every()) < ENOUGH_CHECKS);
  }

  private static boolean isAsynchronous(Design design) {
    return design.replication() == Mode.ASYNC || new Layout(design).fallback().isPresent();
  }

  /** Whether a loss that the design has to survive leaves a copy and at most half of the votes. */
  private static boolean lacksMajority(Design design) {
    Layout layout = new Layout(design);
    List<Place> voters = layout.voters();
    List<Place> copies = layout.copies();
    return layout.isDecidedBy(Decider.MAJORITY)
        && Arrays.stream(Loss.values())
            .filter(design.objectives()::covers)
            .flatMap(loss -> layout.incidents(loss).stream())
            .filter(incident -> !copies.stream().allMatch(incident::hits))
            .anyMatch(
                incident -> 2 * voters.stream().filter(incident::hits).count() >= voters.size());
  }

  private static boolean waitsForAnotherRegion(Design design) {
    String home = design.region(design.primary().site());
    List<Place> copies = new Layout(design).copies();
    long atHome = copies.stream().filter(copy -> copy.region().equals(home)).count();
    boolean isAskedFor =
        design.objectives().covers(Loss.REGION) && design.objectives().rpo().isZero();
    return !isAsynchronous(design)
        && !isAskedFor
        && design.replication().copies(copies.size(), 1) > atHome;
  }
}
