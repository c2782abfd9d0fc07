package dev.understudy.playground;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.understudy.coach.Catalogue;
import dev.understudy.coach.Exercise;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.stream.Stream;

/** A copy of E23 in which a test edits our solution, as a student does for a challenge. */
record Student(Exercise exercise) {
  static final Catalogue OURS = new Catalogue(Table.ROOT.resolve("exercises"));
  static final String FENCES = "FenceKind.EPOCH, FenceKind.LEASE";
  static final String RULE = "return stored.get(majority - 1);";

  static Student in(Path folder) throws IOException {
    for (String number : List.of("16", "20", "23")) {
      Exercise ours = OURS.find(number).orElseThrow();
      assumeTrue(ours.hasSolution(), "a student edition has none");
      try (Stream<Path> files = Files.walk(ours.folder())) {
        for (Path file : files.toList()) {
          Files.copy(file, folder.resolve(ours.folder().getParent().relativize(file)));
        }
      }
    }
    // Each save runs the tests, so one short test replaces the suite.
    Exercise exercise = new Catalogue(folder).find("23").orElseThrow();
    Files.writeString(exercise.folder().resolve("suite/YourOwnClusterTrial.java"), """
        class YourOwnClusterTrial {
          @org.junit.jupiter.api.Test
          void rule() {
            dev.understudy.coach.Trial.withSeeds(1, cluster -> {
              assert new YourOwnCluster().committed(1, new java.util.TreeMap<>(java.util.Map.of("a", 0L))) == 0;
            });
          }
        }
        """);
    return new Student(exercise);
  }

  /** Saves our solution, in which each text at an even place is replaced by the next. */
  void saves(String... edits) throws IOException {
    String text = exercise.solution().text();
    for (int i = 0; i < edits.length; i += 2) {
      assertThat(text).contains(edits[i]);
      text = text.replace(edits[i], edits[i + 1]);
    }
    // In one step, because the playground would take a half-written file for a save of its own.
    Path whole = Files.writeString(exercise.folder().resolve("next-save"), text);
    Files.move(whole, exercise.learnersFile(), StandardCopyOption.ATOMIC_MOVE);
  }
}
