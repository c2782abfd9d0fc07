package dev.understudy.fencing;

import static dev.understudy.cluster.InvariantBroken.unless;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.fault.Fault;
import dev.understudy.cluster.fault.Fault.Traffic;
import dev.understudy.cluster.trace.Recorder.Keep;
import dev.understudy.cluster.trace.TraceEvent;
import dev.understudy.sim.RandomStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Three holders compete, while they and their server pause, crash, drift and lose messages. */
class LeaseHolderChaosTest {
  private static final String ONE_HOLDER = "L3 at most one holder has the lease";
  private static final String RISING = "L5 each holder gets a higher token";
  private static final String STAYS_LOST = "a token that was lost does not come back";
  private static final Duration LENGTH = Duration.ofMillis(400);
  private static final List<String> HOLDERS = List.of("athens", "byzantium", "cyrene");
  private static final List<String> ALL = List.of("athens", "byzantium", "cyrene", "lock");
  private static final int SEEDS = Integer.getInteger("understudy.chaos.seeds", 30);
  private static final int STEPS = 60;
  private static final int MAX_FAULTS = 3;

  private static final class Run {
    private final Map<String, LeaseHolder> holders = new TreeMap<>();
    private final TreeSet<Long> tokens = new TreeSet<>();
    private final List<Long> faults = new ArrayList<>();
    private final Cluster cluster;
    private final RandomStream random;
    private long lost; // the highest token that nobody had at some moment

    Run(Cluster cluster, long seed, Function<Duration, LeaseServer> servers) {
      this.cluster = cluster;
      random = new RandomStream(seed, "faults");
      cluster.keep(Keep.NOTHING);
      cluster.attach(() -> servers.apply(LENGTH), "lock");
      cluster.listen(this::onEvent);
      cluster.startEach(
          name -> holders.compute(name, (same, old) -> new LeaseHolder("lock")),
          HOLDERS.toArray(String[]::new));
      cluster.afterEachTurn(this::check);
    }

    private void onEvent(TraceEvent event) {
      if (event instanceof TraceEvent.RoleChanged now && now.role().equals("holder")) {
        unless(tokens.ceiling(now.epoch()) == null, RISING, now + " follows " + tokens);
        tokens.add(now.epoch());
      }
    }

    private List<Long> held() {
      return holders.values().stream()
          .flatMap(holder -> holder.token().stream().boxed())
          .toList();
    }

    private void check() {
      List<Long> held = held();
      unless(held.size() <= 1, ONE_HOLDER, () -> "the tokens " + held + " are held");
      if (!held.isEmpty()) {
        unless(held.get(0) > lost, STAYS_LOST, () -> held + " is held again");
      } else if (!tokens.isEmpty()) {
        lost = tokens.last();
      }
    }

    /** The clocks of a holder and the server differ by just under a quarter at the worst. */
    private void drift(double slowest) {
      cluster.begin(new Fault.Drift("lock", 1.1));
      HOLDERS.forEach(
          name -> cluster.begin(new Fault.Drift(name, random.pick(List.of(slowest, 1.5)))));
    }

    private Fault drawFault() {
      String node = random.pick(ALL);
      return switch (random.nextInt(8)) {
        case 0, 1 -> new Fault.Crash(node, null);
        case 2, 3 -> new Fault.Pause(node);
        case 4 -> new Fault.Isolate(node);
        case 5 -> new Fault.Loss(Traffic.ALL, 0.3);
        case 6 -> new Fault.Duplication(Traffic.ALL, 0.3);
        default -> new Fault.Delay(Traffic.ALL, Duration.ZERO, LENGTH, 0);
      };
    }

    int play(double slowest) {
      drift(slowest);
      cluster.reorder(true);
      for (int step = 0; step < STEPS; step++) {
        if (faults.size() > random.nextInt(MAX_FAULTS)) {
          cluster.end(faults.remove(random.nextInt(faults.size())));
        } else {
          faults.add(cluster.begin(drawFault()));
        }
        cluster.runFor(random.nextDuration(Duration.ofMillis(1), LENGTH));
      }
      faults.forEach(cluster::end);
      cluster.runFor(Duration.ofSeconds(4));
      List<Long> settled = held();
      cluster.runFor(LENGTH.multipliedBy(3));
      assertThat(held())
          .as("one holder keeps the lease after the faults")
          .hasSize(1)
          .isEqualTo(settled);
      assertThat(cluster.leaders()).as("the others know that they have lost it").hasSize(1);
      return tokens.size();
    }
  }

  /** Returns how often the lease was acquired. */
  private static int play(Function<Duration, LeaseServer> servers, double slowest) {
    int acquired = 0;
    for (int seed = 1; seed <= SEEDS; seed++) {
      try (Cluster cluster = Cluster.simulated(seed)) {
        acquired += new Run(cluster, seed, servers).play(slowest);
      } catch (AssertionError failure) {
        throw new AssertionError("seed " + seed + ": " + failure.getMessage(), failure);
      }
    }
    return acquired;
  }

  @Test
  @DisplayName("There is at most one holder, tokens rise, and one holder stays after the faults")
  void holds() {
    assertThat(play(LeaseServer::new, 0.83)).isGreaterThan(3 * SEEDS);
  }

  @Test
  @DisplayName("A server that counts only in memory repeats a token")
  void forgetfulServer() {
    class Forgetful extends LeaseServer {
      Forgetful(Duration length) {
        super(length);
      }

      @Override
      protected void remember(Record lowest) {}
    }
    assertThatThrownBy(() -> play(Forgetful::new, 0.83)).hasStackTraceContaining(RISING);
  }

  @Test
  @DisplayName("A clock that is slower than the margin allows makes two holders")
  void tooMuchDrift() {
    assertThatThrownBy(() -> play(LeaseServer::new, 0.5)).hasStackTraceContaining(ONE_HOLDER);
  }
}
