package dev.understudy.cluster.internal.control;

import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.ClusterView;
import dev.understudy.cluster.Node;
import dev.understudy.cluster.NodeView;
import dev.understudy.cluster.internal.node.NodeCore;
import dev.understudy.cluster.internal.node.NodeReader;
import dev.understudy.cluster.internal.world.ClusterWorld;
import dev.understudy.cluster.trace.TraceEvent.RoleChanged;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.ServiceLoader;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.stream.Stream;

/** Looks into the nodes of a cluster, between their turns. */
public final class Inspector {
  private final ClusterWorld world;
  private final Members members;
  private final AtomicLong callsOfLeaders = new AtomicLong();

  Inspector(ClusterWorld world, Members members) {
    this.world = world;
    this.members = members;
  }

  public <N extends Node, T> T read(String name, Class<N> type, Function<? super N, T> reader) {
    NodeCore node = members.get(name).lastStarted();
    N found = hostOrGuest(node, type);
    if (found == null) {
      throw new IllegalArgumentException(
          "'" + name + "' is a " + node.verticle().getClass().getSimpleName() + ", not a "
              + type.getSimpleName() + ": name the class with which it was started");
    }
    return world.inspect(node, () -> reader.apply(found));
  }

  public <N extends Node, T> Map<String, T> read(Class<N> type, Function<? super N, T> reader) {
    if (members.all().stream()
        .noneMatch(one -> one.node == null
            || hostOrGuest(one.node, type) != null
            || hostOrGuest(one.lastStarted(), type) != null)) {
      // Any promise about all of no nodes would hold.
      throw new IllegalArgumentException("no node of this cluster is a " + type.getSimpleName()
          + ": name the class with which the nodes were started");
    }
    Map<String, T> values = new LinkedHashMap<>();
    for (Member member : members.all()) {
      if (member.isRunning() && hostOrGuest(member.lastStarted(), type) != null) {
        values.put(member.name, read(member.name, type, reader));
      }
    }
    return values;
  }

  /** Null if neither has this type. */
  private static <N extends Node> N hostOrGuest(NodeCore node, Class<N> type) {
    if (type.isInstance(node.verticle())) {
      return type.cast(node.verticle());
    }
    return node.guest() == null ? null : hostOrGuest(node.guest().node(), type);
  }

  /** The state with this type: that of a node, or else of its guest, or else of its state machine. */
  public <S> S state(String name, Class<S> type) {
    NodeCore node = members.get(name).node;
    if (!node.life().hasStarted()) {
      throw new IllegalStateException("'" + name
          + "' has not started, so it has no state: let time pass until isRunning(\"" + name
          + "\")");
    }
    List<Object> states = world.inspect(node, () -> statesUpTo(type, node));
    Object last = states.get(states.size() - 1);
    if (last != null && !type.isInstance(last)) {
      throw new IllegalArgumentException("'" + name + "' has no state of the type "
          + type.getName() + ": ask for one of "
          + states.stream().map(state -> state.getClass().getName()).toList());
    }
    return type.cast(last);
  }

  /** Stops at the first that has the type, because a copy of a machine's state may be large. */
  private static List<Object> statesUpTo(Class<?> type, NodeCore node) {
    List<Object> states = new ArrayList<>();
    states.add(node.verticle().state());
    if (states.stream().noneMatch(type::isInstance) && node.guest() != null) {
      states.add(node.guest().node().verticle().state());
    }
    if (states.stream().noneMatch(type::isInstance)) {
      node.machineView().state().ifPresent(states::add);
    }
    return states;
  }

  public static Map<String, String> mimeBundle(Cluster cluster) {
    return ServiceLoader.load(ClusterView.Renderer.class, Cluster.class.getClassLoader())
        .findFirst()
        .map(renderer -> renderer.mimeBundle(cluster.view()))
        .orElseGet(() -> Collections.singletonMap("text/plain", cluster.toString()));
  }

  public List<String> leaders() {
    callsOfLeaders.incrementAndGet();
    return leading().map(RoleChanged::node).toList();
  }

  long callsOfLeaders() {
    return callsOfLeaders.get();
  }

  /** The other leaders, without those that were replaced and do not know it yet. */
  public List<String> successors(String old) {
    Member member = members.find(old);
    RoleChanged last = member == null ? null : member.lastStarted().tracedRole();
    boolean hasLedLast = last != null && NodeView.isLeading(last.role());
    return leading()
        .filter(leader -> !leader.node().equals(old))
        .filter(leader ->
            !hasLedLast || members.leaderships.succeeds(leader, last) || hasOutlasted(leader, last))
        .filter(leader -> !isDeposed(leader, old))
        .map(RoleChanged::node)
        .toList();
  }

  /** The old leader has tried to come back, and is down before any peer has heard of its epoch. */
  private boolean hasOutlasted(RoleChanged leader, RoleChanged old) {
    Member gone = members.get(old.node());
    return !gone.isRunning()
        && members.get(leader.node()).status() == NodeView.Status.UP
        && members.leaderships.hasReplaced(leader, old)
        && gone.lastStarted().identity().peers().names.stream()
            .map(members::find)
            .map(peer -> peer == null ? null : peer.lastStarted().tracedRole())
            .allMatch(role -> role != null && role.epoch() < old.epoch());
  }

  /** Only peers share their epochs. The old leader is no witness while it leads. */
  private boolean isDeposed(RoleChanged leader, String old) {
    List<String> peers = members.get(leader.node()).lastStarted().identity().peers().names;
    List<RoleChanged> witnesses = roles()
        .filter(role -> peers.contains(role.node()))
        .filter(role -> !(role.node().equals(old) && NodeView.isLeading(role.role())))
        .toList();
    return members.leaderships.isDeposed(leader, old, peers, witnesses);
  }

  private Stream<RoleChanged> leading() {
    return roles()
        .filter(traced -> NodeView.isLeading(traced.role()))
        .sorted(Comparator.comparingLong(RoleChanged::epoch).reversed());
  }

  private Stream<RoleChanged> roles() {
    return members.all().stream()
        .filter(Member::isRunning)
        .map(member -> member.node.tracedRole())
        .filter(Objects::nonNull);
  }

  public List<NodeView> views() {
    return members.all().stream()
        .filter(member -> !member.client && member.node != null)
        .map(this::view)
        .toList();
  }

  private NodeView view(Member member) {
    NodeCore node = member.lastStarted();
    NodeView.Status status = member.status();
    return world.inspect(node, () -> NodeReader.read(node, status));
  }
}
