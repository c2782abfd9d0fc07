package dev.understudy.suites.internal;

import static dev.understudy.cluster.InvariantBroken.unless;

import dev.understudy.blueprint.Blueprint;
import dev.understudy.blueprint.FenceKind;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Node;
import dev.understudy.cluster.SteadyWriter;
import dev.understudy.cluster.SteadyWriter.Receipt;
import dev.understudy.cluster.fault.Fault;
import dev.understudy.raft.RaftNode;
import dev.understudy.replication.Mode;
import dev.understudy.replication.lesson.LogReplica;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;

/** The stories of members that elect their leader. The lead may change at any time. */
public final class ElectionStories {
  private ElectionStories() {}

  /** An election runs a store, whose leader is paused and whose next leader crashes. */
  public static LiveStory store(Supplier<? extends Node> election) {
    return new LiveStory("Your election runs a store", stage -> {
      Cluster cluster = stage.cluster;
      Blueprint.of(Mode.QUORUM, election)
          .fencedBy(FenceKind.EPOCH)
          .start(cluster, LiveStage.CITIES.toArray(String[]::new));
      stage.tell("Your election runs a store of three members, with quorum replication and an epoch"
          + " fence.");
      SteadyWriter alice = elect(stage);
      replace(stage, alice, Fault.Pause::new, "is paused", "wakes up");
      replace(stage, alice, old -> new Fault.Crash(old, null), "crashes", "restarts");
      stage.audit(alice, cluster.client("bob"));
      awaitCopies(
          stage, alice, name -> cluster.state(name, LogReplica.State.class).data());
      FencingStories.expectNoOverwrite(cluster);
    });
  }

  /** A leader is cut off with an entry that it cannot commit, and the next leader crashes. */
  public static LiveStory raft(Supplier<Node> node) {
    return new LiveStory("Your Raft", stage -> {
      Cluster cluster = stage.cluster;
      stage.start(node);
      stage.tell("Three of your Raft nodes start.");
      SteadyWriter alice = elect(stage);
      replace(stage, alice, ElectionStories::cutOff, "is cut off from the others", "is back");
      replace(stage, alice, old -> new Fault.Crash(old, null), "crashes", "restarts");
      stage.audit(alice, cluster.client("bob"));
      awaitCopies(
          stage, alice, name -> cluster.state(name, RaftNode.State.class).data());
      expectOneLog(cluster);
    });
  }

  private static SteadyWriter elect(LiveStage stage) {
    awaitLeader(stage, "", "the members elect a leader");
    SteadyWriter alice = SteadyWriter.start(stage.cluster, "alice");
    stage.awaitWrites(alice, "from the first leader");
    String leader = awaitLeader(stage, "", "the members keep a leader");
    stage.tell(LiveStage.capital(leader) + " is elected, and alice keeps writing.");
    return alice;
  }

  private static void replace(
      LiveStage stage,
      SteadyWriter alice,
      Function<String, Fault> fault,
      String fails,
      String returns) {
    Cluster cluster = stage.cluster;
    String old = awaitLeader(stage, "", "the members keep a leader");
    long number = cluster.begin(fault.apply(old));
    String wait = stage.awaitWrites(alice, "from a successor when " + old + " " + fails);
    String successor = awaitLeader(stage, old, "a member other than " + old + " leads");
    stage.tell(LiveStage.capital(old) + " " + fails + ", and " + successor
        + " takes over. Alice waits " + wait + ".");

    cluster.end(number);
    stage.awaitWrites(alice, "when " + old + " " + returns);
    stage.await(
        "only one member leads when " + old + " " + returns,
        () -> cluster.isRunning(old) && cluster.leaders().size() == 1,
        () -> "the leaders are " + cluster.leaders());
    String leader = awaitLeader(stage, "", "the members keep a leader");
    stage.tell(LiveStage.capital(old) + " " + returns + ", and "
        + (leader.equals(old) ? "leads again." : leader + " leads."));
  }

  static Fault cutOff(String member) {
    List<String> others =
        LiveStage.CITIES.stream().filter(name -> !name.equals(member)).toList();
    return new Fault.Partition(List.of(List.of(member), others));
  }

  static String awaitLeader(LiveStage stage, String except, String what) {
    List<String> found = new ArrayList<>();
    stage.await(what, () -> {
      stage.cluster.leaders().stream().filter(name -> !name.equals(except)).forEach(found::add);
      return !found.isEmpty();
    });
    return found.get(0);
  }

  private static void awaitCopies(
      LiveStage stage, SteadyWriter alice, Function<String, Map<String, String>> data) {
    List<String> keys = alice.receipts().stream().map(Receipt::key).toList();
    for (String name : LiveStage.CITIES) {
      stage.await(
          name + " applies every acknowledged write",
          () -> data.apply(name).keySet().containsAll(keys));
    }
    stage.tell("All three members have applied them.");
  }

  /** What is committed never changes, so the nodes need not be read at one instant. */
  private static void expectOneLog(Cluster cluster) {
    RaftNode.State first = cluster.state("athens", RaftNode.State.class);
    for (String name : LiveStage.CITIES) {
      RaftNode.State other = cluster.state(name, RaftNode.State.class);
      long both = Math.min(first.commitIndex(), other.commitIndex());
      unless(
          first.log().stream()
              .limit(both)
              .toList()
              .equals(other.log().stream().limit(both).toList()),
          "all nodes commit the same entries",
          "athens and " + name + " differ within their first " + both);
    }
  }
}
