package dev.understudy.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.cluster.trace.TraceEvent.Delivered;
import dev.understudy.cluster.trace.TraceEvent.Dropped;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** Mistakes with which a cluster still runs are named, in every world. */
@Isolated("it reads the log, which all clusters share")
abstract class FirstMistakesContract {
  record Hello() {}

  static final class Greeter extends Node {
    @Override
    protected Handlers handlers() {
      return Handlers.of().answers(Hello.class);
    }

    @Override
    protected void onStart() {
      peers().forEach(peer -> send(peer, new Hello()));
    }
  }

  @AutoClose
  Cluster cluster;

  final List<String> warnings = new CopyOnWriteArrayList<>();
  private final Logger log = Logger.getLogger(Cluster.class.getName());

  abstract Cluster newCluster();

  @BeforeEach
  void listen() {
    log.setFilter(entry -> !warnings.add(entry.getMessage()));
    cluster = newCluster();
  }

  @AfterEach
  void stopListening() {
    log.setFilter(null);
  }

  final <E> List<E> events(Class<E> type) {
    return cluster.trace().events().stream()
        .filter(type::isInstance)
        .map(type::cast)
        .toList();
  }

  @Test
  void membersOfSeparateCallsWarnOnce() {
    List.of("athens", "byzantium", "cyrene").forEach(name -> cluster.start(Greeter::new, name));
    assertThat(warnings).hasSize(1);
    assertThat(warnings.get(0)).contains("'athens' does not know 'byzantium'", "startEach");
  }

  @Test
  void theyWarnOnlyWhenOneReadsAnIncompleteList() {
    cluster.start(() -> new Puppet(Hello.class), "athens").start(Greeter::new, "byzantium");
    cluster.attach(Greeter::new, "standby").client("alice");
    assertThat(warnings).isEmpty();
    cluster.read("athens", Puppet.class, Node::peers);
    assertThat(warnings).hasSize(1);
  }

  @Test
  void deployedNodesThatLookForPeersWarnOnce() {
    List.of("athens", "cyrene").forEach(name -> cluster.await(cluster.deploy(name, new Greeter())));
    assertThat(warnings)
        .singleElement()
        .asString()
        .contains("'athens'", "no members", "startAsync");
  }

  @Test
  void attachedNodesThatLookForPeersWarnOnce() {
    cluster.attach(Greeter::new, "athens", "cyrene");
    assertThat(warnings).singleElement().asString().contains("no members");
  }

  @Test
  void aLoneMemberAndNodesThatNeedNoPeersDoNotWarn() {
    cluster.attach(() -> new Puppet(Hello.class), "storage");
    assertThat(cluster.await(cluster.client("alice").get("toy")).isOk()).isFalse();
    cluster.start(Greeter::new, "athens");
    assertThat(warnings).isEmpty();
  }

  @Test
  void eachGreetingAtTheStartArrivesOrIsTracedAsDropped() {
    cluster.start(Greeter::new, "athens", "byzantium", "cyrene", "delphi", "ephesus");
    cluster.runUntil(
        () -> events(Delivered.class).size() + events(Dropped.class).size() == 20, Probe.LONG);
    assertThat(warnings).isEmpty();
  }

  @Test
  void aNodeThatNeverStartedIsNotCalledCrashed() {
    cluster.start(Greeter::new, "athens").crash("athens");
    Puppet alice = cluster.join("alice", new Puppet());
    cluster.await(alice.tell("byzantium", new Hello()));
    cluster.await(alice.tell("athens", new Hello()));
    cluster.runUntil(() -> events(Dropped.class).size() == 2, Probe.LONG);
    assertThat(events(Dropped.class))
        .map(Dropped::reason)
        .containsExactly("not started", "crashed");
  }
}
