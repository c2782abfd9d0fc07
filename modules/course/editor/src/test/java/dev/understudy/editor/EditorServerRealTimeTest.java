package dev.understudy.editor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.WebSocket;
import io.vertx.core.http.WebSocketClient;
import io.vertx.core.http.WebSocketClientOptions;
import io.vertx.core.http.WebSocketConnectOptions;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the server as a browser uses it. */
class EditorServerRealTimeTest {
  private static final int PATIENCE_SECONDS = 600;
  private static final String CLOSED = "closed";

  private static Vertx vertx;
  private static WebSocketClient client; // closes its connections when it is garbage-collected
  private static EditorServer server;

  @BeforeAll
  static void start() {
    vertx = Vertx.vertx();
    client = vertx.createWebSocketClient(
        new WebSocketClientOptions().setMaxFrameSize(2 * EditorServer.MOST_MESSAGE_BYTES));
    server = EditorServer.open(2, 0);
  }

  @AfterAll
  static void stop() throws Exception {
    server.close();
    await(vertx.close());
  }

  private static <T> T await(Future<T> future) throws Exception {
    return future.toCompletionStage().toCompletableFuture().get(PATIENCE_SECONDS, TimeUnit.SECONDS);
  }

  /**
   * A WebSocket of our own page, with the messages received. It applies offers as the page does.
   */
  private static final class Line {
    final BlockingQueue<String> received = new LinkedBlockingQueue<>();
    final WebSocket socket;
    private int edits; // guarded by this

    Line(String path) throws Exception {
      String authority = server.address().getAuthority();
      socket = await(client
          .connect(new WebSocketConnectOptions()
              .setHost("127.0.0.1")
              .setPort(server.address().getPort())
              .setURI(path)
              .addHeader("Origin", "http://" + authority))
          .onSuccess(open -> open.textMessageHandler(message -> receive(open, message))
              .closeHandler(v -> received.add(CLOSED))));
    }

    void send(String message) {
      socket.writeTextMessage(message);
    }

    private synchronized void receive(WebSocket open, String message) {
      received.add(message);
      if (message.startsWith("{\"edits\":" + edits + ",")) {
        open.writeTextMessage("{\"Applied\":{}}");
      }
    }

    /** Writes at the beginning of the text. */
    synchronized void write(String text) {
      edits++;
      send("{\"Edit\":{\"changes\":[{\"from\":0,\"to\":0,\"insert\":\"" + text + "\"}]}}");
    }

    /** Waits for a message with this text, and returns it. */
    String expect(String text) throws InterruptedException {
      String message = received.poll(PATIENCE_SECONDS, TimeUnit.SECONDS);
      while (message != null && !message.contains(text)) {
        message = received.poll(PATIENCE_SECONDS, TimeUnit.SECONDS);
      }
      assertThat(message).as("a message with " + text).isNotNull();
      return message;
    }
  }

