package dev.understudy.zoo.guard;

import dev.understudy.zoo.Lessons;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.logging.Level;
import java.util.logging.Logger;

/**
 * Runs stories in another JVM, for {@link Guard}. {@code marks FIRST COUNT NAME…} prints the mark
 * of each story and seed, in reverse order, so that state left by a story affects other stories
 * than in the first process. {@code lines SEED NAME} prints every event of one.
 */
public final class Teller {
  static final String MARK = "mark ";
  static final String LINE = "line ";

  private Teller() {}

  /** Runs the stories of the project. */
  public static void main(String[] arguments) {
    tell(VirtualRuns.of(Lessons.scenarios()), arguments);
  }

  /** Runs the requested ones of these stories. */
  public static void tell(List<Story> stories, String... arguments) {
    Logger.getLogger("").setLevel(Level.WARNING); // Vert.x logs every start
    PrintStream out = new PrintStream(System.out, true, StandardCharsets.UTF_8);
    long seed = Long.parseLong(arguments[1]);
    if (arguments[0].equals("lines")) {
      named(stories, arguments[2]).tell(seed).lines().forEach(line -> out.println(LINE + line));
      return;
    }
    List<String> names = new ArrayList<>(Arrays.asList(arguments).subList(3, arguments.length));
    Collections.reverse(names);
    for (String name : names) {
      for (int i = 0; i < Integer.parseInt(arguments[2]); i++) {
        String mark = named(stories, name).tell(seed + i).mark();
        out.println(MARK + mark + " " + (seed + i) + " " + name);
      }
    }
  }

  private static Story named(List<Story> stories, String name) {
    return stories.stream()
        .filter(story -> story.name().equals(name))
        .findFirst()
        .orElseThrow();
  }
}
