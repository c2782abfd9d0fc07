package dev.understudy.quorum;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.chaos.ChaosRun;
import dev.understudy.chaos.ChaosRun.Result;
import dev.understudy.chaos.Schedule;
import dev.understudy.chaos.ScheduleFile;
import dev.understudy.chaos.Shrinking;
import dev.understudy.chaos.Subject;
import dev.understudy.chaos.Swarm;
import dev.understudy.cluster.trace.Recorder.Keep;
import dev.understudy.zoo.quorum.NewestByArrival;
import dev.understudy.zoo.quorum.chaos.QuorumSubject;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class QuorumBrokenTwinTest {
  private static final int MOST_SEEDS = 1000;
  private static final int MOST_TRIES = 400;
  private static final int MOST_STEPS = 12;

  private static Result failed(Subject twin) {
    for (long seed = 1; seed <= MOST_SEEDS; seed++) {
      Result result = ChaosRun.of(twin, Swarm.draw(twin, seed), Keep.NOTHING);
      if (result.violation().isPresent()) {
        return result;
      }
    }
    throw new AssertionError("the twin was not caught by " + MOST_SEEDS + " seeds");
  }

  @Test
  @Tag("thorough")
  @DisplayName("What catches a twin shrinks to a few steps that replay")
  void replaysShrunk() {
    Subject subject = QuorumSubject.majorities("twin", NewestByArrival::new);
    Shrinking.Shrunk shrunk = Shrinking.of(subject, failed(subject), MOST_TRIES);
    assertThat(shrunk.schedule().steps()).hasSizeLessThanOrEqualTo(MOST_STEPS);
    ScheduleFile file = new ScheduleFile();
    Schedule read = file.read(file.write(subject, shrunk.schedule()), name -> Optional.of(subject));
    assertThat(ChaosRun.of(subject, read).violation()).hasValue(shrunk.violation());
  }
}
