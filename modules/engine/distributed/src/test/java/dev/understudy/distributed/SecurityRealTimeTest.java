package dev.understudy.distributed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.cluster.Client;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Envelope;
import dev.understudy.cluster.Outcome;
import dev.understudy.raft.RaftMessage;
import dev.understudy.raft.RaftMessage.RequestVote;
import dev.understudy.raft.RaftNode;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Members accept connections only from their cluster, and survive invalid input on their sockets. */
@Tag("real-time")
@Timeout(600)
class SecurityRealTimeTest {
  private static final String LISTENS = "0A"; // in /proc/net/tcp

  /** Of the one member that most of the tests are about. */
  @TempDir
  private static Path cluster;

  @AutoClose
  private static ProcessCluster processes;

  @TempDir
  private Path data;

  @BeforeAll
  static void start() {
    ClusterFile file = ClusterFile.local(TestMember.RAFT, TestMember.TIMEOUT, List.of("athens"), 2);
    file.write(cluster);
    processes = new ProcessCluster(
        cluster, file, name -> TestMember.java(TestMember.class, cluster.toString(), name));
    processes.startAll();
  }

  private static void assertWorks(DistributedCluster.Client here) {
    Client client = here.next();
    Asking.untilDone(here.cluster(), () -> client.put("paw", "left"));
    assertThat(Asking.untilDone(here.cluster(), () -> client.get("paw"))).isEqualTo("left");
  }

  @Test
  @DisplayName("A process gets binary messages only while it says that it reads format level 2")
  void formOfAnswers() throws InterruptedException {
    ClusterFile file = ClusterFile.read(cluster);
    JoinOptions guest = JoinOptions.guest(file, BusPlacement.Knock.class);
    Directory directory = new Directory(file);
    EnvelopeJson codec = new EnvelopeJson(List.of());
    BlockingQueue<Buffer> answers = new LinkedBlockingQueue<>();
    Bus bus = Bus.open(guest, directory, new Troubles(directory, false));
    try {
      bus.receive(guest.name(), message -> answers.add((Buffer) message.body()));
      Buffer knock =
          codec.encode(new Envelope(1, guest.name(), "athens", 0, new BusPlacement.Knock()));
      List<Boolean> forms = new ArrayList<>(); // of the answers in order, without repetitions
      while (forms.size() < 3) { // a knock may be lost
        String version = forms.size() == 1 ? LibraryVersion.OWN_HEADER : "1.6.0 1 1";
        var _ = bus.write(
            "athens", knock, Map.of("card", bus.address().toString(), "version", version));
        Buffer answer = answers.poll(1, TimeUnit.SECONDS);
        if (answer != null
            && (forms.isEmpty() || forms.get(forms.size() - 1) != EnvelopeJson.isBinary(answer))) {
          forms.add(EnvelopeJson.isBinary(answer));
        }
        assertThat(forms)
            .isIn(List.of(), List.of(false), List.of(false, true), List.of(false, true, false));
      }
    } finally {
      bus.close();
    }
  }

