package dev.understudy.blueprint;

import dev.understudy.checker.Verdict;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Require;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Measures what one failure costs a design, in virtual time or on event loops.
 *
 * <pre>{@code
 * try (var cluster = Cluster.simulated(1)) {
 *   IO.println(BlueprintDrill.of(shop, Failure.PARTITION).play(cluster));
 * }
 * }</pre>
 *
 * <p>The victim is the leader, or the first member of a design without one. The client "near" is
 * on its side of a partition, and "far" on the other. Each puts a new key every 20 ms, and they take
 * turns to append an item to the key "cart", which the other then reads. Just before the failure the
 * followers fall behind. The victim returns after a {@link Failure}, but nothing undoes a {@link
 * Catastrophe}. In the end the drill looks for every acknowledged write.
 *
 * <p>A drill is immutable. It shows what a design can lose, and a {@link Guarantee} searches for
 * worse.
 */
public final class BlueprintDrill {
  /** What happens to the victim. */
  public enum Failure {
    /** It crashes, and restarts with its disk. */
    CRASH,
    /**
     * It is cut off from the other members and from "far". Both sides reach the fences. In a drill
     * {@link BlueprintDrill#withSites with sites}, its whole site is cut off, also from the fences.
     */
    PARTITION,
    /** It stands still like a frozen virtual machine, and misses what the members send meanwhile. */
    PAUSE,
    /** Its wall clock is an hour ahead. Nobody falls behind before this failure. */
    SKEW
  }

  /** A failure that destroys data, and does not end. */
  public enum Catastrophe {
    /** The victim and its disk never return. */
    MACHINE_LOST,
    /** The same for all members at the victim's site. Both clients survive. */
    SITE_LOST,
    /** An operator deletes every key by mistake. The clients write no more after that. */
    BAD_DELETE
  }

  /** Where a member runs. The distances are those of one way, unless {@link #withDelays} sets others. */
  public enum Location {
    /** The site of the victim, and of the client "near". */
    HOME,
    /** The site of the client "far", 10 ms from home. */
    NEARBY,
    /** The site of the storage and the fences, 40 ms from both others. */
    DISTANT
  }

  /** What brought the service back. The drill plays a person's part in a new, simulated cluster. */
  public enum Remedy {
    /** The members recovered by themselves, at the latest when the failure ended. */
    AUTOMATIC,
    /**
     * No member took over in the time of the failure and at least 20 s more. A person started again from the
     * most recent log that had survived.
     */
    PROMOTION,
    /** No member had the data any more. A person restored a backup, which was 3 s old. */
    RESTORE
  }

  /**
   * All that one run has measured.
   *
   * @param writeLatency the median time of a put by "near" before the failure
   * @param waits for "near" and for "far", the longest time without service that began during the
   *     failure. It includes the 20 ms between two puts. The map is empty if a person had to act
   * @param lostWithLog after a bad delete, the acknowledged writes that are lost if the person also
   *     restores the log up to the mistake. Empty for other failures, and without a leader
   */
  public record Impact(
      Cost cost,
      Duration writeLatency,
      Map<String, Duration> waits,
      Remedy remedy,
      OptionalInt lostWithLog) {
    /** Copies the map. */
    public Impact {
      waits = Collections.unmodifiableMap(new TreeMap<>(waits));
    }
  }

