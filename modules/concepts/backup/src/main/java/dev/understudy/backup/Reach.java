package dev.understudy.backup;

import dev.understudy.backup.Sightings.Sighting;
import dev.understudy.storage.RecordWalk;
import io.vertx.core.Future;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * The commits and times that the links of a target can restore, as {@link Span}s.
 *
 * <p>A link reaches from its beginning to the moment at which it was made, except for the pauses of
 * its log in which another history ran; see {@link Sightings}. Manifests do not show pauses, so the
 * log of a link is read if a sighting falls inside the link.
 */
final class Reach {
  private final Contents contents;
  private final BackupRules rules;
  private final Sightings sightings;
  private final Map<String, RefusedBackupException> broken; // by the id of the link
  private final List<Span> spans = new ArrayList<>();
  private final Set<String> surveyed = new TreeSet<>(); // the ids of the links behind the spans
  private final Set<Sighting> ends = new TreeSet<>(); // of all links
  private final Set<Sighting> foreign = new TreeSet<>(); // found in a pause
  private Point read = Point.START; // where the log that was read last begins
  private Set<Sighting> passed = new TreeSet<>(); // the ends of links in that log

  private Reach(Contents contents, BackupRules rules, List<Sighting> saved) {
    this.contents = contents;
    this.rules = rules;
    this.sightings = new Sightings(contents.links(), saved);
    this.broken = Chain.broken(contents, rules);
    contents.links().forEach(link -> ends.add(Sighting.of(link.manifest().to())));
  }

  /** The chain to an index or a time, from the manifests alone. */
  static Chain byManifests(Goal goal, Contents contents, BackupRules rules) {
    ClockCheck.byManifests(goal, contents.links());
    Reach reach = new Reach(contents, rules, List.of());
    for (Link link : reach.intact(link -> true)) {
      reach.new Walk(link, link.manifest().from()).finish();
    }
    return reach.best(goal).orElseThrow(() -> reach.refusal(goal));
  }

  /** The chain to a goal, with all its bytes checked. An index or a time avoids altered links. */
  static Future<CheckedChain> checkedChainTo(
      Goal goal, Contents contents, BackupTarget target, Job job, BackupRules rules) {
    return chainTo(goal, contents, target, job, rules)
        .compose(chain -> {
          CheckedChain checked = new CheckedChain(target, chain, goal, job, rules);
          return checked
              .check()
              .compose(intact -> goal instanceof Goal.ToIndex
                  ? ForkCheck.of(chain, checked.reached(), contents, target, job)
                  : Future.<Void>succeededFuture())
              .map(checked);
        })
        .recover(cause -> {
          if (isIndexOrTime(goal) && cause instanceof RefusedBackupException refused) {
            Optional<String> altered =
                refused.alteredLink().filter(id -> !contents.incomplete().containsKey(id));
            if (altered.isPresent()) {
              Contents rest = contents.withAltered(altered.get(), refused.getMessage());
              return checkedChainTo(goal, rest, target, job, rules);
            }
            Optional<Link> moment = ClockCheck.momentAt(goal, contents.links());
            if (refused.clockDoubt().isPresent() && moment.isPresent()) {
              ClockCheck.byManifests(goal, contents.links());
              return checkedChainTo(
                  new Goal.ToLink(moment.get().id()), contents, target, job, rules);
            }
          }
          return Future.failedFuture(cause);
        });
  }

  private static boolean isIndexOrTime(Goal goal) {
    return goal instanceof Goal.ToTime || goal instanceof Goal.ToIndex;
  }

  /** The chain to any goal. For a time it is of the history that ran then. */
  private static Future<Chain> chainTo(
      Goal goal, Contents contents, BackupTarget target, Job job, BackupRules rules) {
    if (!isIndexOrTime(goal)) {
      return Future.succeededFuture(Chain.to(goal, contents, rules));
    }
    Chain.checkNewestIsKnown(goal, contents);
    boolean isTime = goal instanceof Goal.ToTime;
    Reach reach = new Reach(contents, rules, isTime ? Sightings.savedIn(target) : List.of());
    return ClockCheck.byLogs(goal, contents, target, job)
        .compose(sound -> reach.survey(link -> Span.of(link).contains(goal), goal, target, job))
        .compose(_ -> reach
            .best(goal)
            .map(Future::succeededFuture)
            .orElseGet(() -> reach
                .survey(link -> true, goal, target, job)
                .compose(all -> Future.failedFuture(reach.refusal(goal)))));
  }

  /** Saves what only these links show of abandoned histories, so that they can be deleted. */
  static Future<Void> beforeDeleting(
      List<Link> dropped, Contents contents, BackupTarget target, Job job) {
    Set<String> ids = new TreeSet<>(dropped.stream().map(Link::id).toList());
    Reach reach = new Reach(contents, BackupRules.KEPT, List.of());
    return reach
        .survey(link -> !ids.contains(link.id()), new Goal.Latest(), target, job)
        .compose(_ -> Sightings.save(target, reach.foreign));
  }

