package dev.understudy.distributed;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.launch.Program;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@Tag("real-time")
@EnabledOnOs(OS.LINUX)
@Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class UncollectedRealTimeTest {
  /** The member gets the shell's input, and its parent becomes a program that collects no child. */
  private static final String SCRIPT = "exec 3<&0; \"$@\" <&3 & exec sleep 400";

  @Tag("thorough")
  @Test
  @DisplayName("A member that has ended does not run, even if its parent never collects it")
  void zombie(@TempDir Path data) throws IOException {
    ClusterFile list = ClusterFile.local(TestMember.RAFT, TestMember.TIMEOUT, List.of("athens"), 0);
    new ClusterFolder(data).plan(list).write();
    Process parent = Program.of("sh", "-c", SCRIPT, "sh")
        .with(TestMember.java(TestMember.class, data.toString(), "athens"))
        .errorsTo(data.resolve("log"))
        .start();
    try {
      assertThat(parent
              .inputReader(StandardCharsets.UTF_8)
              .lines()
              .anyMatch(ProcessCluster.READY::equals))
          .isTrue();
      RunningMember athens = RunningMember.find(data, "athens").orElseThrow();
      athens.kill();
      assertThat(ProcessHandle.of(athens.pid())).as("it is not collected").isPresent();
      assertThat(RunningMember.find(data, "athens")).isEmpty();
      new ClusterFolder(data).plan(ClusterFile.read(data)).write(); // needs the folder's lock
    } finally {
      parent.destroyForcibly();
    }
  }
}
