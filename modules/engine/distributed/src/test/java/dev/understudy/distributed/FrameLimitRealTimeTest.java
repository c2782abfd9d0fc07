package dev.understudy.distributed;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.cluster.Client;
import dev.understudy.cluster.ClientMessage.Request;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Envelope;
import dev.understudy.cluster.RecordCodec;
import dev.understudy.raft.RaftMessage.AppendEntries;
import dev.understudy.raft.RaftMessage.Entry;
import dev.understudy.raft.RaftNode;
import dev.understudy.storage.Command;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** No connection can fill the memory of a member. */
@Tag("real-time")
@Timeout(600)
class FrameLimitRealTimeTest {
  private static final int MIB = 1 << 20;
  private static final int MOST_MIB = 32; // twice the longest frame, and far less than the memory

  @TempDir
  private Path data;

  /** How much of a frame a member takes, whose length is announced as a gigabyte. */
  private static int mebibytesTaken(Socket connection) {
    int taken = 0;
    try (connection) {
      OutputStream out = connection.getOutputStream();
      out.write(ByteBuffer.allocate(4).putInt(1 << 30).array());
      while (taken < MOST_MIB) {
        out.write(new byte[MIB]);
        taken++;
      }
      return taken;
    } catch (IOException closed) {
      return taken;
    }
  }

  private void assertLimited(Optional<Tls> tls) throws Exception {
    ClusterFile file = ClusterFile.local(TestMember.RAFT, TestMember.TIMEOUT, List.of("athens"), 1);
    file.write(data);
    JoinOptions athens = TestMember.options("athens", file, data).with(tls);
    int port = file.address("athens").port();
    try (Cluster member = DistributedCluster.join(athens)) {
      member.start(() -> new RaftNode(TestMember.TIMEOUT), "athens");
      Socket connection = tls.isPresent()
          ? Certificates.context(tls.get().folder())
              .getSocketFactory()
              .createSocket(InetAddress.getLoopbackAddress(), port)
          : new Socket(InetAddress.getLoopbackAddress(), port);
      assertThat(mebibytesTaken(connection)).as("MiB until it was closed").isLessThan(MOST_MIB);
      try (var here = DistributedCluster.joinAsClient(data)) {
        Client client = here.next();
        Asking.untilDone(here.cluster(), () -> client.put("paw", "left"));
      }
    }
  }

  @Test
  @DisplayName("A connection that announces a gigabyte is closed, and others are served")
  void closed() throws Exception {
    assertLimited(Optional.empty());
  }

  @Test
  @Tag("thorough")
  @DisplayName("So is one with a certificate of the cluster")
  void closedWithTls() throws Exception {
    Certificates.make(data.resolve("tls"));
    assertLimited(Tls.in(data));
  }

  @Test
  @Tag("thorough")
  @DisplayName("The longest message that members can write arrives")
  void longestArrives() throws Exception {
    ClusterFile file = ClusterFile.local(
        TestMember.RAFT, SeveralPlacements.SILENCE, List.of("athens", "byzantium"), 1);
    BusPlacement athens = DistributedCluster.placement(TestMember.options("athens", file, data));
    BusPlacement byzantium =
        DistributedCluster.placement(TestMember.options("byzantium", file, data));
    CompletableFuture<Envelope> heard = new CompletableFuture<>();
    byzantium.onArrival(heard::complete);
    try {
      String value = "x".repeat(RecordCodec.MOST_BYTES - 300);
      Request request = new Request("client-1/x", 1, new Command.Put("paw", value));
      AppendEntries longest = new AppendEntries(1, 0, 0, List.of(new Entry(1, request)), 0);
      athens.send(new Envelope(1, "athens", "byzantium", 0, longest));
      assertThat(heard.get().message().equals(longest)).isTrue();
    } finally {
      SeveralPlacements.close(athens, byzantium);
    }
  }
}
