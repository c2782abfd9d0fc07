package dev.understudy.raft;

import dev.understudy.cluster.internal.CallerCode;
import dev.understudy.cluster.internal.ListenerOwner;
import dev.understudy.cluster.internal.StopCause;
import dev.understudy.raft.RaftNode.Role;
import dev.understudy.raft.RaftServer.Health;
import dev.understudy.raft.RaftServer.Status;
import dev.understudy.sim.internal.Callbacks;
import io.vertx.core.Future;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.logging.Level;
import java.util.logging.Logger;

/** What an application sees of its member from any thread: status, health, changes and the log. */
final class Monitor {
  private record Listener(ListenerOwner owner, Consumer<Status> code) {
    void tell(Status now) {
      callBack(owner, () -> {
        if (!owner.hasEnded()) {
          code.accept(now);
        }
      });
    }
  }

  private static final Logger LOG = Logger.getLogger(RaftServer.class.getName());

  private final RaftServer raft;
  private final List<Listener> listeners = new CopyOnWriteArrayList<>();
  private final SortedMap<String, String> warnings = new TreeMap<>(); // by topic
  private boolean hasEnded;
  private volatile Health health = new Health(Collections.emptySortedMap(), List.of());
  private volatile Status status = new Status(
      Role.FOLLOWER, 0, "", 0, 0, 0, 0, Configuration.NONE, Configuration.NONE, false, false);

  Monitor(RaftServer raft) {
    this.raft = raft;
  }

  Status status() {
    return status;
  }

  Health health() {
    return health;
  }

  void listen(Consumer<Status> listener) {
    forgetEnded();
    listeners.add(new Listener(ListenerOwner.current(), listener));
  }

  /** The member's end for a caller, whose callbacks' exceptions are reported like the member's own. */
  Future<Void> stopped(Future<Void> endOfLife) {
    return Callbacks.cover(watch(endOfLife), endOfLife);
  }

  Future<Void> watch(Future<Void> end) {
    ListenerOwner owner = ListenerOwner.current();
    return Future.future(seen -> end.onComplete(how -> callBack(owner, () -> seen.handle(how))));
  }

  /**
   * Runs an application's code on its context, or else here: a thread may wait for it even after that
   * Vertx has closed. Nothing that the code throws stops the member.
   */
  static void callBack(ListenerOwner owner, Runnable code) {
    if (!owner.post(code)) {
      try {
        CallerCode.run(code);
      } catch (Throwable thrown) {
        LOG.log(Level.WARNING, "a listener of a member has failed", thrown);
      }
    }
  }

  /** Reports a trouble with which the member goes on. It is logged once, until it is cleared. */
  void warn(String topic, String text) {
    if (warnings.put(topic, text) == null) {
      LOG.warning(raft.self() + ": " + text);
      raft.host.trace(text);
    }
  }

  /** Logs what an operator may want to know, and need not act on. */
  void note(String text) {
    LOG.info(raft.self() + ": " + text);
  }

  void clear(String topic) {
    warnings.remove(topic);
  }

  void endOfTurn(Status now) {
    SortedMap<String, Long> lag = new TreeMap<>();
    if (raft.isLeader()) {
      raft.others.forEach(one -> lag.put(one, now.lastIndex() - raft.matchIndex.get(one)));
    }
    publish(
        now,
        new Health(Collections.unmodifiableSortedMap(lag), List.copyOf(warnings.values())),
        false);
  }

  /** The cause is null unless the member has stopped by itself. */
  void onEnd(Throwable cause) {
    Status last = status;
    Status ended = new Status(
        Role.FOLLOWER,
        last.term(),
        "",
        last.logStart(),
        last.commitIndex(),
        last.lastIndex(),
        last.sessions(),
        last.members(),
        last.committed(),
        false,
        false);
    boolean isIntended = cause instanceof StopCause stop && stop.isIntended();
    if (cause != null && !isIntended && raft.host.servesApplication()) {
      LOG.log(Level.SEVERE, raft.self() + " has stopped: " + cause.getMessage(), cause);
    }
    List<String> why = cause == null ? List.of() : List.of("stopped: " + cause.getMessage());
    publish(ended, new Health(Collections.emptySortedMap(), why), true);
  }

  /** The end may come from another thread while the last turn runs, and must stay. */
  private void publish(Status now, Health itsHealth, boolean isEnd) {
    Status before;
    synchronized (this) {
      if (hasEnded) {
        return;
      }
      hasEnded = isEnd;
      before = status;
      health = itsHealth;
      status = now;
    }
    boolean hasOtherLeader = !now.leader().equals(before.leader())
        || (!now.leader().isEmpty() && now.term() != before.term());
    boolean hasOtherMembers = !now.committed().equals(before.committed());
    if (hasOtherLeader && !isEnd) {
      log(
          now.leader().isEmpty()
              ? "no leader is known"
              : now.leader() + " leads term " + now.term());
    }
    if (hasOtherMembers) {
      log("the voters are " + now.committed().voters() + ", the learners "
          + now.committed().learners());
    }
    if (hasOtherLeader || hasOtherMembers || now.isReady() != before.isReady()) {
      forgetEnded();
      listeners.forEach(listener -> listener.tell(now));
    }
  }

  /** A test or a notebook has its trace for this. */
  private void log(String change) {
    if (raft.host.servesApplication()) {
      LOG.info(raft.self() + ": " + change);
    }
  }

  private void forgetEnded() {
    listeners.removeIf(listener -> listener.owner().hasEnded());
  }
}
