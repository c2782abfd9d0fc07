package dev.understudy.sim;

import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * The orderly end of what runs on a loop: its shutdown hooks run, and then it exits. A hook usually
 * blocks until the loop has closed something. So each hook has a real thread, which takes turns with
 * that of the world: only one of them runs at a time.
 */
final class Shutdown {
  private static final long POLL_INTERVAL_NANOS = 1_000_000;
  private static final long MAX_REAL_WAIT_SECONDS = 10;

  /** Unwinds code that must not go on, because its process has exited. It is no failure. */
  static final class Exit extends Error {
    private static final long serialVersionUID = 1;

    Exit() {
      super("the simulated process has exited", null, false, false);
    }

    static boolean causes(Throwable thrown) {
      return thrown != null && (thrown instanceof Exit || causes(thrown.getCause()));
    }
  }

  final Set<Thread> hooks = new LinkedHashSet<>();
  final Promise<Void> ended = Promise.promise();
  private final TurnedLoop loop;
  private final List<Hook> running = new ArrayList<>();
  private final List<Throwable> lateChanges = new ArrayList<>(); // of the hooks
  private Runnable exit; // null until it has begun

  Shutdown(TurnedLoop loop) {
    this.loop = loop;
  }

  /** Starts the hooks, unless that has been done, and exits after the last one. */
  void begin(Runnable exit) {
    if (this.exit == null) {
      this.exit = exit;
      hooks.forEach(hook -> running.add(new Hook(hook)));
      loop.execute(this::poll);
    }
    if (hooks.isEmpty()) { // also after Runtime.halt
      this.exit.run();
    }
  }

  boolean hasBegun() {
    return exit != null;
  }

  void checkHooksMayChange() {
    if (hasBegun()) {
      IllegalStateException late = new IllegalStateException("Shutdown in progress");
      lateChanges.add(late);
      throw late;
    }
  }

  /** A late change of the hooks ends only its hook, which may have done all its work by then. */
  private void onFailureOfHook(Throwable thrown) {
    if (lateChanges.contains(thrown) || lateChanges.contains(thrown.getCause())) {
      loop.world.sockets.observer(it -> it.warn("a shutdown hook of '" + loop.name + "' adds or"
          + " removes a hook. As in a JVM, that throws 'Shutdown in progress', and the rest of the"
          + " hook is skipped: catch the IllegalStateException"));
    } else {
      loop.world.fail(thrown);
    }
  }

  private void poll() {
    running.stream().filter(hook -> hook.mayGoOn.getAsBoolean()).forEach(this::resume);
    if (running.stream().allMatch(hook -> hook.isDone)) {
      exit.run();
    } else {
      loop.world.later(loop, POLL_INTERVAL_NANOS, () -> loop.execute(this::poll));
    }
  }

  /** The loop is dead. Hooks that still wait are unwound, so that no thread is left. */
  void onEnd() {
    running.stream().filter(hook -> hook.isParked).forEach(this::resume);
    ended.tryComplete();
  }

  /** One life of a shutdown hook. */
  final class Hook extends Thread {
    private final Thread code;
    private final Semaphore turnOfHook = new Semaphore(0);
    private final Semaphore turnOfWorld = new Semaphore(0);
    private BooleanSupplier mayGoOn = () -> true;
    private boolean isParked;
    private boolean isDone;

    private Hook(Thread code) {
      super(loop.name);
      this.code = code;
      setDaemon(true);
    }

    @Override
    @SuppressWarnings("DoNotCall") // its own thread could not be stopped
    public void run() {
      RealTimers.running(loop);
      try {
        code.run();
      } catch (RuntimeException | Error thrown) {
        onFailureOfHook(thrown);
      } finally {
        isDone = true;
        turnOfWorld.release();
      }
    }

    /** Called on this thread. */
    void park(BooleanSupplier isOver, long nanos) {
      long since = loop.clock.nanoTime();
      mayGoOn = () -> isOver.getAsBoolean() || loop.clock.nanoTime() - since >= nanos;
      if (!loop.isDead()) {
        isParked = true;
        turnOfWorld.release();
        turnOfHook.acquireUninterruptibly();
        isParked = false;
      }
      if (loop.isDead()) {
        throw new Exit();
      }
    }
  }

  private void resume(Hook hook) {
    if (hook.isDone || (loop.isDead() && !hook.isParked)) {
      return;
    }
    Thread owner = loop.world.handTo(hook);
    try {
      if (hook.isParked) {
        hook.turnOfHook.release();
      } else {
        hook.start();
      }
      while (!hook.turnOfWorld.tryAcquire(MAX_REAL_WAIT_SECONDS, TimeUnit.SECONDS)) {
        // A thread at a breakpoint counts as runnable.
        if (hook.getState() != Thread.State.RUNNABLE && hook.turnOfWorld.availablePermits() == 0) {
          throw new IllegalStateException(
              "a shutdown hook of '" + loop.name + "' waits in a way that"
                  + " stops the world: wait for a future or a CountDownLatch. It is at "
                  + Arrays.toString(hook.getStackTrace()));
        }
      }
    } catch (InterruptedException stop) {
      Thread.currentThread().interrupt(); // the world ends its run
    } finally {
      loop.world.handTo(owner);
    }
  }
}
