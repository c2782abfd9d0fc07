package dev.understudy.crdt;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BinaryOperator;
import java.util.function.Consumer;

/**
 * Saves a large value as its last whole copy and the deltas since then. When these weigh as much as
 * the copy, a new copy replaces them. So a change writes, on average, a few times its own size.
 */
final class DeltaSaver<S extends Record> {
  /** Says that the staged records are deltas. Otherwise they belong to a subclass of the node. */
  record StagedDeltas(boolean arePresent) {}

  private static final long MIN_WEIGHT = 1000; // a smaller value is always saved whole

  private final Consumer<Record> save;
  private final Consumer<Record> stage;
  private final Runnable unstage;
  private final List<S> unsaved = new ArrayList<>(); // what this turn has merged in, in order
  private boolean mayStage;
  private boolean hasStaged;
  private long room; // the weight that further deltas may have

  /** Creates a saver. Unless it may stage, it only reads deltas, and saves each value whole. */
  DeltaSaver(boolean mayStage, Consumer<Record> save, Consumer<Record> stage, Runnable unstage) {
    this.mayStage = mayStage;
    this.save = save;
    this.stage = stage;
    this.unstage = unstage;
  }

  /** Returns the value of a copy and its staged deltas, and saves it as the new copy. */
  S restore(S copy, List<S> deltas, BinaryOperator<S> merge) {
    S value = deltas.stream().reduce(copy, merge);
    hasStaged = true;
    saveWhole(value);
    return value;
  }

  void onMerged(S delta) {
    unsaved.add(delta);
  }

  /** Makes the value durable. True if it has saved the whole value, and false for deltas. */
  boolean save(Record value) {
    boolean isStaged = room > 0 && staged();
    unsaved.clear();
    if (!isStaged) {
      saveWhole(value);
    }
    return !isStaged;
  }

  private boolean staged() {
    room -= unsaved.stream().mapToLong(Values::weight).sum();
    if (room <= 0 || !(hasStaged || beginsStaging())) {
      return false;
    }
    unsaved.forEach(stage);
    return true;
  }

  private boolean beginsStaging() {
    try {
      unstage.run();
    } catch (IllegalStateException isGuest) {
      mayStage = false;
      return false;
    }
    save.accept(new StagedDeltas(true));
    hasStaged = true;
    return true;
  }

  /** In this order, because a crash in between only leaves deltas that are merged again. */
  private void saveWhole(Record value) {
    save.accept(value);
    if (hasStaged) {
      unstage.run();
      save.accept(new StagedDeltas(false));
      hasStaged = false;
    }
    long weight = mayStage ? Values.weight(value) : 0;
    room = weight < MIN_WEIGHT ? 0 : weight;
  }
}
