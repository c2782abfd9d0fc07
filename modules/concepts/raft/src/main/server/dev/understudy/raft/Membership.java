package dev.understudy.raft;

import dev.understudy.cluster.ClientMessage.Busy;
import dev.understudy.cluster.ClientMessage.Done;
import dev.understudy.cluster.ClientMessage.Request;
import dev.understudy.raft.Change.HandOver;
import dev.understudy.raft.Change.Promote;
import dev.understudy.raft.Change.Remove;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Membership changes, one member at a time (thesis §4.1). A configuration is an entry of the log. A
 * member uses the last one in its log, committed or not, and the one before if that is overwritten.
 */
final class Membership {
  private final RaftServer raft;

  // Volatile, and read again from snapshot and log.
  private final NavigableMap<Long, Configuration> byIndex = new TreeMap<>();
  private Configuration inForce;

  // Volatile on leaders.
  private long decisionIndex; // of the last change that this leader agreed to or refused
  private final Map<Request, Duration> removalsAskedAt = new LinkedHashMap<>(); // since that change

  Membership(RaftServer raft) {
    this.raft = raft;
  }

  // All members

  Configuration latest() {
    return inForce;
  }

  Configuration committed() {
    return byIndex.floorEntry(raft.commitIndex).getValue();
  }

  /** Begins with the founders, or with the members in a snapshot. */
  void beginAt(long index, Configuration members) {
    byIndex.clear();
    byIndex.put(index, members);
    readLogAfter(index);
  }

  /** Called when the entries after this index may have changed. */
  void readLogAfter(long unchanged) {
    byIndex.tailMap(unchanged, false).clear();
    for (long index = unchanged + 1; index <= raft.log.lastIndex(); index++) {
      Request request = raft.log.get(index).request();
      if (RequestKind.of(request) == RequestKind.MEMBERS) {
        byIndex.put(index, Configuration.CODEC.decode(Encoding.unpack(request.command())));
      }
    }
    Configuration last = byIndex.lastEntry().getValue();
    if (!last.equals(inForce)) {
      inForce = last;
      raft.voters = last.voters();
      raft.others =
          last.members().stream().filter(one -> !one.equals(raft.self())).toList();
      raft.followers.followConfiguration();
      if (!last.voters().isEmpty()) {
        raft.options.listener().accept(last);
      }
    }
  }

  /**
   * A voter may lead until its removal is committed, without counting itself: its log may be the only
   * one that can win (thesis §4.2.2). Learners vote too, as they may not know of their promotion.
   */
  boolean mayLead() {
    return latest().voters().contains(raft.self()) || committed().voters().contains(raft.self());
  }

  // Leader

  void becomeLeader() {
    decisionIndex = 0;
    removalsAskedAt.clear();
  }

  void onRequest(Request request, String credential) {
    Change change;
    try {
      change = Change.CODEC.decode(Encoding.unpack(request.command()));
    } catch (IllegalArgumentException unreadable) {
      raft.refuse(request, unreadable.getMessage());
      return;
    }
    if (change == null || change instanceof Change.None) {
      raft.reads.answer(request, () -> describe(request));
    } else if (!raft.options.operator().test(credential)) {
      raft.refuse(
          request,
          "only an operator may change members or the leader, and " + raft.self()
              + " does not accept this credential (see RaftOptions.withOperator)");
    } else if (change instanceof HandOver) {
      raft.transfer.onHandOver(request, change.node());
    } else {
      onChange(request, change);
    }
  }

  Done describe(Request request) {
    return new Done(request.sequence(), Configuration.CODEC.encode(latest()));
  }

  /** A refusal goes through the log too, or a late copy of the request could still succeed. */
  private void onChange(Request request, Change change) {
    Optional<Answer> known = raft.sessions.known(request);
    String objection = objection(change);
    if (known.isPresent()) {
      raft.host.send(request.client(), known.get().to(request, raft.position()));
    } else if (!mayChange()
        || isBehind(change)
        || (objection.isEmpty() && awaitsVoters(request, change))) {
      raft.host.send(request.client(), new Busy(request.sequence(), 1));
    } else if (objection.isEmpty()) {
      decide(request, RequestKind.MEMBERS, Configuration.CODEC.encode(latest().after(change)));
    } else {
      decide(request, RequestKind.REFUSAL, objection);
    }
  }

  /** Without a working majority of the new voters, not even this change could be undone. */
  private String objection(Change change) {
    String objection = latest().objection(change);
    List<String> voters = latest().after(change).voters();
    List<String> silent = voters.stream()
        .filter(voter -> !voter.equals(raft.self()) && !raft.followers.isResponsive(voter))
        .toList();
    if (objection.isEmpty() && change instanceof Remove && 2 * silent.size() >= voters.size()) {
      return "without " + change.node() + " no majority would work: first start, replace or remove "
          + String.join(", ", silent);
    }
    return objection;
  }

  /**
   * One change at a time. An earlier leader may have begun one that this leader has never seen; an
   * entry of this term must be committed first, so that the other can no longer win (Ongaro, "bug in
   * single-server membership changes", raft-dev, 2015).
   */
  private boolean mayChange() {
    return decisionIndex <= raft.commitIndex && raft.hasCommittedInTerm();
  }

  /** A voter may have failed a moment ago, so a removal counts only replies after its request. */
  private boolean awaitsVoters(Request request, Change change) {
    if (!(change instanceof Remove)) {
      return false;
    }
    Duration askedAt = removalsAskedAt.computeIfAbsent(request, _ -> raft.host.now());
    List<String> voters = latest().after(change).voters();
    long alive = voters.stream()
        .filter(voter -> voter.equals(raft.self()) || raft.followers.wasHeardAfter(askedAt, voter))
        .count();
    return alive <= voters.size() / 2;
  }

  /** A voter that has to catch up first could hold up all writes (thesis §4.2.1). */
  private boolean isBehind(Change change) {
    return change instanceof Promote
        && latest().learners().contains(change.node())
        && !raft.followers.hasCaughtUp(change.node());
  }

  private void decide(Request asked, RequestKind kind, String text) {
    decisionIndex =
        raft.propose(new Request(asked.client(), asked.sequence(), Encoding.pack(text), kind.wish));
    readLogAfter(decisionIndex - 1);
    removalsAskedAt.clear();
  }
}
