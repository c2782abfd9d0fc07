package dev.understudy.coach;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WitnessTest {
  @TempDir
  private Path folder;

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  @DisplayName("A verdict has the output that was still in the pipe when its JVM ended")
  void outputAfterTheEnd(boolean takesTheOrder) throws IOException, InterruptedException {
    OutputStream input = OutputStream.nullOutputStream();
    if (!takesTheOrder) {
      input.close();
    }
    assertThat(hear(input, "last words").printed()).isEqualTo("last words\n");
  }

  @Test
  @DisplayName("Only the lines with the key of the order are part of the report")
  void otherLines() throws InterruptedException {
    String report = """
        key{"event":"planned","tests":[{"moral":"It works","group":"all"}]}
        [0.1s][info][gc] Using G1
        key{"event":"began","test":0}
        %1$s{"event":"ended"}
        %1$s{"event":"done"}
        """;
    OutputStream input = OutputStream.nullOutputStream();
    assertThat(hear(input, report.formatted("key")).passed()).isTrue();
    assertThat(hear(input, report.formatted("")).passed()).isFalse();
  }

  private SuiteVerdict hear(OutputStream input, String output) throws InterruptedException {
    return new Witness(folder, new Ended(input, new Late(output)))
        .hear(lastOrder(), Duration.ofMinutes(1));
  }

  private static Order lastOrder() {
    return new Order(
        "",
        "key",
        "",
        "",
        "",
        List.of(),
        List.of(),
        Set.of(),
        Set.of(),
        true,
        false,
        true,
        true,
        "",
        Origin.WITHOUT_SOURCE,
        1,
        false,
        true);
  }

  /** Output that arrives only when the thread that has created it waits, as on a busy machine. */
  private static final class Late extends ByteArrayInputStream {
    private final Thread listener = Thread.currentThread();

    Late(String text) {
      super(text.getBytes(UTF_8));
    }

    @Override
    public synchronized int read(byte[] into, int offset, int most) {
      while (pos == 0 && listener.getState() != Thread.State.TIMED_WAITING) {
        Thread.onSpinWait();
      }
      return super.read(into, offset, most);
    }
  }

  /** A process that has ended already. */
  private static final class Ended extends Process {
    private final OutputStream input;
    private final InputStream output;

    Ended(OutputStream input, InputStream output) {
      this.input = input;
      this.output = output;
    }

    @Override
    public OutputStream getOutputStream() {
      return input;
    }

    @Override
    public InputStream getInputStream() {
      return output;
    }

    @Override
    public InputStream getErrorStream() {
      return InputStream.nullInputStream();
    }

    @Override
    public long pid() {
      return 0;
    }

    @Override
    public int waitFor() {
      return 0;
    }

    @Override
    public int exitValue() {
      return 0;
    }

    @Override
    public void destroy() {}
  }
}
