package dev.understudy.sim.internal;

/** Words that a world writes and that other modules look for. */
public final class WorldWords {
  /** Why a message was dropped if its sender or its receiver crashed. */
  public static final String CRASHED = "crashed";

  /** Precedes the exception of a verticle in the failure of a run. */
  public static final String VERTICLE_FAILED = "a verticle failed: ";

  private WorldWords() {}
}
