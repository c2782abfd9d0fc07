package dev.understudy.raft;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.trace.Recorder.Keep;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** When the members of an application encode and decode its values. */
class EncodingWorkScenarioTest {
  private static final String BALLAST = "x".repeat(300_000); // no longer a small snapshot
  private static final String UNREADABLE = "a line that no state may have";

  record Add(List<String> lines) {}

  record Lines(List<String> all) {
    Lines {
      if (all.contains(UNREADABLE)) {
        throw new IllegalArgumentException(UNREADABLE);
      }
    }
  }

  /** Its snapshot is the state itself, which the next command changes. */
  static final class Diary implements StateMachine<Add, Integer, Lines> {
    private Lines lines = new Lines(new ArrayList<>());

    @Override
    public Integer apply(Add add) {
      lines.all().addAll(add.lines());
      return lines.all().size();
    }

    @Override
    public boolean isReadOnly(Add add) {
      Collections.sort(add.lines()); // careless, but only its own copy
      return false;
    }

    @Override
    public Lines snapshot() {
      return lines;
    }

    @Override
    public void restore(Lines state) {
      lines = state;
    }
  }

  @AutoClose
  private final Cluster cluster = Cluster.simulated(1);

  private final Map<String, RaftServer> nodes = new TreeMap<>();
  private final Map<String, Diary> diaries = new TreeMap<>();
  private RaftClient<Add, Integer> alice;

  private RaftServer start(int snapshotEvery) {
    RaftOptions options =
        RaftOptions.defaults().withElectionTimeout(ofMillis(100)).withSnapshotEvery(snapshotEvery);
    cluster.keep(Keep.NOTHING);
    cluster.startEach(
        name -> {
          diaries.put(name, new Diary());
          nodes.put(name, new RaftServer(diaries.get(name), options));
          return nodes.get(name);
        },
        "athens",
        "byzantium",
        "cyrene");
    alice = RaftClient.of(Diary.class, cluster.client("alice"));
    return nodes.get(cluster.awaitLeader());
  }

  private void add(String line) {
    cluster.await(alice.submit(new Add(List.of(line))));
  }

  private List<String> linesOf(RaftServer node) {
    return diaries.get(node.self()).lines.all();
  }

  @Test
  @Tag("thorough")
  @DisplayName("The leader applies a command as it was sent, whatever isReadOnly did to its copy")
  void asSent() {
    start(1000);
    cluster.await(alice.submit(new Add(List.of("paw", "ear"))));
    cluster.runFor(ofSeconds(1));
    nodes.values().forEach(node -> assertThat(linesOf(node)).containsExactly("paw", "ear"));
  }

  @Test
  @DisplayName("A snapshot that cannot be read back does not replace the log")
  void unreadable() {
    RaftServer leader = start(1000);
    add(BALLAST);
    long covered = cluster.await(leader.snapshot());
    add(UNREADABLE);
    Future<Long> taken = leader.snapshot();
    cluster.runUntil(taken::isComplete, ofSeconds(5));
    assertThat(taken.cause()).hasMessageContaining(UNREADABLE);
    assertThat(leader.snapshots.last().index()).isEqualTo(covered);
  }

  @Test
  @Tag("thorough")
  @DisplayName("Members take their snapshots at different entries, and none later than it was told")
  void staggered() {
    start(64);
    add(BALLAST);
    cluster.runFor(ofSeconds(1));
    nodes.values().forEach(node -> cluster.await(node.snapshot()));
    long first = nodes.get("athens").snapshots.last().index();
    for (int i = 0; i < 64; i++) {
      add("line");
      cluster.runFor(ofMillis(50)); // a heartbeat tells the followers of the commit
    }
    cluster.runFor(ofSeconds(1));
    assertThat(nodes.values().stream().map(node -> node.snapshots.last().index() - first))
        .containsExactly(64L, 63L, 61L);
  }
}
