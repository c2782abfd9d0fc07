package shop;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.MINUTES;

import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.function.Supplier;

/** The ways to hand work to the JDK's executors. */
@SuppressWarnings("FutureReturnValueIgnored")
public final class Workers {
  /** Hands the work on, and yields its result. */
  public interface Way {
    CompletableFuture<String> run(ExecutorService pool, Supplier<String> work) throws Exception;
  }

  private static final class OwnPool extends ThreadPoolExecutor {
    OwnPool() {
      super(0, 1, 1, MILLISECONDS, new LinkedBlockingQueue<>());
    }
  }

  private Workers() {}

  /** Each way, by its name. */
  public static Map<String, Way> ways() {
    Map<String, Way> ways = new TreeMap<>();
    ways.put("supplyAsync", (pool, work) -> CompletableFuture.supplyAsync(work));
    ways.put("supplyAsync with a pool", (pool, work) -> CompletableFuture.supplyAsync(work, pool));
    ways.put("thenApplyAsync", (pool, work) -> done("").thenApplyAsync(it -> work.get(), pool));
    ways.put("submit and get", (pool, work) -> done(pool.submit(work::get).get()));
    ways.put(
        "the common pool",
        (pool, work) -> done(ForkJoinPool.commonPool().submit(work::get).join()));
    ways.put(
        "a subclass of a pool",
        (pool, work) -> done(new OwnPool().submit(work::get).get()));
    ways.put(
        "invokeAll",
        (pool, work) ->
            done(pool.invokeAll(List.<Callable<String>>of(work::get)).get(0).get()));
    ways.put("execute and a latch", (pool, work) -> {
      List<String> results = new ArrayList<>();
      CountDownLatch latch = new CountDownLatch(1);
      pool.execute(() -> results.add(work.get()));
      pool.execute(latch::countDown);
      latch.await();
      return done(results.get(0));
    });
    return ways;
  }

  static List<Scenario> rows() {
    List<Scenario> rows = new ArrayList<>();
    ways().forEach((name, way) -> rows.add(Scenario.both(name, side -> race(side, way), "done")));
    Way delayed = (pool, work) -> CompletableFuture.supplyAsync(
        work, CompletableFuture.delayedExecutor(50, MILLISECONDS, pool));
    rows.add(Scenario.both("delayedExecutor", side -> race(side, delayed), "done"));
    return rows;
  }

  /** Virtual time would pass the timeout before a real thread has started. */
  private static Future<String> race(Side side, Way way) {
    side.allowBlockingCode();
    ExecutorService pool = Executors.newSingleThreadExecutor();
    try {
      return Future.fromCompletionStage(way.run(pool, () -> "done"), side.context)
          .timeout(1, MINUTES)
          .onComplete(end -> pool.shutdown());
    } catch (Exception failed) {
      return Future.failedFuture(failed);
    }
  }

  private static CompletableFuture<String> done(String result) {
    return CompletableFuture.completedFuture(result);
  }
}
