package dev.understudy.playground;

import java.nio.file.Path;
import java.time.Duration;

/** A playground for one test, asked with the text of links. */
final class Table implements AutoCloseable {
  static final Path ROOT = Path.of("../../..");
  static final Duration PATIENCE = Duration.ofMinutes(5);

  final Playground playground;

  Table() {
    this(Guest.none(), PATIENCE);
  }

  Table(Guest guest, Duration limit) {
    playground = new Playground(guest, limit);
    playground.menu();
  }

  Scene scene(String link) {
    return playground.scene(Link.parse(link));
  }

  static Scene.Actor actor(Scene scene, String name) {
    return scene.actors().stream()
        .filter(actor -> actor.name().equals(name))
        .findFirst()
        .orElseThrow();
  }

  /** The source of a node that claims to lead if it is athens, and runs this code after 500 ms. */
  static String node(String code) {
    return """
        import dev.understudy.cluster.*;
        public class Mine extends Node {
          String motto = "<img src=x>"; java.util.List<String> log = java.util.List.of("x=100");
          protected Handlers handlers() { return Handlers.of(); }
          protected void onStart() {
            traceRole(self().equals("athens") ? "leader" : "<b>idle</b>", 0);
            setTimer("later", java.time.Duration.ofMillis(500), () -> { %s });
          }
        }
        """.formatted(code);
  }

  @Override
  public void close() {
    playground.close();
  }
}
