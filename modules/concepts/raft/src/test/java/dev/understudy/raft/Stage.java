package dev.understudy.raft;

import dev.understudy.chaos.Sometimes;
import dev.understudy.cluster.Client;
import dev.understudy.cluster.ClientMessage;
import dev.understudy.cluster.ClientMessage.Request;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Puppet;
import dev.understudy.cluster.SessionMessage;
import dev.understudy.cluster.SessionMessage.Stamped;
import dev.understudy.cluster.fault.Fault;
import dev.understudy.cluster.fault.Fault.Traffic;
import dev.understudy.cluster.trace.Recorder.Keep;
import dev.understudy.raft.Change.Remove;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** A {@link Group} with a leader and one more node that is not a member, ready for a story. */
abstract class Stage {
  private static final int SEEDS = Integer.getInteger("understudy.story.seeds", 2);
  private static final List<String> NAMES =
      List.of("athens", "byzantium", "cyrene", "delphi", "ephesus", "faiyum");

  private final Map<String, Puppet> operators = new TreeMap<>();
  Cluster cluster;
  Group group;
  String leader;
  List<String> followers;
  String spare;

  /** Tells a story with several seeds. Afterwards the group must work and have lost nothing. */
  final void play(int founders, Runnable story) {
    for (int seed = 1; seed <= SEEDS; seed++) {
      try (Cluster simulated = Cluster.simulated(seed)) {
        cluster = simulated;
        operators.clear();
        cluster.keep(Keep.NOTHING);
        group = new Group(cluster, NAMES.subList(0, founders + 1), founders, new Sometimes());
        leader = group.leader();
        followers = node(leader).others;
        spare = NAMES.get(founders);
        write(1);
        group.pass(100);
        story.run();
        cluster.heal();
        group.pass(1500);
        group.audit();
      } catch (RuntimeException | AssertionError failure) {
        throw new AssertionError("seed " + seed + ": " + failure.getMessage(), failure);
      }
    }
  }

  final RaftServer node(String name) {
    return group.nodes.get(name);
  }

  final RaftAdmin admin() {
    return group.admin("admin");
  }

  final void write(int times) {
    for (int i = 0; i < times; i++) {
      group.must(group.take("alice"));
    }
  }

  /** Sends a change to this node without a retry. */
  final void askOnce(String operator, String node, Change change) {
    String wish = new Stamped(0, RequestKind.CHANGE.wish + Group.CREDENTIAL).text();
    operators
        .computeIfAbsent(
            operator,
            name -> cluster.join(name, new Puppet(ClientMessage.class, SessionMessage.class)))
        .tell(node, new Request(operator, 1, Encoding.pack(Change.CODEC.encode(change)), wish));
    group.pass(15);
  }

  /** Asks for a removal and lets the voters reply, so that the leader can agree at the next attempt. */
  final void announce(String operator, String node, Remove removal) {
    askOnce(operator, node, removal);
    group.pass(60);
  }

  /** A new customer asks this node first. */
  final void takeAt(String customer, String node) {
    List<String> order = new ArrayList<>(cluster.members());
    order.sort(Comparator.comparing(name -> !name.equals(node)));
    cluster.join(customer, new Client(order.toArray(String[]::new)));
    group.take(customer);
    group.pass(40);
  }

  /** Loses these messages; "" stands for any node. */
  final long drop(String from, String to, String type) {
    return cluster.begin(new Fault.Loss(new Traffic(from, to, type), 1));
  }

  final void wipe(String node) {
    cluster.crash(node);
    cluster.loseDisk(node);
    cluster.restart(node);
  }

  /** What a node answers to these messages from a new participant. */
  final List<Object> answersTo(String node, Record... messages) {
    String name = "puppet-" + cluster.now().toNanos();
    Puppet puppet = cluster.join(name, new Puppet(RaftMessage.class, ServerMessage.class));
    for (Record message : messages) {
      puppet.tell(node, message);
    }
    cluster.runFor(Duration.ofMillis(30));
    return cluster.state(name, Puppet.State.class).received();
  }

  final Throwable failureOf(Future<?> call) {
    cluster.await(call.otherwiseEmpty());
    return call.cause();
  }
}
