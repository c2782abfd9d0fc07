package dev.understudy.cluster.internal.world;

import dev.understudy.cluster.ClientMessage;
import dev.understudy.cluster.Envelope;
import dev.understudy.cluster.Placement;
import dev.understudy.cluster.fault.Fault;
import dev.understudy.cluster.internal.CallingVerticle;
import dev.understudy.cluster.internal.ListenerOwner;
import dev.understudy.cluster.internal.diagnostics.Failure;
import dev.understudy.cluster.internal.diagnostics.Failure.Kind;
import dev.understudy.cluster.internal.journal.Journal;
import dev.understudy.cluster.internal.node.AfterChange;
import dev.understudy.cluster.internal.node.Life;
import dev.understudy.cluster.internal.node.NodeInstance;
import dev.understudy.sim.Network;
import dev.understudy.sim.RandomStream;
import dev.understudy.sim.internal.Blocking;
import dev.understudy.sim.internal.Callbacks;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * Real time: an ordinary Vertx in this process. Each node has its own event loop as long as there
 * are no more than {@link #LOOPS}. Journals are in memory, where a crash loses what was not
 * flushed, or in a folder of the machine, where a crash loses nothing but the turn in progress.
 *
 * <p>With a {@link Placement} this process has only some of the nodes. Network faults then apply to what
 * these send; messages from elsewhere have passed the faults of the sender's process.
 */
public final class LocalWorld implements ClusterWorld {
  private static final int LOOPS = 16; // a loop costs nothing until it is used

  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  private final Vertx vertx;
  private final String parent; // the deployment above all nodes; null if this world owns its Vertx
  private final SecureRandom unique = new SecureRandom();
  private final AtomicBoolean isClosing = new AtomicBoolean();
  private final CompletableFuture<Void> closed = new CompletableFuture<>();
  private final Context worldContext; // of no node, so that a crash loses no messages under way
  private final long beganNanos = System.nanoTime();
  private final long seed = beganNanos;
  private final LocalDelivery delivery;
  private final Map<String, Duration> skews = new ConcurrentHashMap<>();
  private final LocalLifecycle lifecycle;
  private final Set<Promise<?>> starting = ConcurrentHashMap.newKeySet(); // of deployLater
  private List<Future<?>>
      stepsOfChange; // the steps of the change in progress, or null; guarded by this
  private final Path folder; // of the nodes' folders; null if journals are in memory
  private final Placement placement; // null if all nodes are here, on the one Vertx
  private final LocalJournals journals;
  private final LocalFailures failures;

  /** Creates a world with journals in memory. */
  public LocalWorld() {
    this(null);
  }

  /** Creates a world in which each node has its journal in a subfolder with its name. */
  public LocalWorld(Path folder) {
    this(folder, null, LocalVertx.create(LOOPS), null);
    vertx.exceptionHandler(failures::uncaught);
  }

  /**
   * Creates a world whose nodes run where the placement says; timers of no node run on this Vertx.
   */
  public LocalWorld(Placement placement, Vertx vertx, String parent) {
    this(null, placement, vertx, parent);
    placement.onArrival(delivery::fromElsewhere);
  }

  private LocalWorld(Path folder, Placement placement, Vertx vertx, String parent) {
    this.parent = parent;
    this.folder = folder;
    this.placement = placement;
    this.vertx = vertx;
    journals = new LocalJournals(this, Optional.ofNullable(folder), this::vertxOf);
    failures = new LocalFailures(placement == null);
    worldContext = LocalVertx.apartFromCaller(vertx, vertx::getOrCreateContext);
    LocalLinks links = new LocalLinks(seed, worldContext, this::nowNanos);
    lifecycle = new LocalLifecycle(this::vertxOf, worldContext);
    delivery = new LocalDelivery(links, placement, lifecycle.running, this::vertxOf);
  }

  /** Creates a world on the Vertx of an application. */
  public static Future<LocalWorld> embedded(Placement placement, Vertx vertx) {
    Parent parent = new Parent(placement);
    return CallingVerticle.deployChild(vertx, parent).map(deployed -> parent.world);
  }

  /** The verticle whose children the nodes are. The world ends when it is undeployed. */
  private static final class Parent extends VerticleBase {
    private final Placement placement;
    private LocalWorld world;

    Parent(Placement placement) {
      this.placement = placement;
    }

    @Override
    public Future<?> start() {
      world = new LocalWorld(placement, vertx, deploymentID());
      return Future.succeededFuture();
    }

    @Override
    public Future<?> stop() {
      world.isClosing.set(true);
      world.lifecycle.close();
      return vertx.executeBlocking(Executors.callable(world::release));
    }
  }

  private Vertx vertxOf(String node) {
    return placement == null ? vertx : placement.vertx(node);
  }

  @Override
  public long nowNanos() {
    return System.nanoTime() - beganNanos;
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
    return delivery.links.network;
  }

  @Override
  public void onDrop(DropListener listener) {
    delivery.dropListener = listener;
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
  public List<String> members() {
    return placement == null ? List.of() : placement.members();
  }

  @Override
  public Optional<Placement> placement() {
    return Optional.ofNullable(placement);
  }

  @Override
  public int incarnation(String node, int started) {
    return placement == null ? started : placement.nextIncarnation(node);
  }

  /**
   * With several processes, ids start at a random number, so that a late answer to an earlier
   * incarnation of a node is not taken for an answer to the current one.
   */
  @Override
  public long firstMessageId() {
    return placement == null ? 0 : randomOf("message ids").nextLong(1L << 30) << 32;
  }

  @Override
  public String newSession(String node) {
    return placement == null
        ? node
        : node + SESSION + HexFormat.of().toHexDigits(unique.nextLong());
  }

  @Override
  public String newName(long number) {
    String name = ClusterWorld.super.newName(number);
    return placement == null ? name : placement.qualified(name);
  }

  @Override
  public void expect(String node, Class<?> type, boolean isForMembersOnly) {
    if (placement != null) {
      placement.expect(node, type, isForMembersOnly);
    }
  }

  @Override
  public Optional<String> objection(ClientMessage.Request request) {
    return placement == null ? Optional.empty() : placement.objection(request);
  }

  @Override
  public boolean isEmbedded() {
    return parent != null;
  }

  @Override
  public List<String> troubles() {
    return placement == null ? List.of() : placement.troubles();
  }

  @Override
  public String address(String node) {
    return delivery.address(node);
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
  public <T> Promise<T> promiseForCaller(Callbacks callbacks) {
    Context caller = Context.isOnEventLoopThread() ? Vertx.currentContext() : null;
    boolean isApplication = parent != null
        || (placement == null && caller != null && !caller.owner().equals(vertx));
    return isApplication ? CallingVerticle.promise(callbacks) : callbacks.promise();
  }

  @Override
  public <T> T callBack(Supplier<T> completion) {
    return placement == null ? failures.callbacks.run(completion) : completion.get();
  }

  @Override
  public <T> Promise<T> promiseOnCallersContext() {
    return CallingVerticle.promise(failures.ofCallers);
  }

  @Override
  public Context contextForListeners() {
    return worldContext;
  }

  /** Each node has a thread of its own for this, because the syncs need the few workers. */
  @Override
  public <T> Future<T> offload(String node, Vertx home, Supplier<T> work) {
    WorkerExecutor worker =
        home.createSharedWorkerExecutor("understudy-offload-" + node, 1, 1, TimeUnit.HOURS);
    return worker.executeBlocking(work::get, false).andThen(done -> worker.close());
  }

  @Override
  public Journal newJournal(String node, boolean isClient) {
    return journals.create(node, isClient);
  }

  @Override
  public Future<?> deploy(String name, NodeInstance node) {
    return logged(name, Kind.DOES_NOT_START, lifecycle.start(name, node))
        .recover(cause -> Future.failedFuture(new IllegalStateException(
            "'" + name + "' does not start: " + cause.getMessage(), cause)));
  }

  private Future<Void> logged(String name, Kind kind, Future<Void> step) {
    return step.onFailure(cause -> failures.logInOneProcess(new Failure(name, kind, cause)));
  }

  @Override
  public Future<?> deployLater(Supplier<List<NodeInstance>> prepared) {
    Promise<Object> started = promiseForCaller(failures.ofCallers);
    starting.add(started); // first, so that either this call or the release sees the other
    if (isClosing.get()) {
      starting.remove(started);
      return Future.failedFuture(new IllegalStateException(
          "this cluster is closed: " + (placement == null ? "create a new one" : "join again")));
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

  /** Vert.x drops the blocking work of an ended verticle, so a start may get no answer from it. */
  private void failStarts() {
    starting.forEach(start -> start.tryFail(new IllegalStateException(
        "this cluster was closed, or its verticle has ended, before the node had started")));
  }

  @Override
  public Future<Void> undeploy(String name, NodeInstance node) {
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
      steps.forEach(LocalWorld::awaitStep);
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
  public void check(Fault fault) {
    LocalFaults.check(fault, folder != null);
  }

  @Override
  public void crash(String name, NodeInstance node) {
    addStep(logged(name, Kind.STOPS, lifecycle.stop(name, node)));
  }

  @Override
  public void pause(String name, NodeInstance node) {
    node.runtime().pause();
  }

  @Override
  public void resume(String name, NodeInstance node) {
    node.runtime().resume();
  }

  @Override
  public <T> T inspect(NodeInstance node, Supplier<T> reader) {
    if (!node.life().hasStarted() || closed.isDone()) {
      return reader.get();
    }
    checkMayWait();
    Future<T> value = node.inspect(reader);
    LocalFailures.awaitEnd(value, TIMEOUT);
    return value.succeeded() ? value.result() : Blocking.await(() -> value); // which throws
  }

  @Override
  public <T> Future<T> inspectLater(NodeInstance node, Supplier<T> reader) {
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
    if (closed.isDone() && parent == null) { // its Vertx would refuse a timer, and not say why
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
  public Future<Void> shutdown() {
    Promise<Void> done = promiseForCaller(failures.ofCallers);
    AfterChange.of(this::end).whenComplete(done::complete);
    return done.future();
  }

  private synchronized CompletableFuture<Void> end() {
    if (isClosing.getAndSet(true)) {
      return closed;
    }
    CompletableFuture<?> idle = atMostAMinute(lifecycle.close());
    if (parent != null) {
      return idle.thenCompose(v -> LocalVertx.undeploy(vertx, parent).toCompletionStage())
          .thenCompose(gone -> closed);
    }
    return idle.thenCompose(v -> atMostAMinute(LocalVertx.apartFromCaller(vertx, vertx::close)))
        .thenRun(this::release)
        .thenCompose(released -> closed);
  }

  /** Ignores a failure, because that of a node has been logged. */
  private static CompletableFuture<?> atMostAMinute(Future<?> step) {
    CompletableFuture<?> ended = step.otherwiseEmpty().toCompletionStage().toCompletableFuture();
    return ended.completeOnTimeout(null, TIMEOUT.toSeconds(), TimeUnit.SECONDS);
  }

  private void release() {
    failures.close();
    try {
      journals.close();
      if (placement != null) {
        placement.close();
      }
      delivery.close();
      failStarts();
      closed.complete(null);
    } catch (RuntimeException failed) {
      failStarts();
      closed.completeExceptionally(failed);
    }
  }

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
    delivery.transmit(envelope);
  }

  @Override
  public void deliver(Envelope envelope) {
    delivery.deliverOrDrop(envelope);
  }
}
