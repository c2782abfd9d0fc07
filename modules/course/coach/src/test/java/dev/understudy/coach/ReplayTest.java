package dev.understudy.coach;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.chaos.Storyline;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Handlers;
import dev.understudy.cluster.InvariantBroken;
import dev.understudy.cluster.Node;
import dev.understudy.coach.SuiteVerdict.Failure;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class ReplayTest {
  /** Many moves, so that the shrinker has long series of tries that pass. */
  private record Numbers(BiConsumer<Cluster, List<Integer>> player) implements Storyline<Integer> {
    @Override
    public List<Integer> draw(RandomGenerator random, int number) {
      return random.ints(20L * number, 0, 100).boxed().toList();
    }

    @Override
    public void play(Cluster cluster, List<Integer> moves, Consumer<String> say) {
      say.accept("the moves are " + moves);
      player.accept(cluster, moves);
    }

    @Override
    public int maxShrinkRuns() {
      return 600;
    }
  }

  @Test
  @DisplayName("A replay plays the shrunk run once; after a repair it plays the same moves")
  void storyline() {
    List<String> played = new ArrayList<>();
    BiConsumer<Cluster, List<Integer>> right =
        (cluster, moves) -> played.add(cluster.trace().seed() + " " + moves);
    BiConsumer<Cluster, List<Integer>> wrong = right.andThen((cluster, moves) ->
        InvariantBroken.unless(moves.stream().filter(it -> it > 80).count() < 9, "few", "many"));
    Failure first = Replays.search(() -> Trial.along(new Numbers(wrong), 10));
    String reported = played.get(played.size() - 1);
    assertThat(played).hasSizeGreaterThan(50);
    played.clear();

    assertThat(Replays.replay(first, () -> Trial.along(new Numbers(wrong), 10)).map(Failure::text))
        .contains(first.text());
    assertThat(Replays.replay(first, () -> Trial.along(new Numbers(right), 10))).isEmpty();
    assertThat(played).containsExactly(reported, reported);
  }

  @Test
  @DisplayName(
      "A replay skips the earlier stories, seeds and places of its test, and all later ones")
  void stories() {
    List<String> played = new ArrayList<>();
    boolean[] isRepaired = {false};
    Runnable test = () -> {
      Trial.withSeeds(2, cluster -> played.add("before"));
      Trial.onDisksEverywhere(3, (disk, place) -> {
        played.add(disk.trace().seed() + "/" + place);
        InvariantBroken.unless(isRepaired[0] || !played.contains("2/3"), "X1 never", "here");
        return place < 5;
      });
      Trial.withSeeds(2, cluster -> played.add("after"));
    };
    Failure first = Replays.search(test);
    played.clear();

    assertThat(Replays.replay(first, test).map(Failure::run)).contains(first.run());
    isRepaired[0] = true;
    assertThat(Replays.replay(first, test)).isEmpty();
    assertThat(played).containsExactly("2/3", "2/3");
  }

  @Test
  @DisplayName("The name of a run is read from a whole line, and refused if a letter is missing")
  void names() {
    RunName name = new RunName("5c1e", 2, -7, 17, "", new Origin("1.6.0", "7f3a"))
        .step(0)
        .step(25)
        .step(60);
    String word = name.toString();

    assertThat(RunName.parse("  replay   ./lab exercises run 05 --replay " + word + "\r\n"))
        .isEqualTo(name);
    for (int i = 0; i < word.length(); i++) {
      String shorter = word.substring(0, i) + word.substring(i + 1);
      assertThatThrownBy(() -> RunName.parse(shorter)).hasMessageContaining("copy the whole line");
    }
    assertThatThrownBy(() -> RunName.parse("5c1e")).hasMessageContaining(".acab.v1.3.0-7f3a.");
  }

  @Test
  @DisplayName("The name of a run with a secret seed is not given away")
  void secret() {
    RunName run = new RunName("5c1e", 1, 77, 0, "", Origin.WITHOUT_SOURCE);
    Failure stuck = Failure.plain("it loops", "", Optional.of(run));

    assertThat(stuck.hiding(List.of(76L)).run()).contains(".77.");
    assertThat(stuck.hiding(List.of(77L)).run()).isEmpty();
  }

  private static final class Hoarder extends Node {
    record All(String data) {}

    private static final All ALL = new All("x".repeat(1 << 20));

    @Override
    protected Handlers handlers() {
      return Handlers.of();
    }

    @Override
    protected void onStart() {
      save(ALL);
      setTimer("again", Duration.ofMillis(10), this::onStart);
    }
  }

  @Test
  @Tag("thorough")
  @DisplayName("Disks that outgrow the judge fail by their count, which is not shrunk")
  void diskLimit() {
    int[] runs = {0};
    Storyline<Integer> hoarding = new Numbers((cluster, moves) -> {
      if (!moves.isEmpty()) {
        runs[0]++;
        cluster.start(Hoarder::new, "athens", "byzantium").runFor(Duration.ofSeconds(2));
      }
    });

    assertThat(Replays.search(() -> Trial.along(hoarding, 2)).text())
        .contains("at most 256 MiB", "they hold 2", "cheaper to append");
    assertThat(runs[0]).as("one to find it, one to explain it").isEqualTo(2);
  }
}
