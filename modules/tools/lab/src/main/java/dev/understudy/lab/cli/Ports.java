package dev.understudy.lab.cli;

import dev.understudy.notebook.PortTakenException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;

/** Ports on the loopback address. */
public final class Ports {
  private Ports() {}

  /**
   * Returns the requested port, or a free one for 0. Call this before any slow preparation.
   *
   * @throws PortTakenException if another program uses the port
   */
  public static int choose(int wanted) {
    if (wanted < 0 || wanted > 65_535) {
      throw new WrongInput("--port " + wanted + " is no port: give one from 1 to 65535");
    }
    try (ServerSocket socket = new ServerSocket(wanted, 1, InetAddress.getByName("127.0.0.1"))) {
      return socket.getLocalPort();
    } catch (IOException taken) {
      throw new PortTakenException(wanted, taken);
    }
  }
}
