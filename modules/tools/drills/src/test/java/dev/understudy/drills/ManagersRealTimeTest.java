package dev.understudy.drills;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import dev.understudy.service.ProcessProtocol;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** The same nodes with each cluster manager, and Vert.x's own high availability next to them. */
@Tag("real-time")
@Tag("thorough")
@EnabledOnOs(OS.LINUX)
@Timeout(600)
class ManagersRealTimeTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(2); // rather long, for busy machines
  private static final String NOBODY_COUNTS = "nobody counts";
  private static final String LISTENS = "0A"; // in /proc/net/tcp

  @AutoClose
  private final Workspace workspace = new Workspace();

  private DrilledCluster cluster(String manager, int haQuorum) {
    return new DrilledCluster(
        workspace.resolve("cluster"),
        ProcessProtocol.RAFT.word(),
        TIMEOUT,
        workspace,
        manager,
        haQuorum);
  }

  @Test
  @DisplayName("Clients write again after the leader is killed, and all sockets are on loopback")
  void killedWithHazelcast() throws IOException {
    try (DrilledCluster cluster = cluster(DrilledManager.HAZELCAST, 0)) {
      assertKilledLeaderIsReplaced(cluster);
    }
  }

  @Test
  @Tag("exhaustive")
  @DisplayName("ZooKeeper does it as well, in a process of its own")
  void killedWithZooKeeper() throws IOException {
    try (var server = new DrilledManager.Server(workspace.resolve("server"), workspace);
        DrilledCluster cluster = cluster(server.manager(), 0)) {
      assertThat(listening(server.pid())).isNotEmpty().allMatch(ManagersRealTimeTest::isLoopback);
      assertKilledLeaderIsReplaced(cluster);
    }
  }

  @Test
  @DisplayName("A cluster that the drill gives up on makes its verdict unknown")
  void givenUp() {
    var plan = new ProcessDrill.Plan(ProcessProtocol.RAFT, 1, 0, TIMEOUT);
    var impatient = new ManagerDrill(line -> {}, workspace, plan, Duration.ZERO);
    assertThat(impatient.run(List.of(DrilledManager.FIXED)).violations())
        .singleElement()
        .asString()
        .startsWith("unknown: a cluster under fixed stopped answering");
  }

  private static void assertKilledLeaderIsReplaced(DrilledCluster cluster) throws IOException {
    assertLoopback(cluster);
    Outage outage = new Outage(cluster);
    outage.after(cluster::killing);
    cluster.restart(outage.victim());
    cluster.judgeAllKeys();
    cluster.findings().repeats().forEach(repeat -> System.out.println("REPEATED " + repeat));
    assertThat(cluster.findings().violations()).isEmpty();
  }

  private static void assertLoopback(DrilledCluster cluster) throws IOException {
    for (long process : cluster.processesFrom(cluster.names().get(0))) {
      assertThat(listening(process)).isNotEmpty().allMatch(ManagersRealTimeTest::isLoopback);
    }
  }

  @Test
  @Tag("exhaustive")
  @DisplayName("If Vert.x deploys the verticle of a killed process again, it is without its state")
  void deployedAgain() throws IOException {
    try (DrilledCluster cluster = cluster(DrilledManager.FIXED, 1);
        RemoteCounter counter = new RemoteCounter(cluster.meeting())) {
      assertLoopback(cluster);
      counter.moveTo(cluster.processesFrom("byzantium"));
      RemoteCounter.Answer last = count(counter);
      while (last.count() < 10) {
        last = count(counter);
      }
      long killed = last.process(); // a busy one may have been taken for dead already
      String host = cluster.names().stream()
          .filter(name -> cluster.pid(name) == killed)
          .findFirst()
          .orElseThrow();
      cluster.killing(host).run();
      RemoteCounter.Answer again = countAgain(counter);
      assertThat(again.process()).isNotEqualTo(killed);
      assertThat(again.count()).as("it has forgotten the 10").isLessThanOrEqualTo(10);
    }
  }

  private static RemoteCounter.Answer count(RemoteCounter counter) {
    return Outage.awaitSome(NOBODY_COUNTS, counter::count);
  }

  /** Aborts if Vert.x does not deploy it again, which happens: {@code ./lab drill --vertx-ha} tells how often. */
  private static RemoteCounter.Answer countAgain(RemoteCounter counter) {
    try {
      return count(counter);
    } catch (IllegalStateException never) {
      assertThat(never).hasMessage(NOBODY_COUNTS);
      return abort("Vert.x did not deploy the counter again within two minutes");
    }
  }

  private static boolean isLoopback(String address) {
    return address.matches("(0000000000000000FFFF0000)?0100007F:.*");
  }

  /** The addresses at which a process listens, as the kernel writes them. */
  private static List<String> listening(long pid) throws IOException {
    List<String> sockets = new ArrayList<>();
    try (Stream<Path> files = Files.list(Path.of("/proc/" + pid + "/fd"))) {
      for (Path file : files.toList()) {
        if (Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
          sockets.add(Files.readSymbolicLink(file).toString());
        }
      }
    }
    List<String> addresses = new ArrayList<>();
    for (String table : List.of("tcp", "tcp6", "udp", "udp6")) {
      Files.readAllLines(Path.of("/proc/" + pid + "/net/" + table)).stream()
          .map(line -> line.strip().split("\\s+"))
          .filter(fields -> sockets.contains("socket:[" + fields[9] + "]"))
          .filter(fields -> table.startsWith("udp") || fields[3].equals(LISTENS))
          .forEach(fields -> addresses.add(fields[1]));
    }
    return addresses;
  }
}
