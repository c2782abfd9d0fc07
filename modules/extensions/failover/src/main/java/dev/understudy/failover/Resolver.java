package dev.understudy.failover;

import dev.understudy.cluster.ClientMessage.NotLeader;
import dev.understudy.cluster.ClientMessage.Request;
import dev.understudy.cluster.Handlers;
import dev.understudy.cluster.Node;
import dev.understudy.cluster.Require;
import dev.understudy.failover.FailoverMessage.Lookup;
import dev.understudy.failover.FailoverMessage.Route;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * The address cache on a client's machine. It sends requests to the address that it knows, and asks
 * the {@link Router} again when that is older than its time to live.
 *
 * <p>With DNS nobody can change what is in a cache: after a failover the client uses the old address
 * until it expires. A floating address is announced to the caches of its network, so its expiry only
 * matters if the announcement is lost.
 */
public final class Resolver extends Node {
  private final String router;
  private final Duration timeToLive;

  // Volatile.
  private Route route = new Route(0, "");
  private Duration expiry = Duration.ZERO;
  private final List<Request> waiting = new ArrayList<>(); // for an address

  /** Creates an empty cache. */
  public Resolver(String router, Duration timeToLive) {
    this.router = router;
    this.timeToLive = Require.notNegative("timeToLive", timeToLive);
  }

  @Override
  protected Handlers handlers() {
    return Handlers.of()
        .on(Request.class, this::onRequest)
        .on(Route.class, this::onRoute)
        .answers(NotLeader.class); // a resolver knows addresses, not leaders
  }

  private void onRequest(String client, Request request) {
    if (now().compareTo(expiry) < 0) {
      send(route.leader(), request);
    } else {
      waiting.add(request);
      send(router, new Lookup());
    }
  }

  private void onRoute(String sender, Route newer) {
    if (newer.epoch() >= route.epoch() && !newer.leader().isEmpty()) {
      route = newer;
      expiry = now().plus(timeToLive);
      waiting.forEach(request -> send(route.leader(), request));
      waiting.clear();
    }
  }

  @Override
  public Route state() {
    return route;
  }
}
