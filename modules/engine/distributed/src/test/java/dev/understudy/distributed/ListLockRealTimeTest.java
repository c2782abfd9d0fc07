package dev.understudy.distributed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag("real-time")
@Timeout(300)
class ListLockRealTimeTest {
  /** A member whose turn at the list lasts as long as the test, as if it were paused. */
  static final class Stuck {
    private Stuck() {}

    public static void main(String[] arguments) throws IOException {
      Path data = Path.of(arguments[0]);
      Endpoint.ofThisProcess(1, "none").write(Files.createDirectory(data.resolve("athens")));
      ListLock.change(data, ListLock.PATIENCE, () -> {
        System.out.println("stuck");
        System.in.readAllBytes();
      });
    }
  }

  @Tag("thorough")
  @Test
  @DisplayName("A member that is stuck in its turn fails a change, but cannot keep a cluster alive")
  void stuckInItsTurn(@TempDir Path data) throws Exception {
    ClusterFile.local("raft", Duration.ofSeconds(1), List.of("athens"), 0).write(data);
    Process stuck = new ProcessBuilder(TestMember.java(Stuck.class, data.toString())).start();
    try {
      assertThat(stuck.inputReader(StandardCharsets.UTF_8).readLine()).isEqualTo("stuck");
      Path changed = data.resolve("changed");
      assertThatThrownBy(
              () -> ListLock.change(data, Duration.ZERO, () -> Files.createFile(changed)))
          .hasMessageContaining("if a member is paused, resume it");
      assertThat(changed).doesNotExist();

      ClusterFile.end(data);
      assertThat(ClusterFile.existsIn(data)).isFalse();
      assertThat(stuck.waitFor()).isNotZero();
    } finally {
      stuck.destroyForcibly();
    }
  }
}
