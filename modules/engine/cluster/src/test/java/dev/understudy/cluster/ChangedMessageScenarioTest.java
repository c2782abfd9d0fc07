package dev.understudy.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.cluster.internal.diagnostics.ChangeWatch;
import dev.understudy.cluster.internal.journal.Journal;
import dev.understudy.cluster.internal.journal.MemoryJournal;
import dev.understudy.cluster.trace.Recorder.Keep;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class ChangedMessageScenarioTest {
  private static final Duration WHILE = Duration.ofMillis(20);

  record Parcel(Object content) {}

  record Page(int number, List<String> lines) {}

  static final class Box {
    int count;
  }

  /** Keeps the first parcel. */
  static final class Keeper extends Node {
    Object kept;
    List<Page> snapshot;

    @Override
    protected Handlers handlers() {
      return Handlers.of()
          .on(Parcel.class, (from, parcel) -> kept = kept == null ? parcel.content() : kept);
    }

    @Override
    protected void onStart() {
      snapshot = loadSnapshot(Page.class);
    }
  }

  private final List<String> lines = new ArrayList<>(List.of("one"));

  private static Cluster after(Object content) {
    Cluster cluster = Cluster.simulated(1).start(Keeper::new, "oslo", "lima");
    cluster.keep(Keep.NOTHING);
    in(cluster, "oslo", node -> node.send("lima", new Parcel(content)));
    return cluster;
  }

  private static void in(Cluster cluster, String name, Consumer<Keeper> action) {
    Keeper node = (Keeper) cluster.nodeOf(name);
    node.begin(unused -> action.accept(node));
    cluster.runFor(WHILE);
  }

  private static Object arrived(Object content) {
    try (Cluster cluster = after(content)) {
      return cluster.read("lima", Keeper.class, node -> node.kept);
    }
  }

  private static void assertNoticed(Object content, Runnable change, String... words) {
    try (Cluster cluster = after(content)) {
      assertThatThrownBy(() -> in(cluster, "oslo", node -> change.run()))
          .cause()
          .isInstanceOf(InvariantBroken.class)
          .hasMessageContainingAll(ChangeWatch.PROMISE, "oslo changed", "sent the Parcel to lima")
          .hasMessageContainingAll(words);
    }
  }

  @Test
  @DisplayName("A change to a list that was sent is named with its field and its cure")
  void lists() {
    assertNoticed(lines, () -> lines.add("two"), "list in Parcel.content", "List.copyOf");
    assertNoticed(List.of(new Page(1, lines)), () -> lines.set(0, "1"), "list in Page.lines");
    assertNoticed(lines.subList(0, 1), () -> lines.add("three"), "subList");
    assertNoticed(Collections.unmodifiableList(lines), lines::clear, "unmodifiableList");
    assertNoticed(Map.of("key", lines), () -> lines.add("four"), "list in Parcel.content");
  }

  @Test
  @DisplayName("So is a change to a map, a set, an array or another object")
  void others() {
    Map<String, Integer> map = new TreeMap<>(Map.of("a", 1));
    assertNoticed(map, () -> map.put("a", 2), "the map in");
    assertNoticed(map.keySet(), map::clear, "the set in");
    int[] numbers = {1};
    assertNoticed(numbers, () -> numbers[0]++, "clone()");
    StringBuilder text = new StringBuilder();
    assertNoticed(text, () -> text.append('a'), "the StringBuilder in", "immutable record");
    Box box = new Box();
    assertNoticed(box, () -> box.count++, "the Box in");
  }

  @Test
  @DisplayName("A receiver may change its copy: the sender's list and the trace are as they were")
  void receiver() {
    try (Cluster cluster = after(lines)) {
      cluster.keep(Keep.EVENTS);
      in(cluster, "oslo", node -> node.send("lima", new Parcel(lines)));
      in(cluster, "lima", node -> ((List<?>) node.kept).clear());
      assertThat(cluster.trace().text()).contains("[one]").doesNotContain("[]");
      assertThat(lines).containsExactly("one");
    }
  }

  @Test
  @DisplayName("A change that comes too late to be noticed still does not cross the network")
  void unnoticed() {
    try (Cluster cluster = after(new Page(1, lines))) {
      for (int i = 0; i < 70; i++) {
        in(cluster, "oslo", node -> node.send("lima", new Parcel(new ArrayList<>())));
      }
      in(cluster, "oslo", node -> lines.add("two"));
      Object kept = cluster.read("lima", Keeper.class, node -> node.kept);
      assertThat(kept).isEqualTo(new Page(1, List.of("one")));
    }
  }

  @Test
  @DisplayName("A collection that nobody changes arrives with its class and its order")
  void unchanged() {
    Set<String> backwards = new TreeSet<>(Comparator.reverseOrder());
    backwards.addAll(List.of("a", "b"));
    Map<String, Integer> hashed = new HashMap<>(Map.of("x", 1, "hello", 2, "b", 3));
    for (Object sent : List.of(
        lines,
        backwards,
        hashed,
        new TreeMap<>(hashed),
        new ArrayDeque<>(lines),
        new LinkedList<>(lines))) {
      assertThat(arrived(sent))
          .isNotSameAs(sent)
          .isInstanceOf(sent.getClass())
          .hasToString(sent.toString());
    }
    String[][] table = {{"a"}, {null}};
    assertThat(arrived(table)).isNotSameAs(table).isEqualTo(table);
  }

  @Test
  @DisplayName("A view shows an object without a text of its own by its class, also inside a map")
  void view() {
    try (Cluster cluster = after(Map.of("mail@abcdef", List.of(new Box())))) {
      assertThat(cluster.toString()).contains("{mail@abcdef=[(Box)]}");
    }
  }

  record Signed(List<String> lines, int signatures) {
    Signed {
      signatures++;
    }
  }

  @Test
  @DisplayName("What cannot change is not copied, nor a record that its constructor would alter")
  void notCopied() {
    for (Object sent : List.of(List.of(new Page(1, List.copyOf(lines))), new Signed(lines, 0))) {
      assertThat(arrived(sent)).isSameAs(sent);
    }
  }

  @Test
  @DisplayName("A snapshot that is written in the background holds what it held at the call")
  void snapshot() {
    try (Cluster cluster = after("")) {
      in(cluster, "oslo", node -> {
        node.append(new Page(1, List.of()));
        node.compactLog(1, List.of(new Page(1, lines)));
        lines.add("two");
      });
      cluster.crash("oslo");
      cluster.restart("oslo");
      List<Page> found = cluster.read("oslo", Keeper.class, node -> node.snapshot);
      assertThat(found).containsExactly(new Page(1, List.of("one")));
    }
  }

  @Test
  @DisplayName("A journal in memory keeps what was written, whatever becomes of the lists")
  void journalInMemory() {
    Journal journal = new MemoryJournal();
    journal.replace(1, List.of(new Page(1, lines)));
    journal.save(new Page(1, lines));
    journal.append(new Page(1, lines));
    journal.stage(new Page(1, lines));
    assertThat(journal.flush().succeeded()).isTrue();
    lines.clear();
    for (int start = 0; start < 2; start++) {
      Journal.Recovered found = journal.open().result();
      List<Page> pages = List.of(
          found.state(Page.class).orElseThrow(),
          found.snapshot(Page.class).get(0),
          found.log(Page.class).get(0),
          found.staged(Page.class).get(0));
      assertThat(pages).containsOnly(new Page(1, List.of("one")));
      pages.forEach(page -> page.lines().clear());
    }
  }
}