  @ParameterizedTest(name = "{0} {1}, Host {2}, Origin {3}: {4}")
  @DisplayName("Only pages of this server get an answer: Host and Origin must name it")
  @CsvSource({
    "GET,       /,            127.0.0.1:PORT,   -,                      200",
    "GET,       /,            localhost:PORT,   -,                      200",
    "GET,       /page.js,     127.0.0.1:PORT,   http://127.0.0.1:PORT,  200",
    "GET,       /page.html,   127.0.0.1:PORT,   -,                      404",
    "POST,      /,            127.0.0.1:PORT,   -,                      405",
    "GET,       /,            example.org,      -,                      403",
    "GET,       /,            example.org:PORT, -,                      403",
    "GET,       /,            127.0.0.1,        -,                      403",
    "GET,       /,            127.0.0.1:PORT,   http://example.org,     403",
    "WEBSOCKET, /text/athens, 127.0.0.1:PORT,   http://127.0.0.1:PORT,  101",
    "WEBSOCKET, /network,     localhost:PORT,   http://localhost:PORT,  101",
    "WEBSOCKET, /text/cyrene, 127.0.0.1:PORT,   http://127.0.0.1:PORT,  404",
    "WEBSOCKET, /text/athens, 127.0.0.1:PORT,   -,                      403",
    "WEBSOCKET, /text/athens, 127.0.0.1:PORT,   http://example.org,     403",
    "WEBSOCKET, /text/athens, 127.0.0.1:PORT,   http://127.0.0.1:1,     403",
    "WEBSOCKET, /network,     127.0.0.1:PORT,   null,                   403",
    "WEBSOCKET, /network,     example.org:PORT, http://example.org:PORT, 403"
  })
  void answersOnlyItsOwnPages(String kind, String path, String host, String origin, int status)
      throws Exception {
    boolean isWebSocket = kind.equals("WEBSOCKET");
    String request = (isWebSocket ? "GET" : kind) + " " + path + " HTTP/1.1\r\nHost: " + host
        + (origin.equals("-") ? "" : "\r\nOrigin: " + origin)
        + (isWebSocket
            ? "\r\nConnection: Upgrade\r\nUpgrade: websocket\r\nSec-WebSocket-Version: 13"
                + "\r\nSec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ=="
            : "")
        + "\r\n\r\n";
    int port = server.address().getPort();
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      socket
          .getOutputStream()
          .write(request.replace("PORT", "" + port).getBytes(StandardCharsets.US_ASCII));
      String answer = new String(socket.getInputStream().readNBytes(12), StandardCharsets.US_ASCII);
      assertThat(answer).isEqualTo("HTTP/1.1 " + status);
    }
  }

  @Test
  @DisplayName("The policy of the page allows it to load and connect to this server only")
  void forbidsOtherAddresses() throws Exception {
    String policy = ((HttpURLConnection) server.address().toURL().openConnection())
        .getHeaderField("Content-Security-Policy");
    assertThat(policy)
        .startsWith("default-src 'none';")
        .contains("connect-src ws://" + server.address().getAuthority() + ";")
        .doesNotContain("unsafe", "*", "http");
  }

  @ParameterizedTest
  @DisplayName("An invalid message ends only its own connection")
  @ValueSource(
      strings = {
        "hello",
        "null",
        "{}",
        "{\"Applied\":{\"more\":1}}",
        "{\"Edit\":{\"changes\":[]}}",
        "{\"Edit\":{\"changes\":[null]}}",
        "{\"Edit\":{\"changes\":[{\"from\":0,\"to\":1,\"insert\":null}]}}",
        "{\"Edit\":{\"changes\":[{\"from\":-1,\"to\":-1,\"insert\":\"a\"}]}}",
        "{\"Edit\":{\"changes\":[{\"from\":1,\"to\":0,\"insert\":\"a\"}]}}",
        "{\"Edit\":{\"changes\":[{\"from\":0,\"to\":2147483647,\"insert\":\"a\"}]}}",
        "{\"Edit\":{\"changes\":[{\"from\":999999,\"to\":999999,\"insert\":\"a\"}]}}",
        "{\"Edit\":{\"changes\":[{\"from\":0,\"to\":0,\"insert\":\"\\ud83d\"}]}}",
        "{\"Edit\":{\"changes\":[{\"from\":0,\"to\":0,\"insert\":\"a\\r\\nb\"}]}}"
      })
  void refusesInvalidMessages(String message) throws Exception {
    Line other = new Line("/text/athens");
    Line wrong = new Line("/text/athens");
    wrong.send(message);
    wrong.expect(CLOSED);
    assertThat(wrong.socket.closeStatusCode()).isEqualTo((short) 1008);
    other.write("Still here. ");
    Line reader = new Line("/text/byzantium");
    reader.expect("Still here. ");
    other.socket.close();
    reader.socket.close();
  }

  @Test
  @DisplayName("A message that is too long ends its connection before it is read completely")
  void refusesLongMessages() throws Exception {
    Line line = new Line("/text/athens");
    line.write("a".repeat(EditorServer.MOST_MESSAGE_BYTES));
    line.expect(CLOSED);
  }

  @Test
  @DisplayName("Only edits that are made after the cut wait for the network to heal")
  void editsWaitForTheNetwork() throws Exception {
    Line network = new Line("/network");
    Line athens = new Line("/text/athens");
    Line byzantium = new Line("/text/byzantium");
    athens.write("Before. ");
    byzantium.expect("Before. "); // cut immediately, before the replicas are compared again
    network.send("{\"cut\":true}");
    network.expect("\"cut\":true");
    athens.write("From Athens. ");
    network.expect("\"athens\":13");
    byzantium.write("From Byzantium. ");
    network.expect("{\"athens\":13,\"byzantium\":16}");
    assertThat(String.join("", byzantium.received)).doesNotContain("From Athens");
    network.send("{\"cut\":false}");
    byzantium.expect("From Athens. ");
    athens.expect("From Byzantium. ");
    network.expect("{\"athens\":0,\"byzantium\":0}");
  }

  @Test
  @DisplayName("A taken port is named, with what to do")
  void namesTakenPort() {
    int port = server.address().getPort();
    assertThatThrownBy(() -> EditorServer.open(2, port))
        .isInstanceOf(UncheckedIOException.class)
        .hasMessageStartingWith("cannot listen at port " + port + ": give another one");
  }
}
