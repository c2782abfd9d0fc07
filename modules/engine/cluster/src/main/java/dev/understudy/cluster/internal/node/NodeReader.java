package dev.understudy.cluster.internal.node;

import dev.understudy.cluster.Log;
import dev.understudy.cluster.Node;
import dev.understudy.cluster.NodeView;
import dev.understudy.cluster.live.InspectedNode;
import dev.understudy.cluster.live.LogShape;
import dev.understudy.cluster.live.NodeSummary;
import dev.understudy.cluster.live.WriteTally;
import dev.understudy.cluster.trace.TraceEvent.RoleChanged;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Finds a node's role, term and log by the names of its fields, for a view and for a live picture. A
 * view shows all of the state, so it looks there. A picture prefers the node's own fields, because the
 * state may copy all of its data, and needs names only for nodes without a reporter.
 */
public final class NodeReader implements InspectedNode {
  private static final String ROLE = "role";
  private static final String LOG = "log";
  private static final String EPOCH = "epoch";
  private static final List<String> TERM_OR_EPOCH = List.of("term", "currentTerm", EPOCH);
  private static final List<String> COMMIT_INDEX = List.of("commitIndex", "committed");
  private static final int MAX_ENTRIES = 100;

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

  private final NodeCore node;
  private final Map<Class<?>, Class<?>> seenStates; // by the class of node; from earlier looks
  private final Supplier<WriteTally> tally;
  private final Class<? extends Node> known; // its fields are not read
  private Record state; // null until this look needs it

  public NodeReader(NodeCore node, Map<Class<?>, Class<?>> seenStates, Supplier<WriteTally> tally) {
    this(node, seenStates, tally, Node.class);
  }

  private NodeReader(
      NodeCore node,
      Map<Class<?>, Class<?>> seenStates,
      Supplier<WriteTally> tally,
      Class<? extends Node> known) {
    this.node = node;
    this.seenStates = seenStates;
    this.tally = tally;
    this.known = known;
  }

  @Override
  public Node node() {
    return node.verticle();
  }

  @Override
  public InspectedNode below(Class<? extends Node> ours) {
    return new NodeReader(node, seenStates, tally, ours);
  }

  @Override
  public NodeSummary summary() {
    NodeSetting.Identity setting = node.identity();
    var identity = new NodeSummary.Identity(
        node.self(),
        setting.incarnation(),
        setting.disk(),
        node.life().isKilled(),
        setting.peers().names);
    return new NodeSummary(identity, role(), null, null, Collections.emptyMap(), null);
  }

  @Override
  public LogShape log() {
    Object found = find(LOG);
    if (found instanceof Log<?> log) {
      return LogShape.of(log, entry -> termOf(entry).orElse(0L));
    } else if (found instanceof List<?> log) {
      return LogShape.of(
          0, log.size(), index -> termOf(log.get((int) index - 1)).orElse(0L));
    }
    return null;
  }

  @Override
  public WriteTally tally() {
    return tally.get();
  }

