package dev.understudy.blueprint;

import dev.understudy.backup.BackupTarget;
import dev.understudy.backup.Link;
import dev.understudy.backup.Piece;
import dev.understudy.blueprint.RecordingStore.Position;
import dev.understudy.storage.Command;
import dev.understudy.storage.Commit;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The last record in each link of a design with a leader. It tells the next link where to go on.
 *
 * <p>A write has the time of its {@linkplain LogClock leader's clock}, and a link that of the backups' clock. No time decides
 * what is archived. But if the times of a link do not fit together, a restore to any of them is refused.
 *
 * @param hasChanged false if the cluster had no write since it began
 * @param millis the date of the link
 * @param clocksAgree true if the leader's clock showed that date too
 */
record LinkEnd(Position position, boolean hasChanged, long millis, boolean clocksAgree) {
  private static final String CLIENT = "(log)";
  private static final Pattern TEXT =
      Pattern.compile("(\\d+) writes, hash (-?\\d+), clocks (\\w+)(, unchanged)?");

  /** The end after a request that the leader dated while the backups' clock went from one time to another. */
  static LinkEnd of(RecordingStore store, long asked, long answered) {
    long leader = store.lastMillis();
    long date = Math.min(Math.max(leader, asked), answered);
    return new LinkEnd(store.position(), store.hasChanged(), date, isNear(leader, date));
  }

  /** Empty for a link of release 1.6.0, or of a design without a leader. */
  static Optional<LinkEnd> of(Link link, BackupTarget vault) {
    List<Piece> pieces = link.manifest().pieces();
    if (isMissingIn(link)) {
      return Optional.empty();
    }
    List<Commit> commits = LinkFiles.commitsIn(vault, link, pieces.getLast());
    Commit last = commits.getLast();
    Matcher text = TEXT.matcher(last.command().key());
    if (!last.client().equals(CLIENT) || !text.matches()) {
      return Optional.empty();
    }
    var position = new Position(Integer.parseInt(text.group(1)), Long.parseLong(text.group(2)));
    return Optional.of(new LinkEnd(
        position, text.group(4) == null, last.epochMillis(), text.group(3).equals("agree")));
  }

  /** True for a link that is a snapshot without any record. */
  static boolean isMissingIn(Link link) {
    return link.manifest().to().isSame(link.manifest().from());
  }

  Commit commit() {
    String clocks = clocksAgree ? "agree" : "differ";
    String text = position.writes() + " writes, hash " + position.hash() + ", clocks " + clocks;
    return note(millis, hasChanged ? text : text + ", unchanged");
  }

  Clock clock() {
    return Clock.fixed(Instant.ofEpochMilli(millis), ZoneOffset.UTC);
  }

  /** The records between the end of the link before and this one. */
  List<Commit> journalSince(LinkEnd start, List<Commit> writes) {
    List<Commit> journal = new ArrayList<>();
    boolean isSound = start.clocksAgree && clocksAgree;
    long time = start.millis;
    for (Commit write : writes) {
      time = Math.min(Math.max(write.epochMillis(), time), millis);
      isSound &= isNear(write.epochMillis(), time);
      journal.add(dated(write, time));
    }
    return isSound ? journal : inDoubtSince(start, writes);
  }

  /**
   * A restore refuses the times that a step back spans. This one spans all between the two dates,
   * however little or much the leader's clock was wrong. A write from before the first date shows that
   * the link before came from a {@linkplain SplitBrain replaced leader}, so the doubt begins with it.
   */
  private List<Commit> inDoubtSince(LinkEnd start, List<Commit> writes) {
    List<Commit> journal = new ArrayList<>();
    long since = writes.stream()
        .mapToLong(Commit::epochMillis)
        .filter(time -> time > 0 && start.clocksAgree)
        .reduce(start.millis + 1, Math::min);
    if (millis - 1 > since) {
      journal.add(note(millis - 1, "a clock was wrong until here"));
      journal.add(note(since, "a clock was wrong from here"));
    }
    writes.forEach(write -> journal.add(dated(write, millis)));
    return journal;
  }

  private static Commit dated(Commit write, long time) {
    return new Commit(time, write.client(), write.sequence(), write.command());
  }

  private static boolean isNear(long one, long other) {
    return Math.abs(one - other) <= LogClock.MAX_SKEW_MILLIS;
  }

  static Commit note(long time, String text) {
    return new Commit(time, CLIENT, 1, new Command.Get(text));
  }
}
