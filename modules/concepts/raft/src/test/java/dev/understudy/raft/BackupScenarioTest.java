package dev.understudy.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.cluster.Client;
import dev.understudy.cluster.ClientMessage.Request;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Handlers;
import dev.understudy.cluster.Node;
import dev.understudy.cluster.Outcome;
import dev.understudy.cluster.Position;
import dev.understudy.cluster.StoredJournal;
import dev.understudy.raft.Admission.Origin;
import dev.understudy.raft.RaftMessage.Entry;
import dev.understudy.raft.RaftNode.HardState;
import dev.understudy.raft.Snapshots.Piece;
import dev.understudy.raft.Tickets.Take;
import dev.understudy.raft.Tickets.Ticket;
import io.vertx.core.Future;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BackupScenarioTest extends Stage {
  private static final List<String> OLD = List.of("athens", "byzantium", "cyrene");
  private static final List<String> NEW = List.of("athens", "ithaca");

  /** Writes a journal to its simulated disk. */
  static final class Writer extends Node {
    private final StoredJournal journal;

    Writer(StoredJournal journal) {
      this.journal = journal;
    }

    @Override
    protected Handlers handlers() {
      return Handlers.of();
    }

    @Override
    protected void onStart() {
      save(journal.state(HardState.class).orElseThrow());
      save(journal.state(Origin.class).orElseThrow());
      replaceLog(journal.start(), journal.snapshot(Piece.class));
      journal.log(Entry.class).forEach(this::append);
    }
  }

  private static void restored(RaftBackup backup, Consumer<Cluster> story) {
    try (Cluster fresh = Cluster.simulated(7)) {
      var written = new TreeSet<String>();
      fresh.startEach(
          name -> written.add(name)
              ? new Writer(backup.journalFor(NEW))
              : new RaftServer(new Tickets(), Group.OPTIONS),
          NEW.toArray(String[]::new));
      fresh.runFor(Group.OPTIONS.electionTimeout());
      NEW.forEach(fresh::crash);
      NEW.forEach(fresh::restart);
      story.accept(fresh);
      assertThat(fresh.await(new RaftAdmin(fresh.client("admin"), "").members()))
          .isEqualTo(Configuration.of(NEW));
    }
  }

  private static Ticket nextTicket(Cluster in) {
    return in.await(RaftClient.of(Tickets.class, in.client("alice")).submit(new Take("alice")));
  }

  private static Entry order(long sequence) {
    var command = Tickets.ENCODING.writeCommand().apply(new Take("alice"));
    return new Entry(1, new Request("alice", sequence, command, "since 1 "));
  }

  /** A founder of three, with a retry and a change of members among its last entries. */
  private static RaftBackup survivor() {
    String grown = Configuration.CODEC.encode(new Configuration(OLD, List.of("delphi")));
    Entry change =
        new Entry(1, new Request("admin", 1, Encoding.pack(grown), RequestKind.MEMBERS.wish));
    return RaftBackup.of(StoredJournal.of(
        List.of(new HardState(2, ""), new Origin(OLD, Position.NONE), new Exports.Committed(3)),
        0,
        List.of(),
        List.of(new Entry(1, null), order(1), order(1), change, order(2))));
  }

  @Test
  @DisplayName("A backup in many pieces outlasts a change of leader, and keeps the leases")
  void running() {
    play(3, () -> {
      for (int i = 0; i < 60; i++) {
        group.must(group.take("customer-" + i));
      }
      cluster.await(cluster.client("job").compareAndSet("report", null, "token 7"));
      Future<RaftBackup> backup = RaftBackup.take(cluster.client("operator"), Group.CREDENTIAL);

      group.pass(40);
      assertThat(backup.isComplete()).isFalse();
      cluster.crash(leader);
      RaftBackup taken = group.must(backup);
      cluster.restart(leader);
      assertThat(taken.mayLackWrites()).isFalse();
      assertThat(taken.voters()).isEqualTo(OLD);
      assertThat(taken.committedIndex()).isEqualTo(taken.lastIndex());
      restored(taken, fresh -> {
        assertThat(nextTicket(fresh)).isEqualTo(new Ticket(62, 2));
        assertThat(fresh.await(fresh.client("job").get("report"))).isEqualTo(Outcome.ok("token 7"));
      });
    });
  }

  @Test
  @DisplayName("Only an operator gets a backup, and not from a leader that was deposed")
  void refusals() {
    play(3, () -> {
      assertThat(failureOf(RaftBackup.take(cluster.client("mallory"), "guess")))
          .isInstanceOf(RefusedException.class)
          .hasMessageContaining("only an operator");
      var loyal = cluster.join("operator", new Client(leader));
      followers.forEach(follower -> cluster.cut(follower, leader));
      assertThat(failureOf(RaftBackup.take(loyal, Group.CREDENTIAL))).isNotNull();
    });
  }

  @Test
  @DisplayName("A survivor says what is uncertain; its retries, sessions and members do no harm")
  void fromAFolder() {
    RaftBackup backup = survivor();
    assertThat(backup.mayLackWrites()).isTrue();
    assertThat(backup.voters()).isEqualTo(OLD);
    assertThat(backup.unconfirmed()).singleElement().asString().contains("alice");
    assertThat(backup.toString()).contains("up to 3 are known", "4 to 5", "after entry 5");
    restored(backup, fresh -> assertThat(nextTicket(fresh)).isEqualTo(new Ticket(3, 3)));
  }

  @Test
  @DisplayName("A member that waits to be added has nothing to back up")
  void joining() {
    var journal = StoredJournal.of(List.of(new Origin(List.of(), null)), 0, List.of(), List.of());
    assertThatThrownBy(() -> RaftBackup.of(journal)).hasMessageContaining("no data");
  }

  @Test
  @DisplayName("A file gives the same backup back, and no change or cut of it goes unnoticed")
  void file(@TempDir Path folder) throws IOException {
    Path file = folder.resolve("backup");
    survivor().writeTo(file);
    assertThat(RaftBackup.read(file)).usingRecursiveComparison().isEqualTo(survivor());
    assertThat(folder.toFile().list()).containsExactly("backup");
    byte[] whole = Files.readAllBytes(file);
    for (int at = 0; at < whole.length - 1; at += 7) {
      byte[] changed = whole.clone();
      changed[at] = (byte) (changed[at] ^ (1 << (at % 8)));
      for (byte[] damaged : List.of(changed, Arrays.copyOf(whole, at))) {
        Files.write(file, damaged);
        assertThatThrownBy(() -> RaftBackup.read(file)).hasMessageContaining("is damaged");
      }
    }
  }
}
