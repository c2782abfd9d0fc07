package dev.understudy.cluster.internal.world;

import dev.understudy.cluster.Envelope;
import dev.understudy.cluster.internal.CallingVerticle;
import dev.understudy.cluster.internal.ListenerOwner;
import dev.understudy.cluster.internal.diagnostics.Failure;
import dev.understudy.cluster.internal.diagnostics.Failure.Kind;
import dev.understudy.cluster.internal.node.AfterChange;
import dev.understudy.cluster.internal.node.Life;
import dev.understudy.cluster.internal.node.NodeCore;
import dev.understudy.cluster.internal.node.ResidentClient;
import dev.understudy.sim.Network;
import dev.understudy.sim.RandomStream;
import dev.understudy.sim.internal.Blocking;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * What the two worlds in real time share: nodes run on the event loops of an ordinary Vertx. {@link
 * LocalWorld} has all nodes in this process, and {@link DistributedWorld} has only some.
 */
abstract sealed class RealTimeWorld implements ClusterWorld permits LocalWorld, DistributedWorld {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  final Vertx vertx;
  final LocalFailures failures;
  final LocalLinks links;
  final LocalLifecycle lifecycle;
  final LocalJournals journals = new LocalJournals(this);

  private final Context worldContext; // of no node, so that a crash loses no messages in flight
  private final long beganNanos = System.nanoTime();
  private final long seed = beganNanos;
  private final Map<String, Duration> skews = new ConcurrentHashMap<>();
  private final Set<Promise<?>> starting = ConcurrentHashMap.newKeySet(); // of deployLater
  private List<Future<?>> stepsOfChange; // null unless a change is in progress; guarded by this
  private final AtomicBoolean isClosing = new AtomicBoolean();
  private final AtomicReference<String> backupOwner = new AtomicReference<>("");
  private final CompletableFuture<Void> closed = new CompletableFuture<>();

  /** Creates a world whose own timers, which belong to no node, run on this Vertx. */
  RealTimeWorld(Vertx vertx, LocalFailures failures) {
    this.vertx = vertx;
    this.failures = failures;
    worldContext = LocalVertx.apartFromCaller(vertx, vertx::getOrCreateContext);
    links = new LocalLinks(seed, worldContext, this::nowNanos);
    lifecycle = new LocalLifecycle(this::vertxOf, worldContext);
  }

  /** The Vertx on which this node runs. */
  abstract Vertx vertxOf(String node);

  abstract LocalDelivery delivery();

  /** What a user who needs a cluster should do once this one is closed. */
  abstract String adviceWhenClosed();

  @Override
  public long nowNanos() {
    return System.nanoTime() - beganNanos;
  }

  @Override
  public AtomicReference<String> backupOwner() {
    return backupOwner;
  }

  @Override
  public long seed() {
    return 0;
  }

  @Override
  public boolean isSimulated() {
    return false;
  }

  @Override
  public void enter() {}

  @Override
  public Network network() {
    return links.network;
  }

  @Override
  public void onDrop(DropListener listener) {
    delivery().dropListener = listener;
  }

  @Override
  public LongSupplier nanosOf(String node) {
    return this::nowNanos;
  }

  @Override
  public Clock wallClockOf(String node) {
    return new SkewedClock(Clock.systemUTC(), () -> skews.getOrDefault(node, Duration.ZERO));
  }

  @Override
  public RandomGenerator randomOf(String purpose) {
    return new RandomStream(seed, purpose);
  }

  @Override
  public String address(String node) {
    return delivery().address(node);
  }

  @Override
  public void failed(Failure failure, Runnable stop) {
    failures.add(failure, stop);
  }

  @Override
  public void diskFailed(String node, Throwable reason) {
    failures.logInOneProcess(Failure.ofInputOutput(node, reason));
  }

  @Override
  public void throwFailure() {
    failures.throwNext();
  }

  @Override
  public void watchThisLoop() {
    failures.watchThisLoop();
  }

  @Override
  public <T> Promise<T> promiseOnCallersContext() {
    return CallingVerticle.promise(failures.ofCallers);
  }

  @Override
  public Context contextForListeners() {
    return worldContext;
  }

  /** Each node has a thread of its own for this, because disk syncs need Vert.x's few workers. */
  @Override
  public <T> Future<T> offload(String node, Vertx home, Supplier<T> work) {
    WorkerExecutor worker =
        home.createSharedWorkerExecutor("understudy-offload-" + node, 1, 1, TimeUnit.HOURS);
    Context caller = home.getOrCreateContext();
    Promise<T> done = Promise.promise();
    // Not through the future of Vert.x, which throws on the worker if the node's loop has ended.
    worker.executeBlocking(
        () -> {
          Future<T> result = Future.succeededFuture().map(now -> work.get());
          return CallingVerticle.runOn(caller, () -> done.handle(result));
        },
        false);
    return done.future().andThen(ended -> worker.close());
  }

