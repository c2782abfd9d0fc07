package dev.understudy.playground;

import dev.understudy.cluster.RecordCodec;
import dev.understudy.zoo.Lessons;
import io.vertx.core.json.JsonObject;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.zip.GZIPOutputStream;

/**
 * The playground as static files, which work from a disk. {@code index.html#mission=NAME} plays the
 * solution of a mission next to the same moves in the repaired design.
 */
public final class RecordedMissions {
  private static final Pattern POINTER = Pattern.compile("lab play ([a-z-]+)");

  /** How long a recording goes on after the win, so that the repair is seen to recover. */
  static final long AFTERMATH_MILLIS = 1200;

  private RecordedMissions() {}

  /** The titles of the missions that a text points to with {@code ./lab play NAME}, by name. */
  public static Map<String, String> namedIn(String text) {
    Map<String, String> titles = new LinkedHashMap<>();
    POINTER
        .matcher(text)
        .results()
        .flatMap(found -> Mission.named(found.group(1)).stream())
        .forEach(mission -> titles.put(mission.name(), mission.title()));
    return titles;
  }

  /** The text of each file by its name, all for one folder. Plays every mission, which takes seconds. */
  public static SortedMap<String, String> files() {
    return files(Mission.ALL);
  }

  static SortedMap<String, String> files(List<Mission> missions) {
    SortedMap<String, String> files = new TreeMap<>();
    files.put("index.html", page());
    files.put("page.css", PlaygroundServer.resource("page.css"));
    missions.forEach(mission -> files.put(mission.name() + ".js", script(mission)));
    return files;
  }

  /** A browser loads no modules from a disk, so the page carries them in an import map. */
  private static String page() {
    JsonObject imports = new JsonObject();
    for (String name : PlaygroundServer.SCRIPTS) {
      String code = PlaygroundServer.resource(name + ".js").replace(" from './", " from '");
      String packed = Base64.getEncoder().encodeToString(code.getBytes(StandardCharsets.UTF_8));
      imports.put(name + ".js", "data:text/javascript;base64," + packed);
    }
    return PlaygroundServer.resource("page.html")
        .replace("<html ", "<html class=\"recorded\" ")
        .replace(
            "<script type=\"module\" src=\"page.js\"></script>",
            "<script type=\"importmap\">{\"imports\":" + imports.encode() + "}</script>\n"
                + "<script type=\"module\">import 'page.js';</script>");
  }

  /** Gzipped lines of JSON: the menu, the scenes of the game, and as many scenes of the repair. */
  private static String script(Mission mission) {
    List<String> games = List.of(mission.game(), mission.repair());
    List<Playground.Offer> offers =
        games.stream().map(Lessons::game).map(Playground.Offer::of).toList();
    RecordCodec codec = new RecordCodec();
    ByteArrayOutputStream packed = new ByteArrayOutputStream();
    try (OutputStream lines = new GZIPOutputStream(packed)) {
      lines.write(codec
          .encode(new Playground.Menu(offers, List.of(mission), "", "", ""))
          .getBytes());
      long endMillis = LiveRun.LONGEST.toMillis();
      for (String game : games) {
        Link whole = Link.parse("mission=%s&game=%s&nodes=%s&seed=%s&at=%s&moves=%s"
            .formatted(
                mission.name(),
                game,
                mission.nodes(),
                mission.seed(),
                endMillis,
                mission.solution()));
        LiveRun run = new LiveRun(Lessons.game(game), mission.goal(game), whole.setup());
        for (long at = 0; at <= endMillis; at += LiveRun.CHECK_MILLIS) {
          run.playTo(whole.until(Duration.ofMillis(at)));
          Scene scene = run.scene();
          endMillis =
              scene.verdict() == null ? endMillis : Math.min(endMillis, at + AFTERMATH_MILLIS);
          lines.write('\n');
          lines.write(codec.encode(scene).getBytes());
        }
      }
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
    return "window.recording = '" + Base64.getEncoder().encodeToString(packed.toByteArray())
        + "';\n";
  }
}
