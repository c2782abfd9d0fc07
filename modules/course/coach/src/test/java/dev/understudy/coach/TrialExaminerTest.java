package dev.understudy.coach;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.understudy.chaos.Chaos;
import dev.understudy.cluster.ClientMessage.Done;
import dev.understudy.cluster.ClientMessage.Request;
import dev.understudy.cluster.Handlers;
import dev.understudy.cluster.Node;
import dev.understudy.cluster.fault.Fault;
import dev.understudy.coach.SuiteVerdict.Failure;
import dev.understudy.storage.ExactlyOnceStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class TrialExaminerTest {
  static class Forgetful extends Node {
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

  static final class Durable extends Forgetful {
    @Override
    protected void onStart() {
      loadLog(Request.class).forEach(it -> store.apply(it.client(), it.sequence(), it.command()));
    }

    @Override
    void onRequest(Request request) {
      append(request);
      super.onRequest(request);
    }
  }

  private static Runnable crashes(Supplier<Node> node) {
    return () -> Chaos.of(node, "a")
        .keyValueClients()
        .faults(Fault.Crash.class)
        .search(5)
        .assertKept();
  }

  private static Failure replayed(Runnable test) {
    Failure first = Replays.search(test);
    assertThat(first.seed()).isPresent();
    assertThat(Replays.replay(first, test).map(Failure::text)).contains(first.text());
    return first;
  }

  @Test
  @Tag("thorough")
  @DisplayName("A search in a suite fails with a shrunk run, whose replay holds after a repair")
  void schedules() {
    Failure failure = replayed(crashes(Forgetful::new));

    assertThat(failure.text()).contains("is not linearizable", "With seed 1, shrunk", "crash: a");
    assertThat(failure.picture()).contains("<svg");
    assertThat(Replays.replay(failure, crashes(Durable::new))).isEmpty();
  }

  @Test
  @DisplayName("A node that cannot be created, and a store that is silent, fail a run with a name")
  void stubs() {
    Supplier<Node> unwritten = () -> {
      throw new UnsupportedOperationException("write me");
    };
    assertThat(replayed(crashes(unwritten)).text()).contains("write me");

    Chaos silent = Chaos.of(cluster -> cluster.start(Durable::new, "a").crash("a"));
    assertThat(replayed(() -> silent.keyValueClients().safetyOnly().search(1).assertKept())
            .text())
        .contains("the store answers");
  }

  @Test
  @Tag("thorough")
  @DisplayName("A search plays the secret seeds after its own, unless it only counts failures")
  void secretSeeds() {
    List<Long> played = new ArrayList<>();
    try (Search _ = Search.open(Optional.empty(), Origin.WITHOUT_SOURCE, List.of(77L))) {
      assertThat(Chaos.seeds(2, "never", _ -> false).failures()).isEqualTo(2);
      Chaos.seeds(2, "all is well", cluster -> played.add(cluster.trace().seed()))
          .assertKept();
      Chaos picky = Chaos.of(Durable::new, "a")
          .eventually("no secret", cluster -> cluster.trace().seed() < 70);
      TrialFailure failure =
          catchThrowableOfType(TrialFailure.class, () -> picky.search(2).assertKept());
      assertThat(failure.seed()).isEqualTo(77);
    }
    assertThat(played).containsExactly(1L, 2L, 77L);
  }

  @Test
  @DisplayName("A search inside a story is an ordinary one, and leaves the story's run its name")
  void nested() {
    Failure failure = replayed(() ->
        Trial.withSeeds(1, _ -> Chaos.seeds(3, "never", _ -> false).assertKept()));
    assertThat(failure.text()).contains("3 of 3 runs broke the promise");
  }

  @Test
  @Tag("thorough")
  @DisplayName("The aimed search of a store is replayed too")
  void store() {
    assertThat(
            replayed(() -> Chaos.linearizableStore(Forgetful::new).assertKept()).text())
        .contains("[seed 1, run ");
  }
}
