package dev.understudy.crdt;

import dev.understudy.cluster.protocol.NodeAccess;
import dev.understudy.crdt.DeltaSaver.StagedDeltas;
import java.util.List;
import java.util.function.BinaryOperator;

/** The value of a {@link MergingNode}, which it keeps on that node's disk. */
final class DurableValue<S extends Record> {
  private final NodeAccess node;
  private final boolean isOfSubclass;
  private final Class<S> type;
  private final BinaryOperator<S> merge;
  private final DeltaSaver<S> deltas;
  private final ValueSaver saver;
  private S value;

  DurableValue(MergingNode<S> owner, S initial, BinaryOperator<S> merge) {
    this.merge = merge;
    node = NodeAccess.of(owner);
    isOfSubclass = owner.getClass() != MergingNode.class && owner.getClass() != CrdtNode.class;
    type = readableTypeOf(initial);
    deltas = new DeltaSaver<>(this::maySaveDeltas, merge, node::save, node::stage, node::unstage);
    saver = new ValueSaver(node::runBeforeFlush, deltas::save, () -> node.compactLog(0, List.of()));
    value = initial;
  }

  @SuppressWarnings("unchecked") // getClass() forgets the type parameter
  private static <S extends Record> Class<S> readableTypeOf(S initial) {
    Class<S> type = (Class<S>) initial.getClass();
    if (type.getTypeParameters().length > 0 && !(initial instanceof Crdt)) {
      throw new IllegalArgumentException(
          ("%s has type parameters, so a disk or another process could not read it back:"
                  + " put it into a record that names them, such as record Value(%1$s<String> value)")
              .formatted(type.getSimpleName()));
    }
    return type;
  }

  /** A subclass may merge and use its disk in its own way, and a guest cannot stage records. */
  private boolean maySaveDeltas() {
    return !isOfSubclass && !node.isGuest();
  }

  /** Takes the value from the disk, if there is one. */
  void load() {
    value = node.load(type).map(saver::onLoaded).orElse(value);
    if (node.load(StagedDeltas.class).filter(StagedDeltas::arePresent).isPresent()) {
      value = deltas.restore(value, node.loadStaged(type), merge);
    }
  }

  S get() {
    return value;
  }

  /** Takes the result of merging this change in, and saves one of the two when the turn ends. */
  void set(S merged, S change) {
    deltas.onMerged(value, change);
    value = merged;
    saver.onChange(value);
  }

  Class<S> type() {
    return type;
  }
}
