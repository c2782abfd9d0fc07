package dev.understudy.choosing;

import dev.understudy.choosing.Design.Decider;
import dev.understudy.choosing.Voter.Drop;
import dev.understudy.choosing.Voter.Dropped;
import dev.understudy.choosing.Voter.Eligible;
import dev.understudy.choosing.Voter.Stand;
import dev.understudy.cluster.Handlers;
import dev.understudy.failover.drill.Fencing;
import dev.understudy.fencing.Fence.Stop;
import dev.understudy.fencing.Fence.Stopped;
import dev.understudy.fencing.Lease;
import dev.understudy.fencing.LeaseMessage.Granted;
import dev.understudy.fencing.LeaseMessage.Renew;
import dev.understudy.replica.Replica;
import dev.understudy.replica.ReplicaRules;
import dev.understudy.replication.Configuration;
import dev.understudy.replication.Mode;
import dev.understudy.replication.SemiSync;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;

/**
 * A member with data: the {@link Replica} of the lessons, with a lease if the design has one. With
 * in-sync replication it asks the {@link Voter}s before it drops a copy or stands for promotion.
 */
final class Database extends Replica {
  private static final Duration MIN_RENEWAL = Duration.ofMillis(250);
  private static final Duration NEVER = Duration.ofDays(36_500);

  /** The rules of one member, which a person can overrule. */
  private static final class Settings extends ReplicaRules {
    private OptionalInt remaining = OptionalInt.empty();
    private long eligibleUpTo; // the latest epoch that the voters allow it to lead
    private long refused; // the epoch of a survey for which it was not eligible; 0 if none
    private boolean abstains;

    @Override
    protected int copies(Mode mode, int members, int followers) {
      return mode.copies(remaining.orElse(members), followers);
    }

    /** The voters decide who leads, and a majority of them need not be a majority of the copies. */
    @Override
    protected boolean isKnown(int know, int members) {
      return true;
    }

    /** A dropped copy stays dropped. */
    @Override
    protected boolean hasCaughtUp(long flushed, long committed, long ledFrom) {
      return false;
    }

    /** Only a copy that has promised can be promoted. */
    @Override
    protected boolean mayPromise(long surveyed, long epoch) {
      if (abstains && remaining.isEmpty()) {
        return false;
      }
      if (surveyed > eligibleUpTo && remaining.isEmpty()) {
        refused = surveyed;
        return false;
      }
      return super.mayPromise(surveyed, epoch);
    }
  }

  private final Layout layout;
  private final Settings settings;
  private final List<String> leaseServers;
  private final List<String> voters;
  private final Duration leaseLength;
  private final Duration renewal; // longer than any round trip

  // Volatile.
  private final Lease lease;
  private boolean hasLease; // as of the last turn
  private long ledEpoch; // as of the last renewal; 0 if it did not lead
  private final Map<String, Duration> connectedUntil = new LinkedHashMap<>(); // by standby
  private final Map<Record, Set<String>> consents = new LinkedHashMap<>(); // the voters, by answer

  Database(Layout layout, List<String> leaseServers, List<String> voters) {
    this(layout, new Settings(), leaseServers, voters);
  }

  private Database(
      Layout layout, Settings settings, List<String> leaseServers, List<String> voters) {
    super(
        layout.design().replication(), new SemiSync(1, layout.fallback().orElse(NEVER)), settings);
    this.layout = layout;
    this.settings = settings;
    this.leaseServers = leaseServers;
    this.voters = voters;
    settings.eligibleUpTo = voters.isEmpty() ? Long.MAX_VALUE : 0;
    renewal = layout.outlastingRoundTrip(MIN_RENEWAL);
    leaseLength = Layout.lease(layout.playedDetection());
    lease = new Lease(leaseServers.size(), leaseLength, Duration.ZERO); // no clock drifts here
  }

  /** It promises nothing to an automatic failover, which therefore cannot promote it. */
  void abstain() {
    settings.abstains = true;
  }

  /** From now on only this many copies count, and neither a lease nor a vote is needed. */
  void overrule(int copies) {
    settings.remaining = OptionalInt.of(copies);
  }

