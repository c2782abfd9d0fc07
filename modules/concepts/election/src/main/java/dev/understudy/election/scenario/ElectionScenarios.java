package dev.understudy.election.scenario;

import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Node;
import dev.understudy.cluster.Scenario;
import dev.understudy.cluster.Scenario.Verdict;
import dev.understudy.cluster.protocol.DesignWeakness;
import dev.understudy.cluster.trace.TraceEvent.Sent;
import dev.understudy.election.BullyMessage.Heartbeat;
import dev.understudy.election.BullyNode;
import dev.understudy.election.BullyNode.State;
import dev.understudy.election.Leadership;
import dev.understudy.election.TermBullyNode;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;

/** Stories about {@link BullyNode} and {@link TermBullyNode}. */
public final class ElectionScenarios {
  private static final Duration TIMEOUT = Duration.ofMillis(300);
  private static final Duration SETTLED = TIMEOUT.multipliedBy(6);
  private static final String[] NODES = {"athens", "byzantium", "cyrene", "delphi", "ephesus"};
  private static final String HIGHEST = "ephesus";
  private static final int FAILURES = 10;

  private ElectionScenarios() {}

  /** All of them, by name. */
  public static List<Scenario> all() {
    return List.of(
        new Scenario(
            "bully-messages",
            "The bully algorithm: n - 1 messages in the best case, about n squared in the worst",
            ElectionScenarios::messages),
        new Scenario(
            "flapping-node",
            "A node with the highest name fails again and again, and takes over again and again",
            cluster -> flapping(cluster, () -> new BullyNode(TIMEOUT), 2 * FAILURES)),
        new Scenario(
            "flapping-node-terms",
            "A node that has just started listens first: one failure, one new coordinator",
            cluster -> flapping(cluster, () -> new TermBullyNode(TIMEOUT), 1)),
        DesignWeakness.TWO_LEADERS.shownBy(new Scenario(
            "two-coordinators",
            "A node that is cut off briefly has not failed: there are two coordinators at once",
            cluster -> twoCoordinators(cluster, () -> new BullyNode(TIMEOUT), HIGHEST))),
        DesignWeakness.TWO_LEADERS.shownBy(new Scenario(
            "two-coordinators-terms",
            "With terms there are still two coordinators, but everybody can tell the later one",
            cluster -> twoCoordinators(cluster, () -> new TermBullyNode(TIMEOUT), "delphi"))));
  }

  private static void start(Cluster cluster, Supplier<? extends Node> nodes) {
    cluster.start(nodes, NODES);
    cluster.runFor(SETTLED);
  }

  /**
   * The worst case is the usual one: every node misses the same heartbeats, and asks all that are
   * higher. The best case is the return of the highest node, which asks nobody.
   */
  private static Verdict messages(Cluster cluster) {
    start(cluster, () -> new BullyNode(TIMEOUT));
    long before = messagesSent(cluster);
    cluster.crash(HIGHEST);
    cluster.runFor(SETTLED);
    long worst = messagesSent(cluster) - before;
    cluster.restart(HIGHEST);
    cluster.runFor(SETTLED);
    long best = messagesSent(cluster) - before - worst;
    int n = NODES.length;
    return new Verdict(
        best == n - 1 && worst == (long) n * n - n - 1,
        "with " + n + " nodes, " + worst + " messages after the coordinator crashed, and " + best
            + " when it came back");
  }

  /** The messages of the textbook algorithm, without the heartbeats. */
  private static long messagesSent(Cluster cluster) {
    return cluster.trace().events().stream()
        .filter(event -> event instanceof Sent sent && !(sent.message() instanceof Heartbeat))
        .count();
  }

  private static Verdict flapping(
      Cluster cluster, Supplier<? extends Node> nodes, int expectedHandOvers) {
    start(cluster, nodes);
    for (int failure = 0; failure < FAILURES; failure++) {
      cluster.crash(HIGHEST);
      cluster.runFor(SETTLED);
      cluster.restart(HIGHEST);
      cluster.runFor(SETTLED);
    }
    int handOvers = Leadership.of(cluster.trace()).size() - 1;
    return new Verdict(
        handOvers == expectedHandOvers,
        HIGHEST + " failed " + FAILURES + " times, and the coordinator changed " + handOvers
            + (handOvers == 1 ? " time" : " times"));
  }

  /**
   * The smallest failing run that random faults have found has one fault, which lasts less than a
   * second. Here it has five nodes, and the fault lasts a little longer, so that there is more to
   * see.
   */
  private static Verdict twoCoordinators(
      Cluster cluster, Supplier<? extends Node> nodes, String expectedInTheEnd) {
    start(cluster, nodes);
    cluster.isolate(HIGHEST);
    cluster.runFor(SETTLED);
    String cutOff = coordinatorOf(cluster, HIGHEST);
    String others = coordinatorOf(cluster, NODES[0]);
    cluster.heal();
    cluster.runFor(SETTLED);
    List<Leadership> all = Leadership.of(cluster.trace());
    String last = cluster.state(NODES[0], State.class).coordinator();
    return new Verdict(
        !cutOff.equals(others) && last.equals(expectedInTheEnd),
        cutOff + " and " + others + " stood at once for "
            + Leadership.together(all).toMillis() + " ms, then " + last + " alone");
  }

  private static String coordinatorOf(Cluster cluster, String node) {
    State state = cluster.state(node, State.class);
    return state.coordinator() + (state.term() == 0 ? "" : " of term " + state.term());
  }
}
