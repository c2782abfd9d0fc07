package dev.understudy.failover.drill;

import java.time.Duration;

/** How clients find the new leader. */
public enum Rerouting {
  /** A load balancer forwards their requests. */
  LOAD_BALANCER,
  /** They look up a name, and keep the address until its time to live is over. */
  DNS,
  /** The new leader takes over the old one's address, which is announced to their network. */
  FLOATING_ADDRESS;

  /** The time to live of a DNS answer: short, as for all names that are meant to move. */
  public static final Duration TIME_TO_LIVE = Duration.ofSeconds(5);

  /** How long an address stays in a neighbour table. */
  private static final Duration NEIGHBOUR = Duration.ofSeconds(60);

  /** The node that clients send their requests to. */
  String entrance() {
    return this == LOAD_BALANCER ? "router" : "resolver";
  }

  Duration timeToLive() {
    return this == DNS ? TIME_TO_LIVE : NEIGHBOUR;
  }
}
