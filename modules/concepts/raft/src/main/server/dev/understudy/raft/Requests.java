package dev.understudy.raft;

import dev.understudy.cluster.ClientMessage.Busy;
import dev.understudy.cluster.ClientMessage.Request;
import dev.understudy.cluster.SessionMessage.Roster;
import dev.understudy.cluster.SessionMessage.Stamp;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * The way of a request: the leader checks it and appends it, and every member applies it as its
 * {@link RequestKind} says.
 */
final class Requests {
  static final int LONGEST_COMMAND = 1 << 20; // characters
  static final int MOST_SESSIONS = 10_000;

  private final RaftServer raft;

  // Volatile on leaders.
  private final Map<String, Long> unanswered = new TreeMap<>(); // the sequence, by client
  private long expiryIndex; // of the last expiry that this one appended

  Requests(RaftServer raft) {
    this.raft = raft;
  }

  // Leader

  void onRequest(String sender, Request request) {
    Optional<Long> stamp = RequestKind.stampOf(request);
    RequestKind kind = RequestKind.of(request);
    if (raft.resident().isCalled(sender)) { // it never retries
      onCommand(request, Optional.empty());
    } else if (stamp.isEmpty()) {
      giveStamp(request);
    } else if (kind == RequestKind.CHANGE) {
      raft.membership.onRequest(request, kind.credentialIn(request));
    } else if (kind == RequestKind.EXPORT) {
      raft.exports.onRequest(request, kind.credentialIn(request));
    } else if (!absorbsRetry(request)) {
      onCommand(request, stamp);
    }
  }

  /** A slow leader gets retries, and would become slower if each of them were another entry. */
  private boolean absorbsRetry(Request request) {
    Optional<Answer> known = raft.sessions.answerTo(request).map(raft.machine::repeat);
    known.ifPresent(answer -> raft.host.send(
        request.client(), raft.longResults.before(request, answer.to(request, raft.position()))));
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
  private void onCommand(Request sent, Optional<Long> stamp) {
    Request request = sent;
    int length = request.command().length() - request.command().key().length();
    if (!raft.isKeyValueStore && length > LONGEST_COMMAND) {
      raft.refuse(request, tooLong(length));
      return;
    }
    if (raft.withdrawals.isPending()) { // or further ones could hold up the commit indefinitely
      raft.host.send(request.client(), new Busy(request.sequence(), 1));
      return;
    }
    if (stamp.isPresent() && RequestKind.isConvoy(sent)) {
      onConvoy(sent, stamp);
      return;
    }
    boolean isReadOnly = request.command().isReadOnly();
    Optional<String> objection = Optional.empty();
    try {
      if (!isForLease(request)) {
        request = raft.releases.admit(request);
        isReadOnly = raft.machine.isReadOnly(request);
      }
      if (!isReadOnly) {
        objection = (isForLease(sent) ? raft.logLimit.causeForLeases() : raft.logLimit.cause())
            .map(why -> "the command is refused, because " + why);
      }
    } catch (RefusedException unreadable) {
      objection = Optional.of(unreadable.getMessage());
    } catch (Throwable thrown) {
      objection = Optional.of(EncodedMachine.describe(thrown));
    }
    if (stamp.isPresent()) {
      unanswered.put(request.client(), request.sequence());
    }
    if (objection.isPresent()) {
      refuse(request, stamp, objection.get());
    } else if (isReadOnly) {
      raft.reads.answer(request, () -> read(sent).to(sent, raft.position()));
    } else {
      String wish = stamp.map(RequestKind.COMMAND::stamped).orElse(RequestKind.ONCE.wish);
      raft.propose(new Request(request.client(), request.sequence(), request.command(), wish));
    }
  }

  /** After a refusal the client sends each command alone, and learns the reason for that one. */
  private void onConvoy(Request sent, Optional<Long> stamp) {
    unanswered.put(sent.client(), sent.sequence());
    Convoys.Admitted convoy;
    try {
      convoy = raft.convoys.admit(sent);
    } catch (Throwable thrown) {
      refuse(sent, stamp, EncodedMachine.describe(thrown));
      return;
    }
    if (convoy.isReadOnly() || !raft.logLimit.hasRoomForRefusal()) {
      Answer ofWrite = unrecordedRefusal();
      raft.reads.answer(sent, () -> {
        unanswered.remove(sent.client(), sent.sequence());
        return raft.convoys.query(convoy, ofWrite).to(sent, raft.position());
      });
    } else if (raft.logLimit.cause().isPresent()) {
      refuse(sent, stamp, raft.logLimit.cause().get());
    } else {
      raft.convoys.propose(convoy);
    }
  }

  static String tooLong(int length) {
    return "the command has " + length + " characters, more than the " + LONGEST_COMMAND
        + " allowed: split it";
  }

  /** Through the log, because another leader may have taken this request, or may take a late copy. */
  private void refuse(Request request, Optional<Long> stamp, String reason) {
    if (stamp.isEmpty()) {
      raft.refuse(request, reason);
    } else if (!raft.logLimit.hasRoomForRefusal()) {
      unanswered.remove(request.client());
      raft.host.send(request.client(), unrecordedRefusal().to(request, raft.position()));
    } else {
      String wish = RequestKind.REFUSAL.stamped(stamp.get());
      raft.propose(new Request(request.client(), request.sequence(), Encoding.pack(reason), wish));
    }
  }

  private Answer unrecordedRefusal() {
    return Answer.forgotten("there is no room to record a refusal, so another leader may"
        + " still apply the command: " + raft.logLimit.cause().orElse(""));
  }

  private Answer read(Request request) {
    unanswered.remove(request.client(), request.sequence());
    return isForLease(request)
        ? raft.sessions.leases.apply(request.command())
        : raft.machine.query(request);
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
      expiryIndex =
          raft.propose(new Request("", index, Encoding.pack(""), RequestKind.EXPIRY.wish));
    }
  }

