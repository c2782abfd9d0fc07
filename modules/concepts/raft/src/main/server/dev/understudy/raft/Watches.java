package dev.understudy.raft;

import dev.understudy.cluster.ClientMessage.Request;
import dev.understudy.cluster.internal.ListenerOwner;
import dev.understudy.sim.internal.Callbacks;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/** Live results: read-only commands that run on this member's own copy after each commit. */
final class Watches {
  private final RaftServer raft;

  // Volatile. Any thread adds and removes watches; all else happens in the member's turns.
  private final List<Watch> all = new CopyOnWriteArrayList<>();
  private volatile boolean hasEnded;
  private boolean hasCaughtUp; // since this start, so no listener sees the replay of the log

  Watches(RaftServer raft) {
    this.raft = raft;
  }

  Future<Runnable> add(Object query, Consumer<String> listener, Future<Void> endOfLife) {
    Watch watch = new Watch(query, listener);
    all.add(watch);
    if (hasEnded) {
      onEnd();
    }
    Future<Runnable> added =
        raft.monitor.watch(watch.accepted.future()).map(accepted -> () -> watch.isCancelled = true);
    return Callbacks.cover(added, endOfLife);
  }

  void onEnd() {
    hasEnded = true;
    all.forEach(watch -> watch.accepted.tryFail(
        new IllegalStateException("this member has ended: start it again, and watch the new one")));
  }

  /**
   * A sole voter commits an entry before its disk has it, and a crash may undo that. Such a result
   * waits for the next turn, which begins after the sync.
   */
  void endOfTurn(boolean isReady, boolean isSynced) {
    hasCaughtUp |= isReady;
    for (Watch watch : all) {
      watch.tell();
      if (!watch.isAccepted() || watch.isOver()) {
        remove(watch);
      } else if (hasCaughtUp && !raft.isSuspended && watch.index < raft.commitIndex) {
        watch.run();
        if (isSynced) {
          watch.tell();
        } else {
          raft.host.setTimer("watches", Duration.ZERO, () -> {}); // causes that turn
        }
      }
    }
  }

  private void remove(Watch watch) {
    all.remove(watch);
    raft.monitor.clear(watch.topic);
  }

  boolean isEmpty() {
    return all.isEmpty();
  }

  private final class Watch {
    final Promise<Void> accepted = Promise.promise();
    private final Object query;
    private final AtomicReference<Answer> unheard = new AtomicReference<>();
    private final Consumer<String> listener;
    private final ListenerOwner owner = ListenerOwner.current();
    volatile boolean isCancelled;
    String topic = ""; // of its warning
    long index = -1; // of the state on which it ran last
    private Request request; // null until it is accepted
    private Answer result; // the last one; null if there was none
    private Answer told;

    Watch(Object query, Consumer<String> listener) {
      this.query = query;
      this.listener = listener;
    }

    boolean isOver() {
      return isCancelled || owner.hasEnded();
    }

    /** Asks the machine in a turn, because its methods run only on the member's event loop. */
    boolean isAccepted() {
      if (request == null) {
        try {
          request = raft.machine.asQuery(query);
          topic = "watch " + request.command();
          accepted.tryComplete();
        } catch (Throwable wrong) {
          accepted.tryFail(wrong);
        }
      }
      return request != null;
    }

    void run() {
      index = raft.commitIndex;
      Answer answer = raft.machine.query(request);
      if (answer.kind() == Answer.Kind.DONE) {
        result = answer;
        raft.monitor.clear(topic);
      } else {
        raft.monitor.warn(
            topic, "the watch of " + query + " keeps its last result: " + answer.text());
      }
    }

    /** A listener that is slower than the cluster skips results, so that none pile up. */
    void tell() {
      if (result != null && !result.equals(told)) {
        told = result;
        if (unheard.getAndSet(result) == null) {
          Monitor.callBack(owner, this::hearNewest);
        }
      }
    }

    private void hearNewest() {
      Answer newest = unheard.getAndSet(null);
      if (!isOver()) {
        listener.accept(newest.text());
      }
    }
  }
}
