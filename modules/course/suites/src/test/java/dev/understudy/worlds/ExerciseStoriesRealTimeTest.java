package dev.understudy.worlds;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.cluster.Cluster;
import dev.understudy.coach.Catalogue;
import dev.understudy.coach.Exercise;
import dev.understudy.coach.Stories;
import dev.understudy.coach.Stories.Told;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import testlog.OurFiles;

/**
 * Plays the stories of the exercises with our solutions on local event loops: the last story of the
 * first two tests of each exercise, or of every test in the exhaustive tests.
 *
 * <p>Only the nodes are judged, by {@link Plays}. A story's own checks count on exact times, and on
 * reading several nodes at one instant, so a check that fails only ends the story. So does a fault
 * that needs a simulated disk or clock. {@link #REPORT} gives the reason for each story that ended
 * early or was left out.
 */
@Tag("real-time")
@Tag("thorough")
class ExerciseStoriesRealTimeTest {
  private static final Path EXERCISES =
      Path.of("../../../exercises").toAbsolutePath().normalize();
  private static final Path REPORT = Path.of("target", "stories-left-out.txt");
  private static final int MAX_TESTS = Plays.IS_EXHAUSTIVE ? Integer.MAX_VALUE : 2;
  private static final Duration MAX_LENGTH = Duration.ofSeconds(Plays.IS_EXHAUSTIVE ? 200 : 12);

  private static final Map<String, String> LEFT_OUT = Map.of(
      "02", "it has a simulated disk and no cluster",
      "03", "it has a simulated disk and no cluster",
      "04", "it has a simulated disk and no cluster",
      "21", "it scores a season of simulated clusters",
      "p1", "it is judged by searches in virtual time",
      "p2", "it is judged by searches in virtual time",
      "p3", "it is judged by searches in virtual time");

  private final Plays plays = new Plays();
  private final List<Stories> compiled = new ArrayList<>();
  private final Set<String> reasons = new ConcurrentSkipListSet<>();

  @TempDir
  private Path folder;

  @TestFactory
  @DisplayName("In the stories of the exercises no node throws, breaks an invariant or stays down")
  List<DynamicTest> stories() throws IOException {
    for (Exercise exercise : new Catalogue(EXERCISES).all()) {
      if (!OurFiles.has(exercise.folder())) {
        continue;
      }
      if (LEFT_OUT.containsKey(exercise.number())) {
        reasons.add(exercise.label() + " | " + LEFT_OUT.get(exercise.number()));
        continue;
      }
      Stories stories = new Stories(solved(exercise), List.of(), UnaryOperator.identity());
      compiled.add(stories);
      for (int test = 0; test < Math.min(stories.size(), MAX_TESTS); test++) {
        Stories.Result result = stories.run(test);
        String name = exercise.label() + " " + result.moral();
        assertThat(result.failure()).as(name).isEmpty();
        result
            .last()
            .ifPresentOrElse(
                told -> play(name, told), () -> reasons.add(name + " | it has no cluster"));
      }
    }
    return plays.tests();
  }

  @AfterEach
  void report() throws IOException {
    plays.close();
    compiled.forEach(Stories::close);
    write(REPORT, String.join("\n", reasons) + "\n");
  }

  private void play(String name, Told told) {
    Duration length = lengthOf(told);
    if (length.compareTo(MAX_LENGTH) > 0) {
      reasons.add(name + " | it takes " + length.toSeconds() + " s");
      return;
    }
    plays.begin(name, cluster -> {
      try {
        told.story().tell(cluster);
      } catch (RuntimeException | AssertionError early) {
        reasons.add(name + " | it ended early: " + early);
      }
    });
  }

  private static Duration lengthOf(Told told) {
    try (Cluster cluster = Cluster.simulated(told.seed())) {
      told.story().tell(cluster);
      return cluster.now();
    }
  }

  /** A copy of the exercise in which the learner's file is our solution. */
  private Exercise solved(Exercise exercise) throws IOException {
    Exercise copy = new Exercise(
        folder.resolve(exercise.id()),
        exercise.title(),
        exercise.minutes(),
        exercise.className(),
        exercise.groups(),
        exercise.lessonClasses(),
        exercise.onOurSolution().foundation());
    Path trial = Path.of("suite", exercise.className() + "Trial.java");
    write(copy.folder().resolve(trial), Files.readString(exercise.folder().resolve(trial)));
    write(copy.learnersFile(), exercise.solution().text());
    return copy;
  }

  private static void write(Path file, String text) throws IOException {
    Files.createDirectories(file.getParent());
    Files.writeString(file, text);
  }
}
