package dev.understudy.distributed;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.cluster.Client;
import dev.understudy.cluster.ClientMessage.NotLeader;
import dev.understudy.cluster.ClientMessage.Request;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Envelope;
import dev.understudy.storage.Command;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Real processes, and the signals that end them or let them stand still. */
@Tag("real-time")
@DisabledOnOs(OS.WINDOWS)
@Timeout(600)
@Tag("thorough")
class ProcessesRealTimeTest {
  @TempDir
  private Path data;

  @Test
  @DisplayName("A client that cannot reach a member is told to ask another one")
  void unreachable() throws Exception {
    ClusterFile file = ClusterFile.local(TestMember.RAFT, TestMember.TIMEOUT, List.of("athens"), 1);
    BusPlacement here = DistributedCluster.placement(JoinOptions.client("client-1", file));
    CompletableFuture<Envelope> answer = new CompletableFuture<>();
    here.onArrival(answer::complete);
    try {
      Request request = new Request("client-1/x", 7, new Command.Get("paw"));
      here.send(new Envelope(1, "client-1/x", "athens", 0, request));
      assertThat(answer.get(120, TimeUnit.SECONDS).message()).isEqualTo(new NotLeader(7, ""));
    } finally {
      SeveralPlacements.close(here);
    }
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  @DisplayName("A process has stopped when pause returns, even if it must wait for a processor")
  void pauseWaits() throws Exception {
    try (ProcessCluster processes = TestMember.cluster(data, TestMember.RAFT)) {
      processes.startAll(List.of("athens"));
      RunningMember athens = processes.member("athens");
      for (int round = 0; round < 200; round++) {
        athens.pause();
        String stat = Files.readString(Path.of("/proc", "" + athens.pid(), "stat"));
        athens.resume();
        assertThat(stat).as("round " + round).contains(") T ");
      }
    }
  }

  @Test
  @DisplayName("A running member outlives a damaged cluster file, and mends its damaged endpoint")
  void damagedFiles() throws Exception {
    try (ProcessCluster processes = TestMember.cluster(data, TestMember.RAFT)) {
      processes.startAll(List.of("athens"));
      ProcessHandle athens = ProcessHandle.of(processes.member("athens").pid()).orElseThrow();
      Files.writeString(data.resolve("cluster.json"), "{");
      for (int look = 0; look < 3; look++) {
        Files.writeString(data.resolve("athens/endpoint.json"), "{");
        while (RunningMember.find(data, "athens").isEmpty()) {
          assertThat(athens.isAlive()).isTrue();
          Thread.sleep(20);
        }
      }
    }
  }

  @Test
  @DisplayName("Raft's node, unchanged in three processes, goes on when one is killed or paused")
  void killedAndPaused() throws Exception {
    try (ProcessCluster processes = TestMember.cluster(data, TestMember.RAFT)) {
      processes.startAll();
      Hands members = Hands.on(processes, data);
      try (var here = DistributedCluster.joinAsClient(data)) {
        Cluster cluster = here.cluster();
        Client client = here.next();
        Asking.untilDone(cluster, () -> client.put("paw", "left"));
        String killed = members.leader();
        members.kill(killed);
        assertThat(Asking.untilDone(cluster, () -> client.get("paw"))).isEqualTo("left");
        Asking.untilDone(cluster, () -> client.put("paw", "right"));
        members.restart(killed);
        RunningMember paused = processes.member(members.leader());
        paused.pause();
        assertThat(paused.status()).isEmpty();
        assertThat(Asking.untilDone(cluster, () -> client.get("paw"))).isEqualTo("right");
        Asking.untilDone(cluster, () -> client.put("paw", "both"));
        paused.resume();
        assertThat(Asking.untilDone(cluster, () -> client.get("paw"))).isEqualTo("both");
      }
    }
  }
}
