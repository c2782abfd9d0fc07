package dev.understudy.cluster.internal;

/** A member that may replicate a state machine instead of keys and values. */
public interface MachineHost {
  /**
   * Refuses a tool that knows only keys and values, if this member has none. Any thread may call it.
   *
   * @throws IllegalArgumentException with what to use instead
   */
  void checkHasKeys(String tool);
}
