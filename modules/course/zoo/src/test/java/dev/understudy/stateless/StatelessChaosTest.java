package dev.understudy.stateless;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.chaos.Batch;
import dev.understudy.chaos.ChaosRun;
import dev.understudy.chaos.Swarm;
import dev.understudy.cluster.trace.Trace;
import dev.understudy.cluster.trace.TraceEvent.Noted;
import dev.understudy.zoo.stateless.chaos.StatelessSubject;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class StatelessChaosTest {
  private static final int SEEDS = Integer.getInteger("understudy.chaos.seeds", 20);

  @Test
  @DisplayName(
      "X1 X2 X3 Through all faults every command is applied once, and afterwards all works")
  void promisesHold() {
    Batch batch = Batch.of(new StatelessSubject(), 1, SEEDS);
    assertThat(batch.problems()).isEmpty();
    assertThat(batch.faults().keySet())
        .as("M3 every kind of fault that is covered really began")
        .containsExactlyInAnyOrderElementsOf(
            batch.subject().budget().kinds().stream().map(Class::getSimpleName).toList());
  }

  @Test
  @DisplayName("What the table of sessions and the load balancer are there for happened")
  void whatTheyAreThereForHappened() {
    StatelessSubject subject = new StatelessSubject();
    List<Trace> traces = LongStream.rangeClosed(1, 40)
        .mapToObj(seed -> ChaosRun.of(subject, Swarm.draw(subject, seed)).trace())
        .toList();
    assertThat(traces.stream().filter(trace -> isRemarked(trace, "knows ")))
        .as("the database recognises a command that it has applied")
        .hasSizeGreaterThan(20);
    assertThat(traces.stream().filter(trace -> isRemarked(trace, "ignores ")))
        .as("the database ignores a command whose client has gone on")
        .isNotEmpty();
    assertThat(traces.stream().filter(trace -> Served.of(trace).retried() > 0))
        .as("a request is sent to another API node")
        .hasSizeGreaterThan(20);
  }

  private static boolean isRemarked(Trace trace, String begin) {
    return trace.events().stream()
        .anyMatch(event -> event instanceof Noted noted && noted.remark().startsWith(begin));
  }
}
