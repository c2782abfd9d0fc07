package dev.understudy.sim;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.VertxBuilder;
import io.vertx.core.VertxOptions;
import io.vertx.core.spi.VertxMetricsFactory;
import io.vertx.core.spi.VertxTracerFactory;
import io.vertx.core.spi.cluster.ClusterManager;
import io.vertx.core.transport.Transport;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * One life of a process, and the builder of its {@code Vertx}. That {@code Vertx} knows only the
 * loop of this life, so all that it holds ends with the loop.
 */
final class SimulatedProcess implements VertxBuilder {
  /** Vert.x completes a close on two new threads, one after the other. */
  private static final int THREADS_OF_A_CLOSE = 2;

  private final TurnedLoop loop;
  private final Consumer<Throwable> exit; // takes the cause of a failed start, or null
  private final List<Vertx> built = new ArrayList<>();
  private VertxOptions options = new VertxOptions();
  private VertxMetricsFactory metrics; // null unless it is given
  private VertxTracerFactory tracer; // null unless it is given
  private int threadsUntilClosed;
  private Promise<?> start;
  private boolean hasStarted;

  SimulatedProcess(TurnedLoop loop, Consumer<Throwable> exit) {
    this.loop = loop;
    this.exit = exit;
  }

  /** Runs {@code main} as the first task. If its future fails, the process exits. */
  <T> Future<T> start(Function<VertxBuilder, Future<T>> main) {
    Promise<T> started = Promise.promise();
    start = started;
    loop.execute(() -> Future.<VertxBuilder>succeededFuture(this).compose(main).onComplete(end -> {
      hasStarted = true;
      if (end.failed() || threadsUntilClosed == 0) {
        exit.accept(end.cause());
      }
      if (!Shutdown.Exit.causes(end.cause()) && !started.future().isComplete()) {
        started.handle(end);
      }
    }));
    return started.future();
  }

  /** Fails the start, unless it is over. */
  void onExit(String how) {
    start.tryFail("the process " + how + " before it has started");
  }

  @Override
  public VertxBuilder with(VertxOptions chosen) {
    options = chosen == null ? new VertxOptions() : chosen;
    return this;
  }

  @Override
  public VertxBuilder withMetrics(VertxMetricsFactory factory) {
    metrics = factory;
    return this;
  }

  @Override
  public VertxBuilder withTracer(VertxTracerFactory factory) {
    tracer = factory;
    return this;
  }

  @Override
  public VertxBuilder withTransport(Transport replacedByTheWorld) {
    return this;
  }

  @Override
  public VertxBuilder withClusterManager(ClusterManager manager) {
    throw Refusal.clusterManager();
  }

  @Override
  public Future<Vertx> buildClustered() {
    return Future.failedFuture(Refusal.clusterManager());
  }

  @Override
  public Vertx build() {
    threadsUntilClosed += THREADS_OF_A_CLOSE;
    Vertx vertx = VertxInternals.vertxOn(loop, options, metrics, tracer, this::inPlaceOfAThread);
    built.add(vertx);
    return vertx;
  }

  /** Its loop is dead. */
  void onEnd() {
    built.forEach(VertxInternals::closeMetrics);
    built.clear();
  }

  private void inPlaceOfAThread(Runnable closing) {
    loop.execute(() -> {
      closing.run();
      if (--threadsUntilClosed == 0 && hasStarted) {
        exit.accept(null);
      }
    });
  }
}
