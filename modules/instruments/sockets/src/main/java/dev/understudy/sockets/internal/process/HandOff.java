package dev.understudy.sockets.internal.process;

import io.netty.util.HashedWheelTimer;
import io.netty.util.concurrent.MultithreadEventExecutorGroup;
import io.netty.util.concurrent.SingleThreadEventExecutor;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionService;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ForkJoinTask;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * A call that hands work on. Only its receiver tells whether the work leaves the world: the same
 * interface may stand for a pool of threads, for a node's loop, or for the test's stand-in. The
 * timers of a pool are set on the node's loop, and its other work is blocking code of the node.
 */
final class HandOff {
  private HandOff() {}

  static Object on(SimulatedJvm jvm, Call call) throws Throwable {
    String name = call.name();
    boolean isOfFuture =
        (name.endsWith("Async") && !name.startsWith("schedule")) || name.equals("delayedExecutor");
    boolean namesExecutor = call.type().lastParameterType() == Executor.class;
    Object receiver =
        !isOfFuture ? call.arguments()[0] : namesExecutor ? call.last() : ForkJoinPool.commonPool();
    if (name.equals("delayedExecutor") && Initializers.running().isEmpty()) {
      Executor then = hasThreads(receiver) ? Runnable::run : (Executor) receiver;
      return delayed(jvm, (long) call.arguments()[0], (TimeUnit) call.arguments()[1], then);
    } else if (!hasThreads(receiver) || receiver == Thread.currentThread()) {
      return call.proceed();
    }
    String what = receiver.getClass().getName() + (isOfFuture ? ", through " : ".") + name;
    if (name.equals("unpark")) { // a refusal would leave that thread waiting in all later tests
      jvm.warnings.warn(receiver.getClass().getName() + " is a real thread, and a node wakes it."
          + " Virtual time does not wait for it: give the library an executor that runs on Vert.x");
      jvm.expectRealThreads();
      return call.proceed();
    } else if (Initializers.running().isEmpty()) {
      boolean isSimulated = JobPools.isPool(receiver) && jvm.platform.allowsBlockingCode();
      if (receiver instanceof ScheduledExecutorService
          && call.type().returnType() == ScheduledFuture.class
          && call.last() instanceof TimeUnit) {
        return setTimer(jvm, jvm.pools.inPlaceOf(receiver), call);
      } else if (isSimulated && isOfFuture) {
        return withExecutor(call, namesExecutor, jvm.pools.inPlaceOf(receiver));
      } else if (isSimulated && name.matches("execute|submit|invokeAll") && isPlainWork(call)) {
        return submit(jvm, jvm.pools.inPlaceOf(receiver), call);
      }
    }
    jvm.permitThread(what);
    return call.proceed();
  }

  /** A call that ends a pool, or asks whether it has ended. */
  static Object onShutdown(SimulatedJvm jvm, Call call) throws Throwable {
    if (!JobPools.isPool(call.receiver())) {
      return call.proceed();
    }
    JobPools.Pool pool = jvm.pools.inPlaceOf(call.receiver());
    return switch (call.name()) {
      case "isShutdown" -> pool.isShutdown();
      case "isTerminated" -> {
        if (pool.isShutdown()) {
          jvm.pools.runQueued(); // its caller may ask in a loop
        }
        yield pool.isShutdown() && (boolean) call.proceed();
      }
      case "shutdownNow" -> {
        List<Object> dropped = new ArrayList<>(pool.shutdownNow());
        dropped.addAll((List<?>) call.proceed());
        yield dropped;
      }
      default -> {
        pool.shutdown();
        yield call.proceed();
      }
    };
  }