  // All members

  /** Applies a committed entry, and returns the answer to its client, or null if it has none. */
  Answer apply(Request request, long index) {
    return switch (RequestKind.of(request)) {
      case EXPIRY -> {
        raft.sessions.expire(request.sequence());
        yield null;
      }
      case RELEASES -> {
        raft.releases.apply(Encoding.unpack(request.command()), index);
        yield null;
      }
      case WITHDRAWAL, NO_OP -> null;
      case UNKNOWN -> throw RequestKind.unknown(request);
      case ONCE -> execute(request, index);
      case MEMBERS -> once(request, index, () -> Answer.done(Encoding.unpack(request.command())));
      case REFUSAL ->
        once(request, index, () -> Answer.refused(Encoding.unpack(request.command())));
      case CONVOY ->
        raft.convoys.withReads(request, once(request, index, () -> execute(request, index)));
      case COMMAND, OLD_CONVOY, CHANGE, EXPORT ->
        once(request, index, () -> execute(request, index));
    };
  }

  private Answer execute(Request request, long index) {
    if (isForLease(request)) {
      return raft.sessions.leases.apply(request.command());
    }
    raft.retention.onCommand();
    return raft.withdrawals.answerAt(index).orElseGet(() -> switch (RequestKind.of(request)) {
      case CONVOY -> raft.convoys.apply(request);
      case OLD_CONVOY -> raft.oldConvoys.apply(request, index);
      default -> raft.machine.apply(request);
    });
  }

  private boolean isForLease(Request request) {
    return !raft.isKeyValueStore && Leases.accepts(request.command());
  }

  private Answer once(Request request, long index, Supplier<Answer> execution) {
    unanswered.remove(request.client(), request.sequence());
    return raft.sessions
        .known(request)
        .map(raft.machine::repeat)
        .orElseGet(() -> raft.sessions.remember(request, index, execution.get()));
  }
}
