package dev.understudy.fencing.scenario;

import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Scenario;
import dev.understudy.cluster.Scenario.Verdict;
import dev.understudy.cluster.fault.Fault;
import dev.understudy.cluster.fault.Fault.Traffic;
import dev.understudy.cluster.protocol.DesignWeakness;
import dev.understudy.fencing.FencedStorage;
import dev.understudy.fencing.Lease;
import dev.understudy.fencing.LeaseServer;
import dev.understudy.fencing.OpenStorage;
import dev.understudy.fencing.PowerSwitch;
import java.time.Duration;
import java.util.List;

/** Stories about leaders that are replaced while they are alive. */
public final class FencingScenarios {
  private static final Duration LENGTH = Duration.ofMillis(500); // of a lease
  private static final Duration A_WHILE = Duration.ofMillis(200);
  private static final Duration LONG = Duration.ofSeconds(3);
  private static final Duration LIMIT = Duration.ofMinutes(1); // for a busy machine
  private static final List<String> STORAGES = List.of("open", "checked");

  private FencingScenarios() {}

  /** All of them, by name. */
  public static List<Scenario> all() {
    return List.of(
        DesignWeakness.DAMAGE.shownBy(new Scenario(
            "fencing-late-write",
            "A lease does not stop a write that is already on its way; the storage can refuse it",
            FencingScenarios::lateWrite)),
        DesignWeakness.DAMAGE.shownBy(new Scenario(
            "fencing-power-switch-lies",
            "If STONITH turns off the wrong machine, only a second fence prevents damage",
            FencingScenarios::powerSwitchLies)),
        new Scenario(
            "fencing-two-nodes",
            "Two nodes without a witness both stop after a partition; with a witness one continues",
            FencingScenarios::twoNodes));
  }

  /** The leader holds the lease when it writes, but its lease expires before the write arrives. */
  private static Verdict lateWrite(Cluster cluster) {
    startStorages(cluster);
    cluster.attach(() -> new LeaseServer(LENGTH), "lock");
    cluster.start(() -> leader(List.of("lock"), STORAGES), "athens", "byzantium");
    FencingOperator operator = cluster.join("operator", new FencingOperator(List.of("lock"), 1));
    operator.replaceBy("athens");
    cluster.runUntil(() -> mayAct(cluster, "athens"), LIMIT);
    STORAGES.forEach(storage ->
        cluster.begin(new Fault.Delay(new Traffic("athens", storage, ""), LONG, LONG, 0)));
    cluster.runFor(A_WHILE);
    cluster.pause("athens");
    operator.replaceBy("byzantium");
    cluster.runFor(LONG.plus(A_WHILE));
    cluster.resume("athens");
    cluster.runFor(A_WHILE);
    return damage(cluster);
  }

  /** The operator does not reach the old leader, and the switch confirms what it did not do. */
  private static Verdict powerSwitchLies(Cluster cluster) {
    startStorages(cluster);
    cluster.attach(() -> new PowerSwitch(A_WHILE, machine -> {}), "power");
    cluster.start(() -> leader(List.of(), STORAGES), "athens", "byzantium");
    FencingOperator operator = cluster.join("operator", new FencingOperator(List.of("power"), 1));
    operator.replaceBy("athens");
    cluster.runFor(A_WHILE);
    cluster.runUntil(() -> mayAct(cluster, "athens"), LIMIT);
    cluster.partition("athens", "operator byzantium");
    operator.replaceBy("byzantium");
    cluster.runFor(A_WHILE.multipliedBy(3));
    cluster.waitFor(() -> damage(cluster).holds(), LIMIT);
    return damage(cluster);
  }

  private static void startStorages(Cluster cluster) {
    cluster.attach(OpenStorage::new, "open").attach(FencedStorage::new, "checked");
  }

  private static Leader leader(List<String> leaseServers, List<String> storages) {
    Lease lease = new Lease(leaseServers.size(), LENGTH, LENGTH.dividedBy(10));
    return new Leader(leaseServers, lease, storages);
  }

  private static boolean mayAct(Cluster cluster, String leader) {
    return cluster.state(leader, Leader.State.class).mayAct();
  }

  private static Verdict damage(Cluster cluster) {
    int open = cluster.state("open", FencedStorage.State.class).overwritten();
    int checked = cluster.state("checked", FencedStorage.State.class).overwritten();
    int refused = cluster.state("athens", Leader.State.class).refused();
    return new Verdict(
        open > 0 && checked == 0 && refused > 0,
        "the old leader overwrote " + open
            + " times what its successor had written; the storage that"
            + " checks epochs refused it " + refused + " times and accepted " + checked);
  }

  /** Athens and byzantium have a vote each, as have cyrene and delphi; the latter have a witness. */
  private static Verdict twoNodes(Cluster cluster) {
    List<String> two = List.of("vote-athens", "vote-byzantium");
    List<String> three = List.of("vote-cyrene", "vote-delphi", "witness");
    two.forEach(server -> cluster.attach(() -> new LeaseServer(LENGTH), server));
    three.forEach(server -> cluster.attach(() -> new LeaseServer(LENGTH), server));
    cluster.start(() -> leader(two, List.of()), "athens", "byzantium");
    cluster.start(() -> leader(three, List.of()), "cyrene", "delphi");
    FencingOperator pair = cluster.join("operator", new FencingOperator(two, 2));
    FencingOperator pairWithWitness = cluster.join("operator-2", new FencingOperator(three, 2));
    pair.replaceBy("athens");
    pairWithWitness.replaceBy("cyrene");
    cluster.runUntil(() -> mayAct(cluster, "athens") && mayAct(cluster, "cyrene"), LIMIT);
    cluster.partition(
        "athens vote-athens cyrene vote-cyrene",
        "byzantium vote-byzantium delphi vote-delphi witness operator operator-2");
    pair.replaceBy("byzantium");
    pairWithWitness.replaceBy("delphi");
    cluster.runFor(LONG);
    List<String> acting =
        cluster.members().stream().filter(leader -> mayAct(cluster, leader)).toList();
    return new Verdict(
        acting.equals(List.of("delphi")),
        "3 s after the partition " + acting + " may act: athens and byzantium have one vote of two"
            + " each, cyrene has one of three, delphi has its own and that of the witness");
  }
}
