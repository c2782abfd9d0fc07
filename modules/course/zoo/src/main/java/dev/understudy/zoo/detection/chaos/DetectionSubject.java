package dev.understudy.zoo.detection.chaos;

import dev.understudy.chaos.Budget;
import dev.understudy.chaos.Sometimes;
import dev.understudy.chaos.Subject;
import dev.understudy.chaos.Within;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.fault.Fault.BitRot;
import dev.understudy.detection.FailureDetector;
import dev.understudy.detection.FixedTimeout;
import dev.understudy.detection.HealthChecker;
import dev.understudy.detection.HealthChecker.Opinion;
import dev.understudy.detection.HealthMessage;
import dev.understudy.detection.PhiAccrual;
import dev.understudy.detection.Server;
import dev.understudy.sim.RandomStream;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;

/**
 * Two or four observers check a server, while all of them break.
 *
 * @param name its name on the command line
 * @param detectors make a detector for checks at this {@link #INTERVAL} that allows for this {@link
 *     #PAUSE}
 */
public record DetectionSubject(String name, Supplier<? extends FailureDetector> detectors)
    implements Subject {
  /** The operator asks all observers for their opinion. */
  public record Asks() {}

  private static final String SUSPECTED = "the server is suspected";
  private static final String WITHDRAWN = "a suspicion is withdrawn";
  private static final String GONE = "the server stays broken for good";

  /** The time from one check to the next. */
  public static final Duration INTERVAL = Duration.ofMillis(100);

  /** A silence that is never suspicious. */
  public static final Duration PAUSE = Duration.ofSeconds(1);

  private static final Duration PATIENCE = Duration.ofMillis(50);
  private static final Duration LIMIT = Duration.ofSeconds(20);

  /** Missed health checks, and phi accrual. */
  public static List<Subject> all() {
    return List.of(
        new DetectionSubject(
            "missed-checks", () -> FixedTimeout.afterMissedChecks(INTERVAL, PATIENCE, 10)),
        phiAccrual());
  }

  /** Phi accrual alone. */
  public static Subject phiAccrual() {
    return new DetectionSubject("phi-accrual", () -> new PhiAccrual(8, INTERVAL, PAUSE));
  }

  @Override
  public String words(Record act) {
    return "the operator asks all observers";
  }

  @Override
  public List<Integer> sizes() {
    return List.of(3, 5);
  }

  @Override
  public List<Class<?>> messages() {
    return List.of(HealthMessage.class);
  }

  @Override
  public Budget budget() {
    return Budget.basic().without(BitRot.class, "nothing of a detector is on disk");
  }

  @Override
  public Class<?> acts() {
    return Asks.class;
  }

  @Override
  public Record drawAct(RandomStream random) {
    return new Asks();
  }

  @Override
  public List<String> hopes() {
    return List.of(SUSPECTED, WITHDRAWN, GONE);
  }

  @Override
  public Play start(Cluster cluster, List<String> nodes, Sometimes sometimes) {
    String server = nodes.get(0);
    List<String> observers = nodes.subList(1, nodes.size());
    cluster.start(() -> new Server(Duration.ZERO), server);
    cluster.start(
        () -> new HealthChecker(server, INTERVAL, PATIENCE, new Judged(detectors.get(), PAUSE)),
        observers.toArray(String[]::new));
    return new Play() {
      private boolean wasSuspected;

      private boolean isSuspected(String observer) {
        return cluster.isRunning(observer)
            && cluster.state(observer, Opinion.class).isSuspected();
      }

      @Override
      public void act(Record act) {
        long suspecting = observers.stream().filter(this::isSuspected).count();
        wasSuspected |= suspecting > 0;
        sometimes.saw(SUSPECTED, suspecting);
      }

      @Override
      public void check() {} // each detector is judged whenever it is asked

      @Override
      public void judge(List<String> core) {
        boolean isGone = !core.contains(server);
        List<String> working = core.stream().filter(observers::contains).toList();
        new Within(cluster, LIMIT)
            .until(
                () -> working.stream().allMatch(observer -> isSuspected(observer) == isGone),
                isGone
                    ? "F1 a crashed process is suspected in time"
                    : "F4 the next heartbeat withdraws a suspicion");
        sometimes.saw(GONE, isGone ? 1 : 0);
        sometimes.saw(WITHDRAWN, wasSuspected && !isGone ? 1 : 0);
      }
    };
  }
}
