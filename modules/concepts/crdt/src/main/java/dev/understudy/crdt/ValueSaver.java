package dev.understudy.crdt;

import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Keeps the disk of a node that saves its whole value proportional to that value. A journal holds
 * every saved copy until it is compacted, so this saves once per turn and compacts regularly.
 */
final class ValueSaver {
  private static final int SAVES_PER_COMPACTION = 16;

  private final Consumer<Runnable> beforeFlush;
  private final Predicate<Record> save; // false if it has saved only deltas
  private final BooleanSupplier compact; // false while an earlier compaction is running
  private Record unsaved; // null if the value has not changed in this turn
  private int saves; // since the last compaction

  ValueSaver(Consumer<Runnable> beforeFlush, Predicate<Record> save, BooleanSupplier compact) {
    this.beforeFlush = beforeFlush;
    this.save = save;
    this.compact = compact;
  }

  /** Makes the next save compact. Otherwise a node that crashes often would never do so. */
  <S> S onLoaded(S value) {
    saves = SAVES_PER_COMPACTION;
    return value;
  }

  void onChange(Record value) {
    if (unsaved == null) {
      beforeFlush.accept(this::saveNow);
    }
    unsaved = value;
  }

  private void saveNow() {
    boolean isWhole = save.test(unsaved);
    unsaved = null;
    if (isWhole && ++saves >= SAVES_PER_COMPACTION && isCompacted()) {
      saves = 0;
    }
  }

  private boolean isCompacted() {
    try {
      return compact.getAsBoolean();
    } catch (IllegalArgumentException hasSnapshot) {
      return true; // a subclass compacts a log of its own, which also drops the old values
    }
  }
}
