package dev.understudy.election;

import dev.understudy.cluster.Handlers;
import dev.understudy.cluster.Node;
import dev.understudy.cluster.Require;
import dev.understudy.cluster.protocol.Elector;
import dev.understudy.election.BullyMessage.Answer;
import dev.understudy.election.BullyMessage.Coordinator;
import dev.understudy.election.BullyMessage.Election;
import dev.understudy.election.BullyMessage.Heartbeat;
import java.time.Duration;
import java.util.List;

/**
 * The bully algorithm: of all nodes that are alive, the one with the highest name becomes
 * coordinator (Garcia-Molina, "Elections in a Distributed Computing System", 1982; with the three
 * messages in which textbooks present it).
 *
 * <p>The algorithm takes a node that does not answer within the timeout for failed. A node that is
 * only slow, or cut off, is then still coordinator when the next one takes over: there are two at
 * once, and nothing shows which of them is the later one. {@link TermBullyNode} adds that.
 */
public final class BullyNode extends Node implements Elector {
  /**
   * The state as seen by tests and tools.
   *
   * @param term the latest term known; 0 here, where there are no terms
   * @param coordinator the node that this one takes for the coordinator; "" during an election
   */
  public record State(long term, String coordinator) {}

  private final Duration timeout;

  // Volatile. Nothing is durable: a node that restarts holds an election.
  private String coordinator = ""; // "" during an election
  private Duration heardAt = Duration.ZERO; // when the coordinator last spoke
  private String reportedRole = "";

  /** Creates a node that takes others for failed if they are silent for this long. */
  public BullyNode(Duration timeout) {
    this.timeout = Require.positive("timeout", timeout);
  }

  @Override
  protected Handlers handlers() {
    return Handlers.of().on(BullyMessage.class, this::onMessage);
  }

  private void onMessage(String sender, BullyMessage message) {
    switch (message) {
      case Election _ -> onElection();
      case Answer _ -> onAnswer();
      case Coordinator _, Heartbeat _ -> follow(sender);
    }
  }

  @Override
  protected void onStart() {
    startElection();
  }

  /** Asks all higher nodes. If there are none, or none answers in time, this node has won. */
  private void startElection() {
    coordinator = "";
    List<String> higher = peers().stream().filter(this::isHigher).toList();
    if (higher.isEmpty()) {
      becomeCoordinator();
    } else {
      report("candidate");
      higher.forEach(peer -> send(peer, new Election()));
      setTimer("election", timeout, this::becomeCoordinator);
    }
  }

  /**
   * Takes the election over from a lower node, unless there is a coordinator that works. Otherwise
   * each late {@link Election} would start another election, with late messages of its own.
   */
  private void onElection() {
    reply(new Answer());
    if (coordinator.equals(self())) {
      reply(new Coordinator());
    } else if (!coordinator.isEmpty() && hasMissedHeartbeat()) {
      startElection();
    }
  }

  /** Leaves the election to the higher node, but holds another one if that node fails too. */
  private void onAnswer() {
    if (coordinator.isEmpty()) {
      setTimer("election", timeout.multipliedBy(2), this::startElection);
    }
  }

  private void becomeCoordinator() {
    coordinator = self();
    report("coordinator");
    sendToLower(new Coordinator());
    setTimer("heartbeat", timeout.dividedBy(3), this::sendHeartbeats);
  }

  private void sendHeartbeats() {
    sendToLower(new Heartbeat());
    setTimer("heartbeat", timeout.dividedBy(3), this::sendHeartbeats);
  }

  /** Only higher nodes announce themselves here, so the receiver never objects. */
  private void follow(String higher) {
    coordinator = higher;
    heardAt = now();
    report("follower");
    cancelTimer("heartbeat");
    setTimer("election", timeout, this::startElection);
  }

  /** A heartbeat is due after a third of the timeout, and counts as missed after half of it. */
  private boolean hasMissedHeartbeat() {
    return now().minus(heardAt).compareTo(timeout.dividedBy(2)) > 0;
  }

  private void report(String role) {
    if (!role.equals(reportedRole)) {
      reportedRole = role;
      traceRole(role, 0);
    }
  }

  private void sendToLower(Record message) {
    peers().stream().filter(peer -> !isHigher(peer)).forEach(peer -> send(peer, message));
  }

  private boolean isHigher(String node) {
    return node.compareTo(self()) > 0;
  }

  @Override
  public String knownLeader() {
    return coordinator;
  }

  @Override
  public State state() {
    return new State(0, coordinator);
  }
}
