package dev.understudy.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.cluster.Client;
import dev.understudy.cluster.ClientMessage.Request;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Outcome;
import dev.understudy.cluster.ValueCodec;
import dev.understudy.cluster.trace.Recorder.Keep;
import io.vertx.core.Future;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What users write, with their mistakes. */
class StateMachineTest {
  private record Note(String title, Instant at, int length) {}

  /** Keeps notes in the order of their arrival, and returns the earlier titles or null. */
  private static class Diary implements StateMachine<Note, List<String>, Map<String, String>> {
    Map<String, String> notes = new LinkedHashMap<>();

    @Override
    public List<String> apply(Note note) {
      List<String> before = List.copyOf(notes.keySet());
      notes.put(note.title(), note.at() + "\"🧸".repeat(note.length()));
      return before.isEmpty() ? null : before;
    }

    @Override
    public Map<String, String> snapshot() {
      return notes;
    }

    @Override
    public void restore(Map<String, String> state) {
      notes = state;
    }
  }

  @AutoClose
  private final Cluster cluster = Cluster.simulated(1);

  private Diary diary;
  private RaftServer server;

  private void start(Supplier<Diary> diaries) {
    cluster.keep(Keep.NOTHING);
    cluster.start(
        () -> {
          diary = diaries.get();
          server = new RaftServer(diary, RaftOptions.defaults().withSnapshotEvery(2));
          return server;
        },
        "athens");
  }

  private Future<List<String>> write(String title, int length) {
    Future<List<String>> call = RaftClient.of(Diary.class, cluster.client("alice"))
        .submit(new Note(title, Instant.EPOCH, length));
    cluster.await(call.otherwiseEmpty());
    return call;
  }

  private void restart() {
    cluster.runFor(Duration.ofSeconds(5));
    cluster.crash("athens");
    cluster.restart("athens");
  }

  @Test
  @DisplayName("A result may be null, and a snapshot may be the live map, which keeps its order")
  void plainUse() {
    start(Diary::new);
    assertThat(cluster.await(write("z", 1))).isNull();
    List.of("y", "x", "w").forEach(title -> write(title, 1));
    restart();
    assertThat(write("v", 1).result()).containsExactly("z", "y", "x", "w");
  }

  @Test
  @DisplayName(
      "An exception in apply, a foreign command and a huge one are refused, and no member stops")
  void refusals() {
    start(Diary::new);
    write("a", 1);
    assertThat(write("b", -1).cause())
        .isInstanceOf(RefusedException.class)
        .hasMessageContaining("negative");
    assertThat(write("c".repeat(Requests.LONGEST_COMMAND), 1).cause())
        .hasMessageContaining("split it");
    assertThat(cluster.await(cluster.client("bob").get("a")).toString()).contains("RaftClient");
    assertThat(cluster.await(cluster.client("bob").put("", " null")))
        .isInstanceOf(Outcome.Fail.class);
    assertThat(cluster.await(cluster.client("bob").put("", "{\"name\":\"a\"}")).toString())
        .contains("not a Note");
    restart();
    assertThat(write("d", 1).result()).containsExactly("a");
  }

  @Test
  @Tag("thorough")
  @DisplayName("A state that is larger than any record or message survives a restart")
  void largeState() {
    start(Diary::new);
    write("long", 5_000_000);
    cluster.await(server.snapshot()); // what comes back is then the snapshot, not the log
    Map<String, String> before = diary.notes;
    restart();
    assertThat(diary.notes).hasSize(1).isNotSameAs(before);
    assertThat(diary.notes.equals(before)).isTrue();
  }

  @Test
  @DisplayName("A client with a full queue refuses commands until one has ended")
  void fullQueue() {
    start(Diary::new);
    cluster.crash("athens");
    RaftClient<Note, List<String>> client = RaftClient.of(Diary.class, cluster.client("alice"));
    Note note = new Note("a", Instant.EPOCH, 1);
    IntStream.range(0, RaftClient.MOST_WAITING).forEach(i -> client.submit(note));
    assertThat(client.submit(note).cause()).isInstanceOf(RefusedException.class);
    cluster.runFor(Client.DEADLINE.plusSeconds(1));
    assertThat(client.submit(note).failed()).isFalse();
  }

  @Test
  @DisplayName("A snapshot that throws stops nothing, and the log is kept")
  void snapshotThrows() {
    start(() -> new Diary() {
      @Override
      public Map<String, String> snapshot() {
        throw new UnsupportedOperationException("later");
      }
    });
    List.of("a", "b", "c").forEach(title -> write(title, 1));
    restart();
    assertThat(write("d", 1).result()).containsExactly("a", "b", "c");
  }

  @Test
  @DisplayName("A stack overflow in apply is undone and refused, also by the only member")
  void applyOverflows() {
    start(() -> new Diary() {
      @Override
      public List<String> apply(Note note) {
        List<String> before = super.apply(note);
        if (note.title().equals("deep")) {
          throw new StackOverflowError();
        }
        return before;
      }
    });
    write("a", 1);
    assertThat(write("deep", 1).cause()).hasCauseInstanceOf(StackOverflowError.class);
    assertThat(write("b", 1).result()).containsExactly("a");
  }

  @Test
  @DisplayName("An error in isReadOnly refuses the command, which is not yet in the log")
  void isReadOnlyThrows() {
    start(() -> new Diary() {
      @Override
      public boolean isReadOnly(Note note) {
        assertThat(note.length()).isPositive();
        return false;
      }
    });
    assertThat(write("a", 0).cause()).isInstanceOf(RefusedException.class);
    assertThat(write("b", 1).succeeded()).isTrue();
  }

  @Test
  @DisplayName("A stored command whose record has changed is quoted, with the field and the repair")
  void changedRecord() {
    Request old = new Request("alice", 1, Encoding.pack("{\"title\":\"old\",\"size\":1}"), "");
    assertThatThrownBy(() -> new EncodedMachine<>(new Diary()).apply(old))
        .hasMessageContainingAll("Diary cannot read", "\"old\"", "[size]", "journal is intact")
        .hasMessageNotContaining("DeserializationFeature");
  }

  @Test
  @DisplayName("One instance for several members is refused")
  void sharedInstance() {
    Diary shared = new Diary();
    assertThatThrownBy(() -> cluster.start(() -> new RaftServer(shared), "athens", "byzantium"))
        .hasStackTraceContaining("create a new one for each member");
  }

  @Test
  @DisplayName("A type that would not come back from JSON is refused at once, with its field")
  void unfitTypes() {
    record Loose(List<Object> things) {}
    record Maybe(Optional<?> name) {}
    record Keyed(Map<Object, String> byNote) {}
    assertThatThrownBy(() -> ValueCodec.of(Loose.class)).hasMessageContaining("Loose.things");
    assertThatThrownBy(() -> ValueCodec.of(Maybe.class)).hasMessageContaining("Maybe.name");
    assertThatThrownBy(() -> ValueCodec.of(Keyed.class)).hasMessageContaining("Keyed.byNote");
  }

  @Test
  @DisplayName("An election timeout that cannot work is refused by name")
  void unfitTimeouts() {
    for (Duration timeout :
        Arrays.asList(null, Duration.ZERO, Duration.ofNanos(5), Duration.ofSeconds(-1))) {
      assertThatThrownBy(() -> new RaftNode(timeout)).hasMessageContaining("election timeout");
      assertThatThrownBy(() -> RaftOptions.defaults().withElectionTimeout(timeout))
          .hasMessageContaining("election timeout");
    }
  }
}
