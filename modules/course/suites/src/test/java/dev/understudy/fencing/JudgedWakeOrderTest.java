package dev.understudy.fencing;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.chaos.Sometimes;
import dev.understudy.chaos.Subject;
import dev.understudy.cluster.Cluster;
import dev.understudy.coach.Trial;
import dev.understudy.zoo.Lessons;
import dev.understudy.zoo.fencing.chaos.LeaseAct;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class JudgedWakeOrderTest {
  @Test
  @DisplayName("A judged node that wakes handles its messages first, so a solution keeps its mark")
  void messagesFirst() {
    Trial.withSeeds(4, JudgedWakeOrderTest::pauseAndReplace);
    try (Cluster unjudged = Cluster.simulated(1)) {
      assertThatThrownBy(() -> pauseAndReplace(unjudged)).hasMessageStartingWith("L2 ");
    }
  }

  /** This twin fails only if its overdue timer runs first. */
  private static void pauseAndReplace(Cluster cluster) {
    Subject.Play play =
        Lessons.twin("fencing-2").broken().start(cluster, List.of("athens"), new Sometimes());
    cluster.runFor(Duration.ofMillis(500));
    cluster.pause("alice", Duration.ofSeconds(1));
    cluster.runFor(Duration.ofMillis(200));
    play.act(new LeaseAct.Replace());
    cluster.runFor(Duration.ofSeconds(1));
    play.check();
  }
}
