package dev.understudy.coordination;

import dev.understudy.cluster.Require;
import dev.understudy.coordination.Coordination.Change;
import java.time.Duration;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Answers the question who watches the watcher. This program runs on every worker. All workers
 * watch the servers, and replace one that fails. One of them is elected, and also watches the
 * workers. Nobody watches the leader: when it fails, its lock is free, and the election is held
 * again.
 *
 * <p>Servers and workers show that they live by an ephemeral key, {@code server/NAME} or {@code
 * worker/NAME}. Detection is the end of a session, and election is a lock.
 */
public final class Orchestrator {
  /** The lock of the leader; its value is the leader's name. */
  public static final String LEADER = "leader";

  private final Coordination coordination;
  private final Consumer<String> replace;
  private final Duration patience;

  /**
   * Creates the program of one worker.
   *
   * @param coordination its session
   * @param replace stops the node of this name for certain, and starts another one in its place
   * @param patience how long that may take before it is tried again
   */
  public Orchestrator(Coordination coordination, Consumer<String> replace, Duration patience) {
    this.coordination = coordination;
    this.replace = replace;
    this.patience = Require.positive("patience", patience);
  }

  /** Starts the program. Call this once in each session. */
  public void start() {
    coordination.claim("worker/" + coordination.self());
    watch("server/", 0);
    coordination.lock(LEADER).onSuccess(token -> watch("worker/", 0));
  }

  private void watch(String prefix, long after) {
    coordination.changes(prefix, after).onSuccess(changes -> {
      missing(changes).forEach(this::repair);
      watch(prefix, changes.get(changes.size() - 1).revision());
    });
  }

  private static SortedSet<String> missing(List<Change> changes) {
    SortedSet<String> missing = new TreeSet<>();
    for (Change change : changes) {
      if (change.value() == null) {
        missing.add(change.key());
      } else {
        missing.remove(change.key());
      }
    }
    return missing;
  }

  /** If the worker that does this fails, its lock becomes free, and the next worker continues. */
  private void repair(String key) {
    coordination.lock("repair/" + key).onSuccess(token -> replaceUntilBack(key));
  }

  /**
   * Checks first, because another worker may have replaced it while this one waited for the lock.
   */
  private void replaceUntilBack(String key) {
    coordination.get(key).onSuccess(found -> {
      if (found == null) {
        replace.accept(key.substring(key.indexOf('/') + 1));
        coordination.pause(patience).onSuccess(over -> replaceUntilBack(key));
      } else {
        coordination.delete("repair/" + key);
      }
    });
  }
}
