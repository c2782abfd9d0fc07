package dev.understudy.backup;

import io.vertx.core.Future;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Decides which backups are kept: the newest full ones with everything that builds on them, and
 * also the newest chain that was ever restored. It never drops broken chains and unreadable
 * manifests, because a person should look at them. Until then, nothing is pruned.
 */
public final class Retention {
  private final int fulls;

  private Retention(int fulls) {
    this.fulls = fulls;
  }

  /**
   * Keeps this number of full backups.
   *
   * @throws IllegalArgumentException if it is less than 1
   */
  public static Retention keepFull(int fulls) {
    if (fulls < 1) {
      throw new IllegalArgumentException(
          "a retention keeps 1 full backup or more, but it is told to keep " + fulls);
    }
    return new Retention(fulls);
  }

  /** The links that are not kept, oldest first. */
  public List<Link> dropped(Contents contents) {
    List<String> fullIds = contents.links().stream()
        .filter(link -> link.manifest().kind() == Kind.FULL)
        .map(Link::id)
        .filter(id -> !contents.incomplete().containsKey(id))
        .toList();
    Set<String> kept =
        new TreeSet<>(fullIds.subList(Math.max(0, fullIds.size() - fulls), fullIds.size()));
    Map<String, String> roots = roots(contents);
    List<Link> intact =
        contents.links().stream().filter(link -> roots.containsKey(link.id())).toList();
    childrenFirst(intact).stream()
        .filter(link -> contents.restored().containsKey(link.id()))
        .map(link -> Chain.endingWith(link, contents, BackupRules.KEPT))
        .filter(chain -> contents.verified(chain.links()).isPresent())
        .findFirst()
        .ifPresent(chain -> kept.add(chain.root().id()));
    return intact.stream().filter(link -> !kept.contains(roots.get(link.id()))).toList();
  }

  /** Fails unless all that stays after these links are deleted passes its checksums. */
  static Future<Void> checkRest(
      List<Link> dropped, Contents contents, BackupTarget target, Job job) {
    if (dropped.isEmpty()) {
      return Future.succeededFuture();
    }
    for (String damage : contents.damaged().values()) {
      throw refusal(damage);
    }
    for (RefusedBackupException broken :
        Chain.broken(contents, BackupRules.KEPT).values()) {
      throw refusal(broken.getMessage());
    }
    Set<String> ids = new TreeSet<>(dropped.stream().map(Link::id).toList());
    List<Link> rest =
        contents.links().stream().filter(link -> !ids.contains(link.id())).toList();
    Chunks chunks =
        new Chunks(job, rest.stream().mapToLong(link -> link.manifest().bytes()).sum());
    return Steps.each(
            rest,
            link -> Steps.each(
                link.manifest().pieces(), piece -> chunks.read(target, link, piece, _ -> {})))
        .recover(cause -> Future.failedFuture(
            cause instanceof RefusedBackupException ? refusal(cause.getMessage()) : cause));
  }

  private static RefusedBackupException refusal(String damage) {
    return RefusedBackupException.damaged(
        "nothing was pruned, because a backup that would stay is damaged: %s. To prune, repair it,"
            + " or move its files and those of the backups that build on it to another folder",
        damage);
  }

  /** For each link the id of the full link of its chain, unless that chain is broken. */
  private static Map<String, String> roots(Contents contents) {
    Set<String> broken = Chain.broken(contents, BackupRules.KEPT).keySet();
    Map<String, String> roots = new TreeMap<>();
    for (Link link : contents.links()) {
      if (!broken.contains(link.id())) {
        Manifest manifest = link.manifest();
        roots.put(
            link.id(), manifest.kind() == Kind.FULL ? link.id() : roots.get(manifest.parent()));
      }
    }
    return roots;
  }

  /** The rule of B5: a link is deleted after those that build on it, which have higher numbers. */
  static List<Link> childrenFirst(List<Link> links) {
    return links.stream()
        .sorted(
            Comparator.comparingLong((Link link) -> FileNames.number(link.id())).reversed())
        .toList();
  }
}