  private static boolean hasThreads(Object receiver) {
    return receiver instanceof Thread
        || receiver instanceof ForkJoinTask
        || receiver instanceof CompletionService
        || receiver instanceof HashedWheelTimer
        || receiver instanceof SingleThreadEventExecutor
        || receiver instanceof MultithreadEventExecutorGroup
        || JobPools.isPool(receiver)
        || (receiver instanceof Executor
            && receiver
                .getClass()
                .getName()
                .matches("java\\..*|kotlinx\\.coroutines\\.scheduling\\..*"));
  }

  private static boolean isPlainWork(Call call) {
    return List.of(Runnable.class, Callable.class, Collection.class)
        .contains(call.type().parameterType(1));
  }

  @SuppressWarnings("FutureReturnValueIgnored") // an executor returns nothing
  private static Executor delayed(SimulatedJvm jvm, long delay, TimeUnit unit, Executor then) {
    return work -> (SimulatedJvm.running() == null ? jvm : SimulatedJvm.running())
        .platform
        .caller()
        .schedule(() -> then.execute(work), delay, unit);
  }

  /** Calls the form of a method of {@code CompletableFuture} that takes an executor. */
  private static Object withExecutor(Call call, boolean namesExecutor, Executor executor)
      throws Throwable {
    MethodType type =
        namesExecutor ? call.type() : call.type().appendParameterTypes(Executor.class);
    Object[] arguments = Arrays.copyOf(call.arguments(), type.parameterCount());
    arguments[arguments.length - 1] = executor;
    return call.name().matches("(supply|run)Async")
        ? MethodHandles.lookup()
            .findStatic(CompletableFuture.class, call.name(), type)
            .invokeWithArguments(arguments)
        : callOn(type.parameterType(0), call.name(), type, arguments);
  }

  private static Object submit(SimulatedJvm jvm, Executor node, Call call) {
    Object work = call.arguments()[1];
    if (call.name().equals("execute")) {
      node.execute((Runnable) work);
      return null;
    } else if (call.name().equals("invokeAll")) {
      List<FutureTask<?>> tasks = new ArrayList<>();
      ((Collection<?>) work).forEach(each -> tasks.add(new FutureTask<>((Callable<?>) each)));
      tasks.forEach(node::execute);
      jvm.pools.runQueued();
      return tasks;
    }
    Callable<?> callable = call.type().parameterType(1) == Callable.class
        ? (Callable<?>) work
        : Executors.callable((Runnable) work, call.arguments().length > 2 ? call.last() : null);
    Object task = call.type().returnType() == ForkJoinTask.class
        ? ForkJoinTask.adapt(callable)
        : new FutureTask<>(callable);
    node.execute((Runnable) task);
    return task;
  }

  private static Object setTimer(SimulatedJvm jvm, JobPools.Pool pool, Call call) throws Throwable {
    Object[] arguments = call.arguments();
    Object work = arguments[1];
    pool.checkOpen();
    arguments[0] = jvm.platform.caller();
    Supplier<Object> due = () -> unlessShutdown(jvm, call.name(), pool, work);
    arguments[1] = call.type().parameterType(1) == Runnable.class
        ? (Runnable) () -> ((Runnable) due.get()).run()
        : (Callable<?>) () -> ((Callable<?>) due.get()).call();
    return callOn(ScheduledExecutorService.class, call.name(), call.type(), arguments);
  }

  private static Object callOn(Class<?> owner, String name, MethodType type, Object[] arguments)
      throws Throwable {
    return MethodHandles.lookup()
        .findVirtual(owner, name, type.dropParameterTypes(0, 1))
        .invokeWithArguments(arguments);
  }

  /** The exception ends a periodic timer, and stays in its future. */
  private static Object unlessShutdown(
      SimulatedJvm jvm, String method, JobPools.Pool pool, Object work) {
    if (pool.isShutdown()) {
      if (method.equals("schedule")) {
        jvm.warnings.warn("a timer of " + pool + " is dropped, because the pool is"
            + " shut down. After shutdown(), unlike shutdownNow(), a real pool would still run it");
      }
      throw new CancellationException();
    }
    return work;
  }
}
