package dev.understudy.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.TypeRules;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a member has acknowledged is what it has after a restart. */
class StoredValueScenarioTest {
  record User(
      String name,
      @JsonProperty(access = JsonProperty.Access.WRITE_ONLY) String hash) {}

  abstract static class Keeper<C, S> implements StateMachine<C, Boolean, List<S>> {
    List<S> all = new ArrayList<>();

    @Override
    public List<S> snapshot() {
      return List.copyOf(all);
    }

    @Override
    public void restore(List<S> state) {
      all = state;
    }
  }

  static class Counter<C> extends Keeper<C, Integer> {
    @Override
    public Boolean apply(C any) {
      return all.add(1);
    }
  }

  static final class First extends Counter<First.Add> {
    record Add(int by) {}
  }

  @AutoClose
  private final Cluster cluster = Cluster.simulated(1);

  private StateMachine<?, ?, ?> machine;
  private RaftServer server;

  private void run(StateMachine<?, ?, ?> release) {
    machine = release;
    if (server == null) {
      cluster.start(() -> server = new RaftServer(machine), "athens");
    } else {
      cluster.crash("athens");
      cluster.restart("athens");
    }
    cluster.awaitLeader();
    cluster.runFor(Duration.ofSeconds(1));
  }

  private <C> Throwable submit(Class<? extends StateMachine<C, Boolean, ?>> type, C command) {
    return failureOf(RaftClient.of(type, cluster.client("alice")).submit(command));
  }

  private Throwable failureOf(Future<?> call) {
    cluster.await(call.otherwiseEmpty());
    return call.cause();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @DisplayName("A full heap in a snapshot is a warning, and the member goes on with its log")
  void fullHeap(boolean isImmutable) {
    class Large extends Counter<String> {
      @Override
      public List<Integer> snapshot() {
        if (all.size() == 1) {
          throw new OutOfMemoryError("Java heap space");
        }
        return super.snapshot();
      }

      @Override
      public boolean isSnapshotImmutable() {
        return isImmutable;
      }
    }
    run(new Large());
    assertThat(submit(Large.class, "")).isNull();
    assertThat(failureOf(server.snapshot())).isNotNull();
    assertThat(server.health().warnings().toString()).contains("keeps its log", "OutOfMemoryError");
    assertThat(submit(Large.class, "")).isNull();
    assertThat(failureOf(server.snapshot())).isNull();
  }

  @Test
  @DisplayName("A command that an annotation would alter is not appended, and any other is")
  void command() {
    class Logins extends Counter<User> {}
    run(new Logins());
    long end = server.status().lastIndex();
    assertThat(submit(Logins.class, new User("alice", "h4sh")))
        .isInstanceOf(RefusedException.class)
        .hasMessageContaining("User.hash");
    assertThat(server.status().lastIndex()).isEqualTo(end);
    assertThat(submit(Logins.class, new User("alice", null))).isNull();
  }

  static final class Stricter extends Counter<Stricter.Add> {
    static final TypeRules TYPES = TypeRules.defaults().release(2);

    record Add(int by) {
      Add {
        if (by <= 0) {
          throw new IllegalArgumentException("must be positive");
        }
      }
    }
  }

  @Test
  @DisplayName("A numbered release that cannot read its own log is refused at its start")
  void unreadableLog() {
    run(new First());
    assertThat(submit(First.class, new First.Add(0))).isNull();
    machine = new Stricter();
    cluster.crash("athens");
    assertThatThrownBy(() -> cluster.restart("athens")).hasMessageContaining("must be positive");
  }

  static final class Wider extends Counter<Wider.Add> {
    static final TypeRules TYPES = TypeRules.defaults().release(2);

    record Add(int by, String note) {}
  }

  @Test
  @DisplayName("A refused rollback advises the newer release first")
  void rollback() {
    run(new First());
    run(new Wider());
    assertThat(submit(Wider.class, new Wider.Add(1, "new"))).isNull();
    assertThatThrownBy(() -> run(new First()))
        .hasMessageContaining(
            "note with a value. Its journal is intact: start the member with the newer release");
  }
}
