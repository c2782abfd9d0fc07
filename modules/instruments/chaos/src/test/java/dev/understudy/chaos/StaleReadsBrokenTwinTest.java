package dev.understudy.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.cluster.Client;
import dev.understudy.cluster.ClientMessage.Done;
import dev.understudy.cluster.ClientMessage.NotLeader;
import dev.understudy.cluster.ClientMessage.Request;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Handlers;
import dev.understudy.cluster.Node;
import dev.understudy.cluster.fault.Fault;
import dev.understudy.storage.ExactlyOnceStore;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class StaleReadsBrokenTwinTest {
  /** Keeps its data in memory, and serves alone. */
  static class Owner extends Node {
    final ExactlyOnceStore store = new ExactlyOnceStore();

    @Override
    protected Handlers handlers() {
      return Handlers.of().on(Request.class, (_, request) -> onRequest(request));
    }

    void onRequest(Request request) {
      var answer = store.apply(request.client(), request.sequence(), request.command());
      if (answer.hasResult()) {
        reply(new Done(request.sequence(), answer.result()));
      }
    }
  }

  /** Answers reads from a store that no write reaches. */
  static final class Stale extends Owner {
    @Override
    void onRequest(Request request) {
      if (request.command().isReadOnly()) {
        super.onRequest(request);
      } else {
        reply(new NotLeader(request.sequence(), "a"));
      }
    }
  }

  /** Serves no more after a restart, which is safe. */
  static final class Mortal extends Owner {
    record Born() {}

    boolean hasRestarted;

    @Override
    protected void onStart() {
      hasRestarted = load(Born.class).isPresent();
      save(new Born());
    }

    @Override
    void onRequest(Request request) {
      if (!hasRestarted) {
        super.onRequest(request);
      }
    }
  }

  static final class Helper extends Node {
    @Override
    protected Handlers handlers() {
      return Handlers.of();
    }
  }

  private static Cluster pair(Cluster cluster) {
    return cluster.startEach(name -> name.equals("a") ? new Owner() : new Stale(), "a", "b");
  }

  @Test
  @DisplayName("A member that alice and bob never need is read too")
  void everyMember() {
    assertThat(
            Chaos.of(StaleReadsBrokenTwinTest::pair).keyValueClients().search(2).report())
        .contains("is not linearizable", "roamer puts v", "at-b reads from b");
  }

  @Test
  @DisplayName(
      "A member is not read if the set-up's clients may not ask it, or it takes no request")
  void onlyServers() {
    Chaos.of(cluster -> {
          pair(cluster).join("alice", new Client("a"));
          cluster.join("bob", new Client("a"));
        })
        .keyValueClients()
        .search(4)
        .assertKept();
    Chaos.of(cluster -> cluster.start(Owner::new, "a").start(Helper::new, "b"))
        .keyValueClients()
        .search(4)
        .assertKept();
  }

  @Test
  @DisplayName("A search for safety alone passes a store that stops, but not one that forgets")
  void safetyOnly() {
    Chaos mortal = Chaos.of(Mortal::new, "a").keyValueClients().faults(Fault.Crash.class);
    assertThat(mortal.search(2).summary()).contains("broke the promise: the store answers");
    assertThat(mortal.safetyOnly().eventually("never", _ -> false).search(2).summary())
        .startsWith("All 2 runs kept the promise: what clients see is linearizable.");

    Chaos forgetful = Chaos.of(Owner::new, "a").keyValueClients().faults(Fault.Crash.class);
    assertThat(forgetful.safetyOnly().search(8).failures())
        .isPositive()
        .isEqualTo(forgetful.search(8).failures());
  }

  @Test
  @DisplayName("A store that never answers does not pass a search for safety alone")
  void silence() {
    Chaos dead = Chaos.of(cluster -> cluster.start(Owner::new, "a").crash("a"));
    assertThat(dead.keyValueClients().safetyOnly().search(2).report())
        .contains("broke the promise: the store answers", "needs no fault");
  }
}
