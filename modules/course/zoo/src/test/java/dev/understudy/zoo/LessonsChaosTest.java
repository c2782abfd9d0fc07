package dev.understudy.zoo;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.chaos.Batch;
import dev.understudy.chaos.Subject;
import dev.understudy.zoo.raft.chaos.RaftProtocol;
import dev.understudy.zoo.replication.chaos.LogReplicaProtocol;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Plays the subjects of the catalogue, except those whose own test asks for more. */
@Execution(ExecutionMode.CONCURRENT)
class LessonsChaosTest {
  /** All lessons, or the one that {@code -Dlesson} names. */
  static Stream<Lesson> chosenLessons() {
    String name = System.getProperty("lesson");
    String entry =
        "reads".equals(name) || "replica".equals(name) ? "replication" : name; // they share it
    return Lessons.all().stream()
        .filter(lesson -> entry == null || lesson.name().equals(entry));
  }

  static Stream<Arguments> subjects() {
    return chosenLessons().flatMap(lesson -> switch (lesson.name()) {
      case "storage", "stateless", "backup", "quorum" -> Stream.empty();
      case "replication" -> withSeeds(40, LogReplicaProtocol.all());
      case "raft" -> withSeeds(40, List.of(RaftProtocol.subject()));
      default -> withSeeds(20, lesson.subjects());
    });
  }

  private static Stream<Arguments> withSeeds(int usual, List<Subject> subjects) {
    int seeds = Integer.getInteger("understudy.chaos.seeds", usual);
    return subjects.stream().map(subject -> Arguments.argumentSet(subject.name(), subject, seeds));
  }

  @Tag("thorough")
  @ParameterizedTest(allowZeroInvocations = true)
  @MethodSource("subjects")
  @DisplayName("Whatever breaks, a subject keeps its promises, and afterwards it works again")
  void keepsItsPromises(Subject subject, int seeds) throws IOException {
    assertThat(Batch.of(subject, 1, seeds).problems()).isEmpty();
  }
}
