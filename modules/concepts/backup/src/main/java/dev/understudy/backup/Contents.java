package dev.understudy.backup;

import dev.understudy.storage.DiskFile;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The content of a target.
 *
 * @param links the links with a readable manifest, oldest first
 * @param damaged the unreadable manifests: the name of the file, and what is wrong with it
 * @param restored the result of the last restore of a link, by its id
 * @param unfinished files that an interrupted job has left
 * @param incomplete the links with a data file that is missing or has the wrong size: the id, and
 *     what is wrong
 */
public record Contents(
    List<Link> links,
    Map<String, String> damaged,
    Map<String, Verified> restored,
    List<String> unfinished,
    Map<String, String> incomplete) {
  private static final int MOST_BYTES = 4 << 20; // of a manifest

  /** Copies the lists. */
  public Contents {
    links = List.copyOf(links);
    unfinished = List.copyOf(unfinished);
  }

  /** Reads all manifests of a target and the sizes of their data files, and changes nothing. */
  public static Contents of(BackupTarget target) {
    List<String> names = target.list();
    Set<String> present = new TreeSet<>(names);
    List<Link> links = new ArrayList<>();
    Map<String, String> damaged = new LinkedHashMap<>();
    Map<String, Verified> restored = new TreeMap<>();
    for (String id : ids(names)) {
      try {
        links.add(read(target, id));
        if (present.contains(FileNames.verified(id))) {
          readVerified(target, id).ifPresent(verified -> restored.put(id, verified));
        }
      } catch (RefusedBackupException refused) {
        damaged.put(FileNames.manifest(id), refused.getMessage());
      }
    }
    return new Contents(
        links, damaged, restored, unfinished(names, links), incomplete(target, links));
  }

  private static Map<String, String> incomplete(BackupTarget target, List<Link> links) {
    Map<String, String> incomplete = new TreeMap<>();
    for (Link link : links) {
      try {
        checkPieces(target, link);
      } catch (RefusedBackupException refused) {
        incomplete.put(link.id(), refused.getMessage());
      }
    }
    return incomplete;
  }

  /** Refuses a link with a data file that is missing or has the wrong size. */
  static void checkPieces(BackupTarget target, Link link) {
    link.manifest().pieces().stream()
        .filter(piece -> FileNames.isSegment(piece.file()) || FileNames.isSnapshot(piece.file()))
        .forEach(piece -> Chunks.open(target, link, piece).close());
  }

  /** The ids of all links that have a manifest, oldest first. */
  private static List<String> ids(List<String> names) {
    return names.stream()
        .filter(FileNames::isManifest)
        .map(FileNames::owner)
        .sorted(Comparator.comparingLong(FileNames::number))
        .toList();
  }

  /** A link that another one builds on was finished, even if its manifest is missing now. */
  private static List<String> unfinished(List<String> names, List<Link> links) {
    Set<String> finished = new TreeSet<>(ids(names));
    links.stream()
        .filter(link -> link.manifest().parent() != null)
        .forEach(link -> finished.add(link.manifest().parent()));
    return names.stream()
        .filter(name -> FileNames.owner(name) != null)
        .filter(name ->
            !finished.contains(FileNames.owner(name)) || name.endsWith(DirectoryTarget.UNFINISHED))
        .toList();
  }

  /**
   * Deletes what a job has left that was interrupted or failed. The target must be leased, because
   * the files of a job that still runs look the same. Reads manifests only if there is something to
   * delete, so that making a backup does not take longer with each link.
   *
   * @return the names of the files that were there before
   */
  static Future<List<String>> sweep(BackupTarget target) {
    return Future.<Void>succeededFuture().compose(_ -> {
      List<String> names = target.list();
      if (FileNames.areAllFinished(names)) {
        return Future.succeededFuture(names);
      }
      // First durable: a deleted manifest must not come back after a crash, without its pieces.
      return target.sync().map(durable -> {
        of(target).unfinished().forEach(target::delete);
        return names;
      });
    });
  }

  /** A copy in which a link counts as incomplete, because its bytes have turned out wrong. */
  Contents withAltered(String id, String damage) {
    Map<String, String> more = new TreeMap<>(incomplete);
    more.put(id, damage);
    return new Contents(links, damaged, restored, unfinished, more);
  }

  /** The link with this id. */
  public Optional<Link> link(String id) {
    int low = 0;
    int high = links.size();
    while (id != null && high - low > 1) { // ids with the same number of digits sort by age
      int middle = (low + high) >>> 1;
      if (links.get(middle).id().compareTo(id) <= 0) {
        low = middle;
      } else {
        high = middle;
      }
    }
    return low < high && links.get(low).id().equals(id)
        ? Optional.of(links.get(low))
        : links.stream().filter(link -> link.id().equals(id)).findFirst();
  }

  /** The result of the last restore of a chain, unless one of its links has changed since. */
  public Optional<Verified> verified(List<Link> chain) {
    String id = chain.getLast().id();
    return Optional.ofNullable(restored.get(id))
        .filter(found -> found.links().equals(chain.stream().map(Link::sha256).toList()));
  }

  /**
   * Reads one manifest.
   *
   * @throws RefusedBackupException if it is missing, damaged, or the manifest of another link
   */
  static Link read(BackupTarget target, String id) {
    String name = FileNames.manifest(id);
    Buffer bytes = whole(target, name);
    Manifest manifest = Manifest.read(name, bytes);
    if (!manifest.id().equals(id)) {
      throw new RefusedBackupException(
          "%s contains the manifest of %s: links were renamed or reordered", name, manifest.id());
    }
    return new Link(manifest, Sha256.of(bytes));
  }

  private static Optional<Verified> readVerified(BackupTarget target, String id) {
    String name = FileNames.verified(id);
    try {
      return Optional.of(Verified.read(name, whole(target, name)))
          .filter(verified -> verified.id().equals(id));
    } catch (RefusedBackupException unreadable) {
      return Optional.empty(); // then nothing proves that the link was ever restored
    }
  }

  /** Reads a small file, such as a manifest. */
  static Buffer whole(BackupTarget target, String name) {
    return whole(target, name, MOST_BYTES);
  }

  static Buffer whole(BackupTarget target, String name, long mostBytes) {
    DiskFile file = target.open(name);
    try {
      if (file.size() > mostBytes) {
        throw RefusedBackupException.damaged(
            "%s has %d bytes, but it can have at most %d", name, file.size(), mostBytes);
      }
      return file.read(0, (int) file.size());
    } finally {
      file.close();
    }
  }
}
