package dev.understudy.display;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.SteadyWriter;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What only event loops and the picture's own threads can show. */
class LiveRealTimeTest {
  private static final Duration LIMIT = Duration.ofMinutes(1);

  private final List<Rendered> frames = new CopyOnWriteArrayList<>();

  private void awaitFrame(Cluster cluster, String words) {
    cluster.runUntil(
        "a frame says " + words,
        () -> frames.stream().anyMatch(frame -> frame.text().contains(words)),
        LIMIT);
  }

  @Test
  @DisplayName("Frames keep coming with a clock and without a fold, and the last is the whole run")
  void moves() {
    Live live;
    try (Cluster cluster = Cluster.local().start(Ruler::new, "a", "b")) {
      Ruler.lead(cluster, "a", 1);
      live = Display.live(cluster, Gallery.ODD)
          .alarm("down", () -> 2 - cluster.read(Ruler.class, node -> true).size());
      live.onEachFrame(frames::add);
      awaitFrame(cluster, "a leads");
      cluster.crash("a");
      awaitFrame(cluster, "“down” fires: 1");
    }
    assertThat(frames.get(0).html())
        .containsPattern("The cluster at \\d")
        .doesNotContain("<details", "<p>", Gallery.ODD);
    assertThat(frames).last().isSameAs(live.frame());
    assertThat(live.frame().mimeBundle().get("text/html")).contains(live.html() + "<script");
    assertThat(live.html()).contains("closed at", "<details").doesNotContain("data-live");
  }

  @Test
  @Tag("thorough")
  @DisplayName("An alarm that blocks is named and hides no other; a closed cluster says that it is")
  void blockedAlarm() {
    CompletableFuture<Boolean> never = new CompletableFuture<>();
    Cluster cluster = Cluster.local().start(Ruler::new, "a");
    try (cluster) {
      BooleanSupplier blocks = never::join;
      Display.live(cluster, "")
          .alarm("probe", blocks)
          .alarm("other", () -> true)
          .onEachFrame(frames::add);
      awaitFrame(cluster, "“probe” cannot be checked: it does not answer");
      awaitFrame(cluster, "“other” fires");
    } finally {
      never.complete(false);
    }
    assertThat(frames.get(frames.size() - 1).text()).doesNotContain("silent");
    assertThatThrownBy(() -> cluster.runFor(Duration.ZERO)).hasMessageContaining("is closed");
  }

  @Test
  @DisplayName("No node waits for a screen, and a picture that is made under load misses no call")
  void slowScreen() {
    CompletableFuture<Void> stuck = new CompletableFuture<>();
    try (Cluster cluster = Cluster.local().start(Ruler::new, "a")) {
      Ruler.lead(cluster, "a", 1);
      SteadyWriter alice = SteadyWriter.start(cluster, "alice", Duration.ZERO);
      Live live = Display.live(cluster, "");
      live.onEachFrame(frame -> {
        frames.add(frame);
        stuck.join();
      });
      try {
        awaitFrame(cluster, "a is up");
        int before = alice.receipts().size();
        cluster.runUntil(() -> alice.receipts().size() > before + 20, LIMIT);
      } finally {
        stuck.complete(null);
      }
      alice.stop();
      cluster.runUntil(
          () -> live.text().contains("alice: " + alice.receipts().size() + " acknowledged"), LIMIT);
    }
  }
}
