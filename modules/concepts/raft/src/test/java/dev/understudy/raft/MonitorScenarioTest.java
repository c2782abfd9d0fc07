package dev.understudy.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.cluster.Client;
import dev.understudy.cluster.Outcome;
import dev.understudy.cluster.fault.Fault;
import dev.understudy.raft.RaftNode.Role;
import dev.understudy.raft.RaftServer.Status;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class MonitorScenarioTest extends Stage {
  @Test
  @DisplayName(
      "A leader that has crashed is not ready and does not lead, and its listeners hear it")
  void crash() {
    play(3, () -> {
      List<Status> heard = new ArrayList<>();
      RaftServer old = node(leader).onChange(heard::add);
      Future<Void> stopped = old.stopped();
      write(3);
      assertThat(heard).isEmpty();
      assertThat(stopped.isComplete()).isFalse();
      cluster.crash(leader);
      assertThat(stopped.succeeded()).isTrue();
      assertThat(heard).containsExactly(old.status());
      assertThat(old.status().isReady()).isFalse();
      assertThat(old.status().role()).isEqualTo(Role.FOLLOWER);
      cluster.restart(leader);
    });
  }

  @Test
  @DisplayName("A member that stops by itself tells the cause")
  void fullDisk() {
    play(3, () -> {
      String name = followers.get(0);
      RaftServer member = node(name);
      long full = cluster.begin(new Fault.DiskFull(name, 0));
      write(1);
      group.await(() -> member.stopped().isComplete());
      assertThat(member.stopped().cause()).isSameAs(cluster.failure(name).orElseThrow());
      assertThat(member.status().isReady()).isFalse();
      assertThat(member.health().warnings()).singleElement().asString().startsWith("stopped: ");
      cluster.end(full);
      cluster.crash(name);
      cluster.restart(name);
    });
  }

  @Test
  @DisplayName("Listeners hear of a new leader and new members, and one that throws does no harm")
  void changes() {
    play(3, () -> {
      List<Status> heard = new ArrayList<>();
      node(followers.get(0)).onChange(heard::add).onChange(status -> {
        if (status.committed().voters().size() == 4) {
          throw new IllegalStateException("a mistake that this test makes on purpose");
        }
      });
      group.must(admin().transfer(followers.get(1)));
      group.await(() -> heard.stream().anyMatch(one -> one.leader().equals(followers.get(1))));
      group.must(admin().add(spare));
      group.await(() -> heard.get(heard.size() - 1).committed().voters().contains(spare));
    });
  }

  @Test
  @DisplayName("The leader knows by how many entries each follower lags")
  void lag() {
    play(3, () -> {
      cluster.pause(followers.get(0));
      write(3);
      assertThat(node(leader).health().lag())
          .containsEntry(followers.get(0), 3L)
          .containsEntry(followers.get(1), 0L);
      assertThat(node(followers.get(1)).health().lag()).isEmpty();
      cluster.resume(followers.get(0));
    });
  }

  @Test
  @DisplayName("A lease next to the application's state survives snapshots and restarts")
  void lease() {
    play(1, () -> {
      Client job = cluster.client("job");
      assertThat(cluster.await(job.get("report"))).isInstanceOf(Outcome.Fail.class);
      cluster.await(job.compareAndSet("report", null, "mine"));
      write(3 * Group.SNAPSHOT_EVERY);
      group.pass(50);
      cluster.crash(leader);
      cluster.restart(leader);
      assertThat(cluster.await(job.compareAndSet("report", null, "yours")))
          .isEqualTo(Outcome.ok("mine"));
      assertThat(cluster.await(job.get("report"))).isEqualTo(Outcome.ok("mine"));
      assertThat(cluster.await(job.compareAndSet("large", null, "x".repeat(2000))))
          .isInstanceOf(Outcome.Fail.class);
    });
  }
}
