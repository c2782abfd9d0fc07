package dev.understudy.zoo.games;

import dev.understudy.cluster.Cluster;
import dev.understudy.replication.Entry;
import dev.understudy.replication.Mode;
import dev.understudy.replication.Operator;
import dev.understudy.replication.ReplicationMessage.Standing;
import dev.understudy.replication.lesson.LogReplica;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** A leader, its followers, and an operator who promotes one of them on request. */
public record ReplicationGame(String name, String design, Mode mode) implements Game {
  /** The operator promotes the most advanced follower, if it reaches a majority of the members. */
  public record Promote() {}

  /** One game for each commit rule. */
  public static List<Game> all() {
    return List.of(
        new ReplicationGame("replication", "asynchronous", Mode.ASYNC),
        new ReplicationGame("replication-sync", "synchronous", Mode.SYNC),
        new ReplicationGame("replication-quorum", "quorum", Mode.QUORUM));
  }

  @Override
  public Label label() {
    return new Label(
        "Replication",
        design,
        "The leader ships alice's writes to its followers. Nobody takes over until you promote.");
  }

  @Override
  public List<Record> buttons() {
    return List.of(new Promote());
  }

  @Override
  public String words(Record act) {
    return "promote a replica";
  }

  @Override
  public void setUp(Cluster cluster, List<String> nodes, Match match) {
    cluster.start(() -> new LogReplica(mode), nodes.toArray(String[]::new));
    Writer.join(cluster, match);
    Logs.watch(cluster, match, nodes, Entry.class);
    Operator operator = cluster.join("operator", new Replacing(nodes.get(0)));
    match.onAct(promote -> operator.promoteAfter(Duration.ZERO));
  }

  /** An operator who was told that the leader has to go, even if it answers and has the longest log. */
  private static final class Replacing extends Operator {
    private final String firstLeader;

    Replacing(String firstLeader) {
      this.firstLeader = firstLeader;
    }

    /** Unless the others are a majority, the leader may be the only one here with a committed entry. */
    @Override
    protected String choice(SortedMap<String, Standing> standings) {
      String leader = state().promoted().isEmpty() ? firstLeader : state().promoted();
      SortedMap<String, Standing> others = new TreeMap<>(standings);
      others.remove(leader);
      if (others.size() >= answersNeeded(peers().size())) {
        return super.choice(others);
      }
      trace("reaches no majority without " + leader + ", which therefore stays a candidate");
      return super.choice(standings);
    }
  }
}
