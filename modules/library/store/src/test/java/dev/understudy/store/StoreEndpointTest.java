package dev.understudy.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

@Timeout(600)
class StoreEndpointTest {
  @AutoClose
  private final StoreLoop loop = new StoreLoop();

  private final HttpClient http = HttpClient.newHttpClient();
  private StoreEndpoint endpoint;
  private EndpointFile reached;

  @TempDir
  private Path folder;

  @BeforeEach
  void open() throws Exception {
    Map<String, StoreEndpoint.Verb> verbs = Map.of(
        "/echo",
        (body, asker) -> Future.succeededFuture(object("said", body.path("say").asString())),
        "/wait",
        StoreEndpointTest::untilNobodyWaits,
        "/refuse",
        (body, asker) -> Future.failedFuture(StoreException.refused("not like this")),
        "/break",
        (body, asker) -> Future.failedFuture(StoreException.broken("it is damaged")),
        "/fault",
        (body, asker) -> {
          throw new IllegalStateException("oops");
        });
    endpoint = loop.await(() -> StoreEndpoint.open(loop.vertx(), verbs));
    reached = endpoint.reached();
  }

  private static Future<ObjectNode> untilNobodyWaits(JsonNode body, StoreEndpoint.Asker asker) {
    Promise<ObjectNode> undone = Promise.promise();
    asker.whenGone(() -> undone.tryFail(StoreException.broken("undone")));
    asker.progress(object("what", "half"));
    return undone.future();
  }

  private static ObjectNode object(String name, String value) {
    return JsonNodeFactory.instance.objectNode().put(name, value);
  }

  private HttpResponse<String> raw(String path, String token, HttpRequest.BodyPublisher body)
      throws Exception {
    HttpRequest.Builder request = HttpRequest.newBuilder(reached.at(path)).POST(body);
    if (token != null) {
      request.header("Authorization", token);
    }
    return http.send(request.build(), HttpResponse.BodyHandlers.ofString());
  }

  private int status(String path, String token, String body) throws Exception {
    return raw(path, token, HttpRequest.BodyPublishers.ofString(body)).statusCode();
  }

  @Test
  @DisplayName("Without the token nobody is answered, whatever he asks for")
  void tokenIsNeeded() throws Exception {
    for (String path : List.of("/echo", "/cancel", "/nothing")) {
      assertThat(status(path, null, "{}")).isEqualTo(401);
      assertThat(status(path, "Bearer ", "{}")).isEqualTo(401);
      assertThat(status(path, "Bearer x" + reached.token().substring(1), "{}")).isEqualTo(401);
      assertThat(status(path, reached.token(), "{}")).isEqualTo(401);
    }
    assertThat(status("/echo", "Bearer " + reached.token(), "{}")).isEqualTo(200);
  }

  @Test
  @DisplayName(
      "What nobody serves, no JSON and too much are refused, and the next request is served")
  void wrongRequests() throws Exception {
    String token = "Bearer " + reached.token();
    assertThat(status("/nothing", token, "{}")).isEqualTo(404);
    assertThat(status("/echo", token, "{")).isEqualTo(400);
    HttpRequest get = HttpRequest.newBuilder(reached.at("/echo"))
        .header("Authorization", token)
        .build();
    assertThat(http.send(get, HttpResponse.BodyHandlers.discarding()).statusCode())
        .isEqualTo(405);
    byte[] much = new byte[StoreEndpoint.MOST_BODY_BYTES + 1];
    assertThat(raw("/echo", token, HttpRequest.BodyPublishers.ofByteArray(much)).statusCode())
        .isEqualTo(413);
    assertThat(status("/echo", token, "{}")).isEqualTo(200);
  }

