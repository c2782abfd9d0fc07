package dev.understudy.zoo.soak;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.chaos.ChaosRun;
import dev.understudy.chaos.Subject;
import dev.understudy.chaos.Swarm;
import dev.understudy.cluster.trace.Trace;
import dev.understudy.replication.Mode;
import dev.understudy.zoo.replica.chaos.ReplicaSubject;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class SoakFiguresTest {
  @Test
  @DisplayName("Of runs enough in which a hope never came true nothing good is concluded")
  void hopes() {
    Subject subject = new ReplicaSubject(Mode.QUORUM);
    SoakFigures figures = new SoakFigures(List.of(subject), 1);
    ChaosRun.Result nothing = new ChaosRun.Result(
        Swarm.draw(subject, 1),
        Optional.empty(),
        Optional.empty(),
        new TreeMap<>(),
        new TreeMap<>(),
        new Trace(1, List.of(), 0),
        Duration.ofSeconds(1));
    for (int run = 1; run <= 100; run++) {
      assertThat(figures.neverSeen()).isEmpty();
      figures.add(subject, nothing);
    }
    assertThat(figures.text(Duration.ofSeconds(1)))
        .contains("NEVER SEEN replication-quorum: a leader is promoted");
  }
}
