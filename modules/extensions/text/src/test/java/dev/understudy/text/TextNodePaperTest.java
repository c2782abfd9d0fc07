package dev.understudy.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.cluster.Cluster;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Single promises of {@link TextNode}. */
class TextNodePaperTest {
  private static final Duration GOSSIP = Duration.ofSeconds(1); // enough for several rounds

  @AutoClose
  private final Cluster cluster = Cluster.simulated(1);

  private final SortedMap<String, TextNode> nodes = new TreeMap<>(); // those started last

  private void start(String... names) {
    cluster.startEach(this::node, names);
  }

  private TextNode node(String name) {
    nodes.put(name, new TextNode());
    return nodes.get(name);
  }

  private void insert(String name, int position, String text) {
    cluster.await(nodes.get(name).insert(position, text));
  }

  private String text(String name) {
    return cluster.state(name, TextNode.State.class).text();
  }

  @Test
  @DisplayName("An edit reaches all peers at once, as a delta")
  void sendsDeltas() {
    start("athens", "byzantium", "cyrene");
    insert("athens", 0, "Hello");
    cluster.runFor(Duration.ofMillis(5));
    assertThat(text("byzantium")).isEqualTo("Hello");
    assertThat(text("cyrene")).isEqualTo("Hello");
  }

  @Test
  @DisplayName("Both sides of a partition can be edited; after healing each word is in one piece")
  void mergesBothSides() {
    start("athens", "byzantium");
    cluster.partition("athens", "byzantium");
    for (int i = 0; i < 5; i++) {
      insert("athens", i, "Greek".substring(i, i + 1));
      insert("byzantium", i, "Roman".substring(i, i + 1));
    }
    assertThat(text("athens")).isEqualTo("Greek");
    cluster.heal();
    cluster.runFor(GOSSIP);
    assertThat(text("athens")).isEqualTo("GreekRoman");
    assertThat(text("byzantium")).isEqualTo(text("athens"));
  }

  @Test
  @DisplayName("A node that lost its disk inserts characters under another name")
  void survivesLossOfDisk() {
    start("athens", "byzantium");
    insert("athens", 0, "old");
    cluster.runFor(GOSSIP);
    cluster.crash("athens");
    cluster.loseDisk("athens");
    cluster.isolate("athens"); // so that it does not receive its old characters first
    cluster.restart("athens");
    cluster.runFor(Duration.ofMillis(20));
    insert("athens", 0, "new");
    cluster.heal();
    cluster.runFor(GOSSIP);
    assertThat(text("byzantium")).isIn("oldnew", "newold").isEqualTo(text("athens"));
  }

  @Test
  @DisplayName("An edit outside the text is refused and changes nothing")
  void refusesInvalidEdits() {
    start("athens");
    insert("athens", 0, "Hello");
    assertThatThrownBy(() -> insert("athens", 6, "!"))
        .hasStackTraceContaining("IndexOutOfBoundsException");
    assertThat(text("athens")).isEqualTo("Hello");
  }

  @Test
  @DisplayName(
      "An edit whose second step is refused changes nothing in memory, on disk or at peers")
  void undoesFirstStep() {
    start("athens", "byzantium");
    insert("athens", 0, "Hello");
    for (String refused : Arrays.asList("😀".substring(1), null)) {
      Future<?> edit = nodes.get("athens").edit(text -> {
        text.delete(0, 2);
        return text.insert(0, refused);
      });
      cluster.runFor(GOSSIP);
      assertThat(edit.failed()).isTrue();
    }
    insert("athens", 5, "!");
    assertEverywhereAfterRestart("Hello!");
  }

  @Test
  @DisplayName("All steps of an edit are durable, even if it returns only the last one")
  void logsAllSteps() {
    start("athens", "byzantium");
    cluster.await(nodes.get("athens").edit(text -> {
      text.insert(0, "Hello");
      return text.delete(0, 1);
    }));
    assertEverywhereAfterRestart("ello");
  }

  private void assertEverywhereAfterRestart(String expected) {
    cluster.crash("athens");
    cluster.restart("athens");
    cluster.runFor(GOSSIP);
    assertThat(List.of(text("athens"), text("byzantium"))).containsOnly(expected);
  }
}
