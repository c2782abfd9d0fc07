package dev.understudy.backup;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * The links that a restore needs: a full one, and those that build on it one after the other. This
 * is decided from the manifests and the sizes of files; the pieces are read later.
 */
public final class Chain {
  private final List<Link> links;

  private Chain(List<Link> links) {
    this.links = List.copyOf(links);
  }

  /** The full link, followed by the others in order. */
  public List<Link> links() {
    return links;
  }

  /** The full link. */
  public Link root() {
    return links.getFirst();
  }

  /** The last link. */
  public Link tip() {
    return links.getLast();
  }

  /**
   * Finds the best chain to a goal. Manifests do not show where a history has forked, so for a time
   * a {@link Restore} may take another chain, or refuse.
   *
   * @throws RefusedBackupException if a necessary link is missing, reordered, foreign or altered;
   *     or if no chain reaches the goal. The message names the link, or says what can be reached
   */
  public static Chain to(Goal goal, Contents contents) {
    return to(goal, contents, BackupRules.KEPT);
  }

  static Chain to(Goal goal, Contents contents, BackupRules rules) {
    checkNewestIsKnown(goal, contents);
    if (goal instanceof Goal.ToIndex || goal instanceof Goal.ToTime) {
      return Reach.byManifests(goal, contents, rules);
    }
    List<Chain> chains = new ArrayList<>();
    RefusedBackupException broken = null;
    for (Link tip : tips(goal, contents)) {
      try {
        chains.add(endingWith(tip, contents, rules));
      } catch (RefusedBackupException refused) {
        broken = broken == null ? refused : broken;
      }
    }
    if (chains.isEmpty()) {
      throw broken == null ? outOfReach(goal, contents, "") : broken;
    }
    return Collections.min(
        chains, Comparator.comparingInt(chain -> chain.links().size()));
  }

  /**
   * An unreadable manifest may be that of the newest link. It does not matter if it is older than
   * the newest full link, which builds on nothing.
   */
  static void checkNewestIsKnown(Goal goal, Contents contents) {
    if (goal instanceof Goal.Latest || goal instanceof Goal.ToTime) {
      long newestFull = newestFull(contents.links());
      contents.damaged().forEach((manifest, damage) -> {
        if (FileNames.number(manifest) > newestFull) {
          throw RefusedBackupException.damaged(
              "%s; so it is not known which link is the newest: name a link or a record to restore",
              damage);
        }
      });
    }
  }

  private static long newestFull(List<Link> links) {
    return links.stream()
        .filter(link -> link.manifest().kind() == Kind.FULL)
        .mapToLong(link -> FileNames.number(link.id()))
        .max()
        .orElse(0);
  }

  /** The named link; or the newest link, and those since the newest full one with the same end. */
  private static List<Link> tips(Goal goal, Contents contents) {
    if (goal instanceof Goal.ToLink(String id)) {
      return contents.link(id).stream().toList();
    }
    List<Link> links = contents.links();
    long newestFull = newestFull(links);
    return links.stream()
        .filter(link -> FileNames.number(link.id()) >= newestFull)
        .filter(link -> link.manifest().to().isSame(links.getLast().manifest().to()))
        .toList();
  }

  static Chain endingWith(Link tip, Contents contents, BackupRules rules) {
    List<Link> links = new ArrayList<>(List.of(tip));
    Link link = tip;
    while (link.manifest().kind() != Kind.FULL) {
      link = rules.parentOf(link, contents);
      links.add(link);
    }
    Collections.reverse(links);
    links.forEach(rules::checkNames);
    links.forEach(needed -> checkComplete(needed, contents));
    return new Chain(links);
  }

