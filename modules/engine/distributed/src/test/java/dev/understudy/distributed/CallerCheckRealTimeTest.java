package dev.understudy.distributed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import dev.understudy.http.Accounts;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@EnabledOnOs(OS.LINUX)
@Tag("real-time")
@Timeout(300)
class CallerCheckRealTimeTest {
  private final ClusterFile list =
      ClusterFile.local(TestMember.RAFT, Duration.ofMinutes(10), List.of("athens"), 1);
  private final Directory directory = new Directory(list);
  private final Troubles troubles = new Troubles(directory, false);
  private final JoinOptions listed = JoinOptions.client("client-1", list);

  @Test
  @DisplayName("The port of a process closes the connection of another account, and reads nothing")
  void refuses() throws IOException, InterruptedException {
    AtomicBoolean isAllowed = new AtomicBoolean();
    BlockingQueue<Boolean> verdicts = new LinkedBlockingQueue<>();
    Accounts accounts = new Accounts(uid -> {
      boolean verdict = isAllowed.get();
      verdicts.add(verdict);
      return verdict;
    });
    BlockingQueue<String> received = new LinkedBlockingQueue<>();
    Bus bus = Bus.open(listed, directory, troubles, CallerCheck.only(accounts, troubles));
    Bus caller = Bus.open(JoinOptions.guest(list), directory, troubles);
    try (Socket socket = new Socket(bus.address().host(), bus.address().port())) {
      bus.receive("client-1", message -> received.add(message.body().toString()));
      assertThat(socket.getInputStream().read()).isEqualTo(-1);
      assertThat(verdicts.take()).isFalse();
      var unused = caller.write("client-1", Buffer.buffer("of a stranger"), Map.of());
      assertThat(verdicts.take()).isFalse();

      isAllowed.set(true);
      String first = null;
      while (first == null) { // a message is lost with the connection that was refused
        unused = caller.write("client-1", Buffer.buffer("allowed"), Map.of());
        first = received.poll(100, TimeUnit.MILLISECONDS);
      }
      assertThat(first).isEqualTo("allowed");
    } finally {
      caller.close();
      bus.close();
    }
  }

  @Test
  @DisplayName("A listed process refuses a caller that the machine does not know; a guest does not")
  void whoChecks() {
    assertThat(admitsUnknown(listed)).isFalse();
    assertThat(admitsUnknown(JoinOptions.guest(list))).isTrue();
  }

  @Tag("thorough")
  @Test
  @DisplayName("Root calls the cluster of another account as a guest, and so hears its answers")
  void clientOfAnotherAccount(@TempDir Path data) throws IOException {
    assumeThat(Files.getAttribute(data, "unix:uid")).as("only root gives away").isEqualTo(0);
    list.write(data);
    assertThat(takesListedAddress(data)).isTrue();
    Files.setAttribute(data, "unix:uid", 65_534);
    assertThat(takesListedAddress(data)).isFalse();
  }

  private boolean takesListedAddress(Path data) {
    DistributedCluster.Client client = DistributedCluster.joinAsClient(data);
    try (client) {
      Bus.open(listed, directory, troubles).close();
      return false;
    } catch (DistributedCluster.AddressTakenException taken) {
      return true;
    }
  }

  private boolean admitsUnknown(JoinOptions options) {
    Bus bus = Bus.open(JoinOptions.guest(list), directory, troubles); // so that sockets are listed
    try {
      InetSocketAddress nowhere = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
      return CallerCheck.of(options, troubles)
          .admits(nowhere, nowhere)
          .toCompletableFuture()
          .join();
    } finally {
      bus.close();
    }
  }
}
