package dev.understudy.sim.internal;

import java.util.Optional;

/** Writes and reads the event bus address of a cluster's node. */
public final class NodeAddress {
  private static final String PREFIX = "understudy.";

  private NodeAddress() {}

  public static String of(String node) {
    return PREFIX + node;
  }

  /** The name of the node; empty for any other address. */
  public static Optional<String> nodeIn(String address) {
    return address.startsWith(PREFIX)
        ? Optional.of(address.substring(PREFIX.length()))
        : Optional.empty();
  }
}
