package dev.understudy.raft.scenario;

import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Handlers;
import dev.understudy.cluster.Node;
import dev.understudy.cluster.Scenario.Verdict;
import dev.understudy.raft.RaftMessage;
import dev.understudy.raft.RaftMessage.AppendEntries;
import dev.understudy.raft.RaftMessage.Entry;
import dev.understudy.raft.RaftNode;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;

/** Figure 7 of the paper: a leader comes to power over followers with six different logs. */
final class FigureSeven {
  private static final String LEADER = "athens";
  private static final long LAST_TERM = 7; // its leader was elected, so a majority knows it

  /** A node and the terms of its entries, as the figure shows them. */
  private record Row(String letter, String node, String terms) {}

  private static final List<Row> ROWS = List.of(
      new Row("leader", LEADER, "1114455666"),
      new Row("a", "byzantium", "111445566"),
      new Row("b", "cyrene", "1114"),
      new Row("c", "delphi", "11144556666"),
      new Row("d", "ephesus", "111445566677"),
      new Row("e", "faiyum", "1114444"),
      new Row("f", "gortyn", "11122233333"));

  /** Sends the messages of the leaders of earlier terms. */
  private static final class Past extends Node {
    /** No state. */
    record State() {}

    @Override
    protected Handlers handlers() {
      return Handlers.of().answers(RaftMessage.class);
    }

    Future<Void> write(Row row) {
      List<Entry> entries =
          row.terms().chars().mapToObj(term -> new Entry(term - '0', null)).toList();
      return begin(promise -> {
        send(row.node(), new AppendEntries(LAST_TERM, 0, 0, entries, 0));
        promise.complete();
      });
    }

    @Override
    public State state() {
      return new State();
    }
  }

  private FigureSeven() {}

  static Verdict play(Cluster cluster) {
    List<String> nodes = ROWS.stream().map(Row::node).toList();
    // In real time an election could otherwise come before the logs are written.
    nodes.forEach(from -> nodes.forEach(to -> cluster.network().cut(from, to)));
    cluster.start(() -> new RaftNode(RaftScenarios.ELECTION_TIMEOUT), nodes.toArray(String[]::new));
    Past past = cluster.join("past", new Past());
    ROWS.forEach(row -> cluster.await(past.write(row)));
    Campaign.elect(cluster, LEADER, () -> {
      cluster.runUntil(
          () -> nodes.stream().noneMatch(node -> log(cluster, node).isEmpty()),
          RaftScenarios.LIMIT);
      nodes.forEach(from -> nodes.forEach(to -> cluster.network().mend(from, to)));
    });
    cluster.runUntil(
        () -> nodes.stream().map(node -> log(cluster, node)).distinct().count() == 1,
        RaftScenarios.LIMIT);
    List<Entry> log = log(cluster, LEADER);
    List<String> changes = new ArrayList<>();
    for (Row row : ROWS.subList(1, ROWS.size())) {
      int kept = 0;
      while (kept < row.terms().length()
          && kept < log.size()
          && row.terms().charAt(kept) - '0' == log.get(kept).term()) {
        kept++;
      }
      changes.add(row.letter() + " -" + (row.terms().length() - kept) + " +" + (log.size() - kept));
    }
    boolean isKept = terms(log).startsWith(ROWS.getFirst().terms());
    return new Verdict(
        isKept,
        "all logs are " + terms(log) + "; entries removed and added: "
            + String.join(", ", changes));
  }

  private static List<Entry> log(Cluster cluster, String node) {
    return RaftScenarios.state(cluster, node).log();
  }

  private static String terms(List<Entry> log) {
    StringBuilder terms = new StringBuilder();
    log.forEach(entry -> terms.append(entry.term()));
    return terms.toString();
  }
}
