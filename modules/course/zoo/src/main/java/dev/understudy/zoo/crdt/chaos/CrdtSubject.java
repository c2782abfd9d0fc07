package dev.understudy.zoo.crdt.chaos;

import static dev.understudy.cluster.InvariantBroken.unless;

import dev.understudy.chaos.Budget;
import dev.understudy.chaos.Sometimes;
import dev.understudy.chaos.Subject;
import dev.understudy.chaos.Within;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.fault.Fault.BitRot;
import dev.understudy.cluster.trace.TraceEvent;
import dev.understudy.cluster.trace.TraceEvent.FaultBegan;
import dev.understudy.cluster.trace.TraceEvent.FaultKind;
import dev.understudy.crdt.Crdt;
import dev.understudy.crdt.CrdtNode;
import dev.understudy.crdt.OrSet;
import dev.understudy.crdt.TombstoneNode;
import dev.understudy.sim.RandomStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Nodes that replicate a {@link Crdt} of one type, with random changes.
 *
 * @param nodes creates the module's own node, or another one
 */
public record CrdtSubject<S extends Record & Crdt<S>>(
    String name, CrdtKind<S> kind, Function<S, ? extends CrdtNode<S>> nodes) implements Subject {
  static final Budget BUDGET = Budget.basic()
      .without(BitRot.class, "a damaged last record is cut off like a torn one, and is lost");

  private static final String CHANGED = "a change is acknowledged";

  /** The node with this index makes the change that is drawn from this seed. */
  record Change(int node, long seed) {}

  /** A value that included an acknowledged change, and the node that had it. */
  private record Acknowledged<S>(String node, S value) {}

  /** The subjects of this module. */
  public static List<Subject> all() {
    return List.of(
        new CrdtSubject<>(CrdtKind.PN_COUNTER),
        new CrdtSubject<>(CrdtKind.OR_MAP),
        SetSubject.orSet("crdt-set", () -> new CrdtNode<>(OrSet.EMPTY)),
        SetSubject.tombstones("crdt-tombstones", TombstoneNode::new));
  }

  /** The module's own node, with values of this type. */
  public CrdtSubject(CrdtKind<S> kind) {
    this("crdt-" + kind.name(), kind, CrdtNode::new);
  }

  @Override
  public List<Integer> sizes() {
    return List.of(2, 3, 5);
  }

  @Override
  public Budget budget() {
    return BUDGET;
  }

  @Override
  public Class<?> acts() {
    return Change.class;
  }

  @Override
  public Record drawAct(RandomStream random) {
    return new Change(random.nextInt(60), random.nextInt(1_000_000));
  }

  @Override
  public String words(Record act) {
    Change change = (Change) act;
    return "node " + change.node() + " changes the value (" + change.seed() + ")";
  }

  @Override
  public List<String> hopes() {
    return List.of(CHANGED);
  }

  @Override
  public Play start(Cluster cluster, List<String> names, Sometimes sometimes) {
    return new Run(cluster, names, sometimes);
  }

  private final class Run implements Play {
    private final Cluster cluster;
    private final List<String> names;
    private final Sometimes sometimes;
    private final SortedMap<String, CrdtNode<S>> running =
        new TreeMap<>(); // the latest of each name
    private final List<Acknowledged<S>> acknowledged = new ArrayList<>();

    Run(Cluster cluster, List<String> names, Sometimes sometimes) {
      this.cluster = cluster;
      this.names = names;
      this.sometimes = sometimes;
      cluster.listen(this::hear);
      cluster.startEach(this::node, names.toArray(String[]::new));
    }

    private CrdtNode<S> node(String node) {
      running.put(node, nodes.apply(kind.initial()));
      return running.get(node);
    }

    /** Forgets changes that only a lost disk had. */
    private void hear(TraceEvent event) {
      if (event instanceof FaultBegan began && began.kind() == FaultKind.DISK) {
        acknowledged.removeIf(change -> began.nodes().contains(change.node()));
      }
    }

    @Override
    public void act(Record act) {
      Change change = (Change) act;
      String node = names.get(change.node() % names.size());
      if (cluster.isRunning(node)) {
        RandomStream random = new RandomStream(change.seed(), "change");
        running
            .get(node)
            .update((value, replica) -> kind.draw().change(value, replica, random))
            .onSuccess(value -> acknowledged.add(new Acknowledged<>(node, value)));
      }
    }

    @Override
    public void judge(List<String> core) {
      new Within(cluster, Duration.ofSeconds(30))
          .until(() -> areEqual(core), "D1 replicas with the same changes have the same value");
      S last = state(core.get(0));
      for (Acknowledged<S> change : acknowledged) {
        if (core.contains(change.node())) {
          sometimes.saw(CHANGED);
          unless(
              last.merge(change.value()).equals(last),
              "D2 an acknowledged change stays",
              () -> change.node() + " had " + change.value() + ", which is not in " + last);
        }
      }
    }

    private boolean areEqual(List<String> core) {
      return core.stream().map(this::state).distinct().count() == 1;
    }

    @SuppressWarnings("unchecked") // all nodes have values of one type
    private S state(String node) {
      return (S) cluster.state(node, Record.class);
    }
  }
}
