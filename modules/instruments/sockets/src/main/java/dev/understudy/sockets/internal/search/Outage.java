package dev.understudy.sockets.internal.search;

import dev.understudy.sim.Disturbance;
import dev.understudy.sim.SimulatedNode;
import dev.understudy.sim.World;
import dev.understudy.sockets.WorldChaos.Mishap;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.List;

/**
 * One fault of a search.
 *
 * @param target its place among the targets
 * @param kind the hash of the kind of {@code NodeStep} that it follows, or {@link #CLOCK}
 * @param count which step of that kind it follows, or which millisecond after the set-up
 */
record Outage(Mishap mishap, int target, int kind, long count, long lastingMillis) {
  static final int CLOCK = 0;

  static final Duration GRACE = Duration.ofSeconds(30); // as in Kubernetes

  /** The reverse of {@link #code}. */
  static Outage parse(String code) {
    String[] parts = code.split("\\.", 5);
    return new Outage(
        Mishap.valueOf(parts[0]),
        Integer.parseInt(parts[1]),
        Integer.parseUnsignedInt(parts[2], Character.MAX_RADIX),
        Long.parseLong(parts[3]),
        Long.parseLong(parts[4]));
  }

  /** A text that needs no quotes in a shell. */
  String code() {
    String step = Integer.toUnsignedString(kind, Character.MAX_RADIX);
    return mishap + "." + target + "." + step + "." + count + "." + lastingMillis;
  }

  List<Outage> shorter() {
    return lastingMillis < 2
        ? List.of()
        : List.of(new Outage(mishap, target, kind, count, lastingMillis / 2));
  }

  /** Begins it. Its length counts from the completion of the future. */
  Future<?> begin(World world, SimulatedNode node) {
    switch (mishap) {
      case KILL -> node.kill();
      case CRASH -> node.crash();
      case PAUSE -> node.pause();
      case PARTITION -> world.network().begin(obstacle(node));
      case TERMINATE -> {
        return node.terminate(GRACE);
      }
    }
    return Future.succeededFuture();
  }

  /** Ends it. Returns true if the node must start again. */
  boolean end(World world, SimulatedNode node) {
    if (mishap == Mishap.PAUSE) {
      node.resume();
    } else if (mishap == Mishap.PARTITION) {
      world.network().end(obstacle(node));
    }
    return mishap != Mishap.PAUSE && mishap != Mishap.PARTITION;
  }

  private static Disturbance obstacle(SimulatedNode node) {
    return new Disturbance.Obstacle(Disturbance.Traffic.of(node.name()), "partition");
  }

  /** What happens to its node. */
  String words(long millis) {
    return switch (mishap) {
          case KILL -> "is killed, and restarts after ";
          case CRASH -> "loses power, and restarts after ";
          case PAUSE -> "pauses for ";
          case PARTITION -> "is cut off for ";
          case TERMINATE -> "gets SIGTERM, exits, and restarts after ";
        }
        + millis + " ms";
  }
}
