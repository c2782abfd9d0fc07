package dev.understudy.testkit;

import dev.understudy.cluster.Client;
import dev.understudy.cluster.internal.control.EngineAccess;
import dev.understudy.testkit.MachineSubject.Submit;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Queue;
import java.util.function.Predicate;

/**
 * Gathers the commands of a run into groups, each of which travels as one convoy. With one group in flight
 * the order of all commands is known: a convoy's writes take effect as they were submitted, and then its reads.
 */
final class Groups {
  private static final int SIZE = 3;
  private static final int LONGEST =
      4000; // characters of a command; longer ones may need two convoys

  private final Queue<Submit> waiting = new ArrayDeque<>();
  private final Predicate<Submit> isReadOnly;
  private boolean isClosed;

  Groups(Predicate<Submit> isReadOnly) {
    this.isReadOnly = isReadOnly;
  }

  /** A client like that of an embedded member. */
  static Client newClient() {
    Client client = Client.concurrent();
    EngineAccess.of(client).sendConvoys();
    return client;
  }

  void add(Submit submit) {
    waiting.add(submit);
  }

  /** Says that no further command comes, so that the last group need not be full. */
  void close() {
    isClosed = true;
  }

  /** The next group in the order in which it will take effect; empty if there is none yet. */
  List<Submit> next() {
    List<Submit> group = new ArrayList<>();
    if (isClosed || waiting.size() >= SIZE) {
      boolean areShort = waiting.stream().limit(SIZE).allMatch(it -> it.json().length() <= LONGEST);
      while (!waiting.isEmpty() && group.size() < (areShort ? SIZE : 1)) {
        group.add(waiting.remove());
      }
    }
    group.sort(Comparator.comparing(isReadOnly::test));
    return group;
  }
}
