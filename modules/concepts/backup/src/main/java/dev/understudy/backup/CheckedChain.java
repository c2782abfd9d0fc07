package dev.understudy.backup;

import dev.understudy.storage.Disk;
import dev.understudy.storage.DiskFile;
import io.vertx.core.Future;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Reads the pieces of a chain twice: first to check every byte and to find the goal, and then to
 * write the files of the store. Both times they must match the manifests.
 */
final class CheckedChain {
  private record Part(Link link, Piece piece) {}

  private final BackupTarget target;
  private final Chain chain;
  private final Goal goal;
  private final BackupRules rules;
  private final List<Link> replayed;
  private final Map<String, List<Part>> files = new LinkedHashMap<>(); // of the store, in order
  private final Chunks chunks;
  private final LogCheck log;
  private Link link; // that is being checked
  private String file; // of the store, that is being checked
  private boolean isPastGoal;
  private String lastFile = ""; // the segment with the last commit that the goal includes
  private long lastEnd; // where that commit ends in it
  private Point reached;

  CheckedChain(BackupTarget target, Chain chain, Goal goal, Job job, BackupRules rules) {
    this.target = target;
    this.chain = chain;
    this.goal = goal;
    this.rules = rules;
    this.replayed = rules.replayed(chain.links());
    replayed.forEach(this::add);
    long bytes = parts().stream().mapToLong(part -> part.piece().bytes()).sum();
    this.chunks = new Chunks(job, 2 * bytes);
    this.reached = chain.root().manifest().from();
    this.log =
        new LogCheck(reached, this::passed, why -> RefusedBackupException.altered(link, why));
  }

  /** Adds the pieces of a link to the files. Each must begin where the one before it ended. */
  private void add(Link link) {
    for (Piece piece : link.manifest().pieces()) {
      List<Part> parts = files.computeIfAbsent(piece.file(), _ -> new ArrayList<>());
      long end = parts.isEmpty() ? 0 : parts.getLast().piece().end();
      if (piece.offset() != end) {
        throw RefusedBackupException.damaged(
            "%s does not fit: its piece of %s begins at offset %d, and the links before it end at %d",
            link.id(), piece.file(), piece.offset(), end);
      }
      parts.add(new Part(link, piece));
    }
  }

  private List<Part> parts() {
    return files.values().stream().flatMap(List::stream).toList();
  }

  String system() {
    return chain.root().manifest().system();
  }

  /** The last commit that the goal includes, after {@link #check}. */
  Point reached() {
    return reached;
  }

  /** Checks every piece, and that their records continue up to the end of the chain. */
  Future<Void> check() {
    return Steps.each(parts(), part -> {
          link = part.link();
          file = part.piece().file();
          return chunks.read(
              target, link, part.piece(), log.of(file, part.piece().offset()));
        })
        .compose(checked -> {
          link = replayed.getLast();
          log.checkEnd(link.manifest().to());
          return Future.succeededFuture();
        });
  }

  private void passed(long lsn, int checksum, long end, long epochMillis) {
    isPastGoal = isPastGoal || !rules.isIn(lsn, epochMillis, goal);
    if (!isPastGoal) {
      lastFile = file;
      lastEnd = end;
      if (lsn > reached.lsn()) {
        reached = new Point(lsn, checksum, Instant.ofEpochMilli(epochMillis));
      }
    }
  }

  /** How much of each file lies before the goal, in bytes; files after it are missing. */
  private Map<String, Long> sizes() {
    Map<String, Long> sizes = new LinkedHashMap<>();
    files.forEach((file, parts) -> {
      if (file.equals(lastFile)) {
        sizes.put(file, lastEnd);
      } else if (FileNames.isSnapshot(file) || file.compareTo(lastFile) < 0) {
        sizes.put(file, parts.stream().mapToLong(part -> part.piece().bytes()).sum());
      }
    });
    return sizes;
  }

  /** Writes the files of the store up to the goal, and syncs them. */
  Future<Restored> writeTo(Disk disk) {
    Map<String, Long> sizes = sizes();
    return Steps.each(sizes.entrySet(), file -> write(disk.open(file.getKey()), file.getValue()))
        .map(_ -> new Restored(
            chain.links(),
            system(),
            reached,
            sizes.size(),
            sizes.values().stream().mapToLong(Long::longValue).sum()));
  }

  private Future<Void> write(DiskFile file, long size) {
    return Steps.each(
            files.get(file.name()),
            part -> chunks.read(target, part.link(), part.piece(), chunk -> {
              long room = size - file.size();
              if (room > 0) {
                file.append(chunk.limit((int) Math.min(chunk.limit(), room)));
              }
            }))
        .compose(written -> file.sync())
        .onComplete(_ -> file.close());
  }
}
