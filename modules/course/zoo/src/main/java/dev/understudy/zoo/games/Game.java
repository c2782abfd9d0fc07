package dev.understudy.zoo.games;

import dev.understudy.chaos.Budget;
import dev.understudy.chaos.Sometimes;
import dev.understudy.chaos.Subject;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.fault.Fault;
import dev.understudy.sim.RandomStream;
import java.time.Duration;
import java.util.List;

/** A subject of chaos that a person can watch and break: its network is slow, and its acts are buttons. */
public interface Game extends Subject {
  /**
   * How the page presents a game.
   *
   * @param concept the same for all designs between which the page switches
   * @param design what distinguishes this game from them
   * @param about what runs here, in a sentence or two
   */
  record Label(String concept, String design, String about) {}

  /** The act of a game without buttons. */
  record Idle() {}

  /** How the page presents it. */
  Label label();

  /** The choices that make up its design. The page has a switch for each. */
  default List<String> parts() {
    return List.of(label().design());
  }

  /** Starts the nodes and the clients, and tells the match what is promised. */
  void setUp(Cluster cluster, List<String> nodes, Match match);

  /** The acts that a person can choose from. */
  default List<Record> buttons() {
    return List.of();
  }

  @Override
  default Match start(Cluster cluster, List<String> nodes, Sometimes sometimes) {
    // So slow that the eye can follow both messages and timeouts at one speed.
    cluster.network().latency(Duration.ofMillis(12), Duration.ofMillis(18));
    Match match = new Match(new Ledger(cluster::now));
    setUp(cluster, nodes, match);
    return match;
  }

  @Override
  default List<Integer> sizes() {
    return List.of(3, 5);
  }

  @Override
  default List<String> bystanders() {
    return List.of();
  }

  @Override
  default List<String> hopes() {
    return List.of();
  }

  @Override
  default Class<?> acts() {
    return buttons().isEmpty() ? Idle.class : buttons().get(0).getClass();
  }

  @Override
  default Record drawAct(RandomStream random) {
    return buttons().isEmpty() ? new Idle() : random.pick(buttons());
  }

  @Override
  default Budget budget() {
    return Budget.basic()
        .without(Fault.DiskLost.class, "no design survives the loss of all its disks")
        .without(Fault.BitRot.class, "no move damages a disk");
  }
}
