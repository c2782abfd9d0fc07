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
 * <p>A write has the time of its leader's clock, and a link that of the backups' clock. No time decides
 * what is archived. But if the clocks disagree, the times in the link go backwards, and so a restore
 * to a time is refused.
 *
 * @param millis the date of the link
 * @param skewMillis how far the leader's clock was ahead of that; 0 within {@link #MAX_SKEW_MILLIS}
 */
record LinkEnd(Position position, long millis, long skewMillis) {
  /** Clocks that differ by no more count as the same. */
  static final long MAX_SKEW_MILLIS = 100;

  private static final String CLIENT = "(log)";
  private static final Pattern TEXT =
      Pattern.compile("(\\d+) writes, hash (-?\\d+), skew (-?\\d+)");

  /** The end after a request that the leader dated while the backups' clock went from one time to another. */
  static LinkEnd of(Position position, long leader, long asked, long answered) {
    long date = Math.min(Math.max(leader, asked), answered);
    return new LinkEnd(position, date, isNear(leader, date) ? 0 : leader - date);
  }

  /** Empty for a link of release 1.6.0, or of a design without a leader. */
  static Optional<LinkEnd> of(Link link, BackupTarget vault) {
    List<Piece> pieces = link.manifest().pieces();
    if (link.manifest().to().isSame(link.manifest().from())) {
      return Optional.empty();
    }
    List<Commit> commits = LinkFiles.commitsIn(vault, link, pieces.get(pieces.size() - 1));
    Commit last = commits.get(commits.size() - 1);
    Matcher text = TEXT.matcher(last.command().key());
    if (!last.client().equals(CLIENT) || !text.matches()) {
      return Optional.empty();
    }
    var position = new Position(Integer.parseInt(text.group(1)), Long.parseLong(text.group(2)));
    return Optional.of(new LinkEnd(position, last.epochMillis(), Long.parseLong(text.group(3))));
  }

  Commit commit() {
    return note(
        millis, position.writes() + " writes, hash " + position.hash() + ", skew " + skewMillis);
  }

  Clock clock() {
    return Clock.fixed(Instant.ofEpochMilli(millis), ZoneOffset.UTC);
  }

  /** The records between the end of the link before and this one. */
  List<Commit> journalSince(LinkEnd start, List<Commit> writes) {
    List<Commit> journal = new ArrayList<>();
    for (Commit write : writes) {
      long dated = write.epochMillis();
      long inside = Math.min(Math.max(dated, start.millis), millis);
      long time = isNear(dated, inside) ? inside : dated;
      journal.add(new Commit(time, write.client(), write.sequence(), write.command()));
    }
    for (long skew : List.of(start.skewMillis, skewMillis)) {
      if (skew != 0) {
        journal.add(note(millis, "the clock of the backups"));
        journal.add(note(millis + skew, "the clock of the leader"));
      }
    }
    return journal;
  }

  private static boolean isNear(long one, long other) {
    return Math.abs(one - other) <= MAX_SKEW_MILLIS;
  }

  private static Commit note(long time, String text) {
    return new Commit(time, CLIENT, 1, new Command.Get(text));
  }
}
