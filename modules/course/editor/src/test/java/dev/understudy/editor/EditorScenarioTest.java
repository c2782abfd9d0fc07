package dev.understudy.editor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.cluster.Cluster;
import dev.understudy.sim.RandomStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Browsers that edit at the same time, while messages in both directions are in transit. */
class EditorScenarioTest {
  private static final Duration MOMENT = Duration.ofMillis(1);
  private static final int SEEDS = 12;
  private static final int STEPS = 600;

  /** Writes sentences with double letters, and sometimes makes typing errors. */
  private static final class Writer {
    final Browser browser;
    final List<String> finished = new ArrayList<>();
    private final String name;
    private final RandomStream random;
    private String sentence = "";
    private int typed;

    Writer(String name, Browser browser, RandomStream random) {
      this.name = name;
      this.browser = browser;
      this.random = random;
    }

    void write() {
      if (typed == sentence.length()) {
        begin();
      }
      if (random.nextInt(6) == 0) {
        browser.type("l");
        browser.backspace();
      }
      int end = sentence.offsetByCodePoints(typed, 1);
      browser.type(sentence.substring(typed, end));
      typed = end;
      if (typed == sentence.length()) {
        finished.add(sentence);
      }
    }

    /** Begins a sentence at the beginning of the text, or after any other sentence. */
    private void begin() {
      List<Integer> places = new ArrayList<>(List.of(0));
      for (int i = 0; i < browser.text().length(); i++) {
        if (browser.text().charAt(i) == '.') {
          places.add(i + 1);
        }
      }
      browser.moveTo(random.pick(places));
      sentence = name + finished.size() + "ballll😀.";
      typed = 0;
    }

    boolean isWriting() {
      return typed < sentence.length();
    }
  }

  @Test
  @Tag("thorough")
  @DisplayName("Despite concurrent messages, each sentence stays in one piece in every browser")
  void sentencesStayInOnePiece() {
    for (long seed = 1; seed <= SEEDS; seed++) {
      write(seed);
    }
  }

  private static void write(long seed) {
    RandomStream random = new RandomStream(seed, "writers");
    SortedMap<String, Editor> editors = new TreeMap<>();
    List.of("athens", "byzantium", "cyrene").forEach(name -> editors.put(name, new Editor()));
    try (Cluster cluster = Cluster.simulated(seed)) {
      cluster.startEach(name -> editors.get(name).node(), editors.keySet().toArray(String[]::new));
      List<Writer> writers = new ArrayList<>();
      for (String name : List.of("athens", "athens", "byzantium", "cyrene")) { // two at one replica
        String agent = name + "#" + writers.size();
        writers.add(new Writer(agent, new Browser(editors.get(name), agent), random));
      }
      for (int i = 0; i < STEPS; i++) {
        Writer writer = random.pick(writers);
        switch (random.nextInt(8)) {
          case 0, 1 -> writer.write();
          case 2, 3, 4 -> writer.browser.deliver();
          case 5, 6 -> writer.browser.receive();
          default -> disturb(cluster, random);
        }
        cluster.runFor(MOMENT);
      }
      finish(cluster, writers);
      String text = writers.get(0).browser.text();
      for (Writer writer : writers) {
        assertThat(writer.browser.refusals()).as("seed " + seed).isEmpty();
        assertThat(writer.browser.text()).as("seed " + seed).isEqualTo(text);
        assertThat(text).as("seed " + seed).contains(writer.finished);
      }
      int written = writers.stream().mapToInt(writer -> writer.finished.size()).sum();
      assertThat(text.split("\\.")).as("seed " + seed).hasSize(written);
    }
  }

  @Test
  @DisplayName("A browser may replace half an emoji; the replicas replace all of it")
  void keepsEmojiWhole() {
    Editor editor = new Editor();
    try (Cluster cluster = Cluster.simulated(1)) {
      cluster.start(editor::node, "athens");
      Browser browser = new Browser(editor, "left");
      Browser other = new Browser(editor, "right");
      browser.edit(new Change(0, 0, "😀😀"));
      browser.edit(new Change(3, 4, "😁".substring(1))); // the result of comparing both texts
      browser.edit(new Change(1, 2, "😂".substring(1)));
      for (int i = 0; i < 3; i++) {
        browser.deliver();
        cluster.runFor(MOMENT);
      }
      for (int i = 0; i < 3; i++) {
        other.receive();
        other.deliver();
        cluster.runFor(MOMENT);
      }
      assertThat(browser.refusals()).isEmpty();
      assertThat(other.text()).isEqualTo("😂😁").isEqualTo(browser.text());
    }
  }

  private static void disturb(Cluster cluster, RandomStream random) {
    if (random.nextInt(3) == 0) {
      cluster.partition("athens", "byzantium cyrene");
    } else {
      cluster.heal();
    }
  }

  private static void finish(Cluster cluster, List<Writer> writers) {
    cluster.heal();
    for (Writer writer : writers) {
      while (writer.isWriting()) {
        writer.write();
      }
    }
    for (int quiet = 0; quiet < 3; quiet++) {
      cluster.runFor(Duration.ofSeconds(1)); // replicas compare their state ten times per second
      while (!writers.stream().allMatch(writer -> writer.browser.isQuiet())) {
        for (Writer writer : writers) {
          writer.browser.deliver();
          cluster.runFor(MOMENT);
          writer.browser.receive();
        }
      }
    }
  }
}
