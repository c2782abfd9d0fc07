package dev.understudy.replication;

import dev.understudy.replication.ReplicationMessage.Standing;
import dev.understudy.replication.ReplicationMessage.Standing.Disks;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * The rule for a takeover: whether the answers to a survey suffice, and whose log is the most recent.
 *
 * <p>A <em>witness</em> is a member that has answered, and that remembers all it has acknowledged. A
 * member that lost its disk is none until it has caught up. If every set of members that can
 * acknowledge a write contains a witness, the most recent log has every acknowledged write.
 *
 * @param byMember the answers
 * @param asked the number of members that were asked
 */
public record SurveyAnswers(SortedMap<String, Standing> byMember, int asked) {
  /** Compares logs as Raft does (§5.4.1): by the epoch of the last entry, and then by length. */
  private record LogEnd(long epoch, long index) implements Comparable<LogEnd> {
    @Override
    public int compareTo(LogEnd other) {
      return epoch == other.epoch
          ? Long.compare(index, other.index)
          : Long.compare(epoch, other.epoch);
    }
  }

  /** Takes these answers, except those from a disk that was lost afterwards. */
  public static SurveyAnswers of(Map<String, Standing> answers, int asked) {
    SortedMap<String, Standing> current = new TreeMap<>(answers);
    removeLost(current, Standing::disks);
    return new SurveyAnswers(current, asked);
  }

  /**
   * Removes each answer from a disk that is lost according to another answer. Its member has
   * forgotten its promise, and may have acknowledged further writes of the old leader.
   */
  public static <A> void removeLost(SortedMap<String, A> answers, Function<A, Disks> disks) {
    List<Disks> reports = answers.values().stream().map(disks).toList();
    answers.entrySet().removeIf(answer -> {
      long own = disks.apply(answer.getValue()).own();
      return reports.stream().anyMatch(it -> it.others().getOrDefault(answer.getKey(), 1L) > own);
    });
  }

  /** Quorum intersection: among this many members, one has each write that the mode acknowledges. */
  public static int witnessesNeeded(Mode mode, int members) {
    return members - mode.copies(members, 1) + 1;
  }

  /** The answers of the witnesses. */
  public SortedMap<String, Standing> witnesses() {
    SortedMap<String, Standing> witnesses = new TreeMap<>(byMember);
    witnesses.values().removeIf(standing -> !standing.disks().joined());
    return witnesses;
  }

  /** True with this many witnesses. Also true once all have answered, because nobody knows more. */
  public boolean suffice(int needed) {
    return witnesses().size() >= needed || byMember.size() == asked;
  }

  /** The answers that count: those of the witnesses, or all if they suffice only together. */
  public SortedMap<String, Standing> counted(int needed) {
    return suffice(needed) && witnesses().size() < needed ? new TreeMap<>(byMember) : witnesses();
  }

  /** The member with the most recent log. Among equals it is the first by name. */
  public Optional<String> mostRecent() {
    return mostRecent(Comparator.reverseOrder());
  }

  /** The member with the most recent log. Among equals it is the greatest in this order. */
  public Optional<String> mostRecent(Comparator<String> amongEquals) {
    return byMember.keySet().stream()
        .max(Comparator.comparing(this::logEndOf).thenComparing(amongEquals));
  }

  /** True if a member has a more recent log than one that ends with this entry. */
  public boolean isAnyAheadOf(long lastEpoch, long lastIndex) {
    LogEnd end = new LogEnd(lastEpoch, lastIndex);
    return byMember.keySet().stream().anyMatch(member -> logEndOf(member).compareTo(end) > 0);
  }

  private LogEnd logEndOf(String member) {
    Standing standing = byMember.get(member);
    return new LogEnd(standing.lastEpoch(), standing.lastIndex());
  }
}
