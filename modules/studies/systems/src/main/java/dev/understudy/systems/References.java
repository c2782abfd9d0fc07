package dev.understudy.systems;

import static dev.understudy.systems.Reference.Seconds.UNKNOWN;

import dev.understudy.systems.Reference.Seconds;
import java.util.List;

/**
 * The known figures of the real systems: rules of thumb, as comparisons of such systems give them, and
 * our measurements of the real software, whose primary process was killed on a machine with two cores.
 *
 * @param system the name of the system
 * @param prevention what is said to prevent two primaries
 * @param figures one row for each source
 * @param reason why the miniature differs from them
 */
record References(String system, String prevention, List<Reference> figures, String reason) {
  /** What every miniature leaves out; the figure of a real client may follow. */
  static final String CLIENT = " The RTO is that of our client, which tries again after 0.2 to 2 s"
      + " without an answer. A real client waits for a silent machine until its own timeout";

  private static final String PUBLISHED = "rule of thumb";

  private static final Seconds NOTHING = seconds(0, 0);
  private static final References NONE = new References("", "", List.of(), "");

  private static final Reference NO_FIGURES = new Reference(PUBLISHED, UNKNOWN, UNKNOWN, UNKNOWN);

  private static final List<References> ALL = List.of(
      new References(
          "stuffed-animals",
          "observer quorum",
          List.of(NO_FIGURES),
          "The observers never promote two replicas at once, but they cannot stop a primary that is"
              + " cut off."),
      new References("cassandra", "quorum reads/writes", List.of(NO_FIGURES), ""),
      new References(
          "redis-sentinel",
          "majority of Sentinels",
          List.of(
              new Reference(PUBLISHED, seconds(5, 15), seconds(10, 10), seconds(0, 1)),
              new Reference("Redis, default settings", UNKNOWN, seconds(30.4, 31.4), NOTHING)),
          "The default down-after-milliseconds is 30 s; the rule of thumb is about a cluster in which"
              + " it was lowered to 5 or 10 s. A majority never promotes two replicas at once, but"
              + " nothing stops a primary that is cut off, unless min-replicas-to-write is set."),
      new References(
          "mysql-semi-sync",
          "semi-sync replication",
          List.of(
              new Reference(PUBLISHED, seconds(10, 30), seconds(60, 60), NOTHING),
              new Reference("MHA, its documentation", seconds(9, 12), seconds(10, 30), UNKNOWN)),
          "The rule of thumb allows a minute in all, with time for a replica to apply the transactions"
              + " that it has received; here nothing is left to apply. A primary that is cut off falls"
              + " back to asynchronous replication after 10 s, and by default nothing switches it off."),
      new References(
          "postgres-patroni",
          "lease, fencing",
          List.of(
              new Reference(PUBLISHED, seconds(10, 30), seconds(22, 30), seconds(0, 5)),
              new Reference("Patroni, default settings", UNKNOWN, seconds(22.4, 24.7), NOTHING)),
          "The key expires 20 to 30 s after the crash, depending on when it was renewed last."),
      new References(
          "postgres-patroni-sync",
          "lease, fencing",
          List.of(
              new Reference(PUBLISHED, seconds(10, 30), seconds(22, 30), NOTHING),
              new Reference("Patroni, synchronous_mode", UNKNOWN, seconds(22.9, 30.2), NOTHING)),
          "The key expires 20 to 30 s after the crash, depending on when it was renewed last."),
      new References(
          "managed-multi-az",
          "external orchestration",
          List.of(
              new Reference(PUBLISHED, seconds(30, 60), seconds(60, 120), NOTHING),
              new Reference("RDS, two standbys: typical", UNKNOWN, seconds(0, 35), NOTHING)),
          "The rule of thumb is about a deployment with one standby, which serves nobody and has to be"
              + " started first. The miniature has two standbys that are running."),
      new References(
          "kafka-controller",
          "epoch",
          List.of(new Reference(PUBLISHED, seconds(10, 30), seconds(10, 20), NOTHING)),
          "The rule of thumb fits ZooKeeper, whose session lasts 18 s. With KRaft it expires 7 to 9 s"
              + " after the crash, depending on the last heartbeat. A real producer may take longer"
              + " than our client: it waits request.timeout.ms, 30 s, for a silent leader."));

  static References of(String system) {
    return ALL.stream().filter(one -> one.system().equals(system)).findFirst().orElse(NONE);
  }

  private static Seconds seconds(double least, double most) {
    return new Seconds(least, most);
  }
}
