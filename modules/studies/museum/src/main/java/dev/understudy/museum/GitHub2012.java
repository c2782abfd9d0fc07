package dev.understudy.museum;

import dev.understudy.cluster.Client;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Outcome;
import dev.understudy.museum.Incident.Harm;
import dev.understudy.museum.Incident.Telling;
import dev.understudy.replication.Mode;
import dev.understudy.replication.Operator;
import dev.understudy.replication.lesson.LogReplica;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * GitHub, 11 September 2012: a stale replica becomes the leader and generates ids that are in use.
 */
final class GitHub2012 {
  static final Incident INCIDENT = new Incident(
      "github-2012",
      2012,
      "A stale replica that becomes the leader generates ids that are in use",
      "GitHub, \"GitHub availability this week\", 14 September 2012",
      "The cluster manager of three MySQL nodes crashed, and one node lost touch with the"
          + " other two. A majority was configured, yet two elections ran at once, and the single"
          + " node, which was known to be out of date, led for seven minutes. The ids that it"
          + " generated no longer matched those in Redis, and 16 private repositories were open to"
          + " people who had no right to see them.",
      "GitHub changed its main database to fail over only when a person orders it.",
      "The report does not say why the majority rule had no effect. We stand in for that"
          + " with an operator that is content with one answer of three, and our repair is a"
          + " majority rule that works. That ids were reused is our assumption too. Minutes are"
          + " seconds.",
      new Telling(
          "one node of three can promote a leader", cluster -> replay(cluster, new LaxOperator())),
      new Telling(
          "only a majority can promote a leader", cluster -> replay(cluster, new Operator())));

  private GitHub2012() {}

  private static Harm replay(Cluster cluster, Operator operator) {
    cluster.start(() -> new LogReplica(Mode.ASYNC), "athens", "byzantium", "cyrene");
    cluster.join("operator", operator);
    Client app = cluster.client("app");

    List<Future<Outcome<String>>> inserts = new ArrayList<>(insertRepositories(app, 5));
    cluster.runFor(Duration.ofSeconds(1));
    cluster.cut("athens", "cyrene"); // which is behind from now on
    inserts.addAll(insertRepositories(app, 10));
    cluster.runFor(Duration.ofSeconds(1));

    cluster.partition("athens byzantium", "cyrene operator app");
    operator.promoteAfter(Duration.ofSeconds(1));
    inserts.addAll(insertRepositories(app, 8));
    cluster.runFor(Duration.ofSeconds(7));
    cluster.heal();
    inserts.forEach(cluster::await);

    List<Integer> ids = inserts.stream().map(insert -> id(insert.result())).toList();
    long reused = ids.size() - ids.stream().distinct().count();
    return new Harm(reused, ids.size(), "new repositories got an id that was in use");
  }

  /** Adds rows to a table, which is a text here with one character for each row. */
  private static List<Future<Outcome<String>>> insertRepositories(Client app, int count) {
    List<Future<Outcome<String>>> inserts = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      inserts.add(app.append("repositories", "r"));
    }
    return inserts;
  }

  /** The id of a new row is the number of rows before it, plus one. */
  private static int id(Outcome<String> insert) {
    String before = ((Outcome.Ok<String>) insert).value();
    return before == null ? 1 : before.length() + 1;
  }

  private static final class LaxOperator extends Operator {
    @Override
    protected int answersNeeded(int members) {
      return members / 2;
    }
  }
}
