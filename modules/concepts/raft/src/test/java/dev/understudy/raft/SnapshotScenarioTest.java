package dev.understudy.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.raft.Change.Remove;
import dev.understudy.raft.RaftMessage.AppendEntries;
import dev.understudy.raft.RaftMessage.Entry;
import dev.understudy.raft.ServerMessage.InstallSnapshot;
import io.vertx.core.Future;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class SnapshotScenarioTest extends Stage {
  @Test
  @DisplayName("A snapshot replaces a longer log with other entries")
  void otherEntries() {
    play(3, () -> {
      cluster.isolate(leader);
      for (int i = 0; i < 5 * Group.SNAPSHOT_EVERY; i++) {
        group.askResident(leader, new Tickets.Take("nobody"));
      }
      write(3 * Group.SNAPSHOT_EVERY);
      assertThat(node(group.leader()).log.start())
          .as("nobody waits for a silent member")
          .isPositive();
    });
  }

  @Test
  @DisplayName("A late snapshot does not remove entries that were acknowledged")
  void lateSnapshot() {
    play(1, () -> {
      long last = node(leader).log.lastIndex();
      List<Entry> entries = List.of(new Entry(9, null), new Entry(9, null));
      answersTo(
          leader,
          new AppendEntries(9, last, node(leader).termAt(last), entries, last),
          new InstallSnapshot(9, last + 1, 9, 0, "", true));
      assertThat(node(leader).log.lastIndex()).isEqualTo(last + 2);
    });
  }

  @Test
  @Tag("thorough")
  @DisplayName("A learner catches up although its snapshot takes many intervals to send")
  void underLoad() {
    play(3, () -> {
      for (int i = 0; i < 80; i++) {
        group.must(group.take("customer" + i));
      }
      cluster.duplicate(0.2);
      Future<?> added = admin().add(spare);
      write(150);
      assertThat(added.succeeded()).isTrue();
      assertThat(group.sometimes.counts().get("snapshots installed")).isLessThanOrEqualTo(2);
    });
  }

  @Test
  @DisplayName("A snapshot has the committed members, not the latest ones")
  void uncommittedMembers() {
    play(3, () -> {
      announce("olga", leader, new Remove(followers.get(0)));
      cluster.partition(leader, String.join(" ", followers));
      askOnce("olga", leader, new Remove(followers.get(0)));
      assertThat(node(leader).voters).hasSize(2);
      assertThat(node(leader).captures.takeNow(List.of()).result().get(0).text())
          .contains(followers.get(0));
    });
  }
}
