package dev.understudy.cluster.internal.node;

import dev.understudy.cluster.Log;
import dev.understudy.cluster.Node;
import dev.understudy.cluster.SetAside;
import dev.understudy.cluster.fault.Fault.Point;
import dev.understudy.cluster.internal.codec.RecordSerializer;
import dev.understudy.cluster.internal.codec.RecordWalk;
import dev.understudy.cluster.internal.journal.AsideFormat;
import dev.understudy.cluster.internal.journal.AsideSeries;
import dev.understudy.cluster.internal.journal.Journal;
import dev.understudy.cluster.trace.Aside;
import dev.understudy.cluster.trace.Replaced;
import dev.understudy.cluster.trace.Truncated;
import dev.understudy.cluster.trace.Unstaged;
import dev.understudy.storage.SyncFailedException;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Does the work of the methods with which a {@link Node} loads and saves. A write goes to the journal
 * at once, and tells the {@link Turns} that this turn needs a flush.
 */
public final class NodeStorage {
  private final NodeCore node;
  private Journal journal; // null until the node is prepared
  private Journal.Recovered recovered; // what was durable, while onStart runs

  NodeStorage(NodeCore node) {
    this.node = node;
  }

  void use(Journal journal) {
    this.journal = journal;
  }

  public Journal journal() {
    return journal;
  }

  /** Lets this action load what was found on the disk. That may be large, so it is released afterwards. */
  void offer(Journal.Recovered found, Runnable onStart) {
    recovered = found;
    onStart.run();
    recovered = null;
  }

  public <R extends Record> Optional<R> load(Class<R> type) {
    return recovered().state(type);
  }

  public <E extends Record> List<E> loadLog(Class<E> type) {
    return recovered().log(type);
  }

  public long logStart() {
    return recovered().start();
  }

  public <R extends Record> List<R> loadSnapshot(Class<R> type) {
    return recovered().snapshot(type);
  }

  public <R extends Record> List<R> loadStaged(Class<R> type) {
    return recovered().staged(type);
  }

  public void save(Record state) {
    write(state, record -> {
      journal.save(record);
      saved(record, false);
    });
  }

  public void append(Record entry) {
    write(entry, record -> {
      journal.append(record);
      saved(record, true);
    });
  }

  public void truncateLog(long length) {
    write(() -> {
      journal.truncate(length);
      saved(new Truncated(length), false);
    });
  }

  public boolean compactLog(long index, List<? extends Record> snapshot) {
    if (node.entrance().isOnOtherThread() && !journal.isCompacting()) {
      node.entrance().runWith(snapshot, records -> compactLog(index, records));
      return true;
    } else if (journal.isCompacting() || !beginsSave()) {
      return false;
    }
    journal
        .compact(index, snapshot)
        .onComplete(
            durable -> {
              if (index > 0) {
                node.trace("its log begins behind entry " + index);
              }
            },
            this::keepsItsLog);
    node.runtime().pass(Point.AFTER_SAVE);
    return true;
  }

  public void stage(Record part) {
    write(part, record -> {
      journal.stage(record);
      saved(record, false);
    });
  }

  public void unstage() {
    write(() -> {
      journal.unstage();
      saved(new Unstaged(), false);
    });
  }

  public void replaceLog(long index, List<? extends Record> snapshot) {
    write(snapshot, records -> {
      journal.replace(index, records);
      saved(new Replaced(index, records.size()), false);
    });
  }

  public void setAside(String name, List<? extends Record> records) {
    write(records, all -> {
      SetAside aside = AsideFormat.of(name, all, RecordSerializer.REPEATABLE);
      journal.setAside(aside);
      saved(new Aside(aside.file(), all.size(), AsideFormat.text(aside).length()), false);
    });
  }

  /** Does the work of {@link Log#setAside}. */
  public String setAside(AsideSeries series, long number, Stream<String> lines) {
    write(() -> {
      int[] count = {0};
      long bytes =
          journal.setAside(series, number, lines.peek(line -> count[0]++).iterator());
      saved(new Aside(series.file(number), count[0], bytes), false);
    });
    return series.file(number);
  }

  private void write(Runnable write) {
    write(List.of(), nothing -> write.run());
  }

  private <T> void write(T data, Consumer<T> write) {
    node.entrance().runWith(data, same -> {
      if (beginsSave()) {
        write.accept(same);
      }
    });
  }

  private void keepsItsLog(Throwable cause) {
    if (cause instanceof SyncFailedException failure) {
      node.runtime().turns.add(() -> {
        throw failure; // this process cannot know what else is missing on its disk
      });
    } else {
      node.trace("keeps its whole log: " + cause.getMessage());
      if (!node.life().isKilled()) {
        node.failures.inBackground(cause);
      }
    }
  }

  private Journal.Recovered recovered() {
    if (recovered == null) {
      throw new IllegalStateException(
          "saved records can be loaded only in onStart(): keep them in a field");
    }
    return recovered;
  }

  /** False if the node has crashed during this turn, whose rest must not reach the disk. */
  private boolean beginsSave() {
    if (node.life().isKilled()) {
      node.entrance().droppedWork();
      return false;
    }
    node.runtime().pass(Point.BEFORE_SAVE);
    return true;
  }

  private void saved(Object what, boolean isEntry) {
    IncarnationRuntime runtime = node.runtime();
    runtime.turns.wrote(isEntry && !node.isGuest()); // only the host's entries may be overtaken
    if (runtime.isTraced()) {
      Object copy = RecordWalk.copyOf(what); // its lists may change later
      runtime
          .recorder()
          .saved(runtime.at(), node.self(), node.isGuest() ? node.asGuest().labelled(copy) : copy);
    }
    runtime.pass(Point.AFTER_SAVE);
  }
}
