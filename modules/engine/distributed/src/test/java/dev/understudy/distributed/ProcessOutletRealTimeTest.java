package dev.understudy.distributed;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@Tag("real-time")
@Tag("thorough")
@DisabledOnOs(OS.WINDOWS)
@Timeout(600)
class ProcessOutletRealTimeTest {
  private final List<String> killed = new ArrayList<>();
  private final List<String> log = new ArrayList<>();

  @TempDir
  private Path data;

  @Test
  @DisplayName(
      "The outlet ends a frozen member, and leaves alone every process that it cannot identify")
  void identifies() {
    ClusterFile list =
        ClusterFile.local(TestMember.RAFT, TestMember.TIMEOUT, List.of("athens", "cyrene"), 0);
    new ClusterFolder(data).plan(list).write();
    ProcessOutlet outlet = new ProcessOutlet(data, killed::add, log::add);
    try (ProcessCluster processes = new ProcessCluster(
        data, list, name -> TestMember.java(TestMember.class, data.toString(), name))) {
      processes.start("athens");
      Endpoint athens = Endpoint.read(data.resolve("athens")).orElseThrow();
      assertLeavesAlone(outlet, athens);
      assertThat(log).noneMatch(line -> line.startsWith("kills"));

      processes.member("athens").pause();
      ProcessHandle frozen = athens.process().orElseThrow();
      assertThat(outlet.switchOff("athens"))
          .as("a signal alone is no confirmation")
          .isFalse();
      frozen.onExit().join();
      try (MemberFolder restarted = MemberFolder.take(data.resolve("athens"))) {
        assertThat(outlet.switchOff("athens"))
            .as("with a new process in %s", restarted.path())
            .isTrue();
      }
      assertThat(killed).containsExactly("athens");
    }
  }

  /** To cyrene this process is a stranger, which has got the number of cyrene's last one. */
  private void assertLeavesAlone(ProcessOutlet outlet, Endpoint stranger) {
    Path cyrene = data.resolve("cyrene");
    stranger.write(cyrene); // after a reboot of the machine, even the time of start may be the same
    assertThat(outlet.switchOff("cyrene")).as("nobody holds its folder").isTrue();
    try (MemberFolder starting = MemberFolder.take(cyrene)) {
      new Endpoint(stranger.pid(), "earlier", 1, 1, "token", "").write(starting.path());
      assertThat(outlet.switchOff("cyrene"))
          .as("an unknown process holds its folder")
          .isFalse();
    }
    assertThat(outlet.switchOff("cyrene/../athens")).isFalse();
    new ClusterFolder(data).setAside("cyrene");
    assertThat(outlet.switchOff("cyrene")).as("it may run on another folder").isFalse();
  }
}