  /** The sockets of a process, of any protocol, as the lines that the kernel has about them. */
  private static List<String> sockets(long pid) throws IOException {
    List<String> inodes = new ArrayList<>();
    try (Stream<Path> files = Files.list(Path.of("/proc/" + pid + "/fd"))) {
      for (Path file : files.toList()) {
        String target = Files.exists(file, java.nio.file.LinkOption.NOFOLLOW_LINKS)
            ? Files.readSymbolicLink(file).toString()
            : "";
        if (target.startsWith("socket:[")) {
          inodes.add(target.substring(8, target.length() - 1));
        }
      }
    }
    List<String> found = new ArrayList<>();
    for (String table : List.of("tcp", "tcp6", "udp", "udp6", "raw", "raw6")) {
      Path path = Path.of("/proc/" + pid + "/net/" + table);
      if (Files.exists(path)) {
        Files.readAllLines(path).stream()
            .map(line -> line.strip().split("\\s+"))
            .filter(fields -> fields.length > 9 && inodes.contains(fields[9]))
            .filter(fields -> !table.startsWith("tcp") || fields[3].equals(LISTENS))
            .forEach(fields -> found.add(table + " " + fields[1]));
      }
    }
    return found;
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  @DisplayName("A member listens at two sockets, both on the loopback address")
  void listensOnLoopback() throws Exception {
    assertThat(sockets(processes.member("athens").pid()))
        .hasSize(2)
        .allMatch(socket -> socket.matches("tcp6? (0000000000000000FFFF0000)?0100007F:.*"));
  }

  @Test
  @DisplayName("Any other address is refused without mutual TLS, and the refusal says what to do")
  void othersNeedTls() {
    for (String host : List.of("0.0.0.0", "192.0.2.1", "no-such-host.invalid")) {
      SortedMap<String, String> members = new TreeMap<>();
      members.put("athens", "127.0.0.1:10001");
      members.put("byzantium", host + ":10002");
      ClusterFile file = new ClusterFile("raft", TestMember.TIMEOUT, members, new TreeMap<>());
      JoinOptions options = TestMember.options("athens", file, data);
      assertThatThrownBy(() -> DistributedCluster.join(options))
          .isInstanceOf(IllegalArgumentException.class)
          .hasMessageContaining("mutual TLS")
          .hasMessageContaining("tls.crt");
      members.remove("byzantium");
      JoinOptions bound = TestMember.options(
              "athens", new ClusterFile("raft", TestMember.TIMEOUT, members, new TreeMap<>()), data)
          .boundTo(Optional.of(host));
      assertThatThrownBy(() -> DistributedCluster.join(bound)).hasMessageContaining("mutual TLS");
    }
    assertThat(data.resolve("athens")).as("refused before anything was made").doesNotExist();
  }

  @Test
  @Tag("thorough")
  @DisplayName(
      "With TLS whoever has no certificate of the authority is not heard, and hears nothing")
  void strangersGetInNowhere() throws Exception {
    Certificates.make(data.resolve("tls"));
    Path strange = Certificates.make(data.resolve("strange"));
    Files.copy( // it trusts the members, so that it is they who have to refuse it
        data.resolve("tls/ca.crt"), strange.resolve("ca.crt"), StandardCopyOption.REPLACE_EXISTING);
    ClusterFile file = ClusterFile.local(TestMember.RAFT, TestMember.TIMEOUT, List.of("athens"), 3);
    file.write(data);
    JoinOptions athens = TestMember.options("athens", file, data);
    try (Cluster member = DistributedCluster.join(athens.with(Tls.in(data)));
        Cluster open = DistributedCluster.join(JoinOptions.client("client-2", file));
        Cluster other = DistributedCluster.join(
            JoinOptions.client("client-3", file).with(Optional.of(new Tls(strange))))) {
      member.start(() -> new RaftNode(TestMember.TIMEOUT), "athens");
      List<Future<Outcome<String>>> stolen = List.of(
          open.client("client-2/thief").put("paw", "stolen"),
          other.client("client-3/thief").put("paw", "stolen"));
      try (var here = DistributedCluster.joinAsClient(data)) {
        assertWorks(here);
        assertThat(stolen.stream().map(open::await)).noneMatch(Outcome::isOk);
        Client client = here.next();
        assertThat(Asking.untilDone(here.cluster(), () -> client.get("paw"))).isEqualTo("left");
      }
    }
  }

  @Test
  @DisplayName("The admin endpoint wants its token, and its file is for the owner alone")
  void token() throws Exception {
    Endpoint endpoint = Endpoint.read(cluster.resolve("athens")).orElseThrow();
    URI heal = URI.create("http://127.0.0.1:" + endpoint.port() + "/heal");
    for (String given : List.of("", "Bearer ", "Bearer " + "0".repeat(32))) {
      HttpRequest request = HttpRequest.newBuilder(heal)
          .header("Authorization", given)
          .POST(HttpRequest.BodyPublishers.noBody())
          .build();
      assertThat(HttpClient.newHttpClient()
              .send(request, HttpResponse.BodyHandlers.ofString())
              .statusCode())
          .isEqualTo(401);
    }
    processes.member("athens").heal();
    if (Files.getFileStore(cluster).supportsFileAttributeView("posix")) {
      assertThat(Files.getPosixFilePermissions(cluster.resolve("athens/endpoint.json")))
          .hasSize(2);
    }
  }

  @Test
  @DisplayName("Wrong bytes on its sockets do not stop a member")
  void wrongBytes() {
    SplittableRandom random = new SplittableRandom(42);
    int bus = ClusterFile.read(cluster).address("athens").port();
    int admin = Endpoint.read(cluster.resolve("athens")).orElseThrow().port();
    for (int i = 0; i < 60; i++) {
      byte[] bytes = new byte[random.nextInt(1, 2000)];
      random.nextBytes(bytes);
      if (i % 3 == 0) {
        bytes = new byte[] {0, 0, 0, (byte) (i / 3)}; // the length of a frame, and no frame
      } else if (i % 3 == 1) {
        bytes = ("POST /cut?" + "x".repeat(i * 200) + " HTTP/1.1\r\n\r\n")
            .getBytes(StandardCharsets.US_ASCII);
      }
      send(i % 2 == 0 ? bus : admin, bytes);
    }
    try (var here = DistributedCluster.joinAsClient(cluster)) {
      assertWorks(here);
    }
    assertThat(Hands.on(processes, cluster).leader()).isEqualTo("athens");
  }

  private static void send(int port, byte[] bytes) {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      socket.getOutputStream().write(bytes);
    } catch (IOException closed) {
      return; // which is a good answer
    }
  }

