package dev.understudy.failover.drill;

/** What happens to the leader's machine. */
public enum LeaderFault {
  /** It crashes. */
  CRASH,
  /** It is paused, and continues later without noticing. */
  PAUSE,
  /** It is cut off from everything but the shared storage, the power switch and one client. */
  PARTITION,
  /** The same, while a write of the leader is still on its way to the storage. */
  DELAYED_WRITE,
  /** Nothing happens to it, but a fence is down. */
  FENCE_DOWN,
  /** It is cut off, and a fence is down. */
  PARTITION_AND_FENCE_DOWN,
  /** It is cut off, the orchestrator crashes repeatedly, and the network loses messages. */
  CHAOS
}
