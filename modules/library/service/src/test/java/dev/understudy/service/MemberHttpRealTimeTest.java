package dev.understudy.service;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Outcome;
import dev.understudy.cluster.Outcome.Cause;
import dev.understudy.distributed.ClusterFile;
import dev.understudy.distributed.JoinOptions;
import dev.understudy.distributed.MemberProcess;
import dev.understudy.distributed.RunningMember;
import dev.understudy.http.GuardedServer;
import dev.understudy.raft.KeyValueMachine;
import dev.understudy.raft.RaftMessage;
import dev.understudy.raft.RaftServer;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** One of three members, which need not be the leader, answers HTTP. */
@Timeout(600)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class MemberHttpRealTimeTest {
  private final Vertx vertx = GuardedServer.smallVertx();
  private final Cluster cluster = Cluster.local();
  private final HttpClient client = HttpClient.newHttpClient();
  private final RaftServer athens = server();
  private MemberHttp http;
  private String token;

  private static RaftServer server() {
    return new RaftServer(new KeyValueMachine());
  }

  @BeforeAll
  void start(@TempDir Path folder) throws Exception {
    ClusterFile list = ClusterFile.local("raft", Duration.ofSeconds(1), List.of("athens"), 0);
    http = new MemberHttp(JoinOptions.member("athens", list, folder, RaftMessage.class))
        .at(0)
        .onOrder("/echo", Future::succeededFuture);
    cluster.startEach(
        name -> name.equals("athens") ? http.watching(() -> athens).get() : server(),
        "athens",
        "byzantium",
        "cyrene");
    http.open(new MemberProcess.Running(
        cluster, vertx, () -> new RunningMember.Status("athens", "follower", 1, 0)));
    token = HttpFile.read(folder).orElseThrow().token();
    awaitReady();
  }

  @AfterAll
  void close() {
    vertx.close().await();
    cluster.close();
  }

  @ParameterizedTest
  @ValueSource(strings = {"a+b c", "a//b/../c", "100%?#&", "\uFEFFgrüße 🐾\r\n", "null", "@\"\\\0"})
  @DisplayName("Keys and values are stored as typed, and other clients see the same")
  void asTyped(String text) throws Exception {
    String path = "/kv/"
        + URLEncoder.encode(text, UTF_8)
            .replace("+", "%20")
            .replace("%2B", "+")
            .replace("%2F", "/");
    assertThat(ask("PUT", path, text)).isEqualTo("200 {\"previous\":null}\n");
    assertThat(ask("GET", path, "")).isEqualTo("200 " + text);
    assertThat(cluster.await(cluster.client("alice").get(text))).isEqualTo(Outcome.ok(text));
    assertThat(ask("DELETE", path, "")).startsWith("200");
    assertThat(ask("GET", path, "")).startsWith("404");
  }

  @Test
  @DisplayName("Compare-and-set tells a missing key from an empty value, and shows what it found")
  void compareAndSet() throws Exception {
    String create = "{\"expected\":null,\"value\":\"\"}";
    String change = "{\"expected\":\"\",\"value\":\"new\"}";
    assertThat(ask("POST", "/cas/c", change)).startsWith("409").contains("\"found\":null");
    assertThat(ask("POST", "/cas/c", create)).startsWith("200");
    assertThat(ask("POST", "/cas/c", create)).startsWith("409").contains("\"found\":\"\"");
    assertThat(ask("POST", "/cas/c", change)).startsWith("200");
    assertThat(ask("GET", "/kv/c", "")).isEqualTo("200 new");
    assertThat(ask("POST", "/cas/c", "{\"expected\":\"new\",\"value\":null}")).startsWith("200");
    assertThat(ask("GET", "/kv/c", "")).startsWith("404");
  }

  @ParameterizedTest
  @DisplayName(
      "Conditions and other headers mean what RFC 9110 says, and a refusal changes nothing")
  @CsvSource(delimiter = '|', textBlock = """
      PUT    | If-Match: TAG                              | 200 | 200 new
      PUT    | If-Match: "a,b" ,, TAG                     | 200 | 200 new
      PUT    | If-Match: "a" & If-Match: TAG              | 200 | 200 new
      PUT    | If-Match: *                                | 200 | 200 new
      PUT    | If-Match: W/TAG                            | 412 | 200 old
      PUT    | If-Match: "*"                              | 412 | 200 old
      PUT    | If-Match: TAG & If-None-Match: TAG         | 412 | 200 old
      PUT    | If-None-Match: *                           | 412 | 200 old
      PUT    | If-None-Match: W/TAG                       | 412 | 200 old
      PUT    | If-None-Match: "a"                         | 200 | 200 new
      PUT    | If-None-Match: old                         | 400 | 200 old
      PUT    | If-None-Match: *, "a"                      | 400 | 200 old
      PUT    | If-None-Match: "a" "b"                     | 400 | 200 old
      PUT    | Content-Range: bytes 0-2/9                 | 400 | 200 old
      PUT    | Content-Encoding: gzip                     | 415 | 200 old
      PUT    | Content-Type: text/plain; charset=utf-16   | 400 | 200 old
      PUT    | Content-Type: text/plain; charset=us-ascii | 200 | 200 new
      DELETE | If-Match: TAG                              | 200 | 404
      DELETE | If-Match: "a"                              | 412 | 200 old
      GET    | If-None-Match: "a", W/TAG                  | 304 | 200 old
      HEAD   | If-None-Match: *                           | 304 | 200 old
      GET    | If-Match: "a" & If-None-Match: TAG         | 412 | 200 old
      GET    | If-Match: TAG & Range: bytes=0-0           | 200 | 200 old
      GET    | If-Match: old                              | 400 | 200 old
      """)
  void conditions(String method, String headers, String status, String after) throws Exception {
    String tag = tag(request("/kv/if").PUT(BodyPublishers.ofString("old")));
    assertThat(tag(request("/kv/if").method("HEAD", BodyPublishers.noBody()))).isEqualTo(tag);
    HttpRequest.Builder request = request("/kv/if")
        .method(method, BodyPublishers.ofString(method.equals("PUT") ? "new" : ""));
    for (String header : headers.replace("TAG", tag).split(" & ", -1)) {
      request.headers(header.split(": ", 2));
    }
    assertThat(send(request)).startsWith(status);
    assertThat(ask("GET", "/kv/if", "")).startsWith(after);
  }

  @Test
  @DisplayName("Of many writers with the same condition one wins, even with the largest values")
  void race() throws Exception {
    assertThat(send(request("/kv/race").header("If-Match", "*"))).startsWith("404");
    assertThat(send(request("/kv/race").header("If-Match", "*").DELETE())).startsWith("412");
    String large = "v".repeat(KeyValueRoutes.MOST_COMMAND_BYTES - 60);
    for (String header : List.of("If-None-Match", "If-Match")) {
      String tag = header.equals("If-Match") ? tag(request("/kv/race")) : "*";
      var answers = IntStream.range(0, 8)
          .mapToObj(i -> request("/kv/race")
              .header(header, tag)
              .PUT(BodyPublishers.ofString(large + header + i)))
          .map(put -> client.sendAsync(put.build(), HttpResponse.BodyHandlers.discarding()))
          .toList();
      assertThat(answers.stream().map(answer -> answer.join().statusCode()))
          .containsOnly(200, 412)
          .containsOnlyOnce(200);
      assertThat(answers)
          .as("a loser that got the winner's tag could release its lock")
          .allMatch(answer -> answer.join().headers().firstValue("ETag").isPresent()
              == (answer.join().statusCode() == 200));
    }
  }

  private String tag(HttpRequest.Builder request) throws Exception {
    return client
        .send(request.build(), HttpResponse.BodyHandlers.discarding())
        .headers()
        .firstValue("ETag")
        .orElseThrow();
  }

  @Test
  @DisplayName("A wrong or oversized request is refused and changes nothing")
  void refusals() throws Exception {
    for (String body : List.of(
        "",
        "null",
        "[]",
        "{\"value\":\"v\"}",
        "{\"expected\":null,\"value\":1}",
        "{\"expected\":\"old\",\"expected\":null,\"value\":\"v\"}",
        "{\"expected\":null,\"value\":\"\\ud800\"}",
        "{\"expected\":null,\"value\":\"v\"} x")) {
      assertThat(ask("POST", "/cas/r", body)).as(body).startsWith("400");
    }
    for (String key : List.of("", "r?expected=old", "%FF", "k".repeat(1025))) {
      assertThat(ask("PUT", "/kv/" + key, "v")).as(key).startsWith("400");
    }
    assertThat(ask("PUT", "/kv/r", "\n".repeat(16 << 10))).startsWith("413");
    assertThat(send(request("/kv/r").PUT(BodyPublishers.ofByteArray(new byte[] {-4}))))
        .startsWith("400")
        .contains("UTF-8");
    assertThat(ask("DELETE", "/kv/r", "{\"expected\":\"old\"}")).startsWith("400");
    String create = "{\"expected\":null,\"value\":\"v\"}";
    assertThat(
            send(request("/cas/r").header("If-Match", "*").POST(BodyPublishers.ofString(create))))
        .startsWith("400");
    assertThat(ask("GET", "/kv/r", "")).startsWith("404");
  }

  @Test
  @DisplayName("The sessions of the cluster do not grow with the requests")
  void sessions() throws Exception {
    for (int i = 0; i < 200; i++) {
      assertThat(ask("PUT", "/kv/s", "" + i)).startsWith("200");
    }
    awaitReady();
    assertThat(athens.status().sessions()).isBetween(1, 128);
    assertThat(ask("GET", "/status", "")).contains("\"votes\":true", "byzantium");
    assertThat(ask("GET", "/metrics", ""))
        .contains("understudy_replica_log_applied_index{", "understudy_replica_warnings{");
  }

  @Test
  @DisplayName("The kind and the cause of an outcome decide its status, and its text does not")
  void unknown() throws Exception {
    GuardedServer server = GuardedServer.loopback(0);
    new KeyValueRoutes(
            (command, wish) -> Future.succeededFuture(
                switch (command.key()) {
                  case "lost" -> Outcome.<String>unknown("silence");
                  case "full" -> Outcome.<String>fail(Cause.NO_ROOM, "full");
                  default -> Outcome.<String>fail("no room: busy");
                }),
            Optional::empty,
            new ContextHeader(() -> "cluster"))
        .addTo(server);
    String url = "http://127.0.0.1:" + server.open(vertx);
    assertThat(ask("PUT", url + "/kv/lost", "v")).isEqualTo("504 {\"unknown\":\"silence\"}\n");
    assertThat(ask("PUT", url + "/kv/other", "v"))
        .isEqualTo("503 {\"refused\":\"no room: busy\"}\n");
    assertThat(ask("PUT", url + "/kv/full", "v")).isEqualTo("507 {\"refused\":\"full\"}\n");
  }

  @Test
  @DisplayName("On one machine an order needs the member's token")
  void operator() throws Exception {
    HttpRequest.Builder order = request("/operator/echo").POST(BodyPublishers.ofString("hello"));
    assertThat(send(order)).startsWith("403");
    assertThat(send(order.header("Authorization", "Bearer " + token))).isEqualTo("200 hello");
  }

  private void awaitReady() throws Exception {
    String answer;
    do {
      answer = ask("GET", "/ready", "");
    } while (!answer.startsWith("200"));
  }

  private String ask(String method, String path, String body) throws Exception {
    return send(request(path).method(method, BodyPublishers.ofString(body)));
  }

  private HttpRequest.Builder request(String path) {
    return HttpRequest.newBuilder(URI.create(path.startsWith("/") ? http.url() + path : path));
  }

  private String send(HttpRequest.Builder request) throws Exception {
    HttpResponse<String> answer =
        client.send(request.build(), HttpResponse.BodyHandlers.ofString());
    return answer.statusCode() + " " + answer.body();
  }
}