  /**
   * The cost of one failure.
   *
   * @param answered the clients that had writes acknowledged in the second half of the failure,
   *     whether or not these were kept. If there is none, service returned only because the drill
   *     ended the failure
   * @param keptAt when the writes were acknowledged that the cluster has in the end. These times
   *     count from the failure, so the first are negative
   * @param lostAt the same for the acknowledged writes that it does not have
   * @param rto the longest time without service after the failure. A lost write is no service. If the
   *     recovery {@link #needsPerson}, it is no measurement, and exceeds every objective
   * @param overwritten the checkpoints that replaced one of a later epoch
   * @param twoLeaders for how long several running members took themselves for the leader
   * @param history whether what the clients saw is linearizable, until a person acted
   * @param hasConverged whether all members ended with the same keys and values
   */
  public record Cost(
      List<String> answered,
      List<Duration> keptAt,
      List<Duration> lostAt,
      Duration rto,
      int overwritten,
      Duration twoLeaders,
      Verdict history,
      boolean hasConverged) {
    public Cost {
      answered = List.copyOf(answered);
      keptAt = keptAt.stream().sorted().toList();
      lostAt = lostAt.stream().sorted().toList();
    }

    /** The number of acknowledged puts and appends. */
    public int acknowledged() {
      return keptAt.size() + lost();
    }

    /** How many of them are lost. */
    public int lost() {
      return lostAt.size();
    }

    /** From the first lost acknowledgement to the failure, or to the last one if that is later. */
    public Duration rpo() {
      if (lostAt.isEmpty()) {
        return Duration.ZERO;
      }
      Duration last = lostAt.get(lost() - 1);
      return (last.isNegative() ? Duration.ZERO : last).minus(lostAt.getFirst());
    }

    /** Whether service returned only through a person, whose time no drill can measure. */
    public boolean needsPerson() {
      return rto.equals(UNBOUNDED);
    }

    /** The figures in one line. */
    @Override
    public String toString() {
      return "%s answered, %d of %d writes lost, RPO %d ms, RTO %s, %d checkpoints overwritten, two leaders for %d ms"
          .formatted(
              answered.isEmpty() ? "nobody" : String.join(" and ", answered),
              lost(),
              acknowledged(),
              rpo().toMillis(),
              needsPerson() ? "until a person acts" : rto.toMillis() + " ms",
              overwritten,
              twoLeaders.toMillis());
    }
  }

  /**
   * The puts in a second, of both clients. No machine or link has a capacity in a drill, so another
   * rate would lose writes in proportion.
   */
  public static final int RATE = 100;

  static final List<String> NAMES =
      List.of("athens", "byzantium", "cyrene", "delphi", "ephesus", "gortyn", "knossos");

  static final Duration UNBOUNDED = Duration.ofNanos(Long.MAX_VALUE);

  private static final Duration USUAL_FAILURE = Duration.ofSeconds(8);
  private static final Duration USUAL_LAG = Duration.ofMillis(200);
  private static final Duration MIN_FAILURE = Duration.ofSeconds(1);
  private static final Duration MAX_FAILURE = Duration.ofMinutes(5);
  private static final Duration MAX_LAG = Duration.ofSeconds(10);
  private static final Duration MAX_DELAY = Duration.ofMillis(200);
  private static final Duration SLOW_FAILOVER = Duration.ofSeconds(20);
  private static final List<Duration> USUAL_DELAYS =
      List.of(Duration.ofMillis(10), Duration.ofMillis(40), Duration.ofMillis(40));

  final Blueprint blueprint;
  final Enum<?> failure; // a Failure or a Catastrophe
  private final List<Location> sites;
  private final List<Duration> delays; // as in withDelays; empty unless they were given
  private final int members;
  private final Duration faultTime;
  private final Duration lag;

  private BlueprintDrill(
      Blueprint blueprint,
      Enum<?> failure,
      List<Location> sites,
      int members,
      Duration faultTime,
      Duration lag,
      List<Duration> delays) {
    this.blueprint = Require.given("blueprint", blueprint);
    blueprint.checkHasKeys("a drill");
    this.failure = Require.given("failure", failure);
    this.sites = sites;
    this.members = members;
    this.faultTime = faultTime;
    this.lag = lag;
    this.delays = delays;
  }

  /** A drill with three members, a failure of 8 s and a lag of 200 ms. */
  public static BlueprintDrill of(Blueprint blueprint, Failure failure) {
    return new BlueprintDrill(
        blueprint, failure, List.of(), 3, USUAL_FAILURE, USUAL_LAG, List.of());
  }

  /** The same for a catastrophe. The time of the failure is how long the clients go on writing. */
  public static BlueprintDrill of(Blueprint blueprint, Catastrophe catastrophe) {
    return new BlueprintDrill(
        blueprint, catastrophe, List.of(), 3, USUAL_FAILURE, USUAL_LAG, List.of());
  }

  /** A copy with 2 to 7 members. */
  public BlueprintDrill withMembers(int count) {
    if (count < 2 || count > NAMES.size()) {
      throw new IllegalArgumentException(
          "cannot drill " + count + " members: give 2 to " + NAMES.size());
    }
    if (!sites.isEmpty() && count != sites.size()) {
      throw new IllegalArgumentException("cannot drill " + count + " members at the sites " + sites
          + ": give one site for each member");
    }
    return new BlueprintDrill(blueprint, failure, sites, count, faultTime, lag, delays);
  }

