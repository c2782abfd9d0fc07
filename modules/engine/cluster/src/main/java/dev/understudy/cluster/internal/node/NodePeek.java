package dev.understudy.cluster.internal.node;

import dev.understudy.cluster.Log;
import dev.understudy.cluster.Node;
import dev.understudy.cluster.internal.live.Glance;
import dev.understudy.cluster.internal.live.LogShape;
import dev.understudy.cluster.internal.live.Peek;
import dev.understudy.cluster.trace.TraceEvent.RoleChanged;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Finds a node's role, term and log under the same names as {@link NodeReader}. It prefers the node's
 * fields to its state, which may copy all of its data.
 */
public final class NodePeek implements Peek {
  /** The class that {@code state()} is declared to return. */
  private static final ClassValue<Class<?>> STATE = new ClassValue<>() {
    @Override
    protected Class<?> computeValue(Class<?> type) {
      try {
        return type.getMethod("state").getReturnType();
      } catch (NoSuchMethodException impossible) {
        throw new IllegalStateException("every node has state()", impossible);
      }
    }
  };

  private final NodeInstance node;
  private final Map<Class<?>, Class<?>> seenStates; // by the class of node; from earlier looks
  private Record state; // null until this look needs it

  public NodePeek(NodeInstance node, Map<Class<?>, Class<?>> seenStates) {
    this.node = node;
    this.seenStates = seenStates;
  }

  @Override
  public Node node() {
    return node.verticle();
  }

  @Override
  public Glance glance() {
    NodeSetting.Identity setting = node.identity();
    var identity = new Glance.Identity(
        node.self(),
        setting.incarnation(),
        setting.disk(),
        node.life().isCutOff(),
        setting.peers().names);
    return new Glance(identity, role(), null, Collections.emptyMap(), "");
  }

  @Override
  public LogShape log() {
    Object found = find("log");
    if (found instanceof Log<?> log) {
      return LogShape.of(log.start(), log.lastIndex(), index -> termOf(log.get(index)));
    } else if (found instanceof List<?> log) {
      return LogShape.of(0, log.size(), index -> termOf(log.get((int) index - 1)));
    }
    return null;
  }

  @Override
  public Object field(Class<? extends Node> owner, String name) {
    return NodeReader.fieldOf(owner, node.verticle(), name);
  }

  @Override
  public boolean handles(Record message) {
    boolean ignoresAll = node.dispatcher().handles(new NoState());
    return !ignoresAll && node.dispatcher().handles(message);
  }

  @Override
  public Duration now() {
    return node.now();
  }

  private Glance.Role role() {
    boolean saysTerm = has("term") || has("currentTerm");
    RoleChanged traced = node.tracedRole();
    if (traced != null) {
      return new Glance.Role(traced.role(), traced.epoch(), true, saysTerm);
    }
    Object role = find("role");
    return role == null
        ? new Glance.Role("", 0, false, saysTerm)
        : new Glance.Role(NodeReader.inWords(role.toString()), termIn(this::find), false, saysTerm);
  }

  private boolean has(String name) {
    return NodeReader.hasField(classOfState(), name) || find(name) != null;
  }

  /** A field of the node or else of its state; null if neither has one. */
  private Object find(String name) {
    Object own = NodeReader.fieldOf(node.verticle(), name);
    Class<?> type = classOfState();
    boolean mayBeInState = type == Record.class || NodeReader.hasField(type, name);
    return own == null && mayBeInState && state() != null ? NodeReader.fieldOf(state(), name) : own;
  }

  private Class<?> classOfState() {
    return seenStates.getOrDefault(
        node.verticle().getClass(), STATE.get(node.verticle().getClass()));
  }

  /** A state with an interface may be one of several kinds, so its class is not remembered. */
  private Record state() {
    if (state == null) {
      state = node.verticle().state();
      if (state != null && state.getClass().getInterfaces().length == 0) {
        seenStates.put(node.verticle().getClass(), state.getClass());
      }
    }
    return state;
  }

  private static long termOf(Object entry) {
    return entry instanceof Record ? termIn(name -> NodeReader.fieldOf(entry, name)) : 0;
  }

  private static long termIn(Function<String, Object> fields) {
    for (String name : NodeReader.TERM) {
      if (fields.apply(name) instanceof Number term) {
        return term.longValue();
      }
    }
    return 0;
  }
}
