package dev.understudy.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.cluster.internal.codec.RecordWalk;
import dev.understudy.cluster.internal.journal.Journal;
import dev.understudy.cluster.internal.journal.MemoryJournal;
import dev.understudy.cluster.trace.Recorder.Keep;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.DayOfWeek;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.function.Consumer;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class ChangedMessageScenarioTest {
  private static final Duration WHILE = Duration.ofMillis(20);

  record Parcel(List<String> content) {}

  /** Only a disk takes it. It is copied like a message. */
  record Anything(Object content) {}

  record Page(int number, List<String> lines) {}

  static final class Box {
    final List<String> names = List.of();
  }

  static final class Counter {
    int count;
  }

  static final class Bean {
    public int count;

    @Override
    public String toString() {
      return "count " + count;
    }
  }

  record Shared(ConcurrentMap<String, Page> pages, EnumSet<DayOfWeek> days) {}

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

  private static Cluster after(List<String> content) {
    Cluster cluster = Cluster.simulated(1).start(Keeper::new, "oslo", "lima");
    cluster.keep(Keep.NOTHING);
    in(cluster, "oslo", node -> node.send("lima", new Parcel(content)));
    return cluster;
  }

  private static void in(Cluster cluster, String name, Consumer<Keeper> action) {
    Keeper node = (Keeper) cluster.nodeOf(name);
    node.begin(_ -> action.accept(node));
    cluster.runFor(WHILE);
  }

  private static Object arrived(Object content) {
    return ((Anything) RecordWalk.copyOf(new Anything(content))).content();
  }

  private static void assertUnchanged(Object content, Runnable change) {
    String sent = text(content);
    Object copy = arrived(content);
    change.run();
    assertThat(text(copy)).isEqualTo(sent);
  }

  private static String text(Object content) {
    return Arrays.deepToString(new Object[] {content});
  }

  @Test
  @DisplayName("A list arrives as it was when it was sent")
  void sent() {
    try (Cluster cluster = Cluster.simulated(1).start(Keeper::new, "oslo", "lima")) {
      in(cluster, "oslo", node -> {
        node.send("lima", new Parcel(lines));
        lines.add("two");
      });
      Object kept = cluster.read("lima", Keeper.class, node -> node.kept);
      assertThat(kept).isEqualTo(List.of("one"));
    }
  }

  @Test
  @DisplayName("So does one behind a view, or inside others")
  void lists() {
    assertUnchanged(lines, () -> lines.add("two"));
    assertUnchanged(List.of(new Page(1, lines)), () -> lines.set(0, "1"));
    assertUnchanged(lines.subList(0, 1), () -> lines.add("three"));
    assertUnchanged(Collections.unmodifiableList(lines), lines::clear);
    assertUnchanged(Map.of("key", lines), () -> lines.add("four"));
    assertUnchanged(Optional.of(lines), () -> lines.add("five"));
    assertUnchanged(Map.entry("key", lines), () -> lines.add("six"));
  }

  @Test
  @DisplayName("So does a map, a set, an array, JSON or another object")
  void others() {
    Map<String, Integer> map = new TreeMap<>(Map.of("a", 1));
    assertUnchanged(map, () -> map.put("a", 2));
    assertUnchanged(map.keySet(), map::clear);
    int[] numbers = {1};
    assertUnchanged(numbers, () -> numbers[0]++);
    StringBuilder text = new StringBuilder();
    assertUnchanged(text, () -> text.append('a'));
    Bean bean = new Bean();
    assertUnchanged(bean, () -> bean.count++);
    JsonArray inner = new JsonArray();
    assertUnchanged(new JsonObject().put("z", 1L).put("a", inner), () -> inner.add(1));
    Buffer buffer = Buffer.buffer("a");
    assertUnchanged(buffer, () -> buffer.appendString("b"));
    Queue<String> queue = new PriorityQueue<>(Comparator.reverseOrder());
    queue.addAll(List.of("a", "c", "b"));
    assertUnchanged(queue, queue::remove);
    Shared shared = new Shared(
        new ConcurrentHashMap<>(Map.of("a", new Page(1, lines))), EnumSet.of(DayOfWeek.MONDAY));
    assertUnchanged(shared, () -> {
      lines.clear();
      shared.days().clear();
    });
  }

  @Test
  @DisplayName("A message from outside is copied at the call, although it waits for a turn")
  void fromOutside() {
    try (Cluster cluster =
        Cluster.simulated(1).start(Keeper::new, "oslo", "lima", "kyiv", "rome")) {
      Keeper oslo = (Keeper) cluster.nodeOf("oslo");
      oslo.ask("lima", new Parcel(lines), WHILE.multipliedBy(9), Page.class);
      Puppet puppet = new Puppet();
      cluster.attach(() -> puppet, "puppet");
      puppet.tell("kyiv", new Parcel(lines));
      cluster.tell("anna", "rome", new Parcel(lines));
      lines.clear();
      cluster.runFor(WHILE);
      for (String name : List.of("lima", "kyiv", "rome")) {
        Object kept = cluster.read(name, Keeper.class, node -> node.kept);
        assertThat(kept).isEqualTo(List.of("one"));
      }
    }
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
    try (Cluster cluster = after(lines)) {
      in(cluster, "lima", node -> node.kept = Map.of("mail@abcdef", List.of(new Box())));
      assertThat(cluster.toString()).contains("{mail@abcdef=[(Box)]}");
    }
  }

  record Signed(List<String> lines, int signatures) {
    Signed {
      signatures++;
    }
  }

  @Test
  @DisplayName("What cannot change is not copied")
  void notCopied() {
    for (Object sent :
        List.of(List.of(new Page(1, List.copyOf(lines))), new Signed(List.of(), 0), new Box())) {
      assertThat(arrived(sent)).isSameAs(sent);
    }
  }

  @Test
  @DisplayName("What can change but has no true copy is refused, with its field")
  void refused() {
    assertThatThrownBy(() -> arrived(new Signed(lines, 0)))
        .hasStackTraceContaining("Signed cannot be copied: Signed.signatures would become another");
    assertThatThrownBy(() -> arrived(new Counter()))
        .hasStackTraceContaining(
            "the Counter in Anything.content can change, and cannot be copied");
  }

  @Test
  @DisplayName("A snapshot that is written in the background holds what it held at the call")
  void snapshot() {
    try (Cluster cluster = after(List.of())) {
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
