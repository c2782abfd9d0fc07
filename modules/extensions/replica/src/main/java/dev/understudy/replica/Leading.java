package dev.understudy.replica;

import dev.understudy.cluster.ClientMessage.Busy;
import dev.understudy.cluster.ClientMessage.Done;
import dev.understudy.cluster.ClientMessage.Rejected;
import dev.understudy.cluster.ClientMessage.Request;
import dev.understudy.cluster.Position;
import dev.understudy.replica.Durability.Point;
import dev.understudy.replica.Followers.Progress;
import dev.understudy.replica.Snapshot.Sending;
import dev.understudy.replica.Status.OfFollower;
import dev.understudy.replica.Status.Part;
import dev.understudy.replication.Configuration;
import dev.understudy.replication.Entry;
import dev.understudy.replication.Mode;
import dev.understudy.replication.ReplicationMessage.Admit;
import dev.understudy.replication.ReplicationMessage.CatchingUp;
import dev.understudy.replication.ReplicationMessage.Configured;
import dev.understudy.replication.ReplicationMessage.Flushed;
import dev.understudy.replication.ReplicationMessage.FromFollower;
import dev.understudy.replication.ReplicationMessage.Missing;
import dev.understudy.replication.ReplicationMessage.SnapshotWanted;
import dev.understudy.replication.ReplicationMessage.Switch;
import dev.understudy.replication.ReplicationMessage.Written;
import dev.understudy.replication.SemiSync;
import dev.understudy.storage.ExactlyOnceStore;
import dev.understudy.storage.ExactlyOnceStore.Answer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * The part of a replica that exists only while it leads an epoch. It appends requests to the log,
 * ships the log to the followers, and answers a client when its write is safe. Everything is
 * volatile, because the followers report it again.
 */
public final class Leading {
  /** What a leader knows, as a value. */
  public record State(
      long ledFrom,
      List<Progress.State> followers,
      List<Acknowledgements.State> waiting,
      Reconfiguration.State reconfiguration,
      boolean isAlone,
      long fallbacks) {
    /** The last entry on this follower's disk, as far as the leader knows. */
    long flushedBy(String follower) {
      return followers.stream()
          .filter(one -> one.name().equals(follower))
          .mapToLong(Progress.State::flushed)
          .sum();
    }
  }

  /** The limits and timeouts of a leader. */
  public record Settings(
      SemiSync semiSync, int mostPerAppend, int mostWaiting, Supplier<LagWatch> watch) {
    /** The defaults. */
    public static final Settings DEFAULT = new Settings(SemiSync.DEFAULT, 256, 8192, LagWatch::new);
  }

  private final long epoch;
  private final long ledFrom;
  private final ReplicaData data;
  private final ReplicaRules rules;
  private final HostNode.Host host;
  private final int mostWaiting;

  private final Followers followers;
  private final Reconfiguration reconfiguration;
  private final CommitRule commitRule;
  private final LogShipping shipping;
  private final Acknowledgements acknowledgements;
  private final ReplicaData.Listener listener = this::onApplied;
  private long refused;
  private long acknowledgedAlone;

  private final LagWatch watch;
  private final LogBytes bytes;

  /** Begins to lead this epoch. Its first entry lets it commit the entries of earlier leaders. */
  public Leading(
      long epoch,
      List<String> names,
      ReplicaData data,
      Settings settings,
      ReplicaRules rules,
      HostNode.Host host) {
    this.epoch = epoch;
    this.data = data;
    this.rules = rules;
    this.host = host;
    mostWaiting = settings.mostWaiting();
    watch = settings.watch().get();
    watch.begin(host.self(), epoch, host::trace);
    bytes = new LogBytes(data.log());
    ledFrom = data.lastIndex();
    long known = epoch == 1 ? 0 : -1; // all members begin with the first configuration
    followers = new Followers(names, ledFrom + 1, known, settings.semiSync().followers(), rules);
    reconfiguration = new Reconfiguration(data, followers, rules, host);
    commitRule =
        new CommitRule(epoch, data, followers, reconfiguration, settings.semiSync(), rules, host);
    shipping = new LogShipping(epoch, data, settings.mostPerAppend(), commitRule, host);
    acknowledgements = new Acknowledgements(host);
    data.add(new Entry(epoch, null));
    beat();
  }

