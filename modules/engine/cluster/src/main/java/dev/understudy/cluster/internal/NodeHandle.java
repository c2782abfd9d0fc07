package dev.understudy.cluster.internal;

import dev.understudy.cluster.Node;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;

/**
 * Lets a class that does one job for a node act as that node. The methods are those of {@link Node},
 * where they are protected.
 */
public abstract class NodeHandle {
  private static final AtomicReference<Function<Node, NodeHandle>> FACTORY =
      new AtomicReference<>();

  /** The handle of a node. Its methods work once the node starts. */
  public static NodeHandle of(Node node) {
    return FACTORY.get().apply(node);
  }

  /** Called once, before the first node exists, by the only package that can reach into a node. */
  public static void provide(Function<Node, NodeHandle> factory) {
    FACTORY.compareAndSet(null, factory);
  }

  /** True if the node runs inside another one, where it cannot stage records. */
  public abstract boolean isGuest();

  public abstract List<String> peers();

  public abstract int disk();

  public abstract Duration now();

  public abstract void send(String to, Record message);

  public abstract void reply(Record message);

  public abstract void setTimer(String name, Duration delay, Runnable action);

  public abstract void cancelTimer(String name);

  public abstract void trace(String remark);

  public abstract <R extends Record> Optional<R> load(Class<R> type);

  public abstract void save(Record state);

  public abstract <R extends Record> List<R> loadStaged(Class<R> type);

  public abstract void stage(Record part);

  public abstract void unstage();

  public abstract boolean compactLog(long index, List<? extends Record> snapshot);

  public abstract void runBeforeFlush(Runnable action);
}