  /**
   * A copy with 1 to 7 members, one at each of these sites. The first is the victim's, and must be
   * HOME. If some members are away from home, only those fall behind. Without this call each member
   * has a site of its own, at no distance.
   */
  public BlueprintDrill withSites(Location... locations) {
    List<Location> all =
        Stream.of(locations).map(it -> Require.given("site", it)).toList();
    if (all.isEmpty() || all.size() > NAMES.size() || all.getFirst() != Location.HOME) {
      throw new IllegalArgumentException("cannot drill members at the sites " + all + ": give 1 to "
          + NAMES.size() + " sites, and home as the first");
    }
    return new BlueprintDrill(blueprint, failure, all, all.size(), faultTime, lag, delays);
  }

  /** A copy whose failure lasts this long: 1 s to 5 minutes. Give more than a failover takes. */
  public BlueprintDrill withFaultTime(Duration time) {
    check("the length of the failure", time, MIN_FAILURE, MAX_FAILURE);
    return new BlueprintDrill(blueprint, failure, sites, members, time, lag, delays);
  }

  /**
   * A copy with another replication lag, of up to 10 s. One member misses what the victim
   * replicates in this time before the failure, and the others miss the second half of that.
   */
  public BlueprintDrill withLag(Duration time) {
    check("the lag", time, Duration.ZERO, MAX_LAG);
    return new BlueprintDrill(blueprint, failure, sites, members, faultTime, time, delays);
  }

  /**
   * A copy with your delays between the sites, each of up to 200 ms. They are those of one way, so give
   * half of a ping. Without {@link #withSites}, the members are at the three sites in turn.
   */
  public BlueprintDrill withDelays(
      Duration homeToNearby, Duration homeToDistant, Duration nearbyToDistant) {
    List<Duration> all = Stream.of(homeToNearby, homeToDistant, nearbyToDistant).toList();
    for (Duration delay : all) {
      if (Require.notNegative("delay", delay).compareTo(MAX_DELAY) > 0) {
        throw new IllegalArgumentException("a delay is %d ms: give at most %d ms"
            .formatted(delay.toMillis(), MAX_DELAY.toMillis()));
      }
    }
    return new BlueprintDrill(blueprint, failure, sites, members, faultTime, lag, all);
  }

  /** The number of members. */
  public int members() {
    return members;
  }

  /** The site of each member; empty unless sites or delays were given. */
  public List<Location> sites() {
    List<Location> all = List.of(Location.values());
    return sites.isEmpty() && !delays.isEmpty()
        ? IntStream.range(0, members).mapToObj(i -> all.get(i % all.size())).toList()
        : sites;
  }

  /** The delay of one way between two sites. */
  Duration delay(Location one, Location other) {
    List<Duration> all = delays.isEmpty() ? USUAL_DELAYS : delays;
    if (one == other) {
      return Duration.ZERO;
    }
    List<Location> ends = List.of(one, other);
    return all.get(!ends.contains(Location.DISTANT) ? 0 : ends.contains(Location.HOME) ? 1 : 2);
  }

  /** How long a failover may take. An election hides its timeout, but a lease is about as long. */
  Duration slowFailover() {
    Times times = blueprint.times();
    return Collections.max(List.of(SLOW_FAILOVER, times.lease().multipliedBy(4)))
        .plus(times.fallback().orElse(Duration.ZERO));
  }

  /** How long the failure lasts. */
  public Duration faultTime() {
    return faultTime;
  }

  /** How far the slowest member is behind when the failure begins. */
  public Duration lag() {
    return lag;
  }

  /**
   * Plays one run in a cluster that has no members yet. It stays open, so that you can draw its
   * trace.
   *
   * @throws dev.understudy.cluster.InvariantBroken if the design does not serve before the failure,
   *     or not again after it, so that nothing can be measured
   */
  public Cost play(Cluster cluster) {
    return measure(cluster).cost();
  }

  /** Like {@link #play}, and also returns the latency of a write, each side's wait and the remedy. */
  public Impact measure(Cluster cluster) {
    blueprint.start(cluster, NAMES.subList(0, members).toArray(String[]::new));
    return new DrillPlay(this, cluster).play();
  }

  private static void check(String what, Duration time, Duration min, Duration max) {
    if (Require.given(what, time).compareTo(min) < 0 || time.compareTo(max) > 0) {
      throw new IllegalArgumentException("%s is %d ms: give %d to %d s"
          .formatted(what, time.toMillis(), min.toSeconds(), max.toSeconds()));
    }
  }
}
