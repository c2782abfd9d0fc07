package dev.understudy.quorum;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.chaos.Batch;
import dev.understudy.chaos.Subject;
import dev.understudy.zoo.quorum.chaos.QuorumSubject;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class QuorumChaosTest {
  private static final int SEEDS = Integer.getInteger("understudy.chaos.seeds", 20);

  private static final List<Subject> SUBJECTS = QuorumSubject.all();
  private static final Map<Subject, Batch> BATCHES = new LinkedHashMap<>(); // no run is done twice

  static List<Subject> subjects() {
    return SUBJECTS;
  }

  private static Batch batch(Subject subject) {
    return BATCHES.computeIfAbsent(subject, one -> Batch.of(one, 1, SEEDS));
  }

  @ParameterizedTest
  @Tag("thorough")
  @MethodSource("subjects")
  @DisplayName("Through all faults no promise is broken, and afterwards everybody is answered")
  void promisesHold(Subject subject) {
    assertThat(batch(subject).problems()).isEmpty();
  }

  @Tag("thorough")
  @Test
  @DisplayName("M3 Every kind of fault that the promises cover really began in these runs")
  void everyKindBegan() {
    Subject subject = SUBJECTS.get(2); // of four nodes: fewer make no ring of majorities
    assertThat(batch(subject).faults().keySet())
        .containsExactlyInAnyOrderElementsOf(
            subject.budget().kinds().stream().map(Class::getSimpleName).toList());
  }
}
