package dev.understudy.coordination.scenario;

import dev.understudy.cluster.Handlers;
import dev.understudy.cluster.Require;
import dev.understudy.coordination.Session;
import dev.understudy.fencing.StorageMessage.Refused;
import dev.understudy.fencing.StorageMessage.Write;
import dev.understudy.fencing.StorageMessage.Written;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Takes the lock, writes a few times with its token, and releases it; and watches all keys. */
public final class Writer extends Session {
  /** The lock that all writers want. */
  public static final String LOCK = "lock";

  private static final Duration INTERVAL = Duration.ofMillis(20);
  private static final int FEWEST_WRITES = 2; // a writer paused after the first has another one
  private static final int MOST_WRITES = 20;

  /**
   * The state as seen by tests and tools.
   *
   * @param holdsLock whether it would write now
   * @param tokens the tokens with which it got the lock
   * @param refused how many of its writes were refused
   * @param seen all changes that its watch reported
   */
  public record State(boolean holdsLock, List<Long> tokens, int refused, List<Change> seen) {}

  private final long number;
  private final long writers;
  private boolean holdsLock;
  private final List<Long> tokens = new ArrayList<>();
  private long version;
  private int refused;
  private final List<Change> seen = new ArrayList<>();

  /**
   * Creates one of several writers.
   *
   * @param number its number among them, from 0
   * @param writers how many there are: what it writes, divided by that, leaves its number
   */
  public Writer(int number, int writers, Duration timeToLive) {
    super(timeToLive);
    this.number = number;
    this.writers = Require.atLeast("writers", writers, 1);
  }

  @Override
  protected Handlers handlers() {
    return super.handlers()
        .on(Refused.class, (storage, refusal) -> refused++)
        .answers(Written.class);
  }

  @Override
  protected void onSession() {
    holdsLock = false;
    watch();
    compete();
  }

  private void watch() {
    changes("", seen.isEmpty() ? 0 : seen.get(seen.size() - 1).revision()).onSuccess(changes -> {
      seen.addAll(changes);
      watch();
    });
  }

  private void compete() {
    lock(LOCK).onSuccess(token -> {
      tokens.add(token);
      holdsLock = true;
      write(token, FEWEST_WRITES + random().nextInt(MOST_WRITES - FEWEST_WRITES + 1));
    });
  }

  /** The version shows the storage which writer it was. */
  private void write(long token, int times) {
    if (times == 0) {
      holdsLock = false;
      delete(LOCK).onSuccess(revision -> compete());
    } else {
      send("storage", new Write(token, ++version * writers + number));
      pause(INTERVAL).onSuccess(over -> write(token, times - 1));
    }
  }

  @Override
  public State state() {
    return new State(holdsLock && isAlive(), List.copyOf(tokens), refused, List.copyOf(seen));
  }
}