  /** For each link whose chain is broken, the reason. Looks at each link once. */
  static Map<String, RefusedBackupException> broken(Contents contents, BackupRules rules) {
    Map<String, RefusedBackupException> broken = new LinkedHashMap<>();
    for (Link link : contents.links()) {
      try {
        if (link.manifest().kind() != Kind.FULL) {
          RefusedBackupException inherited =
              broken.get(rules.parentOf(link, contents).id());
          if (inherited != null) {
            throw inherited;
          }
        }
        rules.checkNames(link);
        checkComplete(link, contents);
      } catch (RefusedBackupException refused) {
        broken.put(link.id(), refused);
      }
    }
    return broken;
  }

  private static void checkComplete(Link link, Contents contents) {
    if (contents.incomplete().containsKey(link.id())) {
      throw RefusedBackupException.damaged("%s", contents.incomplete().get(link.id()));
    }
  }

  /** The refusal of a goal that no link has. The ranges are those around an index or a time. */
  static RefusedBackupException outOfReach(Goal goal, Contents contents, String ranges) {
    List<Link> links = contents.links();
    if (!contents.damaged().isEmpty()) {
      return RefusedBackupException.damaged(
              "%s; %s cannot be reached without it",
              String.join("; ", contents.damaged().values()), goal)
          .followedBy(ranges);
    }
    if (links.isEmpty()) {
      return new RefusedBackupException("there is no backup here: make a full one first");
    }
    if (goal instanceof Goal.ToLink) {
      return new RefusedBackupException(
          "there is no link %s here; the newest one is %s",
          goal, links.getLast().id());
    }
    return new RefusedBackupException("%s is out of reach: %s", goal, ranges);
  }

  /** The rule of B2. */
  static Link parentOf(Link child, Contents contents) {
    Manifest manifest = child.manifest();
    Link parent = contents.link(String.valueOf(manifest.parent())).orElse(null);
    if (parent == null) {
      String damage = contents.damaged().get(FileNames.manifest(manifest.parent()));
      throw RefusedBackupException.damaged(
          "%s builds on %s, which is %s: restore to a point before it, or make a new full backup",
          child.id(), manifest.parent(), damage == null ? "missing" : "unreadable: " + damage);
    }
    if (!parent.manifest().system().equals(manifest.system())) {
      throw RefusedBackupException.damaged(
          "%s is foreign: it belongs to the system %s, and %s, which builds on it, to %s",
          parent.id(), parent.manifest().system(), child.id(), manifest.system());
    }
    if (!parent.sha256().equals(manifest.parentSha256())) {
      throw RefusedBackupException.damaged(
          "%s is altered: it is not the link on which %s was made", parent.id(), child.id());
    }
    checkNoGap(parent, child);
    return parent;
  }

  /** Each link begins at the commit where its parent ends, so a restore never crosses a gap. */
  private static void checkNoGap(Link parent, Link child) {
    Point end = parent.manifest().to();
    Point begin = child.manifest().from();
    boolean isLater = FileNames.number(parent.id()) < FileNames.number(child.id());
    if (!begin.isSame(end) || !isLater) {
      throw RefusedBackupException.damaged(
          "%s is out of order: it begins after %s, but %s, on which it builds, ends with %s",
          child.id(), begin, parent.id(), end);
    }
  }

  /** The rule of B7: only files of a store, none twice; a snapshot only first in a full link. */
  static void checkNames(Link link) {
    Set<String> seen = new TreeSet<>();
    for (Piece piece : link.manifest().pieces()) {
      String file = piece.file();
      boolean isSnapshot = FileNames.isSnapshot(file)
          && seen.isEmpty()
          && link.manifest().kind() == Kind.FULL
          && piece.offset() == 0;
      if (!isSnapshot && !FileNames.isSegment(file)) {
        throw new RefusedBackupException(
            "%s is refused: it names \"%s\", which is not a file of a store; "
                + "a restore writes nothing else",
            link.id(), file);
      }
      if (!seen.add(file)) {
        throw new RefusedBackupException("%s is refused: it names %s twice", link.id(), file);
      }
    }
  }
}
