package dev.understudy.raft;

import static dev.understudy.raft.ConvoyScenarioTest.inConvoys;
import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.cluster.Client;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.TypeRules;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Convoys while the members run different releases of an application. */
@SuppressWarnings("SameNameButDifferent") // the releases of a record have one name
class ConvoyReleaseScenarioTest {
  abstract static class Till<C, R> implements StateMachine<C, R, Long> {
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

  static final class First extends Till<First.Pay, Long> {
    record Pay(int euros) {}

    @Override
    public Long apply(Pay pay) {
      cents += 100L * pay.euros();
      return cents;
    }
  }

  /** Has the types of the first, and a constructor that refuses more. */
  static final class Strict extends Till<Strict.Pay, Long> {
    record Pay(int euros) {
      Pay {
        if (euros == 13) {
          throw new IllegalArgumentException("unlucky");
        }
      }
    }

    @Override
    public Long apply(Pay pay) {
      cents += 100L * pay.euros();
      return cents;
    }
  }

  static final class Second extends Till<Second.Pay, Long> {
    record Pay(long cents) {}

    record OldPay(int euros) {}

    static final TypeRules TYPES = TypeRules.defaults()
        .release(2)
        .upgrade(OldPay.class, Pay.class, old -> new Pay(100L * old.euros()));

    @Override
    public Long apply(Pay pay) {
      cents += pay.cents();
      return cents;
    }
  }

  /** Has the commands of the first, and a long receipt for each. */
  static final class Wordy extends Till<First.Pay, String> {
    @Override
    public String apply(First.Pay pay) {
      cents += 100L * pay.euros();
      return "x".repeat(1_200_000);
    }
  }

  /** Has the commands of the first, and results that cannot be encoded. */
  static final class Mute extends Till<First.Pay, Mute.Receipt> {
    record Receipt(String text) {
      @Override
      public String text() {
        throw new OutOfMemoryError("in this test");
      }
    }

    @Override
    public Mute.Receipt apply(First.Pay pay) {
      cents += 100L * pay.euros();
      return new Mute.Receipt("");
    }
  }

  private static final List<String> NAMES = List.of("athens", "byzantium", "cyrene");

  private final Cluster cluster = Cluster.simulated(1);
  private final Map<String, Supplier<Till<?, ?>>> releases = new TreeMap<>();
  private final Map<String, Till<?, ?>> tills = new TreeMap<>();
  private final RaftClient<First.Pay, Long> old;

  ConvoyReleaseScenarioTest() {
    cluster.startEach(
        name -> {
          tills.put(name, releases.getOrDefault(name, First::new).get());
          return new RaftServer(tills.get(name));
        },
        NAMES.toArray(String[]::new));
    old = RaftClient.of(First.class, cluster.join("old", inConvoys(Client.DEADLINE)));
    pay(1, 2);
  }

  @AfterEach
  void close() {
    cluster.close();
  }

  @Test
  @DisplayName("The next release reads stored convoys, and serves the old client all the while")
  void upgrade() {
    for (String name : NAMES) {
      restart(name, Second::new);
      pay(10, 20);
    }
    RaftClient<Second.Pay, Long> next = newClient();
    cluster.await(Future.all(next.submit(new Second.Pay(4)), next.submit(new Second.Pay(5))));
    cluster.runFor(Duration.ofSeconds(1));
    assertThat(tills.values()).allMatch(till -> till.cents == 9309);
  }

  @Test
  @DisplayName("No convoy takes a command into the log that a voter cannot read")
  void tooEarly() {
    String follower = aFollower();
    NAMES.stream()
        .filter(name -> !name.equals(follower))
        .forEach(name -> restart(name, Second::new));
    if (cluster.awaitLeader().equals(follower)) {
      restart(follower, First::new);
    }
    assertThat(cluster.awaitLeader()).isNotEqualTo(follower);
    Future<Long> call = newClient().submit(new Second.Pay(4));
    cluster.runUntil(call::isComplete);
    assertThat(call.cause()).hasMessageContaining(follower + " cannot read it");
  }

  @Test
  @DisplayName("A member that cannot read one command of a convoy applies none of them")
  void unreadable() {
    String follower = aFollower();
    restart(follower, Strict::new);
    pay(5, 13);
    assertThat(cluster.read(follower, RaftServer.class, RaftServer::health).warnings())
        .anyMatch(warning ->
            warning.contains("waits for its upgrade") && warning.contains("{\"euros\":13}"));
    assertThat(tills.get(follower).cents).isEqualTo(300);
  }

  @Test
  @DisplayName("Members apply the same writes, live and in a replay, whatever their results are")
  void otherResults() {
    String leader = cluster.awaitLeader();
    List<String> followers = NAMES.stream().filter(name -> !name.equals(leader)).toList();
    pay(1, 1, 1, 1);
    restart(followers.getFirst(), Wordy::new);
    restart(followers.getLast(), Mute::new);
    pay(1, 1, 1, 1);
    assertThat(tills.values()).extracting(till -> till.cents).containsOnly(1100L);
  }

  private RaftClient<Second.Pay, Long> newClient() {
    return RaftClient.of(Second.class, cluster.join("new", inConvoys(Client.DEADLINE)));
  }

  private String aFollower() {
    return NAMES.get((NAMES.indexOf(cluster.awaitLeader()) + 1) % NAMES.size());
  }

  private void pay(Integer... euros) {
    cluster.await(
        Future.all(Stream.of(euros).map(First.Pay::new).map(old::submit).toList()));
    cluster.runFor(Duration.ofSeconds(2));
  }

  private void restart(String name, Supplier<Till<?, ?>> release) {
    releases.put(name, release);
    cluster.crash(name);
    cluster.runFor(Duration.ofSeconds(3)); // so that another one leads
    cluster.restart(name);
    cluster.runFor(Duration.ofSeconds(2));
  }
}