  @Test
  @DisplayName(
      "A vote of somebody who is no member does not count, and what is no envelope is dropped")
  void strangersHaveNoVote() {
    ClusterFile file = ClusterFile.local(
        TestMember.RAFT, SeveralPlacements.SILENCE, List.of("athens", "byzantium"), 2);
    BusPlacement athens = DistributedCluster.placement(TestMember.options("athens", file, data));
    BusPlacement stranger =
        DistributedCluster.placement(JoinOptions.client("client-1", file, RaftMessage.class));
    var heard = new java.util.concurrent.LinkedBlockingQueue<Envelope>();
    athens.onArrival(heard::add);
    try {
      String address = FixedManager.addressOf("athens");
      stranger.send(new Envelope(1, "client-1/x", "athens", 0, new RequestVote(9, 9, 9)));
      var bus = stranger.vertx("client-1").eventBus();
      for (Object wrong : List.of(
          "text",
          1,
          Buffer.buffer(),
          Buffer.buffer(new byte[] {1, 0, 9}),
          Buffer.buffer(new byte[] {2}),
          Buffer.buffer("{}"))) {
        bus.send(address, wrong);
      }
      stranger.send(new Envelope(2, "byzantium", "athens", 0, new RequestVote(1, 2, 3)));
      Envelope first = heard.take();
      assertThat(first.id()).as("the first that was let in").isEqualTo(2);
      assertThat(athens.dropped()).isEqualTo(7);
    } catch (InterruptedException hurry) {
      throw new IllegalStateException(hurry);
    } finally {
      SeveralPlacements.close(athens, stranger);
    }
  }

  @Test
  @DisplayName("A value that could keep followers from catching up is refused at once")
  void tooLong() {
    try (var here = DistributedCluster.joinAsClient(cluster)) {
      Client client = here.next();
      String value = "x".repeat(BusPlacement.MOST_REQUEST_BYTES);
      assertThat(here.cluster().await(client.put("paw", value)))
          .isInstanceOf(Outcome.Fail.class)
          .asString()
          .contains("a request may have 32768 bytes");
      assertWorks(here);
    }
  }
}
