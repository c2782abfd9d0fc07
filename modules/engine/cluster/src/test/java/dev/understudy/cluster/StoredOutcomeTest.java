package dev.understudy.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.cluster.Outcome.Cause;
import dev.understudy.cluster.internal.CodecAccess;
import dev.understudy.cluster.internal.codec.RecordSerializer;
import dev.understudy.forms.internal.FormCodec;
import io.vertx.core.buffer.Buffer;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class StoredOutcomeTest {
  record Kept(List<Outcome<String>> outcomes) {}

  @Test
  @DisplayName("An outcome is saved, sent and digested as 1.6.0 did, whatever its cause")
  void storedAsBefore() {
    String json = """
        {"outcomes":[{"Fail":{"reason":"no"}},{"Unknown":{"reason":"maybe"}},{"Ok":{"value":"yes"}}]}\
        """;
    Kept kept = new Kept(List.of(
        Outcome.fail(Cause.NO_ROOM, "no"),
        Outcome.unknown(Cause.TIMEOUT, "maybe"),
        Outcome.ok("yes")));

    RecordSerializer journal = new RecordSerializer().binary();
    assertThat(journal.encodeChecked(new byte[0], kept)).hasToString(json);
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
