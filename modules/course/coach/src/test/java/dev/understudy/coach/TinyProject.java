package dev.understudy.coach;

import java.nio.file.Path;

/** A project with two levels and a finale, whose class doubles a number. */
final class TinyProject {
  private static final String TRIAL = """
      import dev.understudy.chaos.Storyline;
      import dev.understudy.cluster.*;
      import dev.understudy.coach.*;
      import java.util.List;
      import java.util.function.Consumer;
      import java.util.random.RandomGenerator;
      import org.junit.jupiter.api.*;

      @TestMethodOrder(MethodOrderer.OrderAnnotation.class)
      class TinyTrial {
        record Numbers(int bound) implements Storyline<Integer> {
          public List<Integer> draw(RandomGenerator random, int number) {
            return random.ints(8, 0, bound).boxed().toList();
          }

          public void play(Cluster cluster, List<Integer> moves, Consumer<String> say) {
            moves.forEach(move -> say.accept("it is asked for " + move));
            for (int move : moves) {
              InvariantBroken.unless(new Tiny().twice(move) == 2 * move, "it doubles", "it does not");
            }
          }
        }

        @Test @Order(1) @Tag("level1") @DisplayName("Level 1: small")
        void small() { Trial.along(new Numbers(10), 5); }

        @Test @Order(2) @Tag("level2") @DisplayName("Level 2: large")
        void large() { Trial.along(new Numbers(1000), 5); }

        @Test @Order(3) @Tag(Exercise.FINALE)
        void scorecard(TestReporter reporter) { reporter.publishEntry("par is " + new Tiny().twice(2)); }
      }
      """;

  private static final String FACTS = """
      {"title": "tiny", "minutes": 5, "className": "Tiny", "groups": [
        {"name": "level1", "title": "small", "points": 30},
        {"name": "level2", "title": "large", "points": 70}]}
      """;

  private TinyProject() {}

  /** Writes the project to {@code p1-tiny} in this folder. */
  static Exercise in(Path folder) {
    Path place = folder.resolve("p1-tiny");
    TinyExercise.write(place.resolve("exercise.json"), FACTS);
    TinyExercise.write(place.resolve("suite/TinyTrial.java"), TRIAL);
    TinyExercise.write(place.resolve("stub/Tiny.java"), TinyExercise.with("return 0;"));
    TinyExercise.write(
        place.resolve("solution/Tiny.java"), TinyExercise.with("return number + number;"));
    TinyExercise.write(
        place.resolve("solution/other/Tiny.java"), TinyExercise.with("return 2 * number;"));
    for (int i = 1; i <= 3; i++) {
      TinyExercise.write(place.resolve("hints/" + i + ".md"), "hint " + i + "\n");
    }
    TinyExercise.mutant(place, "1", "it doubles", "Math.min(100, 2 * number)");
    TinyExercise.mutant(place, "2", "it doubles", "number == 777 ? 0 : 2 * number");
    TinyExercise.write(place.resolve("mutants/3.txt"), """
        title: It shifts
        why: That doubles.
        expected: it is right too
        find:
            return 2 * number;
        replace:
            return number << 1;
        """);
    return new Catalogue(folder).find("P1").orElseThrow();
  }
}
