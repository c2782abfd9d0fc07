package dev.understudy.raft;

import dev.understudy.raft.ServerMessage.Digest;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.logging.Level;
import java.util.logging.Logger;

/**
 * Notices members whose states differ, which happens if {@link StateMachine#apply} uses anything but
 * its command. From time to time the leader sends a digest of its state at its commit index. A follower
 * computes its own when it gets to that index, and sends it back. Both warn if they differ, and go on,
 * because nobody knows which of them is right.
 *
 * <p>An immutable state is hashed on another thread. Followers would pass the index meanwhile, so the
 * leader first names only the index, and sends its digest later, like an answer.
 */
final class Digests {
  private static final Logger LOG = Logger.getLogger(Digests.class.getName());
  private static final String TOPIC = "differs from ";
  private static final int NO_FORM = 0; // of a digest that has no hash
  private static final int INTERVAL =
      10; // election timeouts, and as many again for each MiB of state

  private final RaftServer raft;

  // Volatile: a round that is missed is followed by another.
  private Digest sent; // by this member as the leader, or from another thread; null if none
  private boolean isHashing; // on another thread
  private final Map<String, Digest> answers = new TreeMap<>(); // that came meanwhile, by member
  private long sentIndex;
  private Duration sentAt = Duration.ZERO;
  private Digest awaited; // from the leader, for an index that this member has not reached
  private String asker = "";
  private final Set<String> differing = new TreeSet<>();

  Digests(RaftServer raft) {
    this.raft = raft;
  }

  /** Our own key-value store depends on nothing else, so it is spared the work. */
  void endOfTurn() {
    answerIfAt(raft.commitIndex);
    List.copyOf(differing).stream().filter(member -> !isCompared(member)).forEach(this::clear);
    if (raft.isLeader()
        && !raft.isKeyValueStore
        && !raft.others.isEmpty()
        && !isHashing
        && isDue()) {
      sentAt = raft.host.now();
      sentIndex = raft.commitIndex;
      if (raft.machine.canFreeze()) {
        Digest index = new Digest(sentIndex, NO_FORM, 0, false);
        raft.others.forEach(follower -> raft.host.send(follower, index));
        computeLater(sentIndex, raft.others);
      } else {
        sent = compute(sentIndex, false).orElse(null);
        if (sent != null) {
          raft.others.forEach(follower -> raft.host.send(follower, sent));
        }
      }
    }
  }

  /** A warning about any other member could not end when that one is repaired. */
  private boolean isCompared(String member) {
    return raft.isLeader() ? raft.others.contains(member) : raft.leader.equals(member);
  }

  private void clear(String member) {
    differing.remove(member);
    raft.monitor.clear(TOPIC + member);
  }

  private boolean isDue() {
    int mebibytes = (int) (raft.snapshots.bytes() >> 20);
    boolean hasNewSnapshot = raft.snapshots.last().index() > sentIndex;
    return (hasNewSnapshot && mebibytes == 0) || !raft.isWithin(INTERVAL * (1 + mebibytes), sentAt);
  }

  void onDigest(String sender, Digest digest) {
    boolean isAwaited =
        awaited != null && awaited.index() == digest.index() && asker.equals(sender);
    if (digest.isAnswer() && isAwaited) {
      awaited = digest; // the leader has hashed its state before this member reached the index
    } else if (digest.isAnswer() && isHashing) {
      answers.put(sender, digest);
    } else if (digest.isAnswer()) {
      compare(sent, sender, digest);
    } else if (digest.index() >= raft.commitIndex) {
      awaited = digest;
      asker = sender;
    }
  }

  /** Called while the state is that after this entry. Entries without a command do not call it. */
  void answerIfAt(long applied) {
    if (awaited == null || applied < awaited.index()) {
      return;
    }
    Digest leaders = awaited;
    awaited = null;
    if (raft.snapshots.last().index() > leaders.index() || isHashing) {
      return; // it has skipped that state, or is still busy with the last round
    }
    if (raft.machine.canFreeze()) {
      answers.put(asker, leaders);
      computeLater(leaders.index(), List.of(asker));
    } else {
      compute(leaders.index(), true).ifPresent(own -> {
        raft.host.send(asker, own);
        compare(own, asker, leaders);
      });
    }
  }

  /** The states of two releases cannot be compared. */
  private void compare(Digest own, String member, Digest other) {
    if (own == null || own.index() != other.index() || own.form() != other.form()) {
      return;
    }
    if (own.hash() == other.hash()) {
      clear(member);
    } else {
      differing.add(member);
      raft.monitor.warn(
          TOPIC + member,
          "the states of " + raft.self() + " and " + member + " differ at entry " + own.index()
              + ": make apply depend on nothing but the state and the command, and then replace the"
              + " member that is wrong");
    }
  }

  private Optional<Digest> compute(long index, boolean isAnswer) {
    return attempt(() -> new Digest(index, form(), raft.machine.digest().get(), isAnswer));
  }

  private void computeLater(long index, List<String> receivers) {
    attempt(raft.machine::digest).ifPresent(hash -> {
      isHashing = true;
      raft.host.offload(hash, hashed -> {
        isHashing = false;
        if (hashed.succeeded()) {
          sent = new Digest(index, form(), hashed.result(), true);
          receivers.forEach(receiver -> raft.host.send(receiver, sent));
          answers.forEach((member, other) -> compare(sent, member, other));
        }
        answers.clear();
      });
    });
  }

  private int form() {
    return raft.machine.readings.states.digestKey();
  }

  private static <T> Optional<T> attempt(Supplier<T> step) {
    try {
      return Optional.of(step.get());
    } catch (Throwable broken) {
      LOG.log(Level.FINE, "no digest; the next snapshot reports the cause", broken);
      return Optional.empty();
    }
  }
}
