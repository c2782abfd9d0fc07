package dev.understudy.failover;

import dev.understudy.cluster.Handlers;
import dev.understudy.cluster.Node;
import dev.understudy.failover.FailoverMessage.HandOver;
import dev.understudy.failover.FailoverMessage.Hold;
import dev.understudy.failover.FailoverMessage.Lookup;
import dev.understudy.failover.FailoverMessage.Route;
import dev.understudy.replication.ReplicationMessage.Standing;
import dev.understudy.replication.ReplicationMessage.Survey;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * An operator's planned change of the leader, which loses no write in any mode as long as that leader
 * answers. A <em>failback</em> is a switchover to the member that led before a failover.
 *
 * <p>It waits until the successor has nearly all of the leader's log. Only then does the router hold
 * the requests of clients, until the successor has the rest and the {@link Orchestrator} replaces the
 * leader. If that takes too long or this node fails, the hold expires. The leader then stays, unless
 * the orchestrator was already asked to replace it.
 *
 * <p>The old leader has to answer the orchestrator's survey within 300 ms. Otherwise the change becomes
 * a failover, which may lose writes that were acknowledged asynchronously. If failovers need approval,
 * the orchestrator waits for that or for the old leader.
 */
public final class Switchover extends Node {
  private static final Duration INTERVAL = Duration.ofMillis(20);
  private static final Duration HOLD = Duration.ofSeconds(1); // the longest that clients wait
  private static final Duration PATIENCE = Duration.ofSeconds(10); // until the hold
  private static final long NEARLY = 100; // entries, which take only a moment to send

  /** The state as seen by tests and tools: the last log index of each member. */
  public record State(SortedMap<String, Long> lastIndexes) {}

  private final String router;
  private final String orchestrator;

  // Volatile.
  private String successor;
  private Promise<Void> done; // null unless a switchover is under way
  private Route route; // from the router's last answer
  private boolean isHolding; // the router holds the requests of clients
  private boolean hasAsked; // a HandOver was sent, and cannot be taken back
  private Duration deadline; // of the hold, or of the catch-up before it
  private long lag; // entries that the successor lacked when both had answered
  private final SortedMap<String, Long> standings = new TreeMap<>(); // last index by member

  /** Creates the tool of an operator, who joins the cluster. */
  public Switchover(String router, String orchestrator) {
    this.router = router;
    this.orchestrator = orchestrator;
  }

  /**
   * Makes this member the leader, and completes when clients are directed to it. Fails if
   * that takes too long; the message says whether the change may still happen. Also fails after a
   * failover, even one to this member, so success means that no acknowledged write was lost.
   */
  public Future<Void> to(String member) {
    return begin(promise -> {
      if (done != null || !peers().contains(member)) {
        promise.fail(
            done != null
                ? "a switchover to " + successor + " is under way: wait until it is done"
                : "there is no member " + member + ": choose one of " + peers());
        return;
      }
      successor = member;
      done = promise;
      route = new Route(0, "");
      isHolding = false;
      hasAsked = false;
      deadline = now().plus(PATIENCE);
      lag = Long.MAX_VALUE;
      step();
    });
  }

  @Override
  protected Handlers handlers() {
    return Handlers.of().on(Route.class, this::onRoute).on(Standing.class, this::onStanding);
  }

  private void step() {
    if (now().compareTo(deadline) >= 0) {
      fail();
      return;
    }
    send(router, new Lookup());
    if (isHolding) {
      send(router, new Hold(route.epoch(), deadline.minus(now())));
    }
    if (!route.leader().isEmpty()) {
      send(route.leader(), new Survey(0)); // changes nothing there, as every epoch is later than 0
      send(successor, new Survey(0));
    }
    setTimer("step", INTERVAL, this::step);
  }

  private void onRoute(String sender, Route newer) {
    if (done == null || newer.epoch() < route.epoch()) {
      return;
    }
    // A planned change takes one epoch. A failover takes two or more: to fence, and to survey.
    boolean isPlanned = route.leader().isEmpty() || newer.epoch() <= route.epoch() + 1;
    if (!isPlanned) {
      end()
          .fail("the switchover became a failover: " + route.leader()
              + " did not hand over in time, and " + newer.leader()
              + " leads now; if replication is asynchronous, look for lost writes");
    } else if (newer.leader().equals(successor)) {
      end().complete();
    } else {
      route = newer;
    }
  }

  private void onStanding(String member, Standing standing) {
    standings.put(member, standing.lastIndex());
    if (done != null && standings.keySet().containsAll(List.of(route.leader(), successor))) {
      lag = standings.get(route.leader()) - standings.get(successor);
      standings.clear();
      if (!isHolding && lag <= NEARLY) {
        isHolding = true;
        deadline = now().plus(HOLD);
      } else if (isHolding && lag == 0) {
        hasAsked = true;
        send(orchestrator, new HandOver(route.epoch(), successor));
      }
    }
  }

  private void fail() {
    String reason = lag == Long.MAX_VALUE || lag == 0
        ? "it or the leader does not answer"
        : "it lacks " + lag + " entries of the leader's log";
    end()
        .fail(
            hasAsked
                ? "outcome unknown: the orchestrator was asked to promote " + successor
                    + ", and may still do so; look who leads before you try again"
                : successor + " was not promoted: " + reason + "; repair that and try again");
  }

  private Promise<Void> end() {
    Promise<Void> ended = done;
    done = null;
    cancelTimer("step");
    return ended;
  }

  @Override
  public State state() {
    return new State(new TreeMap<>(standings));
  }
}