  @Override
  public Object field(String name) {
    return Fields.getBelow(known, node.verticle(), name);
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

  private NodeSummary.Role role() {
    boolean saysTerm = saysTerm(this::has);
    RoleChanged traced = node.tracedRole();
    if (traced != null) {
      return new NodeSummary.Role(traced.role(), traced.epoch(), true, saysTerm);
    }
    Object role = find(ROLE);
    return role == null
        ? new NodeSummary.Role("", 0, false, saysTerm)
        : new NodeSummary.Role(
            inWords(role.toString()), termIn(this::find).orElse(0L), false, saysTerm);
  }

  private boolean has(String name) {
    return Fields.has(classOfState(), name) || find(name) != null;
  }

  /** A field of the node or else of its state; null if neither has one. */
  private Object find(String name) {
    Object own = field(name);
    Class<?> type = classOfState();
    boolean mayBeInState = type == Record.class || Fields.has(type, name);
    return own == null && mayBeInState && state() != null ? Fields.get(state(), name) : own;
  }

  /** The state of one of our nodes counts as empty. */
  private Class<?> classOfState() {
    return known != Node.class
        ? NoState.class
        : seenStates.getOrDefault(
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

  /** Must be called while none of the node's handlers is running. */
  public static NodeView read(NodeCore node, NodeView.Status status) {
    Map<String, Object> fields = new LinkedHashMap<>();
    if (node.life().hasStarted()) {
      Record state = node.verticle().state();
      fields = Fields.of(state == null || state instanceof NoState ? node.verticle() : state);
      if (Fields.get(node.verticle(), LOG) instanceof Log<?> log) {
        fields.replace(LOG, log); // unlike a list of its entries, it knows how many were compacted
      }
    }
    RoleChanged traced = node.tracedRole();
    Object ownRole = fields.remove(ROLE);
    String role = ownRole != null ? ownRole.toString() : traced != null ? traced.role() : "";
    boolean hasEpoch =
        !saysTerm(fields::containsKey) && (traced != null || fields.containsKey(EPOCH));
    long term = takeNumber(
        fields,
        TERM_OR_EPOCH,
        traced == null || traced.epoch() == 0 ? NodeView.NONE : traced.epoch());
    long commitIndex = takeNumber(fields, COMMIT_INDEX, NodeView.NONE);
    List<NodeView.Entry> log = takeLog(fields);
    Map<String, String> others = new LinkedHashMap<>();
    fields.forEach((name, value) -> others.put(name, ValueText.of(value)));
    if (node.guest() != null && node.life().hasStarted()) {
      others.put(node.guest().name(), headlineOf(node.guest()));
    }
    return new NodeView(
        node.self(),
        status,
        inWords(role),
        term,
        log,
        commitIndex,
        others,
        hasEpoch ? "epoch" : "term");
  }

  private static String headlineOf(Guest guest) {
    NodeView view = read(guest.node(), NodeView.Status.UP);
    if (guest.hasReported()) {
      return view.headline();
    }
    return (view.role().isEmpty() ? "" : view.headline() + ", but ")
        + guest.node().verticle().getClass().getSimpleName()
        + " has reported no role with traceRole";
  }

  private static String inWords(String role) {
    return role.toLowerCase(Locale.ROOT).replace('_', '-');
  }

  private static boolean saysTerm(Predicate<String> hasField) {
    return TERM_OR_EPOCH.stream().filter(name -> !name.equals(EPOCH)).anyMatch(hasField);
  }

  private static Optional<Long> termOf(Object entry) {
    return entry instanceof Record ? termIn(name -> Fields.get(entry, name)) : Optional.empty();
  }

  private static Optional<Long> termIn(Function<String, Object> fields) {
    return firstNumber(TERM_OR_EPOCH, fields)
        .map(name -> ((Number) fields.apply(name)).longValue());
  }

  /** The first of these names under which there is a number. */
  private static Optional<String> firstNumber(List<String> names, Function<String, Object> fields) {
    return names.stream().filter(name -> fields.apply(name) instanceof Number).findFirst();
  }

  private static long takeNumber(Map<String, Object> fields, List<String> names, long otherwise) {
    return firstNumber(names, fields::get)
        .map(name -> ((Number) fields.remove(name)).longValue())
        .orElse(otherwise);
  }

  private static List<NodeView.Entry> takeLog(Map<String, Object> fields) {
    if (fields.get(LOG) instanceof Log<?> log) {
      fields.remove(LOG);
      return entries(log.entries(), log.start());
    }
    return fields.get(LOG) instanceof List ? entries((List<?>) fields.remove(LOG), 0) : List.of();
  }

  private static List<NodeView.Entry> entries(List<?> log, long compacted) {
    List<NodeView.Entry> entries = new ArrayList<>();
    for (int i = Math.max(0, log.size() - MAX_ENTRIES); i < log.size(); i++) {
      Object entry = log.get(i);
      long term = termOf(entry).orElse(NodeView.NONE);
      entries.add(
          new NodeView.Entry(compacted + i + 1, term, ValueText.caption(entry, TERM_OR_EPOCH)));
    }
    return entries;
  }
}
