package dev.understudy.sockets;

import dev.understudy.sim.Disturbance;
import dev.understudy.sim.HttpDiagram;
import dev.understudy.sim.RandomStream;
import dev.understudy.sim.SimulatedNode;
import dev.understudy.sim.SocketLayer;
import dev.understudy.sim.internal.Processes;
import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import io.netty.channel.ServerChannel;
import java.io.File;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BiConsumer;

/** The sockets, names, files and worker pools of one world. */
final class Layer implements SocketLayer, Processes.Observer {
  private static final int MAX_WARNINGS = 50;
  private static final int MAX_SLEEPS = 1000;
  private static final long MAX_WORKER_DELAY_NANOS = Duration.ofMillis(2).toNanos();

  final Platform platform;
  final Processes processes;
  final HttpLog log;
  final Set<String> warnings = new LinkedHashSet<>();
  private final Hosts hosts;
  private final Names names;
  private final RandomStream workerDelays;
  private final Initializers initializers = new Initializers();
  private final Map<EventLoop, Queue<Runnable>> pooledWork = new LinkedHashMap<>();
  private final Map<String, String> earlyExits = new LinkedHashMap<>(); // how, by node
  private BiConsumer<String, String> supervisor = earlyExits::put;
  private boolean isInBlockingCode;
  private boolean isInPooledWork;
  private int sleeps; // of that work

  Layer(Platform platform) {
    this.platform = platform;
    processes = (Processes) platform;
    log = new HttpLog(platform.world());
    hosts = new Hosts(this);
    names = new Names(hosts);
    workerDelays = platform.world().random("workers");
  }

  /** The host of the running task. */
  Host caller() {
    return hosts.of(platform.caller());
  }

  /** Adds a remark of the running task to the HTTP events. */
  void note(String remark) {
    log.note(caller().name, remark);
  }

  /** Reports a difference from reality, or a refusal that a library may swallow. */
  void warn(String warning) {
    note(warning);
    warnOnce(warning);
    platform.onWarning(warning);
  }

  private void warnOnce(String warning) {
    if (warnings.size() < MAX_WARNINGS && warnings.add(warning)) {
      Agent.warn(warning);
    }
  }

  /** True in a static initializer, which runs only in the first world and must not fail. */
  boolean warnsOfInitializer(String deed) {
    Optional<String> type = Initializers.running();
    type.ifPresent(name -> warn("the static initializer of " + name + " " + deed
        + ". It runs once for all simulated processes: move this into the start of the process"));
    return type.isPresent();
  }

  /** Names the static fields that have changed in this life of a node. */
  void warnOfStaticFields(String node) {
    for (String field : hosts.named(node).orElseThrow().staticFields.takeChanged()) {
      warnOnce("the static field " + field + " changed while '" + node + "' ran. A real kill would"
          + " have reset it, but here it survives, which can hide a bug: keep it in an object that"
          + " the process creates");
    }
  }

  /** From now on, tells the supervisor of each process that needs a restart, and of earlier ones. */
  void supervise(BiConsumer<String, String> onExit) {
    supervisor = onExit;
    earlyExits.forEach(onExit);
  }

  boolean isNode(String name) {
    return hosts.named(name).isPresent();
  }

  boolean isInitializingClass() {
    return initializers.isRunning(platform.world().tasks() + Agent.classesLoaded());
  }

  /** True while blocking code runs that the test has allowed. */
  boolean isInBlockingCode() {
    return isInBlockingCode;
  }

  @Override
  public Channel newChannel() {
    return new StreamChannel(hosts);
  }

  @Override
  public ServerChannel newServerChannel() {
    return new ListeningChannel(hosts);
  }

  @Override
  public void onNewClient() {
    Ambient.expectClient();
  }

  @Override
  public List<InetAddress> resolve(EventLoop asker, String name) throws UnknownHostException {
    return names.resolve(hosts.of(asker), name);
  }

  @Override
  public void dns(String name, Duration timeToLive, List<String> nodes) {
    names.point(name, timeToLive, nodes);
  }

  @Override
  public File resolveFile(String name) {
    return Ambient.outsideTheWorld(() -> ReadOnlyFiles.resolve(name));
  }

