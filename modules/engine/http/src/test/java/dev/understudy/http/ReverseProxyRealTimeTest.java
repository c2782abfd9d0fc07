package dev.understudy.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.vertx.core.Vertx;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(300)
class ReverseProxyRealTimeTest {
  private static final Token TOKEN = Token.random();

  private final Vertx vertx = GuardedServer.smallVertx();
  private final int port = GuardedServer.loopback(0)
      .behind(new ReverseProxy("https://p{port}.test/play", TOKEN))
      .on("POST", "/", exchange -> exchange.send(200, "played"))
      .open(vertx);

  @AfterEach
  void close() {
    vertx.close().await();
  }

  @ParameterizedTest
  @DisplayName(
      "Behind a proxy a request needs the token, and a page of another site is refused with it")
  @CsvSource({
    "localhost:PORT, https://pPORT.test,    Cookie: a=b; lab-token-PORT=COOKIE, 200",
    "hub.test,       https://hub.test,      Authorization: Bearer TOKEN,       200",
    "hub.test,       https://hub.test,      Cookie: lab-token-PORT=wrong,      403",
    "localhost:PORT, http://localhost:PORT, X-Forwarded-Host: pPORT.test,      403",
    "pPORT.test,     https://other.test,    Cookie: lab-token-PORT=COOKIE,      403",
    "pPORT.test,     https://pPORT.te,      Cookie: lab-token-PORT=COOKIE,      403",
    "pPORT.test,     https://localhost:PORT, Authorization: Bearer TOKEN,      200",
    "pPORT.test,     http://localhost:PORT, Authorization: Bearer TOKEN,       200",
    "pPORT.test,     http://localhost:1,    Authorization: Bearer TOKEN,       403",
    "pPORT.test,     null,                  Authorization: Bearer TOKEN,       403"
  })
  void guards(String host, String origin, String header, int status) throws IOException {
    String cookie = answer("/?lab-token=TOKEN", "Host: hub.test")
        .replaceFirst("(?s).*lab-token-\\d+=(\\w+).*", "$1");
    String headers = "Host: " + host + "|Origin: " + origin + "|" + header;
    assertThat(answer("/", headers.replace("COOKIE", cookie)))
        .startsWith("HTTP/1.1 " + status)
        .doesNotContain(TOKEN.text());
  }

  @Test
  @DisplayName("Only the right token in the address earns the cookie")
  void cookie() throws IOException {
    assertThat(answer("/?lab-token=TOKEN", "Host: hub.test"))
        .contains("played", "lab-token-" + port + "=", "Secure", "SameSite=Lax")
        .doesNotContain(TOKEN.text());
    assertThat(answer("/?lab-token=", "Host: hub.test"))
        .startsWith("HTTP/1.1 403")
        .doesNotContain(TOKEN.text());
  }

  @Test
  @DisplayName("Codespaces and JupyterHub are recognized by their variables")
  void found() {
    assertThat(opened(Map.of())).isEmpty();
    assertThat(opened(Map.of("JUPYTERHUB_SERVICE_PREFIX", "/user/p%C3%A4t@x/")))
        .contains("/user/p%C3%A4t@x/proxy/81/?lab-token=T#game=raft");
    assertThat(opened(
            Map.of("CODESPACE_NAME", "c", "GITHUB_CODESPACES_PORT_FORWARDING_DOMAIN", "d.test")))
        .contains("https://c-81.d.test/?lab-token=T#game=raft");
  }

  @ParameterizedTest
  @DisplayName("What is no address is refused")
  @ValueSource(strings = {"", "hub.test", "https://", "/a b", "/a%", "https://hub.test/?a"})
  void wrong(String address) {
    assertThatIllegalArgumentException().isThrownBy(() -> new ReverseProxy(address, TOKEN));
  }

  private static Optional<String> opened(Map<String, String> variables) {
    URI local = URI.create("http://127.0.0.1:81/#game=raft");
    return ReverseProxy.of(Optional.empty(), variables)
        .map(proxy -> proxy.addressOf(local).toString().replace(proxy.token().text(), "T"));
  }

  private String answer(String path, String headers) throws IOException {
    String request = "POST " + path + " HTTP/1.1|" + headers + "|Connection: close||";
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      socket
          .getOutputStream()
          .write(request
              .replace("PORT", "" + port)
              .replace("TOKEN", TOKEN.text())
              .replace("|", "\r\n")
              .getBytes(UTF_8));
      return new String(socket.getInputStream().readAllBytes(), UTF_8);
    }
  }
}
