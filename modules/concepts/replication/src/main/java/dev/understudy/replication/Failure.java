package dev.understudy.replication;

/** What happens to the victim of a drill. */
public enum Failure {
  /** It crashes and keeps its disk. It restarts late, or not before the drill ends. */
  CRASH,
  /** It pauses for some seconds, and then continues without having noticed. */
  PAUSE,
  /**
   * It keeps running, but for some seconds reaches only the clients on its side of the partition.
   */
  PARTITION
}
