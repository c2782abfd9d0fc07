package shop;

import io.vertx.core.Future;
import java.util.List;
import java.util.stream.Stream;

/**
 * A row of the table that runs both on loopback and in a world: what a server and a client do, and
 * what each of them sees. No outcome depends on a race, or on how the stream is split into reads.
 *
 * @param restarts whether the server's process ends after its part, and a new one repeats the part
 */
public record Scenario(String name, Part server, Part client, String expected, boolean restarts) {
  /** The code of one process. It yields what it saw, without times, ports or ids. */
  public interface Part {
    Future<String> run(Side side);
  }

  /** The whole table. */
  public static List<Scenario> all() {
    return Stream.of(
            Timeouts.rows(),
            Processes.rows(),
            Closes.rows(),
            ReceivedBuffers.rows(),
            Workers.rows())
        .flatMap(List::stream)
        .toList();
  }

  static Scenario row(String name, Part server, String serverSees, Part client, String clientSees) {
    return new Scenario(name, server, client, outcome(serverSees, clientSees), false);
  }

  /** A row in which both processes do and see the same. */
  static Scenario both(String name, Part part, String sees) {
    return row(name, part, sees, part, sees);
  }

  /** Two rows, in which the server and the client swap their parts. */
  static List<Scenario> eitherSide(
      String name, Part actor, String actorSees, Part peer, String peerSees) {
    return List.of(
        row(name + " (server)", actor, actorSees, peer, peerSees),
        row(name + " (client)", peer, peerSees, actor, actorSees));
  }

  static String outcome(String server, String client) {
    return "server: " + server + " | client: " + client;
  }
}
