package dev.understudy.distributed;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.cluster.ClientMessage.Request;
import dev.understudy.cluster.Envelope;
import dev.understudy.storage.Command;
import io.vertx.core.buffer.Buffer;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class EnvelopeJsonTest {
  private static final int LIMIT = 32 << 10;

  private final EnvelopeJson codec = new EnvelopeJson(List.of());

  @Test
  @DisplayName("A binary request is too long exactly if its JSON is, whatever its letters")
  void limitOfJson() {
    for (String letter : List.of("a", "\"", "\\", "\n", "\0", "é", "東", "🧸")) {
      for (int count = 1000; count < 40_000; count += count / 8) {
        Request request = new Request("alice", 1, new Command.Put("paw", letter.repeat(count)));
        Envelope envelope = new Envelope(1, "alice", "athens", 0, request);
        Buffer binary = codec.encode(envelope, true);
        assertThat(codec.decode(binary)).isEqualTo(envelope);
        assertThat(codec.isLongerAsJson(envelope, binary, LIMIT))
            .as("%d times %s", count, letter)
            .isEqualTo(codec.encode(envelope).length() > LIMIT);
      }
    }
  }
}