  @Test
  @DisplayName("An answer is handed on, and so is a refusal as what it is")
  void answers() throws Exception {
    StoreClient client = new StoreClient(reached);
    assertThat(client.follow("/echo", object("say", "h\u00e9 \"!"), line -> {}))
        .isEqualTo(object("said", "h\u00e9 \"!"));
    assertThatThrownBy(() -> client.follow("/refuse", object("a", "b"), line -> {}))
        .hasFieldOrPropertyWithValue("isRefusal", true)
        .hasMessage("not like this");
    assertThatThrownBy(() -> client.follow("/break", object("a", "b"), line -> {}))
        .hasFieldOrPropertyWithValue("isRefusal", false)
        .hasMessage("it is damaged");
    assertThatThrownBy(() -> client.follow("/fault", object("a", "b"), line -> {}))
        .hasFieldOrPropertyWithValue("isRefusal", false)
        .hasMessageContaining("oops");
  }

  @Test
  @DisplayName("Who cancels is answered when all is undone")
  void cancel() throws Exception {
    StoreClient client = new StoreClient(reached);
    List<JsonNode> heard = new ArrayList<>();
    assertThatThrownBy(() -> client.follow("/wait", object("a", "b"), line -> {
          heard.add(line);
          new StoreClient(reached).cancel(); // another's, which changes nothing
          client.cancel();
        }))
        .hasMessage("undone");
    assertThat(heard).containsExactly(object("what", "half"));
  }

  @Test
  @Tag("thorough")
  @DisplayName(
      "A process that is suspended accepts connections and never answers: the asker is told")
  void suspended() throws Exception {
    try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      EndpointFile there = new EndpointFile(silent.getLocalPort(), "token");
      StoreClient client = new StoreClient(there, Duration.ofSeconds(2));
      assertThatThrownBy(() -> client.follow("/echo", object("a", "b"), line -> {}))
          .hasFieldOrPropertyWithValue("isRefusal", false)
          .hasMessageContaining("suspended");
    }
  }

  @Test
  @DisplayName("A store that ends undoes what is under way, and says so to who has asked")
  void ends() throws Exception {
    StoreClient client = new StoreClient(reached);
    List<Future<Void>> closed = new ArrayList<>();
    assertThatThrownBy(() -> client.follow(
            "/wait", object("a", "b"), line -> loop.run(() -> closed.add(endpoint.close()))))
        .hasMessage("undone");
    loop.await(() -> closed.get(0));
    assertThatThrownBy(() -> new StoreClient(reached).follow("/echo", object("a", "b"), line -> {}))
        .isInstanceOf(StoreClient.Unreachable.class);
  }

  @Test
  @DisplayName("A wrong byte in the endpoint's file changes nothing, or is refused with its name")
  void damagedFile() throws Exception {
    reached.write(folder);
    Path file = folder.resolve("endpoint.json");
    byte[] sound = Files.readAllBytes(file);
    for (int at = 0; at < sound.length; at++) {
      for (int mask : new int[] {1, 2, 32, 128, 255}) {
        byte[] flipped = sound.clone();
        flipped[at] = (byte) (flipped[at] ^ mask);
        Files.write(file, flipped);
        try {
          assertThat(EndpointFile.read(folder)).contains(reached);
        } catch (StoreException refused) {
          assertThat(refused).hasMessageContaining(file + " is damaged");
        }
      }
    }
  }

  @Test
  @DisabledOnOs(OS.WINDOWS)
  @DisplayName("Only the owner reads the token, and who finds nobody is told so")
  void file() throws Exception {
    assertThat(EndpointFile.read(folder)).isEmpty();
    reached.write(folder);
    reached.write(folder);
    assertThat(EndpointFile.read(folder)).contains(reached);
    assertThat(PosixFilePermissions.toString(
            Files.getPosixFilePermissions(folder.resolve("endpoint.json"))))
        .isEqualTo("rw-------");
    Files.writeString(folder.resolve("endpoint.json"), "{\"port\":");
    assertThatThrownBy(() -> EndpointFile.read(folder)).hasMessageContaining("is damaged");
    EndpointFile.delete(folder);
    assertThat(folder).isEmptyDirectory();
    loop.close();
    assertThatThrownBy(() -> new StoreClient(reached).follow("/echo", object("a", "b"), line -> {}))
        .isInstanceOf(StoreClient.Unreachable.class);
  }
}
