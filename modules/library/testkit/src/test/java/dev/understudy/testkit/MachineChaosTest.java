package dev.understudy.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.understudy.chaos.Schedule;
import dev.understudy.chaos.Sometimes;
import dev.understudy.chaos.Step;
import dev.understudy.chaos.Subject;
import dev.understudy.chaos.Subject.Play;
import dev.understudy.chaos.Swarm;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Outcome;
import dev.understudy.raft.RaftServer;
import dev.understudy.raft.StateMachine;
import dev.understudy.testkit.MachineChaos.Answer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class MachineChaosTest {
  /** Adds a number to a list and returns the length. Each subclass makes one mistake. */
  static class Numbers implements StateMachine<Integer, Integer, List<Integer>> {
    List<Integer> numbers = new ArrayList<>();

    @Override
    public Integer apply(Integer number) {
      if (number == 0) {
        throw new IllegalArgumentException("no zeros");
      }
      numbers.add(number);
      return numbers.size();
    }

    @Override
    public List<Integer> snapshot() {
      return numbers;
    }

    @Override
    public void restore(List<Integer> state) {
      numbers = state;
    }
  }

  private static MachineChaos<Integer, Integer, List<Integer>> chaos(Supplier<Numbers> machines) {
    return MachineChaos.of(machines, random -> random.nextInt(5));
  }

  private static void catches(String words, Supplier<Numbers> machines) {
    assertThatThrownBy(() -> chaos(machines).run(30))
        .isInstanceOf(AssertionError.class)
        .hasMessageContaining(words);
  }

  @Test
  @DisplayName("A correct machine passes, also if it refuses commands")
  void correct() {
    chaos(Numbers::new).run(Integer.getInteger("understudy.chaos.seeds", 3));
  }

  @Test
  @DisplayName("Commands that wait for an answer share an entry, and one is refused by itself")
  void together() {
    List<List<Answer<Integer, Integer>>> told = new ArrayList<>();
    Subject subject = new MachineSubject<Integer, Integer, List<Integer>>(
        Numbers::new,
        random -> 1,
        Map.of(),
        Map.of("is told", answers -> told.add(List.copyOf(answers))),
        null);
    try (Cluster cluster = Cluster.simulated(1)) {
      Play play = subject.start(cluster, List.of("athens", "byzantium", "cyrene"), new Sometimes());
      String leader = cluster.awaitLeader();
      long before = cluster.read(leader, RaftServer.class, RaftServer::status).lastIndex();
      Stream.of("1", "5", "0", "7")
          .forEach(json -> play.act(new MachineSubject.Submit(json, false)));
      play.judge(List.of(leader));
      assertThat(told.get(3).stream().map(answer -> answer.outcome() instanceof Outcome.Ok))
          .containsExactly(true, true, false, true);
      assertThat(cluster.read(leader, RaftServer.class, RaftServer::status).lastIndex())
          .isEqualTo(before + 2);
    }
  }

  @Test
  @DisplayName("A run with a burst fills a convoy, also during an upgrade")
  void burst() {
    Function<RandomGenerator, Integer> ones = _ -> 1;
    Upgrade<?, ?, ?> upgrade = new Upgrade<>(Numbers::new, ones);
    MachineSubject<Integer, Integer, List<Integer>> subject =
        new MachineSubject<>(Numbers::new, ones, Map.of(), Map.of(), upgrade).withBurst();
    Schedule calm = Swarm.draw(subject, 1).withSteps(List.of());
    try (Cluster cluster = Cluster.simulated(1)) {
      Play play = subject.start(cluster, calm.nodes(), new Sometimes());
      String leader = cluster.awaitLeader();
      long before = cluster.read(leader, RaftServer.class, RaftServer::status).lastIndex();
      subject.fit(calm).steps().forEach(step -> play.act(((Step.Act) step).act()));
      cluster.runFor(Duration.ofSeconds(1));
      play.check();
      cluster.runFor(Duration.ofSeconds(1));
      assertThat(cluster.state(leader, List.class).size()).isEqualTo(65);
      RaftServer.Status status = cluster.read(leader, RaftServer.class, RaftServer::status);
      assertThat(status.lastIndex()).isEqualTo(before + 2);
      assertThat(status.logStart()).isZero();
    }
  }

  /** Counts, and prints the count on a receipt. */
  abstract static class Till<R> implements StateMachine<Integer, R, Long> {
    long cents;

    @Override
    public Long snapshot() {
      return cents;
    }

    @Override
    public void restore(Long state) {
      cents = state;
    }
  }

  static final class Brief extends Till<Brief.Receipt> {
    record Receipt(long total) {}

    @Override
    public Brief.Receipt apply(Integer price) {
      cents += price;
      return new Brief.Receipt(cents);
    }
  }

  static final class Wordy extends Till<Wordy.Receipt> {
    record Receipt(long total, String terms) {}

    @Override
    public Wordy.Receipt apply(Integer price) {
      cents += price;
      return new Wordy.Receipt(cents, "x".repeat(12_000));
    }
  }

  @Test
  @Tag("thorough")
  @DisplayName("A release with longer results has the same commands applied")
  void longerResults() {
    MachineChaos.of(Brief::new, _ -> 1).upgradingTo(Wordy::new, _ -> 1).run(4);
  }

  record User(
      String name,
      @JsonProperty(access = JsonProperty.Access.WRITE_ONLY) String hash) {}

  /** No result shows the hash. */
  static class Account<C> implements StateMachine<C, Integer, User> {
    private User user;

    @Override
    public Integer apply(C command) {
      user = new User("alice", command instanceof String hash ? hash : null);
      return 0;
    }

    @Override
    public User snapshot() {
      return user;
    }

    @Override
    public void restore(User state) {
      user = state;
    }
  }

  static final class ByHash extends Account<String> {}

  static final class ByUser extends Account<User> {}

  @Test
  @DisplayName("A state or a command that reads back as another value fails")
  void readsBack() {
    assertThatThrownBy(() -> MachineChaos.of(ByHash::new, random -> "h4sh").run(1))
        .hasMessageContainingAll("SM13", "in the state", "User.hash");
    assertThatThrownBy(
            () -> MachineChaos.of(ByUser::new, random -> new User("", "h4sh")).run(1))
        .hasMessageContainingAll("SM13", "in the command", "User.hash");
  }

  @Test
  @DisplayName("A snapshot that is declared immutable must be so")
  void immutable() {
    class Boasting extends Numbers {
      @Override
      public boolean isSnapshotImmutable() {
        return true;
      }
    }
    class Copying extends Boasting {
      @Override
      public List<Integer> snapshot() {
        return List.copyOf(numbers);
      }
    }
    catches("SM10", Boasting::new);
    chaos(Copying::new).run(2);
  }

  @Test
  @Tag("thorough")
  @DisplayName("A broken invariant is shrunk to the one command that breaks it")
  void shrinks() {
    assertThatThrownBy(
            () -> chaos(Numbers::new).always("no four", all -> !all.contains(4)).run(5))
        .hasMessageContainingAll("no four", "to 1 step", "alice submits 4");
  }

  @Test
  @Tag("thorough")
  @DisplayName("A field that the snapshot lacks is found, and a restore that keeps the old state")
  void incompleteSnapshots() {
    Supplier<Numbers> counting = () -> new Numbers() {
      private int calls;

      @Override
      public Integer apply(Integer number) {
        return ++calls;
      }
    };
    assertThatThrownBy(() -> chaos(counting).run(1)).hasMessageContainingAll("SM6", "to 2 steps");
    catches("SM6", () -> new Numbers() {
      private int calls;

      @Override
      public Integer apply(Integer number) {
        return super.apply(++calls); // only the state shows it
      }
    });
    catches("SM5", () -> new Numbers() {
      @Override
      public void restore(List<Integer> state) {
        numbers.addAll(state);
      }
    });
  }

  @Test
  @Tag("thorough")
  @DisplayName(
      "An answer or state that differs between members is found, and a write that claims to be a read")
  void wrongApply() {
    catches("SM1", () -> new Numbers() {
      @Override
      public Integer apply(Integer number) {
        return hashCode();
      }
    });
    catches("SM2", () -> new Numbers() {
      @Override
      public Integer apply(Integer number) {
        return super.apply(hashCode());
      }
    });
    catches("SM3", () -> new Numbers() {
      @Override
      public boolean isReadOnly(Integer number) {
        return number == 1;
      }
    });
  }

  @Test
  @DisplayName("A test in which every command is refused fails")
  void provesNothing() {
    assertThatThrownBy(() -> MachineChaos.of(Numbers::new, random -> 0).run(1))
        .hasMessageContaining("proves nothing");
  }

  /** Refuses a zero, and has added it by then. */
  static class Hasty extends Numbers {
    @Override
    public Integer apply(Integer number) {
      numbers.add(number);
      return super.apply(number);
    }
  }

  @Test
  @DisplayName("A refusal that has changed the state fails, with the command and the difference")
  void changingRefusal() {
    assertThatThrownBy(() -> chaos(Hasty::new).run(30))
        .hasMessageContainingAll(
            "SM3", "0 changed [] to [0] (/0 went from nothing to 0)", "no zeros");
  }

  @Test
  @DisplayName(
      "A bug in apply fails the test, although the cluster only says that the outcome is unknown")
  void bug() {
    Supplier<Numbers> dividing = () -> new Numbers() {
      @Override
      public Integer apply(Integer number) {
        return super.apply(12 / number);
      }
    };
    assertThatThrownBy(() -> chaos(dividing).run(30))
        .hasMessageContainingAll("ArithmeticException", "alice submits 0");
  }
}
