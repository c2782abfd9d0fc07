package dev.understudy.crdt;

import dev.understudy.crdt.internal.Values;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BinaryOperator;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Saves a large value as its last whole copy and the deltas since then. When these weigh as much as
 * the copy, a new copy replaces them. So a change writes, on average, a few times its own size.
 *
 * <p>A value that has outgrown one record of the journal keeps its last copy and all later deltas.
 */
final class DeltaSaver<S extends Record> {
  /** Says that the staged records are deltas. Otherwise they belong to a subclass of the node. */
  record StagedDeltas(boolean arePresent) {}

  private static final long MIN_WEIGHT = 1000; // a smaller value is always saved whole

  private final BooleanSupplier mayStage;
  private final DeltaSplitter<S> splitter;
  private final Consumer<Record> save;
  private final Consumer<Record> stage;
  private final Runnable unstage;
  private final List<S> unsaved = new ArrayList<>(); // what this turn has merged in, in order
  private S saved; // the value before those; null if there are none
  private boolean hasStaged;
  private boolean hasWarned;
  private long room; // the weight that further deltas may have

  /** Creates a saver. Unless it may stage, it only reads deltas, and saves each value whole. */
  DeltaSaver(
      BooleanSupplier mayStage,
      BinaryOperator<S> merge,
      Consumer<Record> save,
      Consumer<Record> stage,
      Runnable unstage) {
    this.mayStage = mayStage;
    this.splitter = new DeltaSplitter<>(merge);
    this.save = save;
    this.stage = stage;
    this.unstage = unstage;
  }

  /**
   * Returns the value of a copy and its staged deltas, and saves it as the new copy if it fits. A
   * subclass of the node may discard what is staged.
   */
  S restore(S copy, List<S> deltas, BinaryOperator<S> merge) {
    S value = deltas.stream().reduce(copy, merge);
    hasStaged = true;
    saveWhole(value);
    return value;
  }

  void onMerged(S before, S delta) {
    if (unsaved.isEmpty()) {
      saved = before;
    }
    unsaved.add(delta);
  }

  /** Makes the value durable. True if it has saved the whole value, and false for deltas. */
  boolean save(Record value) {
    if (room > 0) {
      room -= unsaved.stream().mapToLong(Values::weight).sum();
    }
    boolean isWhole = room <= 0 && saveWhole(value);
    if (!isWhole) {
      beginStaging();
      unsaved.forEach(this::stageDelta);
    }
    unsaved.clear();
    saved = null;
    return isWhole;
  }

  private void stageDelta(S delta) {
    try {
      stage.accept(delta);
    } catch (IllegalArgumentException tooLarge) {
      splitter.split(delta, saved).forEach(stage);
    }
  }

  private void beginStaging() {
    if (!hasStaged) {
      unstage.run();
      save.accept(new StagedDeltas(true));
      hasStaged = true;
    }
  }

  /** False if the journal refuses the value, so that its deltas have to stay. */
  private boolean saveWhole(Record value) {
    long weight = mayStage.getAsBoolean() ? Values.weight(value) : 0;
    room = weight < MIN_WEIGHT ? 0 : weight;
    try {
      save.accept(value);
    } catch (IllegalArgumentException refused) {
      keepDeltas(refused);
      return false;
    }
    if (hasStaged) { // after the save: a crash in between only leaves deltas that are merged again
      unstage.run();
      save.accept(new StagedDeltas(false));
      hasStaged = false;
    }
    return true;
  }

  private void keepDeltas(IllegalArgumentException refused) {
    if (hasStaged && !mayStage.getAsBoolean()) {
      throw new IllegalArgumentException(
          refused.getMessage()
              + ", or start a plain CrdtNode or MergingNode here: a subclass cannot keep its deltas",
          refused);
    }
    boolean isUnwritable = refused.getCause() != null; // at any size, as Jackson has found
    if (isUnwritable || !mayStage.getAsBoolean()) {
      throw refused;
    }
    if (!hasWarned) {
      hasWarned = true;
      System.getLogger(MergingNode.class.getName())
          .log(
              System.Logger.Level.WARNING,
              refused.getMessage() + ". Until then the node keeps all deltas of this value, so its"
                  + " journal only grows, and no subclass or earlier release can take it over");
    }
  }
}
