package dev.understudy.coach;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.FutureTask;
import java.util.function.Function;

/**
 * Uses a second core for the long runs of a test. The test asks for its runs in order, while another
 * thread plays them from the last one backwards. The test never waits for that thread: it plays
 * every run itself that is unfinished or has thrown. So failures and infinite loops show on the
 * test's thread, in the usual order.
 *
 * <p>The second thread exists only under {@link Judge#forWatching}. Marks never depend on it, because
 * a learner's static fields would be shared between the threads.
 *
 * @param <K> identifies a run, such as its seed
 * @param <R> the result of a run
 */
public final class Lookahead<K, R> implements AutoCloseable {
  /** The system property that turns the second thread on. */
  static final String PROPERTY = "understudy.lookahead";

  private final Function<K, R> play;
  private final Map<K, FutureTask<R>> runs = new LinkedHashMap<>();

  /** Begins to play these runs, which must share no mutable state. */
  public Lookahead(List<K> keys, Function<K, R> play) {
    this(keys, play, Boolean.getBoolean(PROPERTY) ? Lookahead::start : _ -> {});
  }

  Lookahead(List<K> keys, Function<K, R> play, Executor secondThread) {
    this.play = play;
    List<FutureTask<R>> backwards = new ArrayList<>();
    for (K key : keys) {
      runs.put(key, new FutureTask<>(() -> play.apply(key)));
      backwards.add(0, runs.get(key));
    }
    secondThread.execute(() -> backwards.forEach(FutureTask::run));
  }

  /** The result of this run. Throws what the run throws. */
  public R result(K key) {
    FutureTask<R> run = runs.get(key);
    run.cancel(false);
    try {
      return run.isCancelled() ? play.apply(key) : run.get();
    } catch (ExecutionException | InterruptedException noResult) {
      return play.apply(key);
    }
  }

  /** Drops the runs that have not begun. */
  @Override
  public void close() {
    runs.values().forEach(run -> run.cancel(false));
  }

  private static void start(Runnable work) {
    Thread thread = new Thread(work, "lookahead");
    thread.setDaemon(true);
    thread.start();
  }
}
