package dev.understudy.storage.internal.store;

import dev.understudy.storage.Commit;
import dev.understudy.storage.ExactlyOnceStore;
import dev.understudy.storage.ExactlyOnceStore.Answer;
import dev.understudy.storage.WriteAheadLog;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayDeque;

/** The commits of a store on their way from the journal to the state and back to their clients. */
public final class Commits {

  private static final class Pending {
    private final long lsn;
    private final int checksum;
    private final Commit commit;
    private final Promise<Answer> promise = Promise.promise();
    private Answer answer;

    private Pending(long lsn, int checksum, Commit commit) {
      this.lsn = lsn;
      this.checksum = checksum;
      this.commit = commit;
    }
  }

  private final ExactlyOnceStore state; // volatile: snapshot and journal give it again
  private final ArrayDeque<Pending> unapplied = new ArrayDeque<>(); // volatile: not answered yet
  private final ArrayDeque<Pending> unanswered =
      new ArrayDeque<>(); // volatile, for the same reason
  private WriteAheadLog.Base last; // volatile, with the state
  private long lastMillis; // volatile, with the state

  public Commits(ExactlyOnceStore state, WriteAheadLog.Base last, long lastMillis) {
    this.state = state;
    this.last = last;
    this.lastMillis = lastMillis;
  }

  public ExactlyOnceStore state() {
    return state;
  }

  /** The record of the last applied commit. */
  public WriteAheadLog.Base last() {
    return last;
  }

  /** The time of that commit. */
  public long lastMillis() {
    return lastMillis;
  }

  /** Adds a commit that was written to the journal as this record. */
  public Future<Answer> add(long lsn, int checksum, Commit commit) {
    Pending pending = new Pending(lsn, checksum, commit);
    unapplied.add(pending);
    return pending.promise.future();
  }

  /** Applies the commits up to this record. */
  public void applyTo(long lsn) {
    while (!unapplied.isEmpty() && unapplied.peek().lsn <= lsn) {
      Pending next = unapplied.remove();
      Commit commit = next.commit;
      next.answer = state.apply(commit.client(), commit.sequence(), commit.command());
      last = new WriteAheadLog.Base(next.lsn, next.checksum);
      lastMillis = commit.epochMillis();
      unanswered.add(next);
    }
  }

  /**
   * Answers the applied commits up to this record. A client may send its next command immediately.
   */
  public void answerTo(long lsn) {
    while (!unanswered.isEmpty() && unanswered.peek().lsn <= lsn) {
      Pending next = unanswered.remove();
      next.promise.complete(next.answer);
    }
  }

  /** Tells all waiting clients that the outcome of their commands is unknown. */
  public void fail(Throwable cause) {
    unanswered.addAll(unapplied);
    unapplied.clear();
    while (!unanswered.isEmpty()) {
      unanswered.remove().promise.fail(cause);
    }
  }
}