  /** Appends a request to the log, or refuses it. */
  public void onRequest(String client, Request request) {
    if (!request.wish().isEmpty() && Durability.wished(request.wish()) == null) {
      reject(
          client,
          request,
          "there is no durability \"" + request.wish() + "\": " + Durability.allowed());
    } else if (unfinished() >= mostWaiting || data.isFull()) {
      refused++;
      host.send(client, new Busy(request.sequence(), unfinished()));
    } else {
      data.add(new Entry(epoch, request));
    }
  }

  /**
   * The number of answers that wait, or of entries that are not committed, whichever is more. Clients
   * may request not to wait, but no snapshot can cover an entry that is not committed.
   */
  private int unfinished() {
    return (int) Math.max(acknowledgements.waiting(), data.lastIndex() - data.committed());
  }

  private void reject(String client, Request request, String reason) {
    host.send(client, new Rejected(request.sequence(), reason));
  }

  /** A follower reports its progress. */
  void onFromFollower(String from, FromFollower said) {
    Progress follower = followers.named(from);
    if (said instanceof Flushed flushed) {
      follower.counts();
      follower.hasFlushed(flushed.index());
      follower.hasApplied(flushed.applied());
    } else if (said instanceof CatchingUp behind) {
      onCatchingUp(follower, behind);
    } else if (follower.isRejoining()) {
      return; // its other messages do not count either
    } else if (said instanceof Written written) {
      follower.hasWritten(written.index());
    } else if (said instanceof Configured configured) {
      follower.hasSaved(configured.version());
    }
  }

  /** A follower that lost its disk reports its progress until it has heard that it is a member. */
  private void onCatchingUp(Progress follower, CatchingUp behind) {
    if (!follower.isRejoining()) {
      lostItsDisk(follower.name);
    }
    follower.hasFlushed(behind.index());
    if (follower.hasReachedWhatItMust()) {
      host.send(follower.name, new Admit(epoch, behind.disk()));
    }
  }

  /** A follower lost its disk. From now on nothing is acknowledged because of what it had. */
  void lostItsDisk(String name) {
    followers.named(name).lostItsDisk(data.lastIndex());
  }

  void onMissing(String from, Missing missing) {
    shipping.onMissing(followers.named(from), missing.after());
  }

  void onDiverged(String from) {
    shipping.onDiverged(followers.named(from));
  }

  void onWanted(String from, SnapshotWanted wanted) {
    Sending sending = followers.named(from).sending;
    if (sending != null) {
      sending.onWanted(wanted.stamp(), wanted.chunk());
    }
  }

  /** Whether a snapshot is being sent to a follower. */
  boolean isHandingOver() {
    for (Progress follower : followers) {
      if (follower.sending != null && follower.sending.isHeard()) {
        return true;
      }
    }
    return false;
  }

  void onSwitch(String operator, Switch asked) {
    reconfiguration.onSwitch(operator, asked);
  }

  /** Everything that a turn brought is applied, committed, acknowledged and shipped at once. */
  public void endOfTurn() {
    data.applyUpTo(data.lastIndex(), listener);
    reconfiguration.admitWhoCaughtUp();
    if (reconfiguration.wanted() != null) {
      reconfiguration.goOn(commitRule.reachedBetween());
    }
    long before = data.committed();
    data.commit(commitRule.committable(), commitRule.isPromise());
    boolean someoneWaitsForApplied = acknowledge();
    followers.forEach(shipping::ship);
    if (someoneWaitsForApplied && data.committed() > before) {
      followers.forEach(shipping::tellCommitted); // followers apply only what is committed
    }
  }

