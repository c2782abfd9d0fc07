import dev.understudy.cluster.Handlers;
import dev.understudy.cluster.Node;
import dev.understudy.election.BullyNode.State;
import dev.understudy.election.TermMessage;
import dev.understudy.election.TermMessage.Answer;
import dev.understudy.election.TermMessage.Coordinator;
import dev.understudy.election.TermMessage.Election;
import java.time.Duration;
import java.util.List;

/**
 * A node that elects a coordinator with the bully algorithm, extended by terms. Of the nodes that
 * are alive, the one with the highest name wins, and each coordinator has a term of its own.
 */
public class BullyElection extends Node {
  /** The part of the state that is durable. */
  record Term(long number) {}

  private final Duration timeout;

  // Durable.
  private long term; // the latest known one

  // Volatile.
  private String coordinator = ""; // "" during an election
  private String tracedCoordinator = ""; // for diagrams only

  /** Creates a node that considers others failed if they are silent for this long. */
  public BullyElection(Duration timeout) {
    this.timeout = timeout;
  }

  @Override
  protected void onStart() {
    load(Term.class).ifPresent(saved -> term = saved.number());
    startElection();
  }

  /** Called at the start, and when the coordinator has been silent for the timeout. */
  private void startElection() {
    coordinator = "";
    cancelTimer("heartbeat");
    // This node wins unless a higher one shows within the timeout that it is alive. It does
    // not wait for answers that cannot come. Setting a timer replaces the one with the same
    // name.
  }

  /** A lower node holds an election. */
  private void onElection(Election message) {
    observe(message.term());
    // The lower node must not win, so this one sees to it that there is a winner. No question
    // may prolong an election that is running.
  }

  /** A higher node is alive. */
  private void onAnswer() {
    if (coordinator.isEmpty()) {
      // This node must not win now. Nor may it wait indefinitely: the higher one may fail too.
    }
  }

  /** No higher node has answered. */
  private void becomeCoordinator() {
    // All nodes learn that this one is coordinator, in a term that no coordinator has had
    // before or will have again, even after a crash.
    traceRole("coordinator", term);
  }

  /** A term that is later than {@code term}, and that no other node ever takes. */
  private long nextTerm() {
    // Several nodes may choose at the same time, knowing different terms and without hearing
    // of each other. All know the same members.
    return term;
  }

  /** A coordinator announces itself, again and again. */
  private void onCoordinator(String sender, Coordinator message) {
    // In any role, this node follows the coordinator of the latest term and no other, until
    // that one is silent for the timeout. A follower does not announce itself.
  }

  // The code below is complete. Use it, and leave it as it is.

  @Override
  protected Handlers handlers() {
    return Handlers.of().on(TermMessage.class, this::onMessage);
  }

  private void onMessage(String sender, TermMessage message) {
    switch (message) {
      case Election election -> onElection(election);
      case Answer _ -> onAnswer();
      case Coordinator news -> onCoordinator(sender, news);
    }
  }

  /** Tells diagrams and the playground when this node steps down or follows another. */
  @Override
  protected void endOfTurn() {
    if (!coordinator.equals(tracedCoordinator) && !coordinator.equals(self())) {
      traceRole(coordinator.isEmpty() ? "candidate" : "follower", term);
    }
    tracedCoordinator = coordinator;
  }

  /** Remembers a term that is later than all known ones. */
  private void observe(long heard) {
    if (heard > term) {
      saveTerm(heard);
    }
  }

  private void saveTerm(long newTerm) {
    term = newTerm;
    save(new Term(newTerm));
  }

  /** Announces the coordinator to all nodes, three times per timeout. */
  private void sendHeartbeats() {
    peers().forEach(peer -> send(peer, new Coordinator(term)));
    setTimer("heartbeat", timeout.dividedBy(3), this::sendHeartbeats);
  }

  /** The nodes whose names are higher than this one's. */
  private List<String> higherNodes() {
    return peers().stream().filter(peer -> peer.compareTo(self()) > 0).toList();
  }

  private int numberOfNodes() {
    return peers().size() + 1;
  }

  /** The number of nodes whose names are lower. */
  private int rank() {
    return peers().size() - higherNodes().size();
  }

  @Override
  public State state() {
    return new State(term, coordinator);
  }
}
