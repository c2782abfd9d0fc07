package dev.understudy.election;

import dev.understudy.cluster.Handlers;
import dev.understudy.cluster.Node;
import dev.understudy.cluster.Require;
import dev.understudy.cluster.protocol.Elector;
import dev.understudy.election.TermMessage.Answer;
import dev.understudy.election.TermMessage.Coordinator;
import dev.understudy.election.TermMessage.Election;
import java.time.Duration;
import java.util.List;

/**
 * {@link BullyNode} with two additions.
 *
 * <p><b>Terms.</b> Each coordinator has its own term, later than all terms that it knows. There may
 * still be two coordinators at once, but everybody can tell which of them is the later one: the
 * earlier one steps down when it hears of it, and a storage that compares terms refuses its writes.
 *
 * <p><b>Hysteresis.</b> A coordinator that works is not replaced. A node that has just started
 * listens first, and is no candidate until then; so a node with a high name that fails again and
 * again does not take over again and again.
 */
public class TermBullyNode extends Node implements Elector {
  /** The part of the state that is durable. */
  record Term(long number) {}

  private final Duration timeout;

  // Durable.
  long term; // the latest known

  // Volatile.
  private String coordinator = ""; // "" if none is known
  private boolean isListening = true; // it has not heard of a coordinator yet
  private String reported = ""; // the last role, with its term

  /** Creates a node that takes others for failed if they are silent for this long. */
  public TermBullyNode(Duration timeout) {
    this.timeout = Require.positive("timeout", timeout);
  }

  @Override
  protected Handlers handlers() {
    return Handlers.of().on(TermMessage.class, this::onMessage);
  }

  private void onMessage(String sender, TermMessage message) {
    switch (message) {
      case Election(long theirTerm) -> onElection(theirTerm);
      case Answer() -> onAnswer();
      case Coordinator(long theirTerm) -> onCoordinator(sender, theirTerm);
    }
  }

  @Override
  protected void onStart() {
    load(Term.class).ifPresent(saved -> term = saved.number());
    // Long enough for the others to notice a failure and to elect one of them.
    setTimer("election", timeout.multipliedBy(3), this::startElection);
  }

  private void startElection() {
    coordinator = "";
    isListening = false;
    cancelTimer("heartbeat");
    List<String> higher = peers().stream().filter(this::isHigher).toList();
    if (higher.isEmpty()) {
      becomeCoordinator();
    } else {
      report("candidate");
      higher.forEach(peer -> send(peer, new Election(term)));
      setTimer("election", timeout, this::becomeCoordinator);
    }
  }

  /** Answers, but does not give up a coordinator because a lower node does not hear it. */
  private void onElection(long theirTerm) {
    if (isListening) {
      return;
    }
    reply(new Answer());
    if (theirTerm > term) {
      saveTerm(theirTerm);
      startElection(); // the coordinator that this node knew is of an earlier term
    } else if (coordinator.equals(self())) {
      reply(new Coordinator(term));
    }
  }

  private void onAnswer() {
    if (coordinator.isEmpty()) {
      setTimer("election", timeout.multipliedBy(2), this::startElection);
    }
  }

  private void becomeCoordinator() {
    coordinator = self();
    saveTerm(nextTerm(term));
    report("coordinator");
    cancelTimer("election"); // the highest node may win while it still watches its predecessor
    sendHeartbeats();
  }

  private void sendHeartbeats() {
    peers().forEach(peer -> send(peer, new Coordinator(term)));
    setTimer("heartbeat", timeout.dividedBy(3), this::sendHeartbeats);
  }

  /** Follows the coordinator of the latest term, and ignores those of earlier terms. */
  private void onCoordinator(String sender, long theirTerm) {
    if (theirTerm < term) {
      return;
    }
    if (theirTerm > term) {
      saveTerm(theirTerm);
    }
    report("follower");
    coordinator = sender;
    isListening = false;
    cancelTimer("heartbeat");
    setTimer("election", timeout, this::startElection);
  }

  /**
   * The next term that is this node's own. With n nodes, the k-th of them by name has the terms that
   * leave the remainder k when divided by n, so no two nodes ever have the same term.
   */
  protected long nextTerm(long latest) {
    long nodes = peers().size() + 1L;
    long own = peers().stream().filter(peer -> !isHigher(peer)).count();
    return (latest / nodes + 1) * nodes + own;
  }

  private void saveTerm(long newTerm) {
    term = newTerm;
    save(new Term(newTerm)); // durable: a restarted node must not use a term twice
  }

  private void report(String role) {
    if (!reported.equals(role + term)) {
      reported = role + term;
      traceRole(role, term);
    }
  }

  private boolean isHigher(String node) {
    return node.compareTo(self()) > 0;
  }

  @Override
  public String knownLeader() {
    return coordinator;
  }

  @Override
  public BullyNode.State state() {
    return new BullyNode.State(term, coordinator);
  }
}
