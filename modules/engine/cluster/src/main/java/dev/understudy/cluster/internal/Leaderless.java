package dev.understudy.cluster.internal;

import dev.understudy.storage.Command;
import java.util.Optional;

/** A member of a design without a leader, as its HTTP interface sees it. Any thread may ask. */
public interface Leaderless {
  /** Why no member will ever execute this command; empty if one may. */
  Optional<String> objection(Command command);

  /** True if it keeps concurrent writes, and so gives and takes {@link CausalText contexts}. */
  boolean hasContexts();
}
