package dev.understudy.exam;

import dev.understudy.backup.Chain;
import dev.understudy.backup.Contents;
import dev.understudy.backup.Goal;
import dev.understudy.backup.Kind;
import dev.understudy.backup.Link;
import dev.understudy.backup.Manifest;
import dev.understudy.backup.Point;
import dev.understudy.backup.RefusedBackupException;
import dev.understudy.exam.ExamQuestion.Part;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;

/** What can be restored from this chain? {@link Chain} answers. */
final class RestoreQuestion {
  private static final int NIGHTS = 10;
  private static final String TEXT = """
      A database is backed up every night. A full backup is a snapshot taken after the commit \
      shown; it cannot be rolled back. An incremental backup holds the commits since the night \
      before. Two backups are lost, and so is the database. To undo a mistake, you restore the \
      newest state that does not contain it. What is the last commit in that state?""";

  private final List<Integer> ends = new ArrayList<>(); // the last commit of each night
  private final List<Integer> full;
  private final List<Integer> lost;
  private final List<Link> links = new ArrayList<>(); // those that are left

  private RestoreQuestion(Dice dice) {
    full = List.of(0, dice.between(3, 4), dice.between(6, 8));
    lost = dice.shuffled(Dice.range(1, NIGHTS - 2)).subList(0, 2);
    for (int night = 0; night < NIGHTS; night++) {
      ends.add(night == 0 ? dice.between(10, 40) : ends.get(night - 1) + dice.between(3, 6));
      boolean isFull = full.contains(night);
      Point from = new Point(ends.get(isFull ? night : night - 1), 0, Instant.EPOCH);
      Point to = new Point(ends.get(night), 0, Instant.EPOCH);
      Kind kind = isFull ? Kind.FULL : Kind.INCREMENTAL;
      String parent = isFull ? null : (night - 1) + "-link";
      if (!lost.contains(night)) {
        links.add(new Link(
            new Manifest(
                night + "-link", kind, "bank", parent, "", from, to, Instant.EPOCH, List.of()),
            ""));
      }
    }
  }

  static Draft draw(Dice dice) {
    RestoreQuestion question = new RestoreQuestion(dice);
    List<Integer> mistakes = Dice.range(2, NIGHTS - 1).stream() // one on each day
        .map(night -> dice.between(question.ends.get(night - 1) + 2, question.ends.get(night)))
        .toList();
    return new Draft(
        TEXT,
        Draft.grid(
            "night", Dice.range(0, NIGHTS - 1), List.of("full", "incremental"), question::cell),
        dice.balanced(mistakes, mistake -> !question.chain(mistake - 1).isEmpty()).stream()
            .map(question::part)
            .toList());
  }

  private String cell(int row, int night) {
    if (full.contains(night) != (row == 0)) {
      return "";
    }
    String first = row == 0 ? "" : (ends.get(night - 1) + 1) + "–";
    return lost.contains(night) ? "(lost)" : first + ends.get(night);
  }

  private Part part(int mistake) {
    int commit = mistake - 1;
    while (chain(commit).isEmpty()) {
      commit--;
    }
    List<String> nights =
        chain(commit).stream().map(link -> link.id().replace("-link", "")).toList();
    String reason = "Load the full backup of night " + nights.get(0)
        + (nights.size() == 1
            ? "."
            : " and replay up to commit %s, which is in night %s."
                .formatted(commit, nights.get(nights.size() - 1)));
    if (commit < mistake - 1) {
      int next = ends.indexOf(commit) + 1;
      reason +=
          " Commit %s cannot be replayed, because the backup of night %s is %s. No later full backup that is left is older than the mistake."
              .formatted(commit + 1, next, lost.contains(next) ? "lost" : "a full one");
    }
    Stream<Integer> choices =
        Stream.concat(ends.stream().filter(end -> end < mistake), Stream.of(mistake - 1));
    return new Part(
        "The mistake is commit " + mistake + ".",
        choices.map(String::valueOf).toList(),
        String.valueOf(commit),
        reason);
  }

  /** The links that restore this commit; none if that is refused. */
  private List<Link> chain(int commit) {
    try {
      Contents contents =
          new Contents(links, new TreeMap<>(), new TreeMap<>(), List.of(), new TreeMap<>());
      return Chain.to(new Goal.ToIndex(commit), contents).links();
    } catch (RefusedBackupException refused) {
      return List.of();
    }
  }
}
