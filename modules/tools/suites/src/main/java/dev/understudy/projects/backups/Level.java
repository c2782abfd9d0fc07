package dev.understudy.projects.backups;

import dev.understudy.chaos.Storyline;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Node;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * The runs of one level.
 *
 * @param scenes how many scenes a run has
 * @param gapMinutes the mean time of ordinary traffic before each
 */
record Level(int number, int scenes, int gapMinutes, Supplier<Node> store)
    implements Storyline<Level.Move> {
  /**
   * Ordinary traffic, and then a scene.
   *
   * @param seed decides the details of both, so that they stay when other moves are removed
   */
  record Move(int minutes, Scene scene, long seed) {}

  static final int MONTH = 9;

  /** Before the first scene. A store is full after a day, and has pruned all of that after two. */
  private static final List<Integer> WARM_UP_HOURS = List.of(50, 27, 0);

  /** The virtual days that shrinking a failure may take. */
  private static final int SHRINK_DAYS = 200;

  @Override
  public List<Move> draw(RandomGenerator random, int run) {
    List<Scene> fresh = scenesOf(number, number);
    List<Scene> known = scenesOf(Math.min(2, number), number);
    List<Move> moves = new ArrayList<>();
    int warmUp = number == 1 ? 0 : WARM_UP_HOURS.get(run % WARM_UP_HOURS.size());
    moves.add(new Move(60 * (number < 4 ? warmUp / 2 : warmUp), Scene.NOTHING, random.nextLong()));
    for (int i = 0; i < scenes; i++) {
      Scene scene = (fresh.isEmpty() || i % 4 == 3)
          ? known.get(random.nextInt(known.size()))
          : fresh.get((run + i - i / 4) % fresh.size());
      int minutes = gapMinutes / 2 + random.nextInt(gapMinutes);
      moves.add(new Move(minutes, scene, random.nextLong()));
    }
    if (number > 1) {
      Scene last = number == Scene.ROT.level ? Scene.ROT_AND_EARLY_LOSS : Scene.LOSS_WHEN_SAFE;
      moves.add(new Move(number == MONTH ? 3 * 24 * 60 : gapMinutes, last, random.nextLong()));
    }
    return moves;
  }

  private static List<Scene> scenesOf(int firstLevel, int lastLevel) {
    return Arrays.stream(Scene.values())
        .filter(scene -> scene.level >= firstLevel && scene.level <= lastLevel)
        .filter(scene -> scene != Scene.NOTHING && scene != Scene.ROT_AND_EARLY_LOSS)
        .toList();
  }

  @Override
  public void play(Cluster cluster, List<Move> moves, Consumer<String> say) {
    new Stage(cluster, store, number, say).play(moves);
  }

  @Override
  public List<Move> simpler(Move move) {
    List<Move> simpler = new ArrayList<>();
    if (move.scene() != Scene.NOTHING) {
      simpler.add(new Move(move.minutes(), Scene.NOTHING, move.seed()));
    }
    return simpler;
  }

  @Override
  public int maxShrinkRuns() {
    int days = (number < 4 ? 1 : 3) + scenes * gapMinutes / (24 * 60);
    return Math.min(90, SHRINK_DAYS / days);
  }
}
