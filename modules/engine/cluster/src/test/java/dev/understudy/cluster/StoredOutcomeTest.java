package dev.understudy.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.cluster.Outcome.Cause;
import dev.understudy.cluster.internal.CodecAccess;
import dev.understudy.cluster.internal.codec.RecordSerializer;
import dev.understudy.forms.internal.FormCodec;
import io.vertx.core.buffer.Buffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class StoredOutcomeTest {
  record Kept(List<Outcome<String>> outcomes) {}

  record Attempt(Outcome<String> any, Outcome.Unknown<String> exact) {}

  static final class Courier extends Node {
    private final List<Attempt> attempts = new ArrayList<>();

    @Override
    protected Handlers handlers() {
      return Handlers.of().on(Attempt.class, (_, attempt) -> {
        save(attempt);
        append(attempt);
        compactLog(1, List.of(attempt));
        append(attempt);
      });
    }

    @Override
    protected void onStart() {
      load(Attempt.class).ifPresent(attempts::add);
      attempts.addAll(loadSnapshot(Attempt.class));
      attempts.addAll(loadLog(Attempt.class));
    }
  }

  @ParameterizedTest
  @EnumSource
  @DisplayName("A saved record, a snapshot and an entry keep the cause of an outcome")
  void keepsCause(Cause cause) {
    try (Cluster cluster = Cluster.simulated(1).start(Courier::new, "athens")) {
      Attempt attempt = new Attempt(Outcome.fail(cause, "no"), new Outcome.Unknown<>(cause, null));
      cluster.tell("alice", "athens", attempt);
      cluster.runFor(Duration.ofSeconds(1));
      cluster.crash("athens");
      cluster.restart("athens");

      List<Attempt> read = cluster.read("athens", Courier.class, it -> List.copyOf(it.attempts));
      assertThat(read)
          .containsExactly(attempt, attempt, attempt)
          .allMatch(it -> it.any().cause() == cause && it.exact().cause() == cause);
    }
  }

  @Test
  @DisplayName("An outcome is sent and digested as 1.6.0 did, whatever its cause")
  void storedAsBefore() {
    String json = """
        {"outcomes":[{"Fail":{"reason":"no"}},{"Unknown":{"reason":"maybe"}},{"Ok":{"value":"yes"}}]}\
        """;
    Kept kept = new Kept(List.of(
        Outcome.fail(Cause.NO_ROOM, "no"),
        Outcome.unknown(Cause.TIMEOUT, "maybe"),
        Outcome.ok("yes")));

    RecordSerializer journal = new RecordSerializer().binary();
    assertThat(journal.encode(kept)).hasToString(json);
    Kept read = journal.decode(Buffer.buffer(json), Kept.class);
    assertThat(read).isEqualTo(kept).hasSameHashCodeAs(kept);
    assertThat(read.outcomes().get(0).cause()).isEqualTo(Cause.OTHER);

    ValueCodec<Kept> machine = ValueCodec.of(Kept.class);
    assertThat(machine.encode(kept)).isEqualTo(json);
    assertThat(machine.decode(json)).isEqualTo(kept);
    assertThat(machine.form()).doesNotContain("cause", "ANNOTATED");
    assertThat(machine.digest(kept)).isEqualTo(-8406975547375213773L);
    FormCodec<Kept> snapshots = CodecAccess.of(machine);
    assertThat(snapshots.differences(kept, List.of(json))).isEmpty();
  }
}
