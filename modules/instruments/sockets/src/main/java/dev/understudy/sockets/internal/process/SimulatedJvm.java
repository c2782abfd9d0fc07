package dev.understudy.sockets.internal.process;

import dev.understudy.sim.SocketLayer;
import dev.understudy.sim.SocketLayer.Platform;
import dev.understudy.sim.internal.Processes;
import dev.understudy.sockets.internal.agent.Agent;
import dev.understudy.sockets.internal.traffic.HttpLog;
import dev.understudy.sockets.internal.traffic.Warnings;
import io.vertx.core.Vertx;
import java.lang.invoke.MethodHandle;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Supplier;

/** What the processes of one world have in place of a JVM each: pools, waits, exits and statics. */
public final class SimulatedJvm {
  private static final ThreadLocal<Boolean> IS_OUTSIDE = ThreadLocal.withInitial(() -> false);

  /** A layer that has one. */
  public interface Holder {
    SimulatedJvm jvm();
  }

  final Platform platform;
  final Processes processes;
  final Warnings warnings;
  final JobPools pools;
  final Exits exits = new Exits(this);
  final Waiting waiting = new Waiting(this);
  final RealWaits realWaits = new RealWaits(this);
  private final Initializers initializers = new Initializers();
  private final Map<String, StaticFields> staticFields = new TreeMap<>(); // by node

  public SimulatedJvm(Platform platform, HttpLog log, Warnings warnings) {
    this.platform = platform;
    this.warnings = warnings;
    processes = (Processes) platform;
    pools = new JobPools(platform, log, warnings);
  }

  /** The one whose task this thread runs, or null. */
  static SimulatedJvm running() {
    return SocketLayer.running() instanceof Holder layer && !isOutside() ? layer.jvm() : null;
  }

  /** Runs work that the whole JVM shares, and that therefore must not draw from one world's seed. */
  public static <T> T outsideTheWorld(Supplier<T> work) {
    IS_OUTSIDE.set(true);
    try {
      return work.get();
    } finally {
      IS_OUTSIDE.remove();
    }
  }

  public static boolean isOutside() {
    return IS_OUTSIDE.get();
  }

  /** Also warns of a refusal, because a router, a pool or a library may swallow it. */
  public static <E extends Throwable> E noted(E refusal) {
    SimulatedJvm jvm = running();
    if (jvm != null) {
      jvm.warnings.warn(refusal.getMessage());
    }
    return refusal;
  }

  /** Takes the work of a worker pool of Vert.x. */
  public void execute(Runnable work, boolean isInternal) {
    // The JDK reads an open file in the application's pool.
    boolean isBlockingCode = !isInternal && !work.getClass().getPackageName().equals("sun.nio.ch");
    if (isBlockingCode && !platform.allowsBlockingCode()) {
      throw noted(new RejectedExecutionException("a simulated world runs executeBlocking and worker"
          + " verticles only on request, because they can reach the real machine: call"
          + " world.allowBlockingCode(), or hand the verticle a stand-in for the blocking part"));
    }
    pools.executeOfVertx(work, isBlockingCode);
  }

  /** True while blocking code runs that the test has allowed. */
  public boolean isInBlockingCode() {
    return pools.isInBlockingCode();
  }

  /** True in a handler of Vert.x, which a real event loop would run. */
  boolean isOnEventLoop() {
    return Vertx.currentContext() != null && !isInBlockingCode() && !processes.isInHook();
  }

  /** Precedes a call that changes a real file. */
  public void permitFile(String call) {
    if (Initializers.running().isEmpty()) { // a class whose initializer fails is lost for the JVM
      refuseUnlessAllowed(call);
    }
  }

  /** Precedes a call that hands work to a real thread. */
  public void permitThread(String call) {
    if (!warnsOfInitializer("calls " + call + ", whose real thread ignores virtual time")) {
      refuseUnlessAllowed(call);
      warnings.warn(call + " hands work to a real thread. Virtual time does not wait for it, and it"
          + " cannot reach the nodes: give the library an executor that runs on Vert.x");
    }
    expectRealThreads();
  }

  private void refuseUnlessAllowed(String call) {
    if (!platform.allowsBlockingCode()) {
      throw noted(new UnsupportedOperationException(call + " would leave the simulated world"
          + " for a real thread or file: hand the verticle a stand-in, or call"
          + " world.allowBlockingCode(). No seed decides what another thread does"));
    }
  }

  /** From now on, a wait may be for a real thread or socket. */
  public void expectRealThreads() {
    realWaits.knowsOfThreads = true;
  }

  /** Warns of a sleep, and refuses to park, whose caller would loop until the clock has moved. */
  public void onRealDelay(String call, boolean isSleep) {
    String words =
        call + " waits in real time at " + Call.line() + ", while the clock of a simulated"
            + " world stands still: use a timer of Vert.x, or the form of this call that does not block";
    if (isSleep) {
      warnings.warn(words);
    } else if (Initializers.running().isEmpty()) {
      throw noted(new UnsupportedOperationException(words));
    }
  }

  public boolean isInitializingClass() {
    return initializers.isRunning(platform.world().tasks() + Agent.classesLoaded());
  }

  /** True in a static initializer, which runs only in the first world and must not fail. */
  boolean warnsOfInitializer(String deed) {
    Optional<String> type = Initializers.running();
    type.ifPresent(name -> warnings.warn("the static initializer of " + name + " " + deed
        + ". It runs once for all simulated processes: move this into the start of the process"));
    return type.isPresent();
  }

  public void onStaticField(String field, MethodHandle getter) {
    staticFieldsOf(platform.nameOf(platform.caller())).onUse(field, getter);
  }

  /** Names the static fields that have changed in this life of a node. */
  public void warnOfStaticFields(String node) {
    for (String field : staticFieldsOf(node).takeChanged()) {
      warnings.add(
          "the static field " + field + " changed while '" + node + "' ran. A real kill would"
              + " have reset it, but here it survives, which can hide a bug: keep it in an object that"
              + " the process creates");
    }
  }

  private StaticFields staticFieldsOf(String node) {
    return staticFields.computeIfAbsent(node, first -> new StaticFields());
  }
}
