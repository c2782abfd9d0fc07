package dev.understudy.zoo.election.chaos;

import dev.understudy.chaos.Budget;
import dev.understudy.chaos.Sometimes;
import dev.understudy.chaos.Subject;
import dev.understudy.chaos.Within;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.InvariantBroken;
import dev.understudy.cluster.Node;
import dev.understudy.cluster.fault.Fault;
import dev.understudy.election.BullyNode.State;
import dev.understudy.election.TermBullyNode;
import dev.understudy.election.TermMessage;
import dev.understudy.sim.RandomStream;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * Nodes that elect a coordinator, and must never have two in one term.
 *
 * @param nodes creates nodes whose state is a {@link State}
 */
public record ElectionSubject(String name, Function<Duration, ? extends Node> nodes)
    implements Subject {
  private static final Duration TIMEOUT = Duration.ofMillis(300);
  private static final Duration SOON = TIMEOUT.multipliedBy(10);
  private static final String TWO = "two coordinators stand at once, in different terms";
  private static final String REPLACED = "a coordinator is replaced";

  /** Somebody looks who is coordinator. */
  record Look() {}

  /** The subjects of this module. */
  public static List<Subject> all() {
    return List.of(new ElectionSubject());
  }

  /** The bully algorithm with terms. */
  public ElectionSubject() {
    this("election", TermBullyNode::new);
  }

  @Override
  public List<Integer> sizes() {
    return List.of(3, 4, 5);
  }

  @Override
  public List<Class<?>> messages() {
    return List.of(TermMessage.class);
  }

  @Override
  public Budget budget() {
    return Budget.basic()
        .without(Fault.DiskLost.class, "a node without its disk may use a term again")
        .without(Fault.BitRot.class, "a node without its disk may use a term again");
  }

  @Override
  public Class<?> acts() {
    return Look.class;
  }

  @Override
  public Record drawAct(RandomStream random) {
    return new Look();
  }

  @Override
  public String words(Record act) {
    return "somebody looks who is coordinator";
  }

  @Override
  public List<String> hopes() {
    return List.of(TWO, REPLACED);
  }

  @Override
  public Play start(Cluster cluster, List<String> names, Sometimes sometimes) {
    cluster.start(() -> nodes.apply(TIMEOUT), names.toArray(String[]::new));
    return new Watch(cluster, names, sometimes);
  }

  private static final class Watch implements Play {
    private final Cluster cluster;
    private final List<String> names;
    private final Sometimes sometimes;
    private final SortedSet<String> ever = new TreeSet<>(); // who has been coordinator

    Watch(Cluster cluster, List<String> names, Sometimes sometimes) {
      this.cluster = cluster;
      this.names = names;
      this.sometimes = sometimes;
    }

    @Override
    public void act(Record act) {
      check();
    }

    @Override
    public void check() {
      SortedMap<Long, String> standing = new TreeMap<>(); // by term
      for (String node : names) {
        if (cluster.isRunning(node) && state(node).coordinator().equals(node)) {
          ever.add(node);
          long term = state(node).term();
          String other = standing.put(term, node);
          InvariantBroken.unless(
              other == null,
              "E3 a term has one coordinator at most",
              () -> "term " + term + " has " + other + " and " + node);
        }
      }
      sometimes.saw(TWO, standing.size() > 1 ? 1 : 0);
    }

    @Override
    public void judge(List<String> core) {
      new Within(cluster, SOON)
          .until(() -> haveOne(core), "E2 all nodes soon follow one coordinator");
      sometimes.saw(REPLACED, ever.size() > 1 ? 1 : 0);
      check();
    }

    private boolean haveOne(List<String> core) {
      String coordinator = state(core.get(0)).coordinator();
      return core.contains(coordinator)
          && core.stream().allMatch(node -> state(node).coordinator().equals(coordinator));
    }

    private State state(String node) {
      return cluster.state(node, State.class);
    }
  }
}
