package dev.understudy.lab.processes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.distributed.ClusterFile;
import dev.understudy.lab.cli.WrongInput;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ModeOptionTest {
  @TempDir
  private Path data;

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
                        |             | semi-sync | replication-semi-sync
                        | replication | quorum    | replication
      replication-async | replication |           | replication-async
      replication-async |             | async     | replication-async
      replication       |             | sync      | .* runs in mode quorum, .*: leave out --mode sync.*
      raft              |             | quorum    | .* runs raft, .*
                        | raft        | sync      | --mode sync is a mode of replication, not of raft.*
                        |             | fast      | .* no mode 'fast': give async, semi-sync, quorum or sync
      """)
  @DisplayName("A folder keeps its mode, and flags that contradict it or each other are refused")
  void flags(String stored, String protocol, String mode, String expected) {
    if (stored != null) {
      ClusterFile.local(stored, Duration.ofSeconds(1), List.of("athens"), 0).write(data);
    }
    assertThat(answer(protocol, mode)).matches(expected);
  }

  private String answer(String protocol, String mode) {
    try {
      return ModeOption.protocol(data, Optional.ofNullable(protocol), Optional.ofNullable(mode))
          .orElseThrow();
    } catch (WrongInput refused) {
      return refused.getMessage();
    }
  }
}
