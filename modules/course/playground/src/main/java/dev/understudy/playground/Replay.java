package dev.understudy.playground;

import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.ClusterProbe;
import dev.understudy.zoo.games.Game;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A story that runs its cluster itself: a test of an exercise, or a schedule file. It cannot wait for
 * the page, so it is told again for each scene. The player's moves are added to its own.
 */
record Replay(String name, Game.Label label, long seed, Consumer<Cluster> story) {
  /** Ends a story early. It is an error, so that the story does not catch it. */
  private static final class Cut extends Error {
    private static final long serialVersionUID = 1;
  }

  /** The scene at the link's moment, or the last one if the story ends before. */
  Scene scene(Link link) {
    Cluster cluster = Cluster.simulated(seed);
    ClusterProbe probe = new ClusterProbe(cluster);
    Player player = new Player(cluster, new JavaCell());
    Camera camera = new Camera(cluster, Optional.empty());
    link.moves().forEach(move -> probe.at(move.at(), () -> player.make(move)));
    probe.at(link.at(), () -> {
      throw new Cut();
    });
    try {
      story.accept(cluster);
    } catch (Cut reached) {
      return lastScene(camera, player, null, false);
    } catch (RuntimeException | AssertionError | StackOverflowError thrown) {
      return lastScene(camera, player, Verdict.of(thrown, cluster.now()), true);
    }
    return lastScene(camera, player, null, true);
  }

  private static Scene lastScene(Camera camera, Player player, Verdict verdict, boolean isOver) {
    return camera.scene(player.diary(), verdict, List.of(), "", isOver, spans -> "", List.of());
  }
}
