package dev.understudy.election.suite;

import static dev.understudy.cluster.InvariantBroken.unless;
import static dev.understudy.election.suite.BullyElectionSuite.NODES;

import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Puppet;
import dev.understudy.cluster.Wiretap;
import dev.understudy.election.BullyNode.State;
import dev.understudy.election.TermMessage;
import dev.understudy.election.TermMessage.Coordinator;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** One node on trial among three puppets. It begins as a follower that has just heard from cyrene. */
final class Rehearsal {
  /** Not the timeout of the other tests, so that a node cannot assume either. */
  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  private final Cluster cluster;
  private final String onTrial;
  private final Map<String, Puppet> puppets = new TreeMap<>();
  private final Wiretap wiretap;

  Rehearsal(Cluster cluster, BullyElectionSuite suite, String onTrial) {
    this.cluster = cluster;
    this.onTrial = onTrial;
    wiretap = new Wiretap(cluster, onTrial);
    NODES.stream()
        .filter(name -> !name.equals(onTrial))
        .forEach(name -> puppets.put(name, new Puppet(TermMessage.class)));
    puppets.forEach((name, puppet) -> cluster.start(() -> puppet, name));
    cluster.start(() -> suite.node(TIMEOUT), onTrial);
    waitTimeouts(0.1);
    hears("cyrene", new Coordinator(term() + 202));
    forgetSent();
  }

  /** Delivers a message, and leaves time for the answer. */
  void hears(String from, Record message) {
    cluster.await(puppets.get(from).tell(onTrial, message));
    waitTimeouts(0.01);
  }

  void waitTimeouts(double timeouts) {
    cluster.runFor(Duration.ofMillis(Math.round(timeouts * TIMEOUT.toMillis())));
  }

  long term() {
    return cluster.state(onTrial, State.class).term();
  }

  /** Expects that it knows this coordinator; "" stands for an election. */
  void expectCoordinator(String expected, String rule, String when) {
    String found = cluster.state(onTrial, State.class).coordinator();
    unless(
        found.equals(expected),
        rule,
        "%s, the coordinator of %s is '%s', not '%s'".formatted(when, onTrial, found, expected));
  }

  /** Expects that exactly these nodes were sent this message, and none another of its type. */
  void expectSent(Record message, List<String> receivers, String rule, String when) {
    List<String> expected = receivers.stream().map(to -> message + " to " + to).toList();
    List<String> found = wiretap.stream()
        .filter(sent -> message.getClass().isInstance(sent.message()))
        .map(sent -> sent.message() + " to " + sent.to())
        .distinct()
        .sorted()
        .toList();
    unless(
        found.equals(expected),
        rule,
        "%s, %s has sent %s, not %s".formatted(when, onTrial, found, expected));
  }

  /** Later expectations are about what it sends from now on. */
  void forgetSent() {
    wiretap.clear();
  }
}
