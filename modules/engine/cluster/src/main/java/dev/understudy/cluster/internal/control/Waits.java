package dev.understudy.cluster.internal.control;

import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.LastEvents;
import dev.understudy.cluster.internal.world.ClusterWorld;
import dev.understudy.cluster.internal.world.SimulatedWorld;
import dev.understudy.sim.SimulationFailure;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Lets the time of a {@link Cluster} pass, and adds to a failure what the cluster was doing. */
public final class Waits {
  private static final Duration GLANCE = Duration.ofMillis(1); // between two checks of runUntil
  private static final Duration ELECTION = Duration.ofSeconds(5);
  private static final Duration REAL_ELECTION = Duration.ofSeconds(30); // the machine may be busy
  private static final Duration FAILOVER = Duration.ofMinutes(1); // with detection and fences

  private final ClusterWorld world;
  private final RoleListeners listeners;
  private final Supplier<String> view;
  private final Supplier<LastEvents> lastEvents;

  public Waits(
      ClusterWorld world,
      RoleListeners listeners,
      Supplier<String> view,
      Supplier<LastEvents> lastEvents) {
    this.world = world;
    this.listeners = listeners;
    this.view = view;
    this.lastEvents = lastEvents;
  }

  public <T> T await(Future<T> future) {
    return traced(() -> {
      try {
        return world.await(future);
      } catch (SimulationFailure failure) {
        throw failure.getCause() == null ? failure.withDetails(view.get()) : failure;
      } catch (IllegalStateException failure) {
        boolean isInVain = !future.isComplete() && failure.getCause() instanceof TimeoutException;
        throw isInVain
            ? new IllegalStateException(failure.getMessage() + "\n" + view.get())
            : failure;
      }
    });
  }

  public String awaitLeader(Supplier<List<String>> leaders) {
    return awaitFirst("a node leads", leaders, election());
  }

  private Duration election() {
    return world instanceof SimulatedWorld ? ELECTION : REAL_ELECTION;
  }

  public String awaitSuccessor(String old, Supplier<List<String>> successors) {
    return awaitFirst("a node other than " + old + " leads", successors, FAILOVER);
  }

  /** A listener hears of a new term one sync later, and the caller may expect that it has heard. */
  private String awaitFirst(String what, Supplier<List<String>> names, Duration limit) {
    List<String> found = new ArrayList<>();
    if (!waitFor(() -> found.addAll(names.get()), limit, world::runPastListeners)) {
      throw inVain(what, limit);
    }
    String leader = found.get(0);
    if (world.mayWait() && !world.hasTimeEnded()) {
      waitFor(() -> !listeners.areBehind(leader), election(), world::runPastListeners);
      traced(() -> {
        listeners.awaitHeard(leader);
        return null;
      });
    }
    return leader;
  }

  public void runFor(Duration duration) {
    traced(() -> {
      world.runFor(duration);
      return null;
    });
  }

  public void runUntil(String what, BooleanSupplier condition, Duration limit) {
    if (!waitFor(condition, limit)) {
      throw inVain(what, limit);
    }
  }

  private RuntimeException inVain(String what, Duration limit) {
    return withLastEvents(new IllegalStateException(
        "Waited " + limit.toMillis() + " ms until " + what + ", but that did not happen [seed "
            + world.seed() + ", time " + now().toMillis() + " ms].\n" + view.get()));
  }

  public boolean waitFor(BooleanSupplier condition, Duration limit) {
    return waitFor(condition, limit, world::runFor);
  }

  private boolean waitFor(BooleanSupplier condition, Duration limit, Consumer<Duration> run) {
    Duration end = now().plus(limit);
    return traced(() -> {
      while (!condition.getAsBoolean()) {
        if (now().compareTo(end) >= 0) {
          return false;
        }
        run.accept(GLANCE);
      }
      world.throwFailure(); // a node's end may be what has made the condition hold
      return true;
    });
  }

  private <T> T traced(Supplier<T> running) {
    try {
      return running.get();
    } catch (RuntimeException failure) {
      throw withLastEvents(failure);
    }
  }

  private RuntimeException withLastEvents(RuntimeException failure) {
    failure.addSuppressed(lastEvents.get());
    return failure;
  }

  private Duration now() {
    return Duration.ofNanos(world.nowNanos());
  }
}
