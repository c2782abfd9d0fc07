package dev.understudy.raft;

import static java.util.stream.Collectors.joining;

import dev.understudy.raft.RaftMessage.AppendEntries;
import dev.understudy.raft.RaftMessage.AppendEntriesReply;
import dev.understudy.raft.RaftMessage.Entry;
import dev.understudy.raft.RaftMessage.RequestVote;
import dev.understudy.raft.RaftMessage.RequestVoteReply;
import dev.understudy.raft.RaftNode.Role;
import dev.understudy.raft.RaftNode.State;
import dev.understudy.storage.Command.Put;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Puts a step of {@link RaftStepper} into words. "3/1" is the entry at index 3, of term 1. */
final class StepText {
  private StepText() {}

  static String of(Record message) {
    List<String> parts = switch (message) {
      case RequestVote request ->
        List.of(
            "term " + request.term(),
            "last " + request.lastLogIndex() + "/" + request.lastLogTerm());
      case RequestVoteReply reply ->
        List.of("term " + reply.term(), reply.voteGranted() ? "yes" : "no");
      case AppendEntries request ->
        List.of(
            "term " + request.term(),
            "prev " + request.prevLogIndex() + "/" + request.prevLogTerm(),
            toys(request.entries()),
            "commit " + request.leaderCommit());
      case AppendEntriesReply reply ->
        List.of(
            "term " + reply.term(), (reply.success() ? "yes, up to " : "no, try ") + reply.index());
      default -> throw new IllegalArgumentException("no message of Raft: " + message);
    };
    return message.getClass().getSimpleName() + "(" + String.join(", ", parts) + ")";
  }

  /** The differences between two states of one node. */
  static List<String> changes(State before, State after) {
    List<String> changes = new ArrayList<>();
    if (after.role() != before.role() || after.currentTerm() != before.currentTerm()) {
      changes.add(after.role().name().toLowerCase(Locale.ROOT) + " in term " + after.currentTerm());
    }
    boolean hadVoted = !before.votedFor().isEmpty() && before.currentTerm() == after.currentTerm();
    if (!hadVoted && !after.votedFor().isEmpty()) {
      changes.add("votes for " + after.votedFor());
    }
    int kept = 0;
    while (kept < Math.min(before.log().size(), after.log().size())
        && before.log().get(kept).equals(after.log().get(kept))) {
      kept++;
    }
    if (kept < before.log().size()) {
      changes.add("removes " + toys(before.log().subList(kept, before.log().size())));
    }
    if (kept < after.log().size()) {
      changes.add("appends " + toys(after.log().subList(kept, after.log().size())));
    }
    if (before.role() == Role.LEADER && after.role() == Role.LEADER) {
      after.matchIndex().forEach((follower, index) -> {
        if (!index.equals(before.matchIndex().get(follower))) {
          changes.add("matchIndex " + index);
        }
      });
    }
    if (after.commitIndex() != before.commitIndex()) {
      changes.add("commitIndex " + after.commitIndex());
    }
    return changes;
  }

  private static String toys(List<Entry> entries) {
    return entries.stream()
        .map(entry -> entry.request() == null ? "no-op" : ((Put) entry.request().command()).value())
        .collect(joining(", ", "[", "]"));
  }
}
