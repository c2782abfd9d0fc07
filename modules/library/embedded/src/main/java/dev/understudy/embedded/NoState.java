package dev.understudy.embedded;

import dev.understudy.raft.StateMachine;

/** The machine of a member that only competes for jobs. Its leases are stored next to any machine. */
final class NoState implements StateMachine<NoState.Nothing, NoState.Nothing, NoState.Nothing> {
  /** Its name is stored in the members' folders. */
  record Nothing() {}

  @Override
  public Nothing apply(Nothing command) {
    return command;
  }

  @Override
  public Nothing snapshot() {
    return new Nothing();
  }

  @Override
  public void restore(Nothing state) {}
}
