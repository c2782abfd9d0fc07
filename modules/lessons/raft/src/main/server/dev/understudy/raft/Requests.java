package dev.understudy.raft;

import dev.understudy.cluster.ClientMessage.Busy;
import dev.understudy.cluster.ClientMessage.Request;
import dev.understudy.cluster.SessionMessage.Roster;
import dev.understudy.cluster.SessionMessage.Stamp;
import dev.understudy.cluster.SessionMessage.Stamped;
import dev.understudy.raft.EncodedMachine.LocalError;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * The way of a request: the leader checks it and appends it, and every member applies it. The wish of
 * a request in the log says what kind of entry it is. The leader writes that wish, never a client.
 */
final class Requests {
  static final int LONGEST_COMMAND = 1 << 20; // characters
  static final int MOST_SESSIONS = 10_000;

  static final String SENT_ONCE = "raft once"; // needs no session
  static final String EXPIRY = "raft expiry"; // its sequence is an index

  private final RaftServer raft;

  // Volatile on leaders.
  private final Map<String, Long> unanswered = new TreeMap<>(); // the sequence, by client
  private long expiryIndex; // of the last expiry that this one appended

  Requests(RaftServer raft) {
    this.raft = raft;
  }

  // Leader

  void onRequest(String sender, Request request) {
    Optional<Stamped> stamp = Stamped.parse(request.wish());
    if (raft.resident().isCalled(sender)) { // it never retries
      onCommand(request, SENT_ONCE);
    } else if (stamp.isEmpty()) {
      giveStamp(request);
    } else if (stamp.get().wish().startsWith(Change.WISH)) {
      raft.membership.onRequest(request, stamp.get().wish().substring(Change.WISH.length()));
    } else if (stamp.get().wish().startsWith(Exports.WISH)) {
      raft.exports.onRequest(request, stamp.get().wish().substring(Exports.WISH.length()));
    } else if (!absorbsRetry(request)) {
      onCommand(request, new Stamped(stamp.get().index(), "").text());
    }
  }

  /** A slow leader gets retries, and would become slower if each of them were another entry. */
  private boolean absorbsRetry(Request request) {
    Optional<Answer> known = raft.sessions.answerTo(request);
    known.ifPresent(
        answer -> raft.host.send(request.client(), answer.to(request, raft.position())));
    return known.isPresent()
        || unanswered.getOrDefault(request.client(), -1L) == request.sequence();
  }

  /** The commit index of a new leader may be so old that the stamp would count as expired. */
  private void giveStamp(Request request) {
    raft.host.send(request.client(), new Roster(raft.voters));
    Supplier<Record> stamp = () -> new Stamp(request.sequence(), raft.commitIndex);
    if (raft.hasCommittedInTerm()) {
      raft.host.send(request.client(), stamp.get());
    } else {
      raft.reads.answer(request, stamp);
    }
  }

  /** What cannot be read or sent must not enter the log, where it would stop every member. */
  private void onCommand(Request request, String wish) {
    if (request.command().length() > LONGEST_COMMAND) {
      raft.refuse(
          request,
          "the command has " + request.command().length() + " characters, more than the "
              + LONGEST_COMMAND + " allowed: split it");
      return;
    }
    if (raft.withdrawals.isPending()) { // or further ones could hold up the commit indefinitely
      raft.host.send(request.client(), new Busy(request.sequence(), 1));
      return;
    }
    boolean isReadOnly = request.command().isReadOnly();
    Optional<String> objection = Optional.empty();
    try {
      if (!isForLease(request)) {
        objection = raft.releases.objectionTo(request);
        isReadOnly = objection.isEmpty() && raft.machine.isReadOnly(request);
      }
    } catch (Throwable thrown) {
      objection = Optional.of(EncodedMachine.describe(thrown));
    }
    if (!wish.equals(SENT_ONCE)) {
      unanswered.put(request.client(), request.sequence());
    }
    if (objection.isPresent()) {
      refuse(request, wish, objection.get());
    } else if (isReadOnly) {
      raft.reads.answer(request, () -> read(request).to(request, raft.position()));
    } else {
      raft.propose(new Request(request.client(), request.sequence(), request.command(), wish));
    }
  }

  /** Through the log, because another leader may have taken this request, or may take a late copy. */
  private void refuse(Request request, String wish, String reason) {
    if (wish.equals(SENT_ONCE)) {
      raft.refuse(request, reason);
    } else {
      raft.propose(new Request(
          request.client(), request.sequence(), Encoding.pack(reason), wish + Membership.REFUSED));
    }
  }

  /** A read changes nothing, so even an error of this JVM is only an answer. */
  private Answer read(Request request) {
    unanswered.remove(request.client(), request.sequence());
    try {
      return isForLease(request)
          ? raft.sessions.leases.apply(request.command())
          : raft.machine.apply(request);
    } catch (LocalError error) {
      return EncodedMachine.refusal(error.getCause());
    }
  }

  void becomeLeader() {
    unanswered.clear();
    expiryIndex = raft.log.lastIndex();
    expireLater();
  }

  /** Sessions that are not used between two rounds expire. */
  private void expireLater() {
    long idleUpTo = raft.commitIndex;
    raft.host.setTimer("sessions", raft.options.sessionTimeout(), () -> {
      if (raft.isLeader()) {
        proposeExpiry(idleUpTo);
        expireLater();
      }
    });
  }

  /** Many short-lived clients must not fill the heap before their time is over. */
  void expireIfCrowded() {
    if (raft.sessions.size() > MOST_SESSIONS && expiryIndex <= raft.commitIndex) {
      proposeExpiry(raft.sessions.medianIndex());
    }
  }

  private void proposeExpiry(long index) {
    if (raft.sessions.hasAnyUpTo(index)) {
      expiryIndex = raft.propose(new Request("", index, Encoding.pack(""), EXPIRY));
    }
  }

  // All members

  /** Applies a committed entry, and returns the answer to its client, or null if it has none. */
  Answer apply(Request request, long index) {
    return switch (request.wish()) {
      case EXPIRY -> {
        raft.sessions.expire(request.sequence());
        yield null;
      }
      case Releases.WISH -> {
        raft.releases.apply(Encoding.unpack(request.command()));
        yield null;
      }
      case Withdrawals.WISH -> null;
      case SENT_ONCE -> execute(request, index);
      case Membership.AGREED ->
        once(request, index, () -> Answer.done(Encoding.unpack(request.command())));
      default -> once(request, index, () -> execute(request, index));
    };
  }

  private Answer execute(Request request, long index) {
    if (request.wish().endsWith(Membership.REFUSED)) {
      return Answer.refused(Encoding.unpack(request.command()));
    }
    if (isForLease(request)) {
      return raft.sessions.leases.apply(request.command());
    }
    raft.releases.checkCommand(request);
    return raft.withdrawals.answerAt(index).orElseGet(() -> raft.machine.apply(request));
  }

  private boolean isForLease(Request request) {
    return !raft.isKeyValueStore && Leases.accepts(request.command());
  }

  private Answer once(Request request, long index, Supplier<Answer> execution) {
    unanswered.remove(request.client(), request.sequence());
    return raft.sessions
        .known(request)
        .orElseGet(() -> raft.sessions.remember(request, index, execution.get()));
  }
}
