package dev.understudy.distributed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("real-time")
class BundlesRealTimeTest {
  private final List<Buffer> messages = new ArrayList<>();
  private final List<String> written = new ArrayList<>();
  private final List<String> failed = new ArrayList<>();
  private final Bundles bundles = new Bundles((process, bytes, headers) -> {
    messages.add(bytes);
    List<String> texts =
        Bundles.split(bytes).stream().map(envelope -> envelope.getString(0, 1)).toList();
    written.add(process + " " + headers.get("stamp") + " " + texts);
    return process.equals("gone") ? Future.failedFuture("refused") : Future.succeededFuture();
  });

  private void add(String process, String text, String stamp) {
    bundles.add(process, Buffer.buffer(text), Map.of("stamp", stamp), cause -> failed.add(text));
  }

  private static void inOneTurn(Runnable sends) {
    Vertx vertx = Vertx.vertx();
    Context loop = vertx.getOrCreateContext();
    Future.<Void>future(done -> loop.runOnContext(now -> {
          sends.run();
          loop.runOnContext(done::complete);
        }))
        .await();
    vertx.close().await();
  }

  @Test
  @DisplayName("A turn's envelopes travel together and in order, as far as headers and size allow")
  void together() {
    inOneTurn(() -> {
      add("athens", "a", "1");
      add("gone", "x", "1");
      add("athens", "b", "1");
      add("gone", "y", "1");
      add("athens", "c", "2");
      add("athens", "d".repeat(300_000), "2");
      add("athens", "e", "2");
    });
    assertThat(written)
        .containsExactly(
            "athens 1 [a, b]", "athens 2 [c]", "athens 2 [d]", "athens 2 [e]", "gone 1 [x, y]");
    assertThat(failed).containsExactly("x", "y");
  }

  @Test
  @DisplayName("A thread that is no event loop sends at once, and a single envelope as it is")
  void alone() {
    add("athens", "a", "1");
    assertThat(messages).containsExactly(Buffer.buffer("a"));
  }

  @Test
  @DisplayName("A bundle that ends inside an envelope is refused")
  void cutOff() {
    inOneTurn(() -> List.of("paw", "ear").forEach(text -> add("athens", text, "1")));
    Buffer whole = messages.get(0);
    for (int missing = 1; missing < Integer.BYTES + "ear".length(); missing++) {
      Buffer part = whole.getBuffer(0, whole.length() - missing);
      assertThatThrownBy(() -> Bundles.split(part)).hasMessageContaining("cut off");
    }
  }
}