  @Override
  public Future<?> deploy(String name, NodeCore node) {
    return logged(name, Kind.DOES_NOT_START, lifecycle.start(name, node))
        .recover(cause -> Future.failedFuture(new IllegalStateException(
            "'" + name + "' does not start: " + cause.getMessage(), cause)));
  }

  private Future<Void> logged(String name, Kind kind, Future<Void> step) {
    return step.onFailure(cause -> failures.logInOneProcess(new Failure(name, kind, cause)));
  }

  @Override
  public Future<?> deployLater(Supplier<List<NodeCore>> prepared) {
    Promise<Object> started = promiseForCaller(failures.ofCallers);
    starting.add(started); // first, so that either this call or the release sees the other
    if (isClosing.get()) {
      starting.remove(started);
      return Future.failedFuture(
          new IllegalStateException("this cluster is closed: " + adviceWhenClosed()));
    }
    ListenerOwner caller = ListenerOwner.current(); // a worker is called back on one of our loops
    worldContext
        .executeBlocking(prepared::get)
        .compose(this::deployAll)
        .onComplete(result -> starting.remove(started))
        .onComplete(
            result -> callBack(() -> caller.actFor(() -> started.tryComplete(result))),
            cause -> callBack(() -> caller.actFor(() -> started.tryFail(cause))));
    return started.future();
  }

  /** Fails the starts in progress. Vert.x drops an ended verticle's blocking work, so they might hang. */
  private void failStarts() {
    starting.forEach(start -> start.tryFail(new IllegalStateException(
        "this cluster was closed, or its verticle has ended, before the node had started")));
  }

  @Override
  public Future<Void> undeploy(String name, NodeCore node) {
    return lifecycle.stop(name, node);
  }

  @Override
  public <T> T change(Supplier<T> change) {
    return AfterChange.of(() -> changeAndWait(change));
  }

  private <T> T changeAndWait(Supplier<T> change) {
    List<Future<?>> steps = new ArrayList<>();
    T result;
    synchronized (this) {
      if (stepsOfChange != null) {
        return change.get(); // as a part of another one
      }
      stepsOfChange = steps;
      try {
        result = change.get();
      } finally {
        stepsOfChange = null;
      }
    }
    if (Context.isOnEventLoopThread()) {
      steps.forEach(step -> step.onFailure(failures::addLogged));
    } else {
      steps.forEach(RealTimeWorld::awaitStep);
    }
    return result;
  }

  private static void awaitStep(Future<?> step) {
    LocalFailures.awaitEnd(step, TIMEOUT);
    if (step.failed()) {
      throw new Failure("", Kind.DOES_NOT_START, step.cause()).forCaller();
    }
  }

  /** Adds a step to the change in progress. A later crash or the end of the world may cancel it. */
  private void addStep(Future<?> step) {
    stepsOfChange.add(step.recover(Life.Ended::ignore));
  }

  @Override
  public void awaitStarts(List<Future<?>> starts) {
    if (isClosing.get() && !Context.isOnEventLoopThread()) {
      throw new IllegalStateException("this cluster is closed: create a new one");
    }
    addStep(
        Future.all(starts.stream().map(each -> each.recover(Life.Ended::ignore)).toList()));
  }

  @Override
  public void launched(Future<?> deployment, Consumer<Throwable> onFailure) {
    addStep(deployment);
  }

  @Override
  public void afterLastTurn(String name, Runnable action) {
    addStep(lifecycle.then(name, () -> {
      action.run();
      return Future.succeededFuture();
    }));
  }

  @Override
  public void crash(String name, NodeCore node) {
    addStep(logged(name, Kind.STOPS, lifecycle.stop(name, node)));
  }

  @Override
  public void pause(String name, NodeCore node) {
    node.runtime().pause();
  }

  @Override
  public void resume(String name, NodeCore node) {
    node.runtime().resume();
  }

  @Override
  public <T> T inspect(NodeCore node, Supplier<T> reader) {
    if (!node.life().hasStarted() || closed.isDone()) {
      return reader.get();
    }
    checkMayWait();
    Future<T> value = node.inspect(reader);
    LocalFailures.awaitEnd(value, TIMEOUT);
    return value.succeeded() ? value.result() : Blocking.await(() -> value); // which throws
  }

  @Override
  public <T> Future<T> inspectLater(NodeCore node, Supplier<T> reader) {
    return closed.isDone() ? Future.succeededFuture(reader.get()) : node.inspect(reader);
  }

