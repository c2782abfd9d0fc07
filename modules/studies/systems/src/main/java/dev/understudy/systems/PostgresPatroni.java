package dev.understudy.systems;

import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Handlers;
import dev.understudy.cluster.Require;
import dev.understudy.replication.Mode;
import dev.understudy.replication.ReplicationMessage.Standing;
import dev.understudy.replication.ReplicationMessage.Survey;
import dev.understudy.systems.LeaderKey.Expired;
import dev.understudy.systems.LeaderKey.Held;
import dev.understudy.systems.LeaderKey.Hold;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * PostgreSQL with Patroni and etcd.
 *
 * <p>The primary holds the leader key in etcd and renews it every {@code loop_wait} seconds. When the
 * key expires after {@code ttl} seconds, a standby takes it and promotes itself. If Patroni cannot
 * renew the key within {@code retry_timeout}, it stops its PostgreSQL. If Patroni hangs, only a watchdog
 * does, by resetting the machine.
 *
 * <p>Patroni keeps {@code loop_wait + 2 * retry_timeout <= ttl}. It shortens {@code loop_wait} to fit,
 * down to 1 s, and then {@code retry_timeout}; {@link #settings} has the values that apply.
 *
 * <p>Replication is asynchronous by default. With {@code synchronous_mode} a write waits for one chosen
 * standby, and only that one may be promoted. A standby that falls silent is dropped at the first loop
 * after {@code ttl}, and writes wait until then. Without any standby the primary goes on alone, unless
 * {@code synchronous_mode_strict} is on too.
 */
public final class PostgresPatroni implements RealSystem {
  private static final String SYNCHRONOUS = "synchronous_mode";
  private static final String STRICT = "synchronous_mode_strict";
  private static final String WATCHDOG = "watchdog.mode";
  private static final String TTL = "ttl";
  private static final String LOOP_WAIT = "loop_wait";
  private static final String RETRY_TIMEOUT = "retry_timeout";
  private static final Tuning DEFAULTS = Tuning.NONE
      .and(SYNCHRONOUS, "off")
      .and(STRICT, "off")
      .and(WATCHDOG, "automatic")
      .and(TTL, "30")
      .and(LOOP_WAIT, "10")
      .and(RETRY_TIMEOUT, "10");

  private static final Duration SAFETY_MARGIN = Duration.ofSeconds(5); // of the watchdog
  private static final Duration PATIENCE = Duration.ofSeconds(1); // with other members
  private static final Comparator<Standing> BY_LOG =
      Comparator.comparingLong(Standing::lastEpoch).thenComparingLong(Standing::lastIndex);

  private final Tuning tuning;
  private final boolean isSynchronous;
  private final boolean isStrict;
  private final boolean hasWatchdog;
  private final Duration ttl;
  private final Duration loopWait;
  private final Duration retryTimeout;
  private final boolean agentHangs;

  /** With the default settings. */
  public PostgresPatroni() {
    this(DEFAULTS, false);
  }

  /** With {@link Mode#ASYNC} as by default; any other mode turns on {@code synchronous_mode}. */
  public PostgresPatroni(Mode mode) {
    this(
        DEFAULTS.with(SYNCHRONOUS, Require.given("mode", mode) == Mode.ASYNC ? "off" : "on"),
        false);
  }

  private PostgresPatroni(Tuning tuning, boolean agentHangs) {
    this.tuning = tuning;
    this.agentHangs = agentHangs;
    isSynchronous = tuning.isOn(SYNCHRONOUS);
    isStrict = tuning.isOn(STRICT) && isSynchronous;
    hasWatchdog = tuning.word(WATCHDOG, "off", "automatic", "required").equals("required");
    long life = tuning.number(TTL, 20, 120);
    long retry = tuning.number(RETRY_TIMEOUT, 3, 120);
    long loop = tuning.number(LOOP_WAIT, 1, 120);
    ttl = Duration.ofSeconds(life);
    loopWait = Duration.ofSeconds(Math.max(1, Math.min(loop, life - 2 * retry)));
    retryTimeout = Duration.ofSeconds(Math.min(retry, (life - 1) / 2));
  }

  @Override
  public Map<String, String> settings() {
    return tuning
        .with(LOOP_WAIT, loopWait.toSeconds())
        .with(RETRY_TIMEOUT, retryTimeout.toSeconds())
        .values();
  }

  @Override
  public PostgresPatroni with(String setting, String value) {
    return new PostgresPatroni(tuning.with(setting, value), agentHangs);
  }

  @Override
  public String version() {
    return "Patroni 4.1";
  }

  @Override
  public String leftOut() {
    return "failures inside etcd, maximum_lag_on_failover, failsafe_mode and quorum commit. The"
        + " machines have a watchdog device only with watchdog.mode=required; automatic would"
        + " use one that was set up. As in Patroni, strict mode needs synchronous_mode too."
        + " A crash takes the whole machine: if only PostgreSQL dies, Patroni keeps the key and"
        + " tries to restart it for up to primary_start_timeout, 300 s by default."
        + References.CLIENT + ".";
  }

  @Override
  public Optional<RealSystem> withHangingAgent() {
    return Optional.of(new PostgresPatroni(tuning, true));
  }

  @Override
  public Profile profile() {
    return isSynchronous
        ? new Profile("postgres-patroni-sync", Mode.QUORUM, List.of("etcd"), "expired")
        : new Profile("postgres-patroni", Mode.ASYNC, List.of("etcd"), "expired");
  }

  @Override
  public Duration interval() {
    return loopWait;
  }

  @Override
  public void start(Cluster cluster, List<String> clients) {
    cluster.attach(() -> new LeaderKey(ttl), "etcd");
    cluster.start(Member::new, Promotable.MEMBERS.toArray(String[]::new));
  }

  /** A PostgreSQL server and the Patroni next to it. */
  private final class Member extends Promotable {
    // Volatile.
    private Hold asked; // the last request to etcd
    private Hold granted; // the last one that it granted; null before the first
    private final SortedMap<String, Standing> standings = new TreeMap<>(); // by member

    // Volatile, on a primary in synchronous mode.
    private String standby = ""; // the chosen one
    private long chosenAt; // the last entry at that time; with it the standby becomes an heir
    private boolean isHeir;
    private final SortedSet<String> awaited =
        new TreeSet<>(); // it, and any that etcd may still name
    private final SortedMap<String, Duration> heardAt = new TreeMap<>(); // by standby

    @Override
    protected Handlers handlers() {
      return super.handlers().on(Held.class, this::onHeld).on(Expired.class, (etcd, any) -> loop());
    }

    @Override
    protected void onStart() {
      super.onStart();
      if (state().isLeader()) {
        hold();
      }
      setTimer("loop", loopWait, this::loop);
    }

    private void loop() {
      setTimer("loop", loopWait, this::loop);
      if (!hasKey()) {
        race();
        return;
      }
      // A silent standby counts until its own key in etcd has expired.
      heardAt.values().removeIf(last -> now().minus(last).compareTo(ttl) >= 0);
      if (!heardAt.containsKey(standby) && !(isStrict && heardAt.isEmpty())) {
        choose(heardAt.isEmpty() ? "" : heardAt.firstKey());
      }
      hold();
    }

    // The leader key

    /** In synchronous mode the list of heirs decides, and otherwise the most recent log. */
    private void race() {
      choose("");
      heardAt.clear();
      standings.clear();
      MEMBERS.forEach(member -> send(member, new Survey(0))); // changes nothing: epochs are later
      // The race must end before the next loop begins another one.
      setTimer("race", Collections.min(List.of(PATIENCE, loopWait.dividedBy(2))), () -> {
        if (isSynchronous || isMostRecent()) {
          hold();
        }
      });
    }

    @Override
    void onStanding(String member, Standing standing) {
      standings.put(member, standing);
    }

    private boolean isMostRecent() {
      Standing own = standings.get(self());
      return own != null
          && standings.values().stream().allMatch(other -> BY_LOG.compare(other, own) <= 0);
    }

    private void hold() {
      List<String> heirs = isHeir ? List.of(self(), standby) : List.of(self());
      asked = new Hold(now(), isSynchronous ? heirs : MEMBERS);
      send("etcd", asked);
    }

    private void onHeld(String etcd, Held key) {
      if (key.request().equals(asked)) {
        granted = asked;
        awaited.retainAll(List.of(standby));
        lead(key.revision()); // the epoch is PostgreSQL's timeline
      }
    }

    private boolean hasKey() {
      return hasRenewedWithin(loopWait.plus(retryTimeout));
    }

    private boolean hasRenewedWithin(Duration time) {
      return granted != null && now().minus(granted.askedAt()).compareTo(time) < 0;
    }

    /** PostgreSQL knows nothing of the key: it runs until Patroni or the watchdog stops it. */
    @Override
    protected void endOfTurn() {
      boolean isReset = hasWatchdog && !hasRenewedWithin(ttl.minus(SAFETY_MARGIN));
      if (hasKey() || (agentHangs && !isReset)) {
        super.endOfTurn();
      }
    }

    // The synchronous standby

    private void choose(String next) {
      standby = next;
      chosenAt = state().log().size();
      isHeir = false;
      if (!next.isEmpty()) {
        awaited.add(next);
      }
    }

    @Override
    protected void heardFrom(String follower, long index) {
      if (!isSynchronous || !hasKey()) {
        return;
      }
      heardAt.put(follower, now());
      if (standby.isEmpty()) {
        choose(follower);
      }
      if (!isHeir && follower.equals(standby) && index >= chosenAt) {
        isHeir = true;
        hold();
      }
    }

    @Override
    protected long replicatedIndex(long own, SortedMap<String, Long> followers) {
      return isStrict && awaited.isEmpty() ? 0 : heldByAll(awaited, own, followers);
    }
  }
}
