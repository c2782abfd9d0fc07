package dev.understudy.activeactive;

import dev.understudy.activeactive.ActiveActiveMessage.Update;
import dev.understudy.cluster.internal.control.MemberHandle;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/** Tells listeners the durable values of a node's keys. Without listeners it adds nothing to a run. */
final class KeyListeners {
  private final ActiveActiveNode replica;
  private final Map<String, List<Consumer<List<String>>>> byKey =
      new TreeMap<>(); // guarded by this
  private final Set<String> due = new TreeSet<>(); // only the node's event loop uses it

  KeyListeners(ActiveActiveNode replica) {
    this.replica = replica;
  }

  /**
   * Tells a listener the values of a key, now if the node runs and after each write to it. Any thread
   * may call this. The result removes the listener.
   */
  Runnable follow(String key, Consumer<List<String>> listener) {
    synchronized (this) {
      byKey.computeIfAbsent(key, _ -> new ArrayList<>()).add(listener);
    }
    var _ = MemberHandle.inTurn(replica, () -> {
      tellWhenDurable(key);
      return null;
    });
    return () -> remove(key, listener);
  }

  /** Called for each update that the node applies, also when it replays its log. */
  void onUpdate(Update update) {
    update.versions().forEach(version -> tellWhenDurable(version.key()));
  }

  /** Reads the values after the current event, when no change is half done. */
  private void tellWhenDurable(String key) {
    if (listenersOf(key).isEmpty() || !due.add(key)) {
      return;
    }
    Future<List<String>> durable = MemberHandle.inTurn(replica, () -> {
      due.remove(key);
      return replica.values(key).values();
    });
    // A callback for each, so that one that throws does not keep the values from the others.
    durable.onSuccess(_ -> listenersOf(key).forEach(each -> durable.onSuccess(each::accept)));
  }

  private synchronized List<Consumer<List<String>>> listenersOf(String key) {
    return List.copyOf(byKey.getOrDefault(key, List.of()));
  }

  private synchronized void remove(String key, Consumer<List<String>> listener) {
    byKey.get(key).remove(listener);
    byKey.remove(key, List.of());
  }

  synchronized int size() {
    return byKey.size();
  }
}
