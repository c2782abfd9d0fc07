package dev.understudy.playground;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class PlaygroundServerRealTimeTest {
  @Test
  @DisplayName("The server refuses other sites, long links and too many moves, and goes on")
  void guards() throws IOException {
    try (PlaygroundServer server =
        new PlaygroundServer(Guest.none(), 0, Table.PATIENCE, Optional.empty())) {
      URI address = server.address();
      String host = "Host: " + address.getAuthority();
      assertThat(post(address, "Host: other.invalid:80", "", 0)).startsWith("HTTP/1.1 403");
      assertThat(post(address, host + "\r\nOrigin: http://other.invalid", "", 0))
          .startsWith("HTTP/1.1 403");
      assertThat(post(address, host, "", Link.MOST_BYTES + 1)).startsWith("HTTP/1.1 413");
      String many = "at=1&moves=" + "1:heal,".repeat(Link.MOST_MOVES + 1);
      assertThat(post(address, host, many, many.length())).startsWith("HTTP/1.1 400");
      assertThat(post(address, host, "game=bully", 10)).startsWith("HTTP/1.1 200");
    }
  }

  /** Returns the beginning of the status line. */
  private static String post(URI address, String headers, String body, int length)
      throws IOException {
    try (Socket socket = new Socket(address.getHost(), address.getPort())) {
      String request = "POST /scene HTTP/1.1\r\n" + headers + "\r\nContent-Length: " + length
          + "\r\n\r\n" + body;
      socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
      return new String(socket.getInputStream().readNBytes(12), StandardCharsets.UTF_8);
    }
  }
}
