package dev.understudy.fencing;

import java.time.Duration;

/**
 * How a {@link LeaseHolder}, which has no epoch from an election, gets the lease and a fencing token
 * from a {@link LeaseServer}. It then renews with a {@link LeaseMessage}, whose epoch is that token.
 */
public sealed interface TokenMessage {
  /** Asks for the lease. */
  record Acquire() implements TokenMessage {}

  /** Grants a lease of this length, with a token that is higher than all before it. */
  record Acquired(long token, Duration length) implements TokenMessage {}

  /** The lease is not free for at least this long. */
  record Taken(Duration remaining) implements TokenMessage {}
}
