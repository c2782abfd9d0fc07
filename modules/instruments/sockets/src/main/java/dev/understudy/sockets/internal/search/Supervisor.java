package dev.understudy.sockets.internal.search;

import dev.understudy.sim.SimulatedNode;
import dev.understudy.sim.World;
import dev.understudy.sockets.internal.search.SearchPlan.Target;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/** Starts the processes of a search again: after a fault, an exit or a failed start. */
final class Supervisor {
  private static final long FIRST_BACKOFF_MILLIS = 100;
  private static final int MAX_DOUBLINGS = 4;

  /** Why each node that should run has not started yet. */
  final Map<String, String> down = new TreeMap<>();

  private final World world;
  private final List<Target> targets;
  private final BiConsumer<Long, Runnable> later; // takes milliseconds
  private final Map<String, Integer> exits = new TreeMap<>(); // how many each node has had

  Supervisor(World world, List<Target> targets, BiConsumer<Long, Runnable> later) {
    this.world = world;
    this.targets = targets;
    this.later = later;
  }

  /** Restarts a node after a wait that doubles with each of its exits. */
  void onExit(String node, String how) {
    down.put(node, how);
    int doublings = Math.min(exits.merge(node, 1, Integer::sum) - 1, MAX_DOUBLINGS);
    later.accept(FIRST_BACKOFF_MILLIS << doublings, () -> restart(node));
  }

  void restart(String name) {
    SimulatedNode node = world.node(name);
    Target target = targets.stream()
        .filter(each -> each.node().equals(name))
        .findFirst()
        .orElse(new Target(name, Optional.empty(), false));
    if (!node.isCrashed()) {
      down.remove(name); // the test or the end of a fault has started it already
      return;
    }
    down.putIfAbsent(name, "is still starting");
    target.restart(node).onSuccess(started -> down.remove(name)).onFailure(cause -> {
      if (!node.isCrashed()) { // a process has exited by itself, but a verticle has not
        node.kill();
        onExit(name, "fails to start: " + cause);
      }
    });
  }
}
