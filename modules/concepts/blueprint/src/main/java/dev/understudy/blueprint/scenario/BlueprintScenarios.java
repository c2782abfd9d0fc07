package dev.understudy.blueprint.scenario;

import dev.understudy.blueprint.Blueprint;
import dev.understudy.blueprint.FenceKind;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.InvariantBroken;
import dev.understudy.cluster.Node;
import dev.understudy.cluster.Outcome;
import dev.understudy.cluster.Scenario;
import dev.understudy.cluster.Scenario.Verdict;
import dev.understudy.election.BullyNode;
import dev.understudy.replication.Mode;
import dev.understudy.replication.lesson.LogReplica;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/** A failover of a {@link Blueprint}. It waits for events, so it also plays in real time. */
public final class BlueprintScenarios {
  private static final Duration LIMIT = Duration.ofMinutes(1); // a real machine may be busy

  private BlueprintScenarios() {}

  /** All of them, by name. */
  public static List<Scenario> all() {
    return List.of(new Scenario(
        "blueprint-failover",
        "Quorum replication, a bully election and an epoch fence make one store that fails over",
        cluster -> new Verdict(
            true, // or it throws
            String.join("; ", failover(cluster, () -> new BullyNode(Duration.ofMillis(300)))))));
  }

  /**
   * Starts a store with quorum replication, an epoch fence and this election in a new cluster. Its
   * leader crashes after a write, and returns when a successor serves.
   *
   * @return what happened, step by step
   * @throws InvariantBroken if a write is lost, or a step takes more than a minute
   */
  public static List<String> failover(Cluster cluster, Supplier<? extends Node> election) {
    Blueprint.of(Mode.QUORUM, election)
        .fencedBy(FenceKind.EPOCH)
        .start(cluster, "athens", "byzantium", "cyrene");
    var alice = cluster.client("alice");
    leader(cluster, "the members elect a leader");
    answer(cluster, () -> alice.put("toy", "bear"));

    String old = leader(cluster, "the members keep a leader");
    Duration crashed = cluster.now();
    cluster.crash(old);
    String successor = leader(cluster, "the others elect a successor when " + old + " has crashed");
    answer(cluster, () -> alice.put("game", "chess"));
    Duration outage = cluster.now().minus(crashed);
    Outcome<String> toy = answer(cluster, () -> alice.get("toy"));
    InvariantBroken.unless(
        toy.equals(Outcome.ok("bear")), "no acknowledged write is lost", "toy reads " + toy);

    cluster.restart(old);
    boolean hasCaughtUp = cluster.waitFor(
        () -> cluster.state(old, LogReplica.State.class).data().containsKey("game"), LIMIT);
    InvariantBroken.unless(hasCaughtUp, "a member that returns catches up", old + " does not");
    return List.of(
        old + " is elected, and alice writes toy = bear",
        old + " crashes, and " + successor + " takes over",
        "alice writes again after " + outage.toMillis() + " ms, and still reads toy = bear",
        old + " restarts, and catches up");
  }

  private static String leader(Cluster cluster, String promise) {
    List<String> leaders = new ArrayList<>();
    InvariantBroken.unless(
        cluster.waitFor(() -> leaders.addAll(cluster.leaders()), LIMIT),
        promise,
        "nobody leads after " + LIMIT.toSeconds() + " s");
    return leaders.getFirst();
  }

  /** Repeats a call that has timed out: on a stalled machine, the client's deadline passes first. */
  private static Outcome<String> answer(Cluster cluster, Supplier<Future<Outcome<String>>> call) {
    Duration end = cluster.now().plus(LIMIT);
    while (cluster.now().compareTo(end) < 0) {
      Outcome<String> outcome = cluster.await(call.get());
      if (outcome.isOk()) {
        return outcome;
      }
    }
    throw new InvariantBroken(
        "a leader stays long enough to serve",
        "alice has no answer after " + LIMIT.toSeconds() + " s");
  }
}
