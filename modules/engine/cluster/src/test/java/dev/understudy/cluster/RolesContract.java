package dev.understudy.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.Promise;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** In every world a caller can start members without waiting, and follow their roles. */
abstract class RolesContract {
  static final Duration LIMIT = Duration.ofSeconds(50);

  record Break() {}

  /** Takes any role that it is given. */
  static final class Actor extends Node {
    @Override
    protected Handlers handlers() {
      return Handlers.of().on(Break.class, (from, message) -> {
        throw new UncheckedIOException(new IOException("the disk is gone"));
      });
    }
  }

  @AutoClose
  Cluster cluster;

  final List<String> told = new CopyOnWriteArrayList<>();

  abstract Cluster newCluster();

  @BeforeEach
  void start() {
    cluster = newCluster();
    cluster.await(cluster.startAsync(Actor::new, "athens", "byzantium", "cyrene"));
  }

  final void become(String name, String role, long epoch) {
    Node node = cluster.nodeOf(name);
    cluster.await(node.<Void>begin(done -> {
      node.traceRole(role, epoch);
      done.complete();
    }));
  }

  final void note(MemberRole role) {
    told.add(role.name() + " " + role.epoch() + (role.isLeading() ? " leads" : ""));
  }

  final void assertTold(String... roles) {
    cluster.runUntil(() -> told.size() >= roles.length, LIMIT);
    assertThat(told).containsExactly(roles);
  }

  @Test
  @DisplayName("Members that start without waiting know each other, and can restart")
  void members() {
    cluster.crash("athens");
    cluster.restart("athens");
    assertThat(cluster.read(Actor.class, Node::peers).values())
        .containsExactly(
            List.of("byzantium", "cyrene"),
            List.of("athens", "cyrene"),
            List.of("athens", "byzantium"));
  }

  @Test
  @DisplayName("A start that is refused fails its future")
  void refusedStart() {
    var again = cluster.startAsync(Actor::new, "athens");
    assertThatThrownBy(() -> cluster.await(again)).hasStackTraceContaining("'athens' already");
    assertThat(again.failed()).isTrue();
  }

  @Test
  @DisplayName("A listener gets the current role, then each change of that node, and no repetition")
  void changes() {
    become("athens", "follower", 1);
    cluster.onRole("athens", this::note);
    become("athens", "follower", 1);
    become("byzantium", "leader", 1);
    become("athens", "coordinator", 2);
    become("athens", "coordinator", 2);
    become("athens", "coordinator", 3);
    assertTold("follower 1", "coordinator 2 leads", "coordinator 3 leads");
  }

  @Test
  @DisplayName("A leader that crashes or stops by itself is reported as down, in each of its lives")
  void down() {
    cluster.onRole("athens", this::note);
    become("athens", "leader", 1);
    cluster.crash("athens");
    cluster.restart("athens");
    become("athens", "leader", 2);
    cluster.tell("alice", "athens", new Break());
    assertTold("up 0", "leader 1 leads", "down 0", "up 0", "leader 2 leads", "down 0");
  }

  @Test
  @DisplayName("Every listener has heard that the leader is down when its cluster has closed")
  void closes() {
    become("athens", "leader", 1);
    cluster.onRole("athens", this::note);
    cluster.await(cluster
        .startAsync(Actor::new, "delphi")
        .andThen(started -> cluster.onRole("athens", this::note)));
    cluster.await(cluster
        .nodeOf("cyrene")
        .<Void>begin(Promise::complete)
        .andThen(called -> cluster.onRole("athens", this::note)));
    assertTold("leader 1 leads", "leader 1 leads", "leader 1 leads");
    told.clear();
    cluster.close();
    assertThat(told).containsExactly("down 0", "down 0", "down 0");
  }

  @Test
  @DisplayName("A listener that restarts a node which is down learns that the cluster has closed")
  void restartAtClose() {
    cluster.onRole("athens", role -> {
      if (role.equals(MemberRole.DOWN)) {
        try {
          cluster.restart("athens");
        } catch (IllegalStateException refused) {
          told.add(refused.getMessage());
        }
      }
    });
    cluster.close();
    assertThat(told).singleElement().asString().contains("when their cluster closes");
  }

  @Test
  @DisplayName("A listener does not hear of a term that a crash takes back")
  void durableTerm() {
    cluster.onRole("athens", this::note);
    Node athens = cluster.nodeOf("athens");
    athens.begin(never -> {
      athens.save(new Probe.Number(1));
      athens.traceRole("leader", 1);
      cluster.crash("athens");
    });
    assertTold("up 0", "down 0");
  }

  @Test
  @DisplayName("A listener may power off the node that it listens to")
  void listenerActs() {
    cluster.onRole("athens", role -> {
      note(role);
      if (role.isLeading()) {
        cluster.powerOff("athens");
      }
    });
    Node athens = cluster.nodeOf("athens");
    athens.begin(never -> athens.traceRole("leader", 1));
    assertTold("up 0", "leader 1 leads", "down 0");
  }

  @Test
  @DisplayName("The successor of a leader is neither that leader nor one that it has replaced")
  void successor() {
    become("cyrene", "leader", 1);
    become("athens", "leader", 2);
    Node byzantium = cluster.nodeOf("byzantium");
    byzantium.begin(never ->
        byzantium.setTimer("win", Duration.ofMillis(20), () -> byzantium.traceRole("leader", 3)));
    assertThat(cluster.awaitLeaderOtherThan("athens")).isEqualTo("byzantium");
    assertThatThrownBy(() -> cluster.awaitLeaderOtherThan("rome"))
        .hasMessageContaining("no 'rome'");
  }

  @Test
  @DisplayName(
      "A member that began to lead later succeeds a leader whose last epoch nobody learned")
  void lowerEpoch() {
    become("cyrene", "leader", 5);
    cluster.crash("cyrene");
    become("byzantium", "leader", 4);
    assertThat(cluster.awaitLeaderOtherThan("cyrene")).isEqualTo("byzantium");
  }
}
