package dev.understudy.raft;

import java.lang.ref.WeakReference;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * The machines that servers were given last. One that is given again would apply each command once
 * for every server, and answer wrongly without any error.
 */
final class UsedMachines {
  private static final int REMEMBERED = 64;
  private static final Deque<WeakReference<Object>> LAST = new ArrayDeque<>();

  private UsedMachines() {}

  /** Throws if a server has got this very instance before. */
  @SuppressWarnings("ReferenceEquality") // two new machines may be equal
  static synchronized void claim(Object machine) {
    if (LAST.stream().anyMatch(used -> used.get() == machine)) {
      throw new IllegalArgumentException("another member has this instance of "
          + machine.getClass().getName()
          + ", which would apply commands twice: create a new one for each member and each start");
    }
    if (LAST.size() == REMEMBERED) {
      LAST.removeFirst();
    }
    LAST.addLast(new WeakReference<>(machine));
  }
}
