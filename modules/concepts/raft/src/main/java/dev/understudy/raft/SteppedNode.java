package dev.understudy.raft;

import dev.understudy.raft.RaftMessage.AppendEntries;
import dev.understudy.raft.RaftMessage.AppendEntriesReply;
import dev.understudy.raft.RaftStepper.Rule;
import java.time.Duration;
import java.util.Set;
import java.util.function.IntSupplier;

/** A node of {@link RaftStepper}: no timer of its own fires, and rules can be taken out. */
final class SteppedNode extends RaftNode {
  private static final Duration NEVER = Duration.ofDays(365);

  private final Set<Rule> missing;
  private final IntSupplier maxEntries;

  // Volatile: in this turn the node only sends a message again that the stepper has held back.
  private boolean isResending;

  SteppedNode(Set<Rule> missing, IntSupplier maxEntries) {
    super(NEVER);
    this.missing = missing;
    this.maxEntries = maxEntries;
  }

  // What the stepper asks for

  void timeOut() {
    inTurn(this::startElection);
  }

  void heartbeat() {
    inTurn(() ->
        others.forEach(follower -> super.sendAppendEntries(follower, nextIndex.get(follower) - 1)));
  }

  void resend(String to, Record message) {
    inTurn(() -> {
      isResending = true;
      send(to, message);
    });
  }

  private void inTurn(Runnable action) {
    begin(_ -> action.run());
  }

  @Override
  protected void endOfTurn() {
    if (!isResending) {
      super.endOfTurn();
    }
    isResending = false;
  }

  /** Sends entries only: a heartbeat needs {@link #heartbeat}. */
  @Override
  void sendAppendEntries(String follower, long last) {
    long next = nextIndex.get(follower);
    if (next <= last) {
      super.sendAppendEntries(follower, Math.min(last, next - 1 + maxEntries.getAsInt()));
    }
  }

  // The rules that can be taken out

  /** A check is taken out by changing the request so that it passes. */
  @Override
  void onAppendEntries(String sender, AppendEntries request) {
    long previous = request.prevLogIndex();
    boolean hasPrevious = previous <= log.lastIndex();
    long term =
        missing.contains(Rule.TERM_CHECK) ? Math.max(request.term(), currentTerm) : request.term();
    long previousTerm = missing.contains(Rule.CONSISTENCY_CHECK) && hasPrevious
        ? termAt(previous)
        : request.prevLogTerm();
    boolean isAccepted = term >= currentTerm && hasPrevious && termAt(previous) == previousTerm;
    if (missing.contains(Rule.CONFLICTS_ONLY) && isAccepted) {
      log.truncate(Math.max(previous, commitIndex));
    }
    super.onAppendEntries(
        sender,
        new AppendEntries(term, previous, previousTerm, request.entries(), request.leaderCommit()));
  }

  @Override
  void onAppendEntriesReply(String follower, AppendEntriesReply reply) {
    if (missing.contains(Rule.BACKING_UP) && !reply.success()) {
      observeTerm(reply.term());
    } else {
      super.onAppendEntriesReply(follower, reply);
    }
  }

  @Override
  protected void persist(HardState state) {
    super.persist(
        missing.contains(Rule.DURABLE_VOTE) ? new HardState(state.currentTerm(), "") : state);
  }

  @Override
  protected boolean isUpToDate(long lastIndex, long lastTerm) {
    return missing.contains(Rule.VOTE_RESTRICTION) || super.isUpToDate(lastIndex, lastTerm);
  }

  @Override
  protected boolean mayCommit(long term) {
    return missing.contains(Rule.OWN_TERM) || super.mayCommit(term);
  }
}
