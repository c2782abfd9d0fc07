package dev.understudy.service;

import dev.understudy.activeactive.ActiveActiveMessage;
import dev.understudy.activeactive.ActiveActiveNode;
import dev.understudy.activeactive.ConflictStrategy;
import dev.understudy.activeactive.Version;
import dev.understudy.blueprint.Blueprint;
import dev.understudy.cluster.Client;
import dev.understudy.cluster.Cluster;
import dev.understudy.crdt.CrdtNode;
import dev.understudy.crdt.OrSet;
import dev.understudy.distributed.ClusterFile;
import dev.understudy.distributed.DistributedCluster;
import dev.understudy.distributed.JoinOptions;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.BiFunction;

/**
 * An active-active member or a CRDT replica. The class loader decides which release of the library it
 * uses, so orders and answers are plain texts.
 */
public final class LeaderlessProcess implements BiFunction<String, String, String> {
  static final String CRDT = "crdt";

  private static final Duration LIMIT = Duration.ofMinutes(3);

  private final String name;
  private final boolean isCrdt;
  private final Cluster here;
  private final CrdtNode<OrSet> set = new CrdtNode<>(OrSet.EMPTY);

  public LeaderlessProcess(Path data, String name) {
    this.name = name;
    ClusterFile list = ClusterFile.read(data);
    isCrdt = list.protocol().equals(CRDT);
    Class<?> protocol = isCrdt ? CrdtNode.Gossip.class : ActiveActiveMessage.class;
    here = DistributedCluster.join(JoinOptions.member(name, list, data.resolve(name), protocol));
    Blueprint design = Blueprint.activeActive(new ConflictStrategy.Siblings());
    here.start(() -> isCrdt ? set : design.newMember(), name);
  }

  @Override
  public String apply(String order, String argument) {
    switch (order) {
      case "add" -> List.of(argument.split(" ")).forEach(this::addTwo);
      case "await" -> here.runUntil(() -> values().size() == Integer.parseInt(argument), LIMIT);
      case "close" -> {
        here.close();
        return "";
      }
      default -> throw new IllegalArgumentException("no order " + order);
    }
    return values().stream().map(String::strip).sorted().toList().toString();
  }

  /** Adds two long values. In the store they are siblings. */
  private void addTwo(String key) {
    String padding = " ".repeat(30_000);
    if (isCrdt) {
      here.await(set.update((items, replica) -> items.add(replica, key + "a" + padding)));
      here.await(set.update((items, replica) -> items.add(replica, key + "b" + padding)));
      return;
    }
    Client alice = here.join(name + "/alice-" + key, new Client(name));
    Client bob = here.join(name + "/bob-" + key, new Client(name));
    here.await(alice.put(key, key + "a" + padding));
    here.await(bob.put(key, key + "b" + padding));
  }

  private List<String> values() {
    return isCrdt
        ? List.copyOf(here.state(name, OrSet.class).elements())
        : here.state(name, ActiveActiveNode.State.class).versions().values().stream()
            .flatMap(List::stream)
            .map(Version::value)
            .toList();
  }
}
