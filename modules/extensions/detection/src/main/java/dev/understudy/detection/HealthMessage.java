package dev.understudy.detection;

/** The messages between an observer and the process that it watches. */
public sealed interface HealthMessage {
  /** An observer asks: are you there, and can you work? */
  record Check() implements HealthMessage {}

  /**
   * The process answers, so it is alive.
   *
   * @param isReady whether it can serve requests now; while it loads its data it cannot
   */
  record Alive(boolean isReady) implements HealthMessage {}
}