  /** Work runs in one piece as a task of its node, after a short delay. */
  @Override
  public void execute(Runnable work, boolean isInternal) {
    // The JDK reads an open file in the application's pool.
    boolean isBlockingCode = !isInternal && !work.getClass().getPackageName().equals("sun.nio.ch");
    if (isBlockingCode && !platform.allowsBlockingCode()) {
      throw Ambient.noted(
          new RejectedExecutionException(
              "a simulated world runs executeBlocking and worker"
                  + " verticles only on request, because they can reach the real machine: call"
                  + " world.allowBlockingCode(), or hand the verticle a stand-in for the blocking part"));
    }
    soon(platform.caller(), () -> run(work, isBlockingCode));
  }

  /** What takes the work of a pool: the caller's node runs it as blocking code, in order. */
  Executor inPlaceOf(Object pool) {
    EventLoop home = platform.caller();
    Queue<Runnable> waiting = pooledWork.computeIfAbsent(home, first -> new ArrayDeque<>());
    return work -> {
      if (pool instanceof ExecutorService service && service.isShutdown()) {
        throw new RejectedExecutionException(pool + " is shut down");
      }
      waiting.add(work);
      soon(home, () -> runNext(waiting));
    };
  }

  /** Runs all that the caller's node has handed to pools, now. */
  void runPooledWork() {
    Queue<Runnable> waiting = pooledWork.get(platform.caller());
    while (waiting != null && !waiting.isEmpty()) {
      runNext(waiting);
    }
  }

  private void runNext(Queue<Runnable> waiting) {
    boolean before = isInPooledWork;
    isInPooledWork = true;
    sleeps = before ? sleeps : 0;
    try {
      if (!waiting.isEmpty()) {
        run(waiting.remove(), true);
      }
    } finally {
      isInPooledWork = before;
    }
  }

  boolean isInPooledWork() {
    return isInPooledWork;
  }

  /** Ends a loop that would never return to the world, with an error, which such loops seldom catch. */
  void onSleepOfPooledWork() {
    if (++sleeps >= MAX_SLEEPS) {
      String words =
          "the work of an executor has slept " + MAX_SLEEPS + " times, but it is a task of"
              + " its node, and nothing else runs until it ends: repeat it with a timer";
      warn(words);
      throw new AssertionError(words);
    }
  }

  private void soon(EventLoop home, Runnable task) {
    platform.later(1 + workerDelays.nextLong(MAX_WORKER_DELAY_NANOS), () -> home.execute(task));
  }

  private void run(Runnable work, boolean isBlockingCode) {
    boolean before = isInBlockingCode;
    isInBlockingCode = isBlockingCode;
    try {
      if (isBlockingCode) {
        log.step(caller().name, Step.BLOCKING);
      }
      work.run();
    } finally {
      isInBlockingCode = before;
    }
  }

  @Override
  public void onExit(String node, String how, boolean needsRestart) {
    log.onExit(node, how);
    if (needsRestart) {
      supervisor.accept(node, how);
    }
  }

  @Override
  public void onSend(String node, String address) {
    log.otherMessages++;
    log.step(node, "sent to " + address);
  }

  @Override
  public void onRemark(String node, String remark) {
    log.note(node, remark);
  }

  @Override
  public void on(SimulatedNode node, NodeEvent event) {
    Host host = hosts.named(node.name()).orElseThrow();
    log.on(node.name(), event);
    if (event == NodeEvent.KILLED) {
      warnOfStaticFields(node.name());
      host.closeAll();
    } else if (event == NodeEvent.CRASHED) {
      warnOfStaticFields(node.name());
      host.powerOff();
    } else if (event == NodeEvent.RESTARTED) {
      host.powerOn();
      names.forgetAnswers(host);
    }
  }

  @Override
  public void on(Disturbance disturbance, List<List<String>> groups, boolean isInForce) {
    log.on(disturbance, groups, isInForce);
  }

  @Override
  public long fingerprint() {
    return log.fingerprint();
  }

  @Override
  public HttpDiagram diagram() {
    return new Drawing(this);
  }
}
