package dev.understudy.backup;

import io.vertx.core.Future;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;

/**
 * The moments at which a target knows the last commit of the running store, without reading a log.
 *
 * <p>A store that is restored to an earlier point and written to forks the history. Its log has a
 * pause between the restored commit and its first own one, but the state did change in that pause:
 * the abandoned store was running. A sighting inside a pause reveals this.
 */
final class Sightings {
  /** Keeps the sightings of abandoned histories whose links were pruned. */
  static final String FILE = "abandoned.json";

  private static final String SCHEMA = "understudy-backup-abandoned-1";

  /** At this millisecond, this was the last commit. */
  record Sighting(Instant time, Point last) implements Comparable<Sighting> {
    private static final Comparator<Sighting> ORDER = Comparator.comparing(Sighting::time)
        .thenComparingLong(sighting -> sighting.last().lsn())
        .thenComparingInt(sighting -> sighting.last().checksum());

    static Sighting of(Point commit) {
      return new Sighting(commit.time(), commit);
    }

    @Override
    public int compareTo(Sighting other) {
      return ORDER.compare(this, other);
    }
  }

  private record Saved(List<Sighting> sightings) {}

  private final NavigableSet<Sighting> all;

  Sightings(List<Link> links, Collection<Sighting> saved) {
    all = new TreeSet<>(saved);
    for (Link link : links) {
      Sighting end = Sighting.of(link.manifest().to());
      // The date of a link comes from another clock, so it counts only if the store went back.
      if (all.higher(end) != null) {
        all.add(new Sighting(madeAt(link), end.last()));
      }
      all.add(Sighting.of(link.manifest().from()));
      all.add(end);
    }
  }

  /** The millisecond in which a link was made, which is never before its last commit. */
  static Instant madeAt(Link link) {
    Instant created = link.manifest().created().truncatedTo(ChronoUnit.MILLIS);
    Instant last = link.manifest().to().time();
    return created.isAfter(last) ? created : last;
  }

  /** True if there is a sighting after a commit and before a time. */
  boolean anyBetween(Point commit, Instant time) {
    Sighting next = all.higher(Sighting.of(commit));
    return next != null && next.time().isBefore(time);
  }

  /** The sightings after a commit and before a time, oldest first. */
  List<Sighting> between(Point commit, Instant time) {
    return anyBetween(commit, time)
        ? List.copyOf(
            all.subSet(Sighting.of(commit), false, new Sighting(time, Point.START), false))
        : List.of();
  }

  /** True if the store was seen at this commit at this time. */
  boolean has(Instant time, Point last) {
    return all.contains(new Sighting(time, last));
  }

  /** The sightings in the {@link #FILE} of a target. */
  static List<Sighting> savedIn(BackupTarget target) {
    if (!target.list().contains(FILE)) {
      return List.of();
    }
    try {
      return SealedJson.read(FILE, Contents.whole(target, FILE), SCHEMA, Saved.class)
          .sightings();
    } catch (RefusedBackupException damaged) {
      throw RefusedBackupException.damaged(
          "%s; it says when abandoned histories ran: copy it from another region, or delete it",
          damaged.getMessage());
    }
  }

  /** Adds to the {@link #FILE} of a target, durably. Writes nothing if nothing is new. */
  static Future<Void> save(BackupTarget target, Collection<Sighting> more) {
    if (more.isEmpty()) {
      return Future.succeededFuture();
    }
    NavigableSet<Sighting> saved = new TreeSet<>(savedIn(target));
    return saved.addAll(more)
        ? target.publish(FILE, SealedJson.write(SCHEMA, new Saved(List.copyOf(saved))))
        : target.sync();
  }
}
