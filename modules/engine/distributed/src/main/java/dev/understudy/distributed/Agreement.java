package dev.understudy.distributed;

import dev.understudy.distributed.IdentityMessage.Greeting;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * Lets a majority decide each change of the {@link ClusterIdentity}, one at a time, and only if that
 * majority keeps its folders. This is Paxos on one register (Rystsov, "CASPaxos", 2018), and its
 * only message is the greeting, which has the sender's {@link Vote}.
 *
 * <ol>
 *   <li>The member that is asked opens a ballot. Those that hear of it promise to accept no earlier one.
 *   <li>It applies the change to the last proposal that they have accepted. So of two changes, the
 *       second sees which folder the first has put out of use.
 *   <li>If those that remain are a majority, it proposes the result. That holds once they accept it.
 * </ol>
 *
 * <p>Like {@link Admission}, this class has no clock, disk or network.
 */
final class Agreement {
  /** How long a change waits for its majority. */
  static final int MAX_TICKS = 4 * Admission.GRACE_TICKS;

  /** The last ballot that a member has heard of, and the last proposal that it has accepted. */
  record Vote(long promised, long accepted, ClusterIdentity proposal) {
    static final Vote NONE = new Vote(0, 0, ClusterIdentity.NONE);

    Vote after(Vote peer) {
      Vote last = peer.accepted >= promised ? peer : this;
      return new Vote(Math.max(promised, peer.promised), last.accepted, last.proposal);
    }
  }

  private record Motion(
      UnaryOperator<ClusterIdentity> change, long lastTick, CompletableFuture<Void> result) {}

  private final RandomGenerator random;

  // Volatile. The vote is durable, as part of the folder's identity.
  private final Queue<Motion> motions = new ArrayDeque<>();
  private long ticks;
  private long ballot; // of the first motion; 0 while it has none
  private boolean wasProposed; // in any of its ballots
  private List<String> missing = List.of(); // from its majority

  Agreement(RandomGenerator random) {
    this.random = random;
  }

  /** Queues a change. It may be applied more than once, and refuses by throwing. */
  void propose(UnaryOperator<ClusterIdentity> change, CompletableFuture<Void> result) {
    motions.add(new Motion(change, ticks + MAX_TICKS, result));
  }

  /** After a later ballot it starts again at a random tick, or two members could duel indefinitely. */
  void onTick(Vote vote) {
    ticks++;
    if (vote.promised() > ballot && random.nextInt(3) == 0) {
      ballot = 0;
    }
  }

  /**
   * Acts on the latest greetings.
   *
   * @param voters the deciding members, as this member's node knows them
   * @return tells the caller of a change how it has ended; to be run when the folder's identity is durable
   */
  Runnable advance(Admission member, List<String> voters) {
    member
        .soundPeers()
        .forEach(peer -> member.onVote(vote(member).after(peer.folder().vote())));
    Motion motion = motions.peek();
    try {
      if (motion != null) {
        lead(motion, member, voters);
      }
    } catch (IllegalArgumentException refused) {
      return end(() -> motion.result().completeExceptionally(refused));
    }
    Vote vote = vote(member);
    List<Greeting> accepting = all(member, voters)
        .filter(one -> one.folder().vote().accepted() == vote.accepted())
        .toList();
    if (isMajority(remaining(accepting, vote.proposal()), voters)) {
      member.onChange(known -> known.merge(vote.proposal()));
      if (motion != null && vote.accepted() == ballot) {
        return end(() -> motion.result().complete(null));
      }
    }
    if (motion == null || ticks < motion.lastTick()) {
      return () -> {};
    }
    RuntimeException failure = failure(member.folder().member(), voters);
    return end(() -> motion.result().completeExceptionally(failure));
  }

  /** Fails the changes that wait, because this member ends. */
  void abandon(RuntimeException cause) {
    motions.forEach(motion -> motion.result().completeExceptionally(cause));
  }

  private void lead(Motion motion, Admission member, List<String> voters) {
    Vote vote = vote(member);
    if (ballot == 0) {
      ballot = FolderIdentity.idAfter(vote.promised(), random);
      member.onVote(new Vote(ballot, vote.accepted(), vote.proposal()));
    }
    if (vote(member).promised() != ballot || vote.accepted() == ballot) {
      return;
    }
    List<Greeting> promising = all(member, voters)
        .filter(one -> one.folder().vote().promised() == ballot)
        .toList();
    Vote last = promising.stream()
        .map(one -> one.folder().vote())
        .max(Comparator.comparingLong(Vote::accepted))
        .orElseThrow();
    ClusterIdentity next = motion.change().apply(member.folder().cluster().merge(last.proposal()));
    List<String> remaining = remaining(promising, next);
    missing = voters.stream().filter(voter -> !remaining.contains(voter)).toList();
    // A peer may know later voters than this member does.
    if (isMajority(remaining, voters)
        && promising.stream()
            .filter(one -> remaining.contains(one.folder().member()))
            .allMatch(one -> isMajority(remaining, one.voters()))) {
      member.onVote(new Vote(ballot, ballot, next));
      wasProposed = true;
    }
  }

  private Runnable end(Runnable report) {
    return () -> {
      motions.remove();
      ballot = 0;
      wasProposed = false;
      report.run();
    };
  }

  private RuntimeException failure(String self, List<String> voters) {
    if (wasProposed) {
      return new IllegalStateException("the majority has fallen silent, and the change may still"
          + " take effect: start the members that are down, and repeat it");
    }
    return new IllegalArgumentException(
        voters.isEmpty()
            ? self + " has no leader or has not caught up: ask a member that is ready"
            : "no majority of " + voters + " would work without " + missing + ", so the list stays"
                + " as it is: first start those that are down, and finish an earlier replacement");
  }

  private static Vote vote(Admission member) {
    return member.folder().vote();
  }

  private static Stream<Greeting> all(Admission member, List<String> voters) {
    Greeting own = new Greeting(member.folder(), member.isAdmitted(), "", voters);
    return Stream.concat(Stream.of(own), member.soundPeers().stream());
  }

  /** The senders that have caught up, and whose folders would stay in use. */
  private static List<String> remaining(List<Greeting> greetings, ClusterIdentity next) {
    return greetings.stream()
        .filter(one -> one.voters().contains(one.folder().member()))
        .map(Greeting::folder)
        .filter(folder -> next.seat(folder.member()).disk() <= folder.disk())
        .map(FolderIdentity::member)
        .toList();
  }

  private static boolean isMajority(List<String> names, List<String> voters) {
    return 2 * voters.stream().filter(names::contains).count() > voters.size();
  }
}
