package dev.understudy.blueprint;

import dev.understudy.backup.BackupTarget;
import dev.understudy.backup.Chain;
import dev.understudy.backup.Contents;
import dev.understudy.backup.Goal;
import dev.understudy.backup.Kind;
import dev.understudy.backup.Link;
import dev.understudy.backup.Piece;
import dev.understudy.backup.RefusedBackupException;
import dev.understudy.backup.Restore;
import dev.understudy.blueprint.RecordingStore.Position;
import dev.understudy.cluster.Envelope;
import dev.understudy.storage.Commit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Looks for the first archived write that is a mistake. A vault has several histories if a full backup
 * does not continue the link before it, as after a restore. Each of them has its own first one.
 */
final class MistakeSearch {
  private record Match(Link link, long record, Commit write) {
    @Override
    public String toString() {
      return "Restore.from(vault).toIndex(" + (record - 1) + ") is before the write of "
          + write.client() + " in " + link.id();
    }
  }

  private final BackupTarget vault;
  private final Predicate<Commit> isMistake;
  private final Contents contents;
  private final List<Match> matches = new ArrayList<>();
  private final List<String> holes = new ArrayList<>(); // where an earlier match may be
  private Link previous; // null at first
  private boolean isFound; // in this history

  MistakeSearch(BackupTarget vault, Predicate<Commit> isMistake) {
    this.vault = vault;
    this.isMistake = isMistake;
    this.contents = Contents.of(vault);
  }

  Restore run() {
    contents.links().forEach(this::visit);
    contents.damaged().forEach((manifest, what) -> {
      if (matches.isEmpty() || manifest.compareTo(matches.getFirst().link().id()) < 0) {
        holes.add(what);
      }
    });
    if (matches.isEmpty()) {
      throw notFound();
    }
    String ways = matches.stream().map(Match::toString).collect(Collectors.joining("; "));
    if (matches.size() > 1) {
      throw new RefusedBackupException(
          "such a write is in several histories of this vault, as after a restore. Choose one: %s",
          ways);
    }
    if (!holes.isEmpty()) {
      throw new RefusedBackupException(
          "%s, so an earlier such write may be missing. If there was none, %s",
          holes.getFirst(), ways);
    }
    return pointBefore(matches.getFirst());
  }

  private RefusedBackupException notFound() {
    if (previous != null && LinkEnd.isMissingIn(previous)) {
      return new RefusedBackupException(
          "no such write is archived, because %s is of release 1.6.0 or of active-active, which has no"
              + " single order of writes: restore a full backup, with Restore.from(vault).toLink(id)",
          previous.id());
    }
    if (!contents.unfinished().isEmpty()) {
      holes.add("the files " + contents.unfinished() + " have no manifest");
    }
    String advice = "call log(cluster) after the mistake, while the cluster runs";
    return holes.isEmpty()
        ? new RefusedBackupException("no such write is archived: %s", advice)
        : new RefusedBackupException(
            "no such write is archived, but %s. If it was there, get the link from a copy of the vault,"
                + " or restore an earlier one with toLink. Otherwise %s",
            String.join("; ", holes), advice);
  }

  private void visit(Link link) {
    try {
      if (link.manifest().kind() == Kind.FULL) {
        visitFull(link);
      } else if (!isFound) {
        search(link);
      }
    } catch (RefusedBackupException damaged) {
      addHole(damaged.getMessage());
    }
    previous = link;
  }

  private void visitFull(Link link) {
    if (previous == null) {
      return;
    }
    boolean wasFound = isFound;
    isFound = false; // also if one of the two is damaged
    Optional<LinkEnd> end = LinkEnd.of(link, vault);
    Optional<Position> archived = positionOf(previous); // empty before the archive begins
    if (archived.isPresent() && archived.equals(end.map(LinkEnd::position))) {
      isFound = wasFound;
    } else if (archived.isPresent() && end.map(LinkEnd::hasChanged).orElse(true)) {
      addHole("the archive lacks the writes just before " + link.id());
    }
  }

  private void addHole(String what) {
    if (matches.isEmpty()) {
      holes.add(what);
    }
  }

  private Optional<Position> positionOf(Link link) {
    return LinkEnd.of(link, vault).map(LinkEnd::position);
  }

  private void search(Link link) {
    if (contents.link(link.manifest().parent()).isEmpty()) {
      addHole(link.manifest().parent() + " is missing");
    }
    long record = link.manifest().from().lsn();
    for (Piece piece : link.manifest().pieces()) {
      for (Commit commit : LinkFiles.commitsIn(vault, link, piece)) {
        record++;
        String client = Envelope.nodeOf(commit.client());
        Commit write =
            new Commit(commit.epochMillis(), client, commit.sequence(), commit.command());
        if (BackupContent.isWrite(write) && isMistake.test(write)) {
          matches.add(new Match(link, record, write));
          isFound = true;
          return;
        }
      }
    }
  }

  /** A full backup of release 1.6.0 may have used the number of that record again. */
  private Restore pointBefore(Match match) {
    Restore all = Restore.from(vault);
    long record = match.record() - 1;
    if (record == match.link().manifest().from().lsn()) {
      return all.toLink(match.link().manifest().parent());
    }
    Link found = Chain.to(new Goal.ToIndex(record), contents).tip();
    if (!found.equals(match.link())) {
      throw new RefusedBackupException(
          "the write is record %d of %s, but %s has that number too: copy the vault, and delete"
              + " the files of the later link in the copy",
          match.record(), match.link().id(), found.id());
    }
    return all.toIndex(record);
  }
}
