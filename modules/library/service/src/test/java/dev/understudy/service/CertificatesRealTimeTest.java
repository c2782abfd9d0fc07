package dev.understudy.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.cluster.Cluster;
import dev.understudy.distributed.ClusterFile;
import dev.understudy.distributed.DistributedCluster;
import dev.understudy.distributed.JoinOptions;
import dev.understudy.distributed.MemberProcess;
import dev.understudy.distributed.RunningMember;
import dev.understudy.distributed.Tls;
import dev.understudy.http.GuardedServer;
import dev.understudy.raft.KeyValueMachine;
import dev.understudy.raft.RaftOptions;
import dev.understudy.raft.RaftServer;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(600)
class CertificatesRealTimeTest {
  private static final Duration LONG = Duration.ofMinutes(3);

  /** A member in this process, with a folder of its own as on another machine. */
  private record Member(Cluster cluster, Vertx vertx, String url) {
    void close() {
      vertx.close().await();
      cluster.close();
    }
  }

  @TempDir
  private Path data;

  private final Map<String, Member> members = new TreeMap<>();
  private final List<String> acknowledged = new CopyOnWriteArrayList<>();
  private volatile boolean isWriting = true;

  @AfterEach
  void stop() {
    isWriting = false;
    members.values().forEach(Member::close);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "a b", "10.0.0.256", "10.0.1", "a:7001", ":::", "ü.example"})
  @DisplayName("A host that is none leaves no file behind")
  void wrongHost(String host) {
    assertThatThrownBy(() -> Certificates.create(data, List.of(host)))
        .hasMessageContaining("give host names or IP addresses");
    assertThat(data).isEmptyDirectory();
  }

  @Test
  @DisplayName("A late member's host joins the others, in the handout too, if the operator adds it")
  void lateMember() throws Exception {
    Path handout = Classroom.prepare(
            data, List.of("a=127.0.0.1", "b=b.example"), LocalCluster.TIMEOUT, "raft")
        .handout();
    List<String> said = new ArrayList<>();
    Certificates.cover(data, "[fd00::4]:7001", said::add);
    Certificates.cover(data, "[fd00::4]:7002", said::add);
    assertThat(said).singleElement().asString().contains("now names fd00::4");
    X509Certificate certificate = first(handout.resolve("tls/tls.crt"));
    certificate.verify(first(handout.resolve("tls/ca.crt")).getPublicKey());
    assertThat(List.of("fd00::4", "b.example"))
        .allMatch(host -> Certificates.names(certificate, host));

    Certificates.cover(handout, "c.example:7001", said::add);
    assertThat(said.get(1)).contains("does not name c.example", "./lab cluster renew c.example");

    Files.delete(handout.resolve("tls/operator.crt")); // as after the loss of the operator's folder
    Certificates.create(handout, List.of());
    assertThat(Certificates.renew(handout, List.of("c.example."))).isTrue();
    assertThat(Certificates.names(first(handout.resolve("tls/tls.crt")), "c.example"))
        .isTrue();
  }

  @Test
  @DisplayName("An operator's client reads its certificates on a worker thread, too")
  void onAWorker() {
    Certificates.create(data, List.of());
    Vertx application = Vertx.vertx();
    try {
      assertThat(application
              .executeBlocking(() -> Certificates.context(data.resolve("operator")))
              .await())
          .isNotNull();
    } finally {
      application.close().await();
    }
  }

  @Test
  @DisplayName("An expired certificate is called so, with its date and the command that mends it")
  void expired() throws IOException {
    Certificates.create(data, List.of());
    Instant end = Instant.now().minusSeconds(60).truncatedTo(ChronoUnit.SECONDS);
    Certificates.renew(data, List.of(), end);
    for (String folder : List.of("tls", "operator")) {
      assertThatThrownBy(() -> Certificates.context(data.resolve(folder)))
          .hasMessageContainingAll(folder, "tls.crt expired at " + end, "./lab cluster renew");
    }
    X509Certificate old = first(data.resolve("tls/tls.crt"));
    assertThat(Certificates.warning(old, end.minus(Duration.ofDays(31)))).isEmpty();
    assertThat(Certificates.warning(old, end.minusSeconds(1)).orElseThrow()).contains("expires at");

    String expired = Files.readString(data.resolve("operator/tls.crt"));
    Certificates.renew(data, List.of());
    new Tls(data.resolve("tls")).check();
    Files.writeString(data.resolve("operator/ca.crt"), expired);
    assertThatThrownBy(new Tls(data.resolve("operator"))::check)
        .hasMessageContaining("ca.crt expired at " + end);
  }

  @Test
  @Tag("thorough")
  @Tag("exhaustive")
  @DisplayName("Members go from the certificate of release 0.3 to a new one in turn, under load")
  void renewal() throws Exception {
    Certificates.create(data, List.of());
    // That release had no authority: its certificate was signed by its own key.
    String both = Files.readString(data.resolve("tls/ca.crt"));
    for (String file : List.of("tls/tls.crt", "tls/ca.crt", "operator/ca.crt")) {
      Files.writeString(data.resolve(file), both.substring(both.lastIndexOf("-----BEGIN")));
    }
    ClusterFile list = ClusterFile.local("raft", Duration.ofSeconds(2), List.of("a", "b", "c"), 0);
    list.write(data);
    for (String name : list.members().keySet()) {
      start(name, list);
    }
    try (var here = DistributedCluster.joinAsClient(data)) { // keeps the old certificate
      CompletableFuture<Void> load =
          CompletableFuture.runAsync(() -> write(here), task -> new Thread(task).start());
      Instant end = Instant.now().plus(Duration.ofDays(20)).truncatedTo(ChronoUnit.SECONDS);
      Certificates.renew(data, List.of(), end);
      HttpClient http = HttpClient.newBuilder()
          .sslContext(Certificates.context(data.resolve("tls")))
          .build();
      for (String name : list.members().keySet()) {
        awaitService(here, http, list);
        members.remove(name).close();
        start(name, list);
        assertThat(get(http, name, "/status").body()).contains("its certificate expires at " + end);
      }
      awaitService(here, http, list);
      isWriting = false;
      load.join();
      for (String key : acknowledged) {
        assertThat(get(http, "a", "/kv/" + key).body()).isEqualTo("yes");
      }
    }
  }

  /** Old and new members alike are ready, obey the renewed operator, and acknowledge writes. */
  private void awaitService(DistributedCluster.Client here, HttpClient http, ClusterFile list)
      throws Exception {
    for (String name : list.members().keySet()) {
      HttpResponse<String> ready;
      do {
        ready = get(http, name, "/ready");
      } while (ready.statusCode() != 200);
      // The member's port may have been taken, and only its own folder knows the other one.
      if (members.get(name).url().endsWith(HttpAddress.of(list, name).toString())) {
        assertThat(OperatorClient.ask(data, name, "/echo", "hello", LONG)).contains("hello");
      } else {
        System.out.println("SKIPPED the order to " + name + ": its port was taken");
      }
    }
    int before = acknowledged.size();
    here.cluster().runUntil(() -> acknowledged.size() > before + 10, LONG);
  }

  private void write(DistributedCluster.Client here) {
    var client = here.next();
    for (int i = 0; isWriting; i++) {
      if (client.put("k" + i, "yes").await().isOk()) {
        acknowledged.add("k" + i);
      }
    }
  }

  private void start(String name, ClusterFile list) throws IOException {
    Path machine = data.resolve("machine-" + name);
    Path tls = Files.createDirectories(machine.resolve("tls"));
    try (Stream<Path> files = Files.list(data.resolve("tls"))) {
      for (Path file : files.toList()) {
        Files.copy(file, tls.resolve(file.getFileName()), StandardCopyOption.REPLACE_EXISTING);
      }
    }
    JoinOptions options = ProcessProtocol.RAFT.options(machine, name, list);
    MemberHttp http = new MemberHttp(options).onOrder("/echo", Future::succeededFuture);
    RaftOptions slow = RaftOptions.defaults().withElectionTimeout(list.timeout());
    Cluster cluster = DistributedCluster.join(options);
    cluster.start(http.watching(() -> new RaftServer(new KeyValueMachine(), slow)), name);
    Vertx vertx = GuardedServer.smallVertx();
    http.open(
        new MemberProcess.Running(cluster, vertx, () -> new RunningMember.Status(name, "", 0, 0)));
    members.put(name, new Member(cluster, vertx, http.url()));
  }

  private HttpResponse<String> get(HttpClient http, String name, String path) throws Exception {
    return http.send(
        HttpRequest.newBuilder(URI.create(members.get(name).url() + path)).build(),
        HttpResponse.BodyHandlers.ofString());
  }

  private static X509Certificate first(Path file) {
    return Tls.certificates(file).get(0);
  }
}
