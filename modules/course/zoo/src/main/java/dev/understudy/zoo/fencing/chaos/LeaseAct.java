package dev.understudy.zoo.fencing.chaos;

import java.time.Duration;

/** What happens to the leaders, besides the faults of the lease servers. */
public sealed interface LeaseAct {
  /** The operator replaces the leader by the other one. */
  record Replace() implements LeaseAct {}

  /** This leader is paused for so long. */
  record Sleep(String leader, Duration length) implements LeaseAct {}

  /** What this leader writes takes so long to the storage, until the next one is delayed. */
  record Delay(String leader, Duration length) implements LeaseAct {}
}
