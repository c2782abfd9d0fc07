package dev.understudy.sockets.internal.search;

import dev.understudy.sockets.internal.traffic.HttpLog;
import dev.understudy.sockets.internal.traffic.Warnings;
import java.util.function.BiConsumer;

/** What a search needs of a world, beyond its public methods. */
public interface SearchedWorld {
  HttpLog log();

  Warnings warnings();

  /** Names the static fields that have changed in this life of a node. */
  void warnOfStaticFields(String node);

  /** From now on, tells of each process that needs a restart, and of earlier ones. */
  void supervise(BiConsumer<String, String> onExit);

  /** Runs an action between this task and the next. */
  void afterTask(Runnable action);

  /** Runs an action after a task that is due after this delay. */
  void later(long millis, Runnable action);
}
