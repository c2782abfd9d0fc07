package dev.understudy.zoo.coordination.chaos;

import java.time.Duration;

/** What happens to the writers, besides the faults of the coordination nodes. */
public sealed interface LockAct {
  /** This writer is paused for so long. */
  record Sleep(String writer, Duration length) implements LockAct {}

  /** What this writer sends takes so much longer, until the next one is delayed. */
  record Delay(String writer, Duration length) implements LockAct {}
}
