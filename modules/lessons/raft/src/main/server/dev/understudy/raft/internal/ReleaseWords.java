package dev.understudy.raft.internal;

/** Words of a refused release that the test kit looks for. */
public final class ReleaseWords {
  /** The earlier release does not start, because it would lose or change data. */
  public static final String ROLLBACK_REFUSED = "this rollback is refused";

  private ReleaseWords() {}
}
