package dev.understudy.fencing.scenario;

import dev.understudy.cluster.Handlers;
import dev.understudy.cluster.Node;
import dev.understudy.cluster.Require;
import dev.understudy.fencing.Fence.Stop;
import dev.understudy.fencing.Fence.Stopped;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Replaces the leader on request: stops the old one, waits until enough fences have confirmed it, and
 * tells the new one to lead. The automatic version is the orchestrator of module failover.
 */
public final class FencingOperator extends Node {
  private static final Duration PATIENCE = Duration.ofMillis(100);

  /** The state as seen by tests and tools; {@code isFenced} once the old leader is stopped. */
  public record State(long epoch, String leader, boolean isFenced) {}

  private final List<String> fences;
  private final int confirmations;

  // Volatile: an operator does not restart.
  private long epoch;
  private String old = "";
  private String leader = "";
  private final SortedSet<String> stopped = new TreeSet<>(); // fences that have confirmed

  /**
   * Creates an operator.
   *
   * @param fences the nodes that can stop a leader
   * @param confirmations how many of them have to confirm that they did
   */
  public FencingOperator(List<String> fences, int confirmations) {
    this.fences = fences;
    this.confirmations = Require.between("confirmations", confirmations, 0, fences.size());
  }

  @Override
  protected Handlers handlers() {
    return Handlers.of().on(Stopped.class, this::onStopped);
  }

  /** Replaces the current leader by this node; the first one replaces nobody. */
  public Future<Void> replaceBy(String successor) {
    return begin(promise -> {
      epoch++;
      old = leader;
      leader = successor;
      stopped.clear();
      proceed();
      promise.complete();
    });
  }

  private void onStopped(String fence, Stopped message) {
    if (message.epoch() == epoch && stopped.add(fence)) {
      proceed();
    }
  }

  /** Repeats what may have been lost, for as long as this epoch lasts. */
  private void proceed() {
    if (isFenced()) {
      send(leader, new Lead(epoch));
    } else {
      fences.forEach(fence -> send(fence, new Stop(old, epoch)));
    }
    setTimer("proceed", PATIENCE, this::proceed);
  }

  private boolean isFenced() {
    return old.isEmpty() || stopped.size() >= confirmations;
  }

  @Override
  public State state() {
    return new State(epoch, leader, isFenced());
  }
}
