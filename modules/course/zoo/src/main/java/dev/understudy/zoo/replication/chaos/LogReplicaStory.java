package dev.understudy.zoo.replication.chaos;

import dev.understudy.cluster.Client;
import dev.understudy.cluster.Cluster;
import dev.understudy.explorer.Act;
import dev.understudy.explorer.Bounds;
import dev.understudy.explorer.Moment;
import dev.understudy.explorer.Subject;
import dev.understudy.replication.Mode;
import dev.understudy.replication.Operator;
import dev.understudy.replication.lesson.LogReplica;
import dev.understudy.replication.lesson.LogReplica.State;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;

/** Alice writes a key while an operator promotes a replica: what can happen, in any order? */
public final class LogReplicaStory {
  private static final List<String> REPLICAS = List.of("athens", "byzantium", "cyrene");

  private LogReplicaStory() {}

  /** Our replicas, with a quorum. */
  public static Subject quorum() {
    return of(Operator::new);
  }

  /** The same with another operator. */
  public static Subject of(Supplier<? extends Operator> operators) {
    return new Subject(
        "log-replica",
        "quorum: the latest leader has every acknowledged write",
        cluster -> open(cluster, operators.get()),
        List.of(LogReplicaStory::isOnTheLeader),
        new Bounds(60, 0, 1, 1, false));
  }

  private static List<Act> open(Cluster cluster, Operator operator) {
    cluster.start(() -> new LogReplica(Mode.QUORUM), REPLICAS.toArray(String[]::new));
    cluster.join("operator", operator);
    Client alice = cluster.client("alice");
    cluster.runFor(Duration.ofMillis(20));
    return List.of(
        new Act("alice", "puts toy = here", () -> alice.put("toy", "here")),
        new Act("operator", "promotes", () -> operator.promoteAfter(Duration.ZERO)));
  }

  private static String isOnTheLeader(Moment moment) {
    if (moment.returns("alice").stream().noneMatch(returned -> returned.ok())) {
      return "";
    }
    long latest = REPLICAS.stream()
        .mapToLong(name -> state(moment, name).epoch().number())
        .max()
        .orElseThrow();
    return REPLICAS.stream()
        .filter(name -> !moment.situation(name).isDown())
        .filter(name -> state(moment, name).isLeader())
        .filter(name -> state(moment, name).epoch().number() == latest)
        .filter(
            name -> state(moment, name).log().stream().noneMatch(entry -> entry.request() != null))
        .map(name -> "R1 the latest leader has every acknowledged write — but " + name
            + ", leader of epoch " + latest + ", does not have alice's write")
        .findFirst()
        .orElse("");
  }

  private static State state(Moment moment, String name) {
    return moment.state(name, State.class);
  }
}