  @Override
  public void skew(String name, Duration by) {
    skews.put(name, by);
  }

  @Override
  public NodeDisk disk(String name) {
    throw new UnsupportedOperationException("a cluster in real time has no simulated disks");
  }

  @Override
  public void drift(String name, double rate) {
    throw new UnsupportedOperationException(
        "a cluster in real time cannot change the speed of a clock");
  }

  @Override
  public Runnable overload(String name, int eventsPerSecond, Duration perEvent) {
    throw new UnsupportedOperationException("a cluster in real time cannot overload a node");
  }

  @Override
  public synchronized void after(Duration delay, Runnable action) {
    long millis = Math.max(1, delay.toMillis());
    if (!isClosing.get()) { // a timer of the caller would end with the caller
      worldContext.runOnContext(v -> vertx.setTimer(
          millis,
          id -> atomically(() -> {
            if (!isClosing.get()) {
              action.run();
            }
          })));
    }
  }

  @Override
  public void afterEvenIfClosed(Duration delay, Runnable action) {
    CompletableFuture.delayedExecutor(delay.toMillis(), TimeUnit.MILLISECONDS).execute(action);
  }

  @Override
  public <T> T await(Future<T> future) {
    checkMayWait();
    return failures.await(future, TIMEOUT);
  }

  @Override
  public void runPastListeners(Duration duration) {
    checkMayRun();
    failures.sleep(duration);
  }

  private void checkMayRun() {
    checkMayWait();
    if (closed.isDone() && !isEmbedded()) { // its Vertx would refuse a timer, and not say why
      throw new IllegalStateException("this cluster is closed: create a new one");
    }
  }

  @Override
  public void runFor(Duration duration) {
    checkMayRun();
    long millis = Math.max(1, duration.toMillis());
    Future<Void> over = LocalVertx.apartFromCaller(vertx, () -> vertx.timer(millis));
    failures.await(
        over.otherwiseEmpty(), TIMEOUT.plusMillis(millis)); // a shutdown cancels the timer
  }

  @Override
  public void close() {
    checkMayWait();
    AfterChange.of(this::end).join();
  }

  @Override
  @SuppressWarnings("FutureReturnValueIgnored") // the promise gets its result or failure
  public Future<Void> shutdown() {
    Promise<Void> done = promiseForCaller(failures.ofCallers);
    AfterChange.of(this::end).whenComplete(done::complete);
    return done.future();
  }

  private synchronized CompletableFuture<Void> end() {
    if (isClosing.getAndSet(true)) {
      return closed;
    }
    return atMostAMinute(lifecycle.close())
        .thenCompose(idle -> leaveVertx())
        .thenCompose(left -> closed);
  }

  /** Closes the Vertx once no node is left. An override must also lead to {@link #release}. */
  CompletionStage<Void> leaveVertx() {
    return atMostAMinute(LocalVertx.apartFromCaller(vertx, vertx::close)).thenRun(this::release);
  }

  /** Kills all nodes and refuses further ones, without waiting for them. */
  final void killAll() {
    isClosing.set(true);
    lifecycle.close();
  }

  /** Ignores a failure, because that of a node has been logged. */
  private static CompletableFuture<?> atMostAMinute(Future<?> step) {
    CompletableFuture<?> ended = step.otherwiseEmpty().toCompletionStage().toCompletableFuture();
    return ended.completeOnTimeout(null, TIMEOUT.toSeconds(), TimeUnit.SECONDS);
  }

  /** Frees all that the world holds, and tells those who wait for its end. */
  final void release() {
    failures.close();
    try {
      closeResources();
      failStarts();
      closed.complete(null);
    } catch (RuntimeException failed) {
      failStarts();
      closed.completeExceptionally(failed);
    }
  }

  /** Closes files, locks and ports. */
  abstract void closeResources();

  @Override
  public boolean mayWait() {
    return !Context.isOnEventLoopThread();
  }

  @Override
  public void checkMayWait() {
    if (!mayWait()) {
      throw new IllegalStateException("waiting on the event loop '"
          + Thread.currentThread().getName()
          + "' would block everything that runs there: wait on another thread (executeBlocking), or continue in"
          + " future.onComplete(…). These do not wait: startAsync(factory, names) for members,"
          + " deploy(new Client()) for a client, onRole(name, listener) and shutdown()");
    }
  }

  @Override
  public void transmit(Vertx home, Envelope envelope) {
    delivery().transmit(envelope);
  }

  @Override
  public String receiverOf(String name) {
    return ResidentClient.receiverOf(name, delivery().running);
  }

  @Override
  public void deliver(Envelope envelope) {
    delivery().deliverOrDrop(envelope);
  }
}
