package dev.understudy.raft;

import dev.understudy.storage.Command;
import dev.understudy.storage.KeyValueStore;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.SortedMap;

/**
 * The state machine of {@link RaftNode}. With it, a {@link RaftServer} serves the methods of a plain
 * {@link dev.understudy.cluster.Client}, and continues the journal of a {@code RaftNode}.
 */
public final class KeyValueMachine implements StateMachine<Command, String, List<Command.Put>> {
  private KeyValueStore store = new KeyValueStore();
  private KeyValueStore frozen; // the store that has yet to be thawed; null if none has

  /** Creates an empty store. */
  public KeyValueMachine() {}

  @Override
  public String apply(Command command) {
    return store.apply(command);
  }

  @Override
  public boolean isReadOnly(Command command) {
    return command.isReadOnly();
  }

  @Override
  public List<Command.Put> snapshot() {
    List<Command.Put> state = new ArrayList<>();
    data().forEach((key, value) -> state.add(new Command.Put(key, value)));
    return state;
  }

  @Override
  public void restore(List<Command.Put> state) {
    store = new KeyValueStore();
    state.forEach(store::apply);
  }

  boolean isLarge() {
    return store.isLarge();
  }

  /** Like {@link #snapshot} without the copy. Any thread may iterate over it until {@link #thaw}. */
  List<Command.Put> freeze() {
    frozen = store;
    KeyValueStore content = store.freeze();
    return new AbstractList<>() {
      @Override
      public Iterator<Command.Put> iterator() {
        return content.puts().iterator();
      }

      @Override
      public Command.Put get(int index) {
        return content.puts().toList().get(index);
      }

      @Override
      public int size() {
        return (int) content.puts().count();
      }
    };
  }

  void thaw() {
    frozen.thaw();
    frozen = null;
  }

  SortedMap<String, String> data() {
    return store.snapshot();
  }
}
