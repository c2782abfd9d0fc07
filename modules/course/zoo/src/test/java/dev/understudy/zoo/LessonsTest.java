package dev.understudy.zoo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.chaos.Subject;
import dev.understudy.cluster.Scenario;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class LessonsTest {
  @Test
  @DisplayName("A name on the command line means one thing")
  void namesAreUnique() {
    assertThat(Lessons.all()).extracting(Lesson::name).doesNotHaveDuplicates();
    assertThat(Lessons.scenarios()).extracting(Scenario::name).doesNotHaveDuplicates();
    assertThat(Lessons.subjects()).extracting(Subject::name).doesNotHaveDuplicates();
    assertThat(Lessons.searches()).extracting(search -> search.name()).doesNotHaveDuplicates();
  }

  @Test
  @DisplayName("Parts are found by name, and the error for a wrong name lists the right ones")
  void findsByName() {
    assertThat(Lessons.scenario("zombie-leader").name()).isEqualTo("zombie-leader");
    assertThat(Lessons.subject(Lessons.twin("Z10").broken().name())).isPresent();
    assertThatThrownBy(() -> Lessons.named("paxos"))
        .hasMessageContainingAll("no lesson 'paxos'", "raft");
  }
}
