package dev.understudy.checker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.understudy.checker.file.JsonLines;
import dev.understudy.cluster.Outcome;
import dev.understudy.cluster.trace.Recorder;
import dev.understudy.cluster.trace.Recorder.Keep;
import dev.understudy.cluster.trace.Trace;
import dev.understudy.cluster.trace.TraceEvent;
import dev.understudy.cluster.trace.TraceJson;
import dev.understudy.storage.Command;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class DroppedCallsTest {
  private static final Command PUT = new Command.Put("toy", "bear");
  private static final Command GET = new Command.Get("toy");
  private static final Map<String, List<String>> ORDER = Map.of("toy", List.of("bear"));

  private final Recorder recorder = new Recorder(1);
  private long now;

  private long begin(Command command) {
    now++;
    recorder.add(new TraceEvent.ClientCalled(now, "alice", now, command));
    return now;
  }

  private void end(long call, String result) {
    recorder.add(new TraceEvent.ClientReturned(++now, "alice", call, true, Outcome.ok(result)));
  }

  private void call(Command command, String result) {
    end(begin(command), result);
  }

  private void callUnseen(Command command) {
    recorder.keep(Keep.NOTHING);
    call(command, null);
    recorder.keep(Keep.EVENTS);
  }

  private History<Command, String> history() {
    return History.of(recorder.trace());
  }

  private Verdict verdict() {
    return Linearizability.check(history());
  }

  private static void assertRefused(ThrowingCallable check) {
    assertThatIllegalArgumentException().isThrownBy(check).withMessageContaining("unknown");
  }

  @ParameterizedTest
  @EnumSource(names = {"HASH", "NOTHING"})
  @DisplayName("No check passes once a call was dropped, but an earlier part keeps its verdict")
  void droppedEnd(Keep keep) {
    call(PUT, null);
    recorder.keep(keep);
    assertThat(verdict()).isInstanceOf(Verdict.Linearizable.class);
    call(GET, null);
    assertThat(verdict()).isInstanceOf(Verdict.Unknown.class);
    assertRefused(() -> Sessions.violations(history(), ORDER));
    assertRefused(() -> NoLostWrite.violations(history(), Map.of("toy", "bear")));
    assertRefused(() -> Drill.measure(recorder.trace(), "auditor"));
    assertRefused(() -> JsonLines.text(history()));
    Trace earlier = recorder.trace().between(Duration.ZERO, Duration.ofNanos(3));
    assertThat(earlier.hasShortenedHistory()).isFalse();
  }

  @ParameterizedTest
  @EnumSource(names = {"HASH", "NOTHING"})
  @DisplayName("A trace that has kept no call says so, also after it was in a file")
  void fromTheStart(Keep keep) {
    recorder.keep(keep);
    call(PUT, null);
    Trace read = TraceJson.read(TraceJson.write(recorder.trace()).lines().iterator());
    assertThat(read.hasShortenedHistory()).isTrue();
    assertThat(Linearizability.check(History.of(read))).isInstanceOf(Verdict.Unknown.class);
  }

  @Test
  @DisplayName("A dropped answer may be the violation")
  void droppedAnswer() {
    long read = begin(GET);
    recorder.keep(Keep.HASH);
    end(read, "fox");
    assertThat(verdict()).isInstanceOf(Verdict.Unknown.class);
  }

  @ParameterizedTest
  @EnumSource(Keep.class)
  @DisplayName("A violation that was complete before the first dropped call stays one")
  void earlierViolation(Keep afterwards) {
    call(PUT, null);
    call(GET, null);
    Verdict.NotLinearizable failure = (Verdict.NotLinearizable) verdict();
    callUnseen(PUT);
    recorder.keep(afterwards);
    call(GET, "bear");
    assertThat(verdict()).isEqualTo(failure);
    assertThat(Sessions.violations(history(), ORDER)).hasSize(1);
    assertThat(Linearizability.offendingPart(history(), new KeyValueModel(), failure, 1000))
        .isNotNull();
  }

  @Test
  @DisplayName("A warm-up changes no verdict and leaves no mark")
  void warmUp() {
    callUnseen(new Command.Delete("toy"));
    callUnseen(GET);
    call(PUT, null);
    assertThat(verdict()).isInstanceOf(Verdict.Linearizable.class);
    call(GET, null);
    assertThat(verdict()).isInstanceOf(Verdict.NotLinearizable.class);
    assertThat(recorder.trace().events()).hasSize(4);
  }
}