  /** The store after the last entry of the log, committed or not. */
  ExactlyOnceStore latestStore() {
    data.applyUpTo(data.lastIndex(), listener);
    return data.store();
  }

  private void onApplied(long index, Request request, Answer answer) {
    if (index <= ledFrom || !answer.hasResult()) {
      return; // an earlier leader took this request, or it was a repetition
    }
    Done done = new Done(request.sequence(), answer.result(), new Position(epoch, index));
    Durability wish = request.wish().isEmpty() ? null : Durability.wished(request.wish());
    acknowledgements.add(index, request.client(), done, wish == null ? null : rules.kept(wish));
  }

  /** Answers the clients whose writes are safe. Returns whether one waits until followers have applied. */
  private boolean acknowledge() {
    Mode mode = host.configuration().mode();
    acknowledgedAlone += acknowledgements.send(null, data.committed(), commitRule.shared(mode));
    boolean waitsForApplied = false;
    for (Durability wish : acknowledgements.wishes()) {
      waitsForApplied |= wish.point() == Point.APPLIED;
      acknowledgedAlone +=
          acknowledgements.send(wish, commitRule.reached(wish), commitRule.shared(wish.mode()));
    }
    return waitsForApplied;
  }

  /** Sends heartbeats, by which a follower notices that it has missed something. */
  public void beat() {
    followers.forEach(shipping::beat);
    reconfiguration.beat();
    commitRule.beat(acknowledgements.wishes());
    watch.mark(data.lastIndex(), host.now());
    followers.forEach(follower -> watch.look(follower.name, behind(follower)));
  }

  private Duration behind(Progress follower) {
    return watch.behind(follower.flushed(), data.lastIndex(), host.now());
  }

  /** Another replica leads, and watches the lag from now on. */
  void stepDown() {
    watch.end();
  }

  /** The end of its log when it began to lead. */
  public long ledFrom() {
    return ledFrom;
  }

  /**
   * Whether it has committed an entry of its own epoch. From then on it knows everything that earlier
   * leaders may have acknowledged (Raft §6.4).
   */
  public boolean knowsWhatIsCommitted() {
    return data.committed() > ledFrom;
  }

  Status status() {
    Mode wanted = reconfiguration.wanted();
    List<OfFollower> ofFollowers = new ArrayList<>();
    followers.forEach(follower -> ofFollowers.add(status(follower)));
    return new Status(
        host.self(),
        "leader",
        epoch,
        host.configuration().mode(),
        wanted == null ? "" : wanted.name(),
        data.lastIndex(),
        data.log().length(),
        data.committed(),
        data.applied(),
        data.counts(),
        acknowledgements.waiting(),
        refused,
        commitRule.isAlone(),
        commitRule.fallbacks(),
        acknowledgedAlone,
        watch.times(),
        ofFollowers);
  }

  private OfFollower status(Progress follower) {
    Progress.State now = follower.state();
    return new OfFollower(
        now.name(),
        part(follower),
        Math.max(now.next() - 1, now.written()),
        now.written(),
        now.flushed(),
        now.applied(),
        data.lastIndex() - now.flushed(),
        bytes.after(now.flushed()),
        behind(follower),
        watch.isRingingFor(now.name()));
  }

  private Part part(Progress follower) {
    if (follower.isRejoining()) {
      return Part.OUT_OF_SYNC;
    }
    Configuration configuration = host.configuration();
    return switch (configuration.mode()) {
      case ASYNC -> Part.ASYNCHRONOUS;
      case SEMI_SYNC, QUORUM -> Part.COUNTED;
      case SYNC ->
        configuration.has(follower.name)
            ? Part.IN_SYNC
            : follower.isJoining ? Part.JOINING : Part.OUT_OF_SYNC;
    };
  }

  /** What it knows. */
  public State state() {
    return new State(
        ledFrom,
        followers.state(),
        acknowledgements.state(),
        reconfiguration.state(),
        commitRule.isAlone(),
        commitRule.fallbacks());
  }
}
