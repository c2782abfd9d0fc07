package dev.understudy.zoo.games;

import dev.understudy.cluster.ClientMessage.Request;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.ClusterProbe;
import dev.understudy.cluster.Node;
import dev.understudy.election.BullyNode;
import dev.understudy.raft.RaftMessage;
import dev.understudy.raft.RaftNode;
import dev.understudy.storage.Command;
import dev.understudy.zoo.raft.ForgetsItsVote;
import dev.understudy.zoo.raft.VotesForAnybody;
import dev.understudy.zoo.raft.chaos.RaftProtocol;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;

/**
 * Members of one class. They get a client if they handle requests, and promise one leader for each
 * term that they trace. Without terms they promise one leader at a time.
 */
public record NodeGame(String name, Label label, Supplier<? extends Node> factory) implements Game {
  /** The name of the game for a learner's node. */
  public static final String YOURS = "yours";

  /** The timeout that suits the network of a game. */
  public static final Duration TIMEOUT = Duration.ofMillis(150);

  /** The game for a learner's node. */
  public static Game of(String className, Supplier<? extends Node> factory) {
    String about =
        "Every member runs your class. Save the file, and your moves are played against the new code.";
    return new NodeGame(YOURS, new Label(className, "live", about), factory);
  }

  /** The bully algorithm, with a short and a long timeout. */
  public static List<Game> bully() {
    String about =
        "The last name in the alphabet that answers is coordinator. Silence starts an election.";
    return List.of(
        new NodeGame(
            "bully",
            new Label("Bully election", "timeout 0.15 s", about),
            () -> new BullyNode(TIMEOUT)),
        new NodeGame(
            "bully-patient",
            new Label("Bully election", "timeout 0.9 s", about),
            () -> new BullyNode(TIMEOUT.multipliedBy(6))));
  }

  /** Raft, and two of its broken twins. */
  public static List<Game> raft() {
    String about =
        "Alice keeps writing, and a majority commits each write. Crash nodes and cut links: can you make it lose one?";
    return List.of(
        new NodeGame(
            "raft",
            new Label("Raft", "all rules", about),
            () -> new RaftNode(TIMEOUT, RaftProtocol.MAX_BATCH)),
        new NodeGame(
            "raft-forgetful", new Label("Raft", "forgets its vote", about), ForgetsItsVote::new),
        new NodeGame(
            "raft-any-vote", new Label("Raft", "votes for any log", about), VotesForAnybody::new));
  }

  @Override
  public List<Integer> sizes() {
    return List.of(5, 3);
  }

  @Override
  public void setUp(Cluster cluster, List<String> nodes, Match match) {
    match.promise(Harm.TWO_LEADERS, new OneLeader(cluster)::check);
    if (name.equals(YOURS)) {
      OpaqueMembers.watch(cluster, match);
    } else { // of our own nodes, only Raft takes writes
      Logs.watch(cluster, match, nodes, RaftMessage.Entry.class);
    }
    cluster.start(factory, nodes.toArray(String[]::new));
    if (new ClusterProbe(cluster).handles(nodes.get(0), new Request("", 0, new Command.Get("")))) {
      Writer.join(cluster, match);
    }
  }
}