  @Override
  protected Handlers handlers() {
    return super.handlers()
        .on(Renew.class, this::onRenew)
        .on(Granted.class, this::onGranted)
        .on(Eligible.class, this::onEligible)
        .on(Dropped.class, this::onDropped)
        .on(Stopped.class, (powerSwitch, stopped) -> drop(peers().get(0), "it is switched off"));
  }

  @Override
  protected void onStart() {
    super.onStart();
    if (!leaseServers.isEmpty() || layout.watchesStandbys()) {
      renew();
    }
  }

  private void renew() {
    State state = state();
    if (state.isLeading()) {
      Renew renew = new Renew(state.epoch(), now());
      leaseServers.forEach(server -> send(server, renew));
      if (layout.watchesStandbys()) {
        peers().forEach(standby -> send(standby, renew));
      }
      if (layout.dropsDeadCopies() && ledEpoch == state.epoch()) { // all had time to answer
        askToDropSilentCopies();
      }
    }
    ledEpoch = state.isLeading() ? state.epoch() : 0;
    setTimer("renew", renewal, this::renew);
  }

  private void onRenew(String primary, Renew renew) {
    if (renew.epoch() >= state().epoch()) {
      reply(new Granted(renew.epoch(), renew.askedAt()));
    }
  }

  private void onGranted(String from, Granted granted) {
    if (leaseServers.contains(from)) {
      lease.onGranted(from, granted);
    } else {
      connectedUntil.put(from, granted.askedAt().plus(leaseLength));
    }
  }

  private List<String> connectedAt(Duration time) {
    return peers().stream()
        .filter(standby ->
            connectedUntil.containsKey(standby) && time.compareTo(connectedUntil.get(standby)) < 0)
        .toList();
  }

  private void askToDropSilentCopies() {
    // A copy may have failed a whole renewal after its last answer.
    List<String> connected = connectedAt(now().minus(renewal));
    for (String copy : configuration().members()) {
      if (copy.equals(self()) || connected.contains(copy)) {
        continue;
      }
      if (!voters.isEmpty()) {
        voters.forEach(voter -> send(voter, new Drop(ledEpoch, copy)));
      } else if (layout.fence() == Fencing.STONITH) {
        send(Installation.powerSwitch(copy), new Stop(copy, ledEpoch));
      } else {
        drop(copy, "there is nobody to ask");
      }
    }
  }

  private void onDropped(String voter, Dropped dropped) {
    if (hasMajority(voter, dropped)) {
      drop(dropped.copy(), "the voters agree");
    }
  }

  private void onEligible(String voter, Eligible eligible) {
    if (hasMajority(voter, eligible)) {
      settings.eligibleUpTo = Math.max(settings.eligibleUpTo, eligible.epoch());
    }
  }

  private boolean hasMajority(String voter, Record answer) {
    Set<String> agreed = consents.computeIfAbsent(answer, first -> new TreeSet<>());
    agreed.add(voter);
    return 2 * agreed.size() > voters.size();
  }

  private void drop(String copy, String reason) {
    Configuration old = configuration();
    List<String> rest = old.members().stream().filter(one -> !one.equals(copy)).toList();
    if (state().isLeading()
        && old.members().contains(copy)
        && rest.size() >= layout.design().minCopies()) {
      trace("drops " + copy + ", as " + reason);
      configure(new Configuration(old.epoch(), old.version() + 1, old.mode(), rest));
    }
  }

  @Override
  protected void endOfTurn() {
    if (settings.refused > 0) { // the orchestrator will repeat its survey with the next epoch
      voters.forEach(voter -> send(voter, new Stand(settings.refused + 1)));
      settings.refused = 0;
    }
    if (hasLease != lease.isValid(now())) {
      hasLease = !hasLease;
      trace(hasLease ? "holds the lease" : "its lease has expired");
    }
    if (settings.remaining.isPresent() || (mayLead() && reachesEnoughCopies())) {
      super.endOfTurn();
    }
  }

  /** False if it lacks a lease that it needs. */
  boolean mayLead() {
    return hasLease
        || leaseServers.isEmpty()
        || (layout.isDecidedBy(Decider.MONITOR) && !connectedAt(now()).isEmpty());
  }

  private boolean reachesEnoughCopies() {
    int least = layout.design().minCopies();
    return least == 1 || 1 + connectedAt(now()).size() >= least;
  }
}
