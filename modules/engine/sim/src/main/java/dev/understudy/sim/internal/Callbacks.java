package dev.understudy.sim.internal;

import io.netty.channel.EventLoop;
import io.netty.util.concurrent.GlobalEventExecutor;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.internal.FutureInternal;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Catches what the callbacks of futures throw. Vert.x passes such an exception to the future's
 * context, and discards it if the future has none.
 *
 * <p>There are two ways to get it. A {@link #promise} has a stand-in for a context, which only
 * receives exceptions: a real one would move callbacks into tasks of their own, and so change every
 * run. For all other futures, a thread can be {@linkplain #watch watched}.
 */
public final class Callbacks {
  private static final String CLAIM = Callbacks.class.getName();
  private static final String FUTURES = "io.vertx.core.impl.future.";

  /** The watchers of each thread, the newest first. A world may run inside a task of another. */
  private static final ThreadLocal<Deque<Handler<Throwable>>> WATCHERS =
      ThreadLocal.withInitial(ArrayDeque::new);

  /** The lines that have drawn their warning. A search would repeat it in each of its worlds. */
  private static final Set<StackTraceElement> CUT_SHORT =
      Collections.synchronizedSet(new LinkedHashSet<>());

  private final ContextInternal standIn;

  /** Creates a source of promises whose callbacks' exceptions go to this handler. */
  @SuppressWarnings("ReferenceEquality") // the same object is meant
  public Callbacks(Handler<Throwable> onThrown) {
    standIn = proxy(ContextInternal.class, (self, method, values) -> switch (method.getName()) {
      case "isRunningOnContext" -> true;
      case "beginDispatch", "endDispatch" -> null;
      case "reportException" -> {
        pass((Throwable) values[0], onThrown);
        yield null;
      }
      case "promise" -> InvocationHandler.invokeDefault(self, method, values);
      case "nettyEventLoop" -> proxy(EventLoop.class, Callbacks::onSharedTimer);
      case "equals" -> self == values[0];
      case "hashCode" -> 0;
      case "toString" -> "no context";
      default -> throw new UnsupportedOperationException("this future has no context: " + method);
    });
  }

  /** A promise. The futures that map, compose and the like derive from it are covered too. */
  public <T> Promise<T> promise() {
    return standIn.promise();
  }

  /**
   * A future with the same result, whose callbacks' exceptions go where those of the model go.
   *
   * @param model a future of a {@link #promise}
   */
  public static <T> Future<T> cover(Future<T> future, Future<?> model) {
    if (contextOf(future) != null) {
      return future;
    }
    Promise<T> covered = contextOf(model).promise();
    future.onComplete(covered);
    return covered.future();
  }

  /**
   * Covers an open future of somebody else, before we add a callback to it. As the second one, ours
   * would hide the exception of the first from a {@linkplain #watch watched} thread.
   */
  public void adopt(Future<?> future) {
    if (future instanceof FutureInternal<?> open && open.context() == null && !open.isComplete()) {
      ContextField.set(future, standIn);
    }
  }

  private static ContextInternal contextOf(Future<?> future) {
    return ((FutureInternal<?>) future).context();
  }

  /**
   * Covers the futures without a context that complete on this thread, but only those with a single
   * callback: Vert.x tells nobody of the others.
   *
   * @param otherwise gets the exceptions that no {@link #claim} takes
   * @return ends it; any thread may call that
   */
  public static Runnable watch(Handler<Throwable> otherwise) {
    Thread thread = Thread.currentThread();
    Deque<Handler<Throwable>> watchers = WATCHERS.get();
    Handler<Throwable> watcher = thrown -> pass(thrown, real -> route(real, otherwise));
    synchronized (watchers) {
      try {
        FutureInternal.exceptionHandler(thread, watcher);
      } catch (NoSuchMethodError olderVertx) {
        return () -> {};
      }
      watchers.push(watcher);
    }
    return () -> {
      synchronized (watchers) {
        watchers.remove(watcher);
        FutureInternal.exceptionHandler(thread, watchers.peek());
      }
    };
  }

  /** Gives this handler what a watched thread catches while it runs code of this context. */
  public static void claim(Context context, Handler<Throwable> onThrown) {
    context.put(CLAIM, onThrown);
  }

  /** True if this context has a {@link #claim}, as that of a node has. False for null. */
  public static boolean isClaimed(Context context) {
    return context != null && context.get(CLAIM) != null;
  }

  /** Passes an exception to the {@link #claim} of the current context, or else to this handler. */
  public static void route(Throwable thrown, Handler<Throwable> otherwise) {
    Context current = Vertx.currentContext();
    Handler<Throwable> claimed = current == null ? null : current.get(CLAIM);
    (claimed == null ? otherwise : claimed).handle(thrown);
  }

  /** Passes an exception to where one of a handler in the current context goes, or else to this. */
  public static void reportOnContext(Throwable thrown, Handler<Throwable> otherwise) {
    if (Vertx.currentContext() instanceof ContextInternal current) {
      current.reportException(thrown);
    } else {
      otherwise.handle(thrown);
    }
  }

  /**
   * Passes an exception on, unless it says that a promise was complete already: programs let the
   * first of several answers win that way. If it has cut code short, that line draws one warning.
   */
  private static void pass(Throwable thrown, Handler<Throwable> onThrown) {
    List<StackTraceElement> above = Stream.of(thrown.getStackTrace())
        .takeWhile(frame -> !frame.getClassName().startsWith(FUTURES))
        .toList();
    if (above.isEmpty() || !above.get(0).getClassName().equals(Promise.class.getName())) {
      onThrown.handle(thrown);
      return;
    }
    above.stream()
        .filter(frame -> !frame.getClassName().startsWith("io.vertx."))
        .findFirst()
        .filter(CUT_SHORT::add)
        .ifPresent(
            line -> System.getLogger(Callbacks.class.getName())
                .log(
                    System.Logger.Level.WARNING,
                    line
                        + " completes a promise that is complete already, so the rest of that callback"
                        + " does not run. If the first result is meant to win, call tryComplete or tryFail."));
  }

  /** Where {@code Future.timeout} waits if a future has no context. A world refuses it. */
  private static Object onSharedTimer(Object loop, Method method, Object[] values)
      throws Throwable {
    try {
      return method.invoke(GlobalEventExecutor.INSTANCE, values);
    } catch (InvocationTargetException thrown) {
      throw thrown.getCause();
    }
  }

  private static <T> T proxy(Class<T> type, InvocationHandler calls) {
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, calls));
  }

  /** The context of a future. On the module path it is hidden, and stays as it is. */
  private static final class ContextField {
    private static final Optional<Field> FIELD = find();

    private static Optional<Field> find() {
      try {
        return Optional.of(Class.forName(FUTURES + "FutureBase").getDeclaredField("context"))
            .filter(Field::trySetAccessible);
      } catch (ReflectiveOperationException changed) {
        return Optional.empty();
      }
    }

    static void set(Future<?> future, ContextInternal context) {
      try {
        if (FIELD.isPresent() && FIELD.get().getDeclaringClass().isInstance(future)) {
          FIELD.get().set(future, context);
        }
      } catch (IllegalAccessException impossible) {
        throw new IllegalStateException("cannot set " + FIELD.get(), impossible);
      }
    }
  }
}
