package dev.understudy.distributed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.cluster.Cluster;
import dev.understudy.raft.RaftMessage;
import io.vertx.core.Vertx;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A process that cannot join, or reaches nobody, says why. */
@Tag("real-time")
@Timeout(600)
class CausesRealTimeTest {
  private final ClusterFile list =
      ClusterFile.local("raft", SeveralPlacements.SILENCE, List.of("athens"), 1);

  @TempDir
  private Path data;

  private JoinOptions athens(String folder, Class<?> protocol) {
    return JoinOptions.member("athens", list, data.resolve(folder), protocol);
  }

  @Test
  @DisplayName("A refused join frees the port and the folder")
  void refusedJoin() {
    assertThatThrownBy(() -> DistributedCluster.join(athens("one", Runnable.class)))
        .hasMessageContaining("Runnable");
    Cluster first = DistributedCluster.join(athens("one", RaftMessage.class));
    try (first) {
      assertThatThrownBy(() -> DistributedCluster.join(athens("two", RaftMessage.class)))
          .isInstanceOf(DistributedCluster.AddressTakenException.class);
    }
    DistributedCluster.join(athens("two", RaftMessage.class)).close();
  }

  @Test
  @DisplayName("A client names the members that do not answer")
  void nobodyAnswers() {
    list.write(data);
    assertThatThrownBy(() -> DistributedCluster.connect(data, Duration.ofMillis(200)))
        .hasMessageContainingAll("no member answers", "athens at " + list.address("athens"));
  }

  @Tag("thorough")
  @Test
  @DisplayName("An expired certificate, and a file that is none, are refused by name")
  void ownCertificate() throws Exception {
    Path tls = Certificates.make(data.resolve("tls"), "-100d");
    JoinOptions options = athens("athens", RaftMessage.class).with(Tls.in(data));
    assertThatThrownBy(() -> DistributedCluster.join(options))
        .hasMessageContaining("tls.crt expired at");
    Files.writeString(tls.resolve("tls.crt"), "");
    assertThatThrownBy(() -> DistributedCluster.join(options))
        .hasMessageContaining("tls.crt is no certificate");
  }

  @Test
  @Tag("thorough")
  @DisplayName(
      "A foreign certificate is named, whichever side refuses it, and so is a foreign address")
  void foreign() throws Exception {
    Path ours = Certificates.make(data.resolve("tls"));
    Path guest = data.resolve("guest");
    Path theirs = Certificates.make(guest.resolve("tls"));
    list.write(guest);
    JoinOptions options = athens("athens", RaftMessage.class).with(Tls.in(data));
    assertThatThrownBy(() -> DistributedCluster.join(options.boundTo(Optional.of("192.0.2.99"))))
        .hasMessageContaining("not an address of this machine");
    Cluster member = DistributedCluster.join(options);
    try (member) {
      for (Path trusted : List.of(theirs, ours)) {
        Files.copy(
            trusted.resolve("tls.crt"),
            theirs.resolve("ca.crt"),
            StandardCopyOption.REPLACE_EXISTING);
        assertThatThrownBy(() -> DistributedCluster.connect(guest, Duration.ofMinutes(1)))
            .hasMessageContaining("TLS refused a certificate");
      }
    }
  }

  @Test
  @DisplayName("A host name is followed to its new address")
  void movedName() throws Exception {
    Path hosts = Files.writeString(data.resolve("hosts"), "127.0.0.2 pod\n");
    Vertx vertx = Vertx.vertx();
    try {
      HostNames names = new HostNames(vertx, hosts.toString());
      assertThat(names.addressOf("pod").await().getHostAddress()).isEqualTo("127.0.0.2");
      Files.move(
          Files.writeString(data.resolve("next"), "127.0.0.3 pod\n"),
          hosts,
          StandardCopyOption.ATOMIC_MOVE);
      while (!names.addressOf("pod").await().getHostAddress().equals("127.0.0.3")) {
        names.refresh();
        vertx.timer(100).await();
      }
    } finally {
      vertx.close().await();
    }
  }
}
