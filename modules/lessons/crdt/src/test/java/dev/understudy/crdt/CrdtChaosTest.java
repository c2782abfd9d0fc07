package dev.understudy.crdt;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.chaos.Batch;
import dev.understudy.chaos.Subject;
import dev.understudy.crdt.chaos.CrdtSubject;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class CrdtChaosTest {
  private static final int SEEDS = Integer.getInteger("understudy.chaos.seeds", 20);

  static List<Subject> subjects() {
    return CrdtSubject.all();
  }

  @ParameterizedTest
  @MethodSource("subjects")
  @DisplayName("After all faults the replicas agree, and no acknowledged change is lost")
  void converges(Subject subject) {
    assertThat(Batch.of(subject, 1, SEEDS).problems()).isEmpty();
  }
}
