package dev.understudy.sockets.internal.search;

import dev.understudy.sim.SimulatedNode;
import dev.understudy.sim.World;
import dev.understudy.sockets.WorldChaos.Mishap;
import io.vertx.core.Deployable;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * What a search plays and checks.
 *
 * @param length the time in which the faults begin and end
 * @param inside gives access to a new world
 */
public record SearchPlan<S>(
    Function<World, S> setUp,
    List<Promise<S>> promises,
    Duration length,
    List<Target> targets,
    List<Mishap> mishaps,
    Function<World, SearchedWorld> inside) {
  /** A safety or liveness promise. */
  public record Promise<S>(String words, boolean isAlways, Predicate<? super S> holds) {}

  /**
   * A node that faults may hit. Without a verticle, its process restarts.
   *
   * @param needsTraffic true if its faults test nothing unless it sends or receives
   */
  public record Target(
      String node, Optional<Supplier<? extends Deployable>> verticle, boolean needsTraffic) {
    Future<?> restart(SimulatedNode host) {
      Optional<Deployable> fresh = verticle.map(Supplier::get);
      try {
        return fresh.isPresent() ? host.restarting(fresh.get()) : host.restarting();
      } catch (IllegalStateException refused) {
        throw new UnfitTarget("faults(...) does not fit the set-up. " + refused.getMessage());
      }
    }
  }

  /** A mistake of the search, and no broken promise. */
  static final class UnfitTarget extends IllegalArgumentException {
    private static final long serialVersionUID = 1;

    UnfitTarget(String message) {
      super(message);
    }
  }

  /** True if a fault can end a process. */
  boolean restarts() {
    return !List.of(Mishap.PAUSE, Mishap.PARTITION).containsAll(mishaps);
  }
}
