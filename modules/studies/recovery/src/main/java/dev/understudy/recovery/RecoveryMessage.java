package dev.understudy.recovery;

/** The messages between machines and their monitor. */
public sealed interface RecoveryMessage {
  /** From a monitor: are you running? */
  record Heartbeat() implements RecoveryMessage {}

  /** The answer of a machine with a running store. */
  record Alive() implements RecoveryMessage {}

  /** From a monitor to an idle machine: the database is suspected, replace it. */
  record TakeOver() implements RecoveryMessage {}
}
