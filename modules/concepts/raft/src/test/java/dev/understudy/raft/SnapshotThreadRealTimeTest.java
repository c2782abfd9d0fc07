package dev.understudy.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.TypeRules;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** An application's constructors and codecs need not be thread-safe, unless it asks for a thread. */
@Timeout(300)
class SnapshotThreadRealTimeTest {
  private static final Map<String, Set<Thread>> THREADS = new ConcurrentHashMap<>();

  private static <T> T noted(String code, T value) {
    THREADS.computeIfAbsent(code, any -> ConcurrentHashMap.newKeySet()).add(Thread.currentThread());
    return value;
  }

  record Page(StringBuilder text) {
    Page {
      noted("constructor", text);
    }
  }

  static final class Notepad implements StateMachine<String, Integer, Page> {
    static final TypeRules TYPES = TypeRules.defaults()
        .codec(
            StringBuilder.class,
            String.class,
            text -> noted("codec writes", text.toString()),
            text -> noted("codec reads", new StringBuilder(text)));

    private final boolean isImmutable;
    private String text = "";

    Notepad(boolean isImmutable) {
      this.isImmutable = isImmutable;
    }

    @Override
    public Integer apply(String written) {
      text = noted("apply", written);
      return text.length();
    }

    @Override
    public Page snapshot() {
      return noted("snapshot", new Page(new StringBuilder(text)));
    }

    @Override
    public boolean isSnapshotImmutable() {
      return noted("isSnapshotImmutable", isImmutable);
    }

    @Override
    public void restore(Page state) {
      text = noted("restore", state.text().toString());
    }
  }

  private RaftServer server;

  /** The code that ran on another thread than apply, from a restart through two large snapshots. */
  private List<String> offTheEventLoop(boolean isImmutable) {
    try (Cluster cluster = Cluster.local()) {
      RaftOptions options = RaftOptions.defaults().withElectionTimeout(Duration.ofMillis(50));
      cluster.start(() -> server = new RaftServer(new Notepad(isImmutable), options), "athens");
      writeAndTakeSnapshot(cluster);
      cluster.crash("athens");
      THREADS.clear();
      cluster.restart("athens");
      writeAndTakeSnapshot(cluster);
      writeAndTakeSnapshot(cluster);
    }
    assertThat(THREADS).hasSize(7);
    assertThat(THREADS.get("apply")).hasSize(1);
    return THREADS.keySet().stream()
        .filter(code -> !THREADS.get(code).equals(THREADS.get("apply")))
        .toList();
  }

  private void writeAndTakeSnapshot(Cluster cluster) {
    cluster.awaitLeader();
    cluster.await(
        RaftClient.of(Notepad.class, cluster.client("alice")).submit("a".repeat(300_000)));
    cluster.await(server.snapshot());
  }

  @Test
  @Tag("thorough")
  @DisplayName("Only codecs and constructors leave the event loop, and only if the class asks")
  void threads() {
    assertThat(offTheEventLoop(false)).isEmpty();
    assertThat(offTheEventLoop(true))
        .containsExactlyInAnyOrder("constructor", "codec writes", "codec reads");
  }
}
