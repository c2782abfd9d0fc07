package dev.understudy.failover.suite;

import static dev.understudy.cluster.InvariantBroken.unless;

import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Handlers;
import dev.understudy.cluster.Node;
import dev.understudy.cluster.Wiretap;
import dev.understudy.cluster.trace.TraceEvent.Sent;
import dev.understudy.failover.FailoverMessage.HandOver;
import dev.understudy.failover.FailoverMessage.Hold;
import dev.understudy.failover.FailoverMessage.Lookup;
import dev.understudy.failover.FailoverMessage.Route;
import dev.understudy.replication.Configuration;
import dev.understudy.replication.Mode;
import dev.understudy.replication.ReplicationMessage.Standing;
import dev.understudy.replication.ReplicationMessage.Survey;
import java.time.Duration;
import java.util.List;

/**
 * A failback to athens in which router and members report what a test sets. Nobody acts on a {@link
 * Hold} or a {@link HandOver}, as if each of them were lost.
 */
final class DryRun {
  private static final List<String> MEMBERS = List.of("athens", "byzantium", "cyrene");
  private static final long LAST_INDEX = 9000;

  final Node tool;
  Route route = new Route(7, "byzantium");
  int surveysOfAthens;
  private long lag;
  final Cluster cluster;
  private final Wiretap sent;

  private final class StandIn extends Node {
    @Override
    protected Handlers handlers() {
      return Handlers.of()
          .on(Lookup.class, this::onLookup)
          .on(Survey.class, this::onSurvey)
          .answers(Hold.class, HandOver.class);
    }

    /** Answers twice, and with a copy of the name, as a real network may. */
    private void onLookup(String from, Lookup lookup) {
      Route copy = new Route(route.epoch(), new String(route.leader()));
      reply(copy);
      reply(copy);
    }

    private void onSurvey(String from, Survey survey) {
      long lastIndex = LAST_INDEX;
      if (self().equals("athens")) {
        surveysOfAthens++;
        lastIndex -= lag;
      }
      Configuration configuration = new Configuration(route.epoch(), 0, Mode.ASYNC, MEMBERS);
      reply(new Standing(false, route.epoch(), route.epoch(), lastIndex, configuration));
    }

    @Override
    public Route state() {
      return route;
    }
  }

  DryRun(Cluster cluster, Node tool) {
    this.cluster = cluster;
    cluster.start(StandIn::new, MEMBERS.toArray(String[]::new));
    cluster.attach(StandIn::new, "router", "orchestrator");
    this.tool = cluster.join("operator", tool);
    cluster.runFor(Duration.ofMinutes(1)); // so that a moment cannot be mistaken for a length
    sent = new Wiretap(cluster, "operator");
  }

  /** Athens lacks this many entries for this long. */
  void lag(long entries, long millis) {
    if (entries != lag) {
      cluster.note("athens", "lacks " + entries + " entries from now on");
    }
    lag = entries;
    cluster.runFor(Duration.ofMillis(millis));
  }

  void forget() {
    sent.clear();
  }

  List<Sent> handOvers() {
    return sent.stream().filter(one -> one.message() instanceof HandOver).toList();
  }

  /** The holds that the router would obey. One without a length only ends an earlier one. */
  List<Sent> holds() {
    return sent.stream()
        .filter(one -> one.to().equals("router")
            && one.message() instanceof Hold hold
            && hold.epoch() == route.epoch()
            && hold.length().toNanos() > 0)
        .toList();
  }

  /** The time from the first hold to the latest end of any. */
  long heldMillis() {
    List<Sent> holds = holds();
    return holds.stream()
        .mapToLong(one -> (endNanos(one) - holds.get(0).atNanos()) / 1_000_000)
        .max()
        .orElse(0);
  }

  /** Expects holds until now, each of which is renewed before it ends. */
  void expectHeld(String promise) {
    List<Sent> holds = holds();
    unless(
        holds.size() > 1,
        promise,
        "athens lacks " + lag + " entries, and the router got " + holds.size() + " holds of epoch "
            + route.epoch());
    for (int i = 0; i < holds.size(); i++) {
      long next =
          i + 1 < holds.size() ? holds.get(i + 1).atNanos() : cluster.now().toNanos();
      unless(
          endNanos(holds.get(i)) > next,
          promise,
          holds.get(i).message() + " was not renewed in time");
    }
  }

  private static long endNanos(Sent hold) {
    return hold.atNanos() + ((Hold) hold.message()).length().toNanos();
  }
}
