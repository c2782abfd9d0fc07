package dev.understudy.playground;

import dev.understudy.cluster.NodeView;
import dev.understudy.sim.RandomStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads the last step of a hint as a player does. The tests have no other source for its moves, and a
 * sentence that is not understood here fails them.
 */
final class Instructions {
  /** One thing to do. */
  sealed interface Step {}

  /** Clicks on the elements that these selectors find, and the move that the page makes of them. */
  record Clicks(List<String> selectors, String move) implements Step {}

  /** Lets a time in this range pass. */
  record Wait(int leastMillis, int mostMillis) implements Step {}

  /** Pauses the run at a scene that looks right, and leaves it paused. */
  record PauseWhile(Predicate<Scene> looksRight) implements Step {}

  private static final int NO_LIMIT = Integer.MAX_VALUE;

  private final Mission mission;
  private final Scene opening;
  private final List<String> buttons;
  final List<Step> steps = new ArrayList<>();

  Instructions(Table table, Mission mission, String text) {
    this.mission = mission;
    opening = table.scene(link(500, List.of()));
    buttons = table.playground.menu().games().stream()
        .filter(game -> game.name().equals(mission.game()))
        .findFirst()
        .orElseThrow()
        .buttons();
    Stream.of(text.split("(?<=\\.) ", -1)).forEach(this::read);
  }

  List<String> moves() {
    return steps.stream()
        .filter(Clicks.class::isInstance)
        .map(step -> ((Clicks) step).move())
        .toList();
  }

  /**
   * Follows the steps, and returns the link of the run at a time after the last move.
   *
   * @param delayMillis the most that passes before each step; 0 for a player who clicks while paused
   */
  LongFunction<String> follow(Table table, RandomStream random, int delayMillis) {
    List<String> moves = new ArrayList<>();
    long now = 0;
    boolean mayDawdle = true;
    boolean isPaused = false;
    for (Step step : steps) {
      if (step instanceof Wait wait) {
        int slack = Math.min(wait.mostMillis() - wait.leastMillis(), 300);
        now += wait.leastMillis() + (random.nextBoolean() ? 0 : random.nextInt(slack + 1));
        mayDawdle = wait.mostMillis() == NO_LIMIT;
        isPaused = false;
      } else if (step instanceof PauseWhile pause) {
        do {
          now += 1 + random.nextInt(Math.max(delayMillis, 100));
        } while (!pause.looksRight().test(table.scene(link(now, moves))));
        isPaused = true;
      } else if (step instanceof Clicks clicks) {
        now += mayDawdle && !isPaused ? random.nextInt(delayMillis + 1) : 0;
        moves.add(now + ":" + clicks.move());
        mayDawdle = true;
      }
    }
    long last = now;
    return later -> link(last + later, moves);
  }

  private String link(long at, List<String> moves) {
    return "mission=%s&game=%s&nodes=%s&seed=%s&order=seeded&at=%s&moves=%s"
        .formatted(
            mission.name(),
            mission.game(),
            mission.nodes(),
            mission.seed(),
            at,
            String.join(",", moves));
  }

  private void read(String sentence) {
    Matcher found = Pattern.compile("").matcher(sentence);
    Predicate<String> is =
        form -> found.usePattern(Pattern.compile(form + "\\.")).matches();
    if (is.test("(Press “Start over”|Let it run)")) {
      return; // every run here begins at 0, and goes on after its last move
    } else if (is.test("Let at least (\\S+) s pass")) {
      steps.add(new Wait(millis(found.group(1)), NO_LIMIT));
    } else if (is.test("Let (\\S+) to (\\S+) s pass")) {
      steps.add(new Wait(millis(found.group(1)), millis(found.group(2))));
    } else if (is.test("Pause the run while athens has two or more hollow cells")) {
      steps.add(new PauseWhile(scene ->
          cells(scene, "athens") - Table.actor(scene, "athens").view().commitIndex() >= 2));
    } else if (is.test("Pause the run while athens is two or three cells ahead of the vault")) {
      steps.add(new PauseWhile(
          scene -> List.of(2L, 3L).contains(cells(scene, "athens") - cells(scene, "vault"))));
    } else if (is.test("Click the link between (\\w+) and (\\w+), then “Cut both ways”")) {
      String wire = "[data-name=\"%s ↔ %s\"],[data-name=\"%2$s ↔ %1$s\"]"
          .formatted(found.group(1), found.group(2));
      steps.add(new Clicks(
          List.of(wire, named("Cut both ways")), "cut:" + found.group(1) + ":" + found.group(2)));
    } else if (is.test("Click (\\w+), then “(.+)”(, twice)?")) {
      Clicks clicks = new Clicks(
          List.of(named(found.group(1)), named(found.group(2))),
          onNode(found.group(1), found.group(2)));
      steps.addAll(found.group(3) == null ? List.of(clicks) : List.of(clicks, clicks));
    } else if (is.test(
        "Press “Partition”, put (.+) on the left and (.+) on the right, then “(.+)”")) {
      steps.add(partition(names(found.group(1)), names(found.group(2)), found.group(3)));
    } else if (is.test("Press “(.+)”")) {
      String label = found.group(1).toLowerCase(Locale.ROOT);
      steps.add(new Clicks(
          List.of(named(label)),
          label.equals("heal all") ? "heal" : "act:" + buttons.indexOf(label)));
    } else {
      throw new AssertionError("no test knows how to follow '" + sentence + "'");
    }
  }

  private String onNode(String node, String label) {
    return switch (label) {
      case "Crash", "Restart", "Pause", "Resume", "Reconnect" ->
        label.toLowerCase(Locale.ROOT) + ":" + node;
      case "Wipe the disk" -> "wipe:" + node;
      case "Isolate from all" -> "isolate:" + node;
      case "Half speed" -> "slow:" + node;
      case "1 s ahead" -> "ahead:" + node;
      case "Cut from its peers" ->
        "partition:" + node + ":"
            + String.join(
                "_",
                opening.actors().stream()
                    .filter(actor -> actor.isMember() && !actor.name().equals(node))
                    .map(Scene.Actor::name)
                    .toList());
      default -> throw new AssertionError("no test knows the button '" + label + "'");
    };
  }

  private static Clicks partition(List<String> left, List<String> right, String button) {
    List<String> selectors = new ArrayList<>(List.of(named("Partition")));
    left.forEach(node -> selectors.add("[name=" + node + "][value=left]"));
    right.forEach(node -> selectors.add("[name=" + node + "][value=right]"));
    selectors.add(named(button));
    return new Clicks(
        selectors, "partition:" + String.join("_", left) + ":" + String.join("_", right));
  }

  private static long cells(Scene scene, String node) {
    return Table.actor(scene, node).view().log().stream()
        .mapToLong(NodeView.Entry::index)
        .max()
        .orElse(0);
  }

  private static List<String> names(String list) {
    return List.of(list.split(", | and ", -1));
  }

  private static String named(String label) {
    return "[data-name=\"" + label.toLowerCase(Locale.ROOT) + "\"]";
  }

  private static int millis(String seconds) {
    return (int) Math.round(Double.parseDouble(seconds) * 1000);
  }
}
