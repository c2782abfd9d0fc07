package dev.understudy.zoo.crdt.chaos;

import static dev.understudy.cluster.InvariantBroken.unless;

import dev.understudy.chaos.Budget;
import dev.understudy.chaos.Sometimes;
import dev.understudy.chaos.Subject;
import dev.understudy.chaos.Within;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Node;
import dev.understudy.cluster.fault.Fault;
import dev.understudy.cluster.trace.TraceEvent;
import dev.understudy.cluster.trace.TraceEvent.FaultBegan;
import dev.understudy.cluster.trace.TraceEvent.FaultKind;
import dev.understudy.crdt.CrdtNode;
import dev.understudy.crdt.OrSet;
import dev.understudy.crdt.TombstoneNode;
import dev.understudy.sim.RandomStream;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;

/**
 * Nodes that replicate a set. Each element is added once, so the expected content is known: the
 * elements that were added and not removed.
 */
public final class SetSubject<N extends Node> implements Subject {
  private static final String REMOVED = "a removal is acknowledged";

  /** The node with this index adds a new element, or removes an earlier one. */
  record Change(int node, boolean isRemoval, int element) {}

  /** How the set is changed and read. */
  private interface Access<N> {
    Future<?> add(N node, String element);

    Future<?> remove(N node, String element);

    Set<String> elements(Record state);

    Set<String> tombstones(Record state);
  }

  private final String name;
  private final Supplier<? extends N> nodes;
  private final Access<N> access;
  private final Budget budget;

  private SetSubject(String name, Supplier<? extends N> nodes, Access<N> access, Budget budget) {
    this.name = name;
    this.nodes = nodes;
    this.access = access;
    this.budget = budget;
  }

  /** Nodes with an {@link OrSet}. */
  public static SetSubject<CrdtNode<OrSet>> orSet(
      String name, Supplier<? extends CrdtNode<OrSet>> nodes) {
    return new SetSubject<>(name, nodes, new OrSetAccess(), CrdtSubject.BUDGET);
  }

  /** Nodes with tombstones. */
  public static SetSubject<TombstoneNode> tombstones(
      String name, Supplier<? extends TombstoneNode> nodes) {
    return new SetSubject<>(
        name,
        nodes,
        new TombstoneAccess(),
        CrdtSubject.BUDGET.without(
            Fault.DiskLost.class, "a replica without its disk has not seen what it said it had"));
  }

  private static final class OrSetAccess implements Access<CrdtNode<OrSet>> {
    @Override
    public Future<?> add(CrdtNode<OrSet> node, String element) {
      return node.update((set, replica) -> set.add(replica, element));
    }

    @Override
    public Future<?> remove(CrdtNode<OrSet> node, String element) {
      return node.update((set, replica) -> set.remove(element));
    }

    @Override
    public Set<String> elements(Record state) {
      return ((OrSet) state).elements();
    }

    @Override
    public Set<String> tombstones(Record state) {
      return Collections.emptySet();
    }
  }

  private static final class TombstoneAccess implements Access<TombstoneNode> {
    @Override
    public Future<?> add(TombstoneNode node, String element) {
      return node.add(element);
    }

    @Override
    public Future<?> remove(TombstoneNode node, String element) {
      return node.remove(element);
    }

    @Override
    public Set<String> elements(Record state) {
      return ((TombstoneNode.State) state).elements();
    }

    @Override
    public Set<String> tombstones(Record state) {
      return ((TombstoneNode.State) state).tombstones().elements();
    }
  }

  @Override
  public String name() {
    return name;
  }

  @Override
  public List<Integer> sizes() {
    return List.of(2, 3, 5);
  }

  @Override
  public Budget budget() {
    return budget;
  }

  @Override
  public Class<?> acts() {
    return Change.class;
  }

  @Override
  public Record drawAct(RandomStream random) {
    return new Change(random.nextInt(60), random.chance(0.4), random.nextInt(1000));
  }

  @Override
  public String words(Record act) {
    Change change = (Change) act;
    return "node " + change.node()
        + (change.isRemoval() ? " removes an element" : " adds an element");
  }

  @Override
  public List<String> hopes() {
    return List.of(REMOVED);
  }

  @Override
  public Play start(Cluster cluster, List<String> names, Sometimes sometimes) {
    return new Run(cluster, names, sometimes);
  }

  private final class Run implements Play {
    private final Cluster cluster;
    private final List<String> names;
    private final Sometimes sometimes;
    private final SortedMap<String, N> running = new TreeMap<>(); // the latest of each name
    private int elements; // that were ever added
    private final SortedMap<String, String> added = new TreeMap<>(); // acknowledged by which node
    private final SortedMap<String, String> removed = new TreeMap<>(); // acknowledged by which node
    private final Set<String> removing = new TreeSet<>(); // including unacknowledged removals

    Run(Cluster cluster, List<String> names, Sometimes sometimes) {
      this.cluster = cluster;
      this.names = names;
      this.sometimes = sometimes;
      cluster.listen(this::hear);
      cluster.startEach(this::node, names.toArray(String[]::new));
    }

    private N node(String node) {
      running.put(node, nodes.get());
      return running.get(node);
    }

    /** Forgets changes that only a lost disk had. */
    private void hear(TraceEvent event) {
      if (event instanceof FaultBegan began && began.kind() == FaultKind.DISK) {
        added.values().removeAll(began.nodes());
        removed.values().removeAll(began.nodes());
      }
    }

    @Override
    public void act(Record act) {
      Change change = (Change) act;
      String node = names.get(change.node() % names.size());
      if (!cluster.isRunning(node)) {
        return;
      }
      if (change.isRemoval() && elements > 0) {
        String element = "e" + change.element() % elements;
        if (access.elements(running.get(node).state()).contains(element)) {
          removing.add(element);
          access.remove(running.get(node), element).onSuccess(done -> removed.put(element, node));
        }
      } else {
        String element = "e" + elements++;
        access.add(running.get(node), element).onSuccess(done -> added.put(element, node));
      }
    }

    @Override
    public void judge(List<String> core) {
      Within soon = new Within(cluster, Duration.ofSeconds(30));
      soon.until(
          () -> core.stream().map(this::elements).distinct().count() == 1,
          "D1 replicas with the same changes have the same value");
      Set<String> last = elements(core.get(0));
      added.values().retainAll(core);
      added.keySet().removeAll(removing);
      unless(
          last.containsAll(added.keySet()),
          "D3 an element without a removal stays",
          () -> "of " + added.keySet() + " only " + last + " are left");
      removed.values().retainAll(core);
      sometimes.saw(REMOVED, removed.size());
      removed.keySet().retainAll(last);
      unless(removed.isEmpty(), "D5 a removed element does not return", removed::toString);
      if (core.size() == names.size()) {
        soon.until(
            () -> core.stream().allMatch(node -> tombstones(node).isEmpty()),
            "D5 a tombstone is dropped when all replicas have seen the removal");
      }
    }

    private Set<String> elements(String node) {
      return access.elements(cluster.state(node, Record.class));
    }

    private Set<String> tombstones(String node) {
      return access.tombstones(cluster.state(node, Record.class));
    }
  }
}