  private Optional<Chain> best(Goal goal) {
    List<Span> found = spans.stream().filter(span -> span.contains(goal)).toList();
    Optional<Span> best = goal instanceof Goal.ToTime time
        ? ofOwnerAt(time, found).stream().max(Span.bestAt(time))
        : found.stream().max(Span.NEWEST);
    return best.map(span -> Chain.endingWith(span.link(), contents, rules));
  }

  /**
   * A copy may have run next to its original. The store that made the next link counts then, if one of
   * its spans has the whole millisecond.
   */
  private List<Span> ofOwnerAt(Goal.ToTime goal, List<Span> found) {
    Optional<String> owner = contents.links().stream()
        .filter(link -> !Span.of(link).isBefore(goal))
        .reduce((a, b) -> Sightings.madeAt(a).isBefore(Sightings.madeAt(b)) ? a : b)
        .map(link -> link.manifest().owner());
    List<Span> own = found.stream()
        .filter(span -> owner.equals(Optional.of(span.link().manifest().owner())))
        .filter(span -> span.until().isAfter(goal.time()))
        .toList();
    return own.isEmpty() ? found : own;
  }

  private RefusedBackupException refusal(Goal goal) {
    String ranges = new Ranges(goal, spans).toString();
    for (Link link : contents.links()) {
      RefusedBackupException why = broken.get(link.id());
      if (why != null && !Span.of(link).isBefore(goal)) {
        return why.followedBy(ranges);
      }
    }
    return Chain.outOfReach(goal, contents, ranges);
  }

  /** The links whose chains are whole, newest first. */
  private List<Link> intact(Predicate<Link> which) {
    return Retention.childrenFirst(contents.links().stream()
        .filter(link -> !broken.containsKey(link.id()) && which.test(link))
        .toList());
  }

  /** Adds the spans of these links. */
  private Future<Void> survey(Predicate<Link> which, Goal goal, BackupTarget target, Job job) {
    return Steps.each(intact(which.and(link -> !surveyed.contains(link.id()))), link -> {
      surveyed.add(link.id());
      Point from = link.manifest().from();
      Point to = link.manifest().to();
      // An index needs no pauses. It reads a log only to find damage that an older link avoids,
      // but an older full link may be of another history.
      boolean isTakenAsIs = goal instanceof Goal.ToIndex && link.manifest().kind() == Kind.FULL;
      if (isTakenAsIs || !sightings.anyBetween(from, to.time())) {
        new Walk(link, from).finish();
      } else if (read.lsn() <= from.lsn() && passed.contains(Sighting.of(to))) {
        new Walk(link, to).finish(); // a newer link has the same log
      } else {
        return read(link, target, job);
      }
      return Future.succeededFuture();
    });
  }

  private Future<Void> read(Link link, BackupTarget target, Job job) {
    Walk walk = new Walk(link, link.manifest().from());
    return LogCheck.read(link, target, job, walk)
        .onSuccess(_ -> {
          walk.finish();
          read = link.manifest().from();
          passed = walk.endsPassed;
        })
        .recover(cause -> {
          if (!(cause instanceof RefusedBackupException damage)) {
            return Future.failedFuture(cause);
          }
          broken.put(link.id(), damage);
          return Future.succeededFuture();
        });
  }

  /** Follows the commits of a link, and ends a span at each pause in which another history ran. */
  private final class Walk implements RecordWalk.Visitor {
    private final Link link;
    private final List<Span> found = new ArrayList<>();
    private final Set<Sighting> endsPassed = new TreeSet<>();
    private Point first;
    private Instant since;
    private Point last;

    Walk(Link link, Point start) {
      this.link = link;
      this.first = start;
      this.since = start.time();
      this.last = start;
    }

    @Override
    public void passed(long lsn, int checksum, long end, long epochMillis) {
      if (lsn > last.lsn()) {
        Point next = new Point(lsn, checksum, Instant.ofEpochMilli(epochMillis));
        pauseUntil(Sighting.of(next));
        last = next;
        if (ends.contains(Sighting.of(next))) {
          endsPassed.add(Sighting.of(next));
        }
      }
    }

    /** Without commits after the last one, the state lasted until the link was made. */
    void finish() {
      last = link.manifest().to();
      Instant until = Sightings.madeAt(link);
      if (sightings.has(until, last)) {
        pauseUntil(new Sighting(until, last));
      } else if (sightings.anyBetween(last, until)) {
        until = last.time(); // a later link has older commits, so the date is of a clock that errs
      }
      found.add(new Span(link, first, since, last, until, false));
      spans.addAll(found);
    }

    private void pauseUntil(Sighting end) {
      List<Sighting> seen = sightings.between(last, end.time());
      int own = seen.size(); // from here on, this history ran again
      while (own > 0 && seen.get(own - 1).last().equals(last)) {
        own--;
      }
      if (own > 0) {
        foreign.addAll(seen.subList(0, own));
        found.add(new Span(link, first, since, last, last.time(), true));
        Sighting again = own < seen.size() ? seen.get(own) : end;
        first = again.last();
        since = again.time();
      }
    }
  }
}
