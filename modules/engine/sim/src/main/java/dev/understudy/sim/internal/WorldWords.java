package dev.understudy.sim.internal;

/** Words that a world writes and that other modules look for. */
public final class WorldWords {
  /** Why a message was dropped if its sender or its receiver crashed. */
  public static final String CRASHED = "crashed";

  /** Why a message was dropped if the node of a cluster to which it went did not listen yet. */
  public static final String NOT_STARTED = "not started";

  /** Precedes the name of a cluster's node in its event bus address. */
  public static final String NODE_ADDRESS = "understudy.";

  /** Precedes the exception of a verticle in the failure of a run. */
  public static final String VERTICLE_FAILED = "a verticle failed: ";

  private WorldWords() {}
}
