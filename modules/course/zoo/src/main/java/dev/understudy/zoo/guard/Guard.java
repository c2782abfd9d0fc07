package dev.understudy.zoo.guard;

import dev.understudy.cluster.trace.FirstDifference;
import dev.understudy.launch.Program;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Runs each story twice in this process and once in another process on each JDK, and compares the
 * results. This reveals stories that depend on more than their seed: on time, threads or object
 * identity, which differ immediately; on state that an earlier story has left, which differs in
 * another order of stories; or on the order of hashed collections, which differs in another
 * process.
 */
public final class Guard {
  private static final Duration LIMIT = Duration.ofMinutes(30);

  private record Telling(String story, long seed) {}

  private final Map<String, Story> stories = new LinkedHashMap<>();
  private final Class<?> teller;
  private final Consumer<String> progress;
  private final List<Leak> leaks = new ArrayList<>();

  /** Creates a guard for these stories, which the main class {@code teller} runs in other JVMs. */
  public Guard(List<Story> stories, Class<?> teller, Consumer<String> progress) {
    stories.forEach(story -> this.stories.put(story.name(), story));
    this.teller = teller;
    this.progress = progress;
  }

  /**
   * Returns the stories that do not repeat with one of {@code count} seeds, in this process or on
   * one of these JDKs.
   */
  public List<Leak> leaks(long firstSeed, int count, List<Jdk> jdks)
      throws IOException, InterruptedException {
    String here = Jdk.ofThisJvm().label();
    Map<Telling, String> marks = new LinkedHashMap<>();
    progress.accept(stories.size() + " stories, " + here);
    for (Story story : stories.values()) {
      for (int i = 0; i < count; i++) { // wraps around after the greatest seed
        if (Thread.interrupted()) {
          throw new InterruptedException();
        }
        tellTwice(story, firstSeed + i, here, marks);
      }
    }
    for (Jdk jdk : marks.isEmpty() ? List.<Jdk>of() : jdks) {
      progress.accept(stories.size() + " stories, " + jdk.label() + " in another process");
      compare(marks, firstSeed, count, jdk);
    }
    return List.copyOf(leaks);
  }

  private void tellTwice(Story story, long seed, String here, Map<Telling, String> marks) {
    Story.Told one = story.tell(seed);
    Story.Told other = story.tell(seed);
    if (one.mark().equals(other.mark())) {
      marks.put(new Telling(story.name(), seed), one.mark());
    } else {
      leaks.add(new Leak(
          story.name(),
          seed,
          here,
          here + " again",
          FirstDifference.between(one.lines(), other.lines())));
    }
  }

  private void compare(Map<Telling, String> marks, long firstSeed, int count, Jdk jdk)
      throws IOException, InterruptedException {
    List<String> order = new ArrayList<>(List.of("marks", "" + firstSeed, "" + count));
    marks.keySet().stream().map(Telling::story).distinct().forEach(order::add);
    Map<Telling, String> theirs = new LinkedHashMap<>();
    for (String line : ask(jdk, Teller.MARK, order)) {
      String[] words = line.split(" ", 3);
      theirs.put(new Telling(words[2], Long.parseLong(words[1])), words[0]);
    }
    for (Map.Entry<Telling, String> ours : marks.entrySet()) {
      if (!ours.getValue().equals(theirs.get(ours.getKey()))) {
        leaks.add(leak(ours.getKey(), jdk));
      }
    }
  }

  private Leak leak(Telling telling, Jdk jdk) throws IOException, InterruptedException {
    List<String> theirs =
        ask(jdk, Teller.LINE, List.of("lines", "" + telling.seed(), telling.story()));
    List<String> ours = stories.get(telling.story()).tell(telling.seed()).lines();
    return new Leak(
        telling.story(),
        telling.seed(),
        Jdk.ofThisJvm().label(),
        jdk.label() + " in another process",
        FirstDifference.between(ours, theirs));
  }

  /**
   * The lines that a teller on this JDK prints after this word, without other output of the JVM.
   */
  private List<String> ask(Jdk jdk, String word, List<String> order)
      throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(Program.java(teller).with(order).command());
    command.set(0, jdk.java().toString());
    List<String> lines = new ArrayList<>();
    Process process = Program.of(command).start();
    if (!Program.follow(process, LIMIT, lines::add) || process.exitValue() != 0) {
      String reason = lines.stream()
          .filter(line -> !line.startsWith(word))
          .findFirst()
          .orElse("it said nothing");
      throw new IOException("the stories could not be told by " + jdk.java() + ": " + reason);
    }
    return lines.stream()
        .filter(line -> line.startsWith(word))
        .map(line -> line.substring(word.length()))
        .toList();
  }
}
