package dev.understudy.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import io.vertx.core.Vertx;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.StandardProtocolFamily;
import java.nio.channels.SocketChannel;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.LongPredicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** With real sockets. To be a stranger, the test calls a server that allows no account. */
@EnabledOnOs(OS.LINUX)
@Timeout(300)
class AccountGuardRealTimeTest {
  private static final String PUT = "PUT / HTTP/1.1|Host: localhost:1|Content-Length: 4|";
  private static final String LAST = "Connection: close||last";

  private final Vertx vertx = GuardedServer.smallVertx();
  private final List<String> handled = new CopyOnWriteArrayList<>();

  @AfterEach
  void close() {
    vertx.close().await();
  }

  private int open(LongPredicate allowed) {
    return GuardedServer.loopback(0)
        .serving(new Accounts(allowed))
        .accepting(new Token("right"))
        .on("PUT", "/", exchange -> {
          handled.add(exchange.body().toString());
          exchange.send(200, "noted");
        })
        .on("GET", "/", exchange -> exchange.request().toWebSocket().onSuccess(it -> it.close()))
        .open(vertx);
  }

  @Test
  @DisplayName("Another account gets 403 and the name of the option, unless it has the token")
  void stranger() throws IOException {
    int port = open(uid -> false);
    assertThat(answer(port, PUT + LAST)).startsWith("HTTP/1.1 403").contains("_ALLOW_USERS=");
    assertThat(answer(port, PUT + "Authorization: Bearer wrong|" + LAST)).contains(" 403 ");
    assertThat(answer(port, PUT + "Authorization: Bearer right||mine" + PUT + LAST))
        .containsSubsequence(" 200 ", " 403 ");
    assertThat(handled).containsExactly("mine");
  }

  @ParameterizedTest
  @DisplayName("A WebSocket opens only for an allowed account")
  @CsvSource({"true, 101", "false, 403"})
  void webSocket(boolean isAllowed, String status) throws IOException {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), open(uid -> isAllowed))) {
      send(
          socket,
          "GET / HTTP/1.1|Host: localhost:1|Origin: http://localhost:1|Connection: Upgrade|"
              + "Upgrade: websocket|Sec-WebSocket-Version: 13|"
              + "Sec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==||");
      assertThat(new String(socket.getInputStream().readNBytes(12), UTF_8)).endsWith(status);
    }
  }

  @Test
  @DisplayName("A connection is looked up once, off the event loop, and no body is lost meanwhile")
  void once() throws IOException {
    List<Boolean> onLoop = new CopyOnWriteArrayList<>();
    int port = open(uid -> onLoop.add(Vertx.currentContext() != null));
    answer(port, PUT + "|left" + PUT + "|over" + PUT + LAST);
    assertThat(handled).containsExactly("left", "over", "last");
    assertThat(onLoop).containsExactly(false);
  }

  @ParameterizedTest
  @DisplayName("The own account is found with IPv4, IPv6 and mapped addresses, until it hangs up")
  @CsvSource({"INET, 127.0.0.1", "INET, 127.0.0.2", "INET6, 127.0.0.1", "INET6, ::1"})
  void families(StandardProtocolFamily family, String host) throws IOException {
    if (family == StandardProtocolFamily.INET6) {
      assumeThat(NetworkInterface.getByInetAddress(InetAddress.getAllByName("::1")[0]))
          .isNotNull();
    }
    try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getByName(host));
        SocketChannel caller = SocketChannel.open(family)) {
      caller.connect(server.getLocalSocketAddress());
      try (Socket accepted = server.accept()) {
        assertThat(isAllowed(accepted)).isTrue();
        caller.shutdownOutput();
        assertThat(isAllowed(accepted)).isFalse();
      }
    }
  }

  private static boolean isAllowed(Socket accepted) {
    return Accounts.allowing("", SocketTable.ofThisMachine())
        .callerAt((InetSocketAddress) accepted.getRemoteSocketAddress(), (InetSocketAddress)
            accepted.getLocalSocketAddress())
        .toCompletableFuture()
        .join()
        .isAllowed();
  }

  private static String answer(int port, String requests) throws IOException {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      send(socket, requests);
      return new String(socket.getInputStream().readAllBytes(), UTF_8);
    }
  }

  /** A bar ends each line. */
  private static void send(Socket socket, String text) throws IOException {
    socket.getOutputStream().write(text.replace("|", "\r\n").getBytes(UTF_8));
  }
}
