package dev.understudy.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.cluster.internal.node.Life;
import dev.understudy.cluster.trace.TraceEvent;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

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
      if (role.equals(Life.DOWN)) {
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

  @Test
  @DisplayName("A listener has heard of a leader and its new term when the wait for it returns")
  void listenerFirst() {
    cluster.onRole("athens", this::note);
    cluster.onRole("cyrene", this::note);
    leadInNewTerm("athens", 1);
    assertThat(cluster.awaitLeader()).isEqualTo("athens");
    assertThat(told).endsWith("leader 1 leads");
    leadInNewTerm("cyrene", 2);
    assertThat(cluster.awaitLeaderOtherThan("athens")).isEqualTo("cyrene");
    assertThat(told).endsWith("leader 2 leads");
  }

  final void leadInNewTerm(String name, int term) {
    Node node = cluster.nodeOf(name);
    node.begin(never -> {
      node.save(new Probe.Number(term));
      node.traceRole("leader", term);
    });
  }

  @Test
  @DisplayName("A listener may wait for the leader of which it hears")
  void listenerAwaitsLeader() {
    cluster.onRole("athens", role -> {
      if (role.isLeading()) {
        told.add(cluster.awaitLeader());
      }
    });
    leadInNewTerm("athens", 1);
    assertThat(cluster.awaitLeader()).isEqualTo("athens");
    assertThat(told).containsExactly("athens");
  }

  /** Code of a caller that runs on the context of cyrene. */
  enum Borrower {
    CALLBACK,
    READER,
    TRACE_LISTENER,
    FACTORY,
    CALLBACK_OF_START,
    CALLBACK_OF_DEPLOY
  }

  private void borrowCyrene(Borrower borrower, Runnable code) {
    Node cyrene = cluster.nodeOf("cyrene");
    cluster.pause("cyrene"); // so that a callback is added before the call completes
    Future<Void> call = cyrene.begin(Promise::complete);
    switch (borrower) {
      case CALLBACK -> call.onSuccess(done -> code.run());
      case READER -> cluster.read("cyrene", Actor.class, node -> Future.future(now -> code.run()));
      case TRACE_LISTENER -> {
        cluster.listen(event -> {
          if (event instanceof TraceEvent.Noted noted && noted.node().equals("cyrene")) {
            code.run();
          }
        });
        cyrene.begin(turn -> cyrene.trace("now"));
      }
      case FACTORY -> {
        Iterator<Runnable> atStarts = List.<Runnable>of(() -> {}, code).iterator();
        cluster.attach(
            () -> {
              atStarts.next().run();
              return new Actor();
            },
            "delphi");
        cluster.crash("delphi");
        cyrene.begin(turn -> cluster.restart("delphi"));
      }
      case CALLBACK_OF_START ->
        call.compose(done -> cluster.startAsync(Actor::new, "delphi")).onSuccess(up -> code.run());
      case CALLBACK_OF_DEPLOY ->
        call.compose(done -> cluster.deploy(new Actor())).onSuccess(up -> code.run());
    }
    cluster.resume("cyrene");
  }

  @ParameterizedTest
  @EnumSource
  @DisplayName("A listener does not end with a node on whose context it happened to be added")
  void borrowedContext(Borrower borrower) {
    borrowCyrene(borrower, () -> cluster.onRole("athens", this::note));
    assertTold("up 0");
    cluster.crash("cyrene");
    become("athens", "leader", 1);
    assertTold("up 0", "leader 1 leads");
  }

  @Test
  @DisplayName("A listener does not end with the node after whose undeployment it was added")
  void afterUndeploy() {
    Node client = cluster.join("alice", new Actor());
    CompletableFuture<Void> isAdded = new CompletableFuture<>();
    if (!cluster.isSimulated()) {
      client.instance.onLoop(isAdded::join);
    }
    cluster.undeploy(client).onSuccess(gone -> cluster.onRole("athens", this::note));
    isAdded.complete(null);
    assertTold("up 0");
  }
}
