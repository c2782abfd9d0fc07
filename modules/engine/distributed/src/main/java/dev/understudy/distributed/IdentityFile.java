package dev.understudy.distributed;

import dev.understudy.cluster.RecordCodec;
import dev.understudy.launch.TemporaryFiles;
import dev.understudy.storage.internal.JsonSeal;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/** Reads and writes the identity of a member's folder. */
final class IdentityFile {
  static final String NAME = "identity.json";
  static final String OWNER = "owner"; // in the folder of the journal, which may be copied alone

  /**
   * What follows the protocol's name once the journal may have records of format level 1, 2 or 3. A
   * release that does not know a mark takes it for another protocol, which it refuses before it writes.
   */
  private static final List<String> MARKS = List.of(
      "",
      " in a format that needs Understudy 2.0.0 or later",
      " in a format that needs Understudy 3.0.0 or later");

  private static final String PROTOCOL = "protocol";
  private static final RecordCodec CODEC = new RecordCodec();

  private IdentityFile() {}

  /**
   * Checks a folder as far as that is possible without peers. Writes nothing.
   *
   * @throws IllegalArgumentException with the cause and the repair, if it is unfit
   */
  static Admission examine(Path folder, String member, ClusterFile list) {
    RandomGenerator random = new SecureRandom();
    try {
      boolean hasJournal = MemberFolder.hasJournal(folder);
      FolderIdentity stored = read(folder).orElseGet(() -> {
        if (MemberFolder.hasLostJournal(folder)) {
          throw new Admission.Unfit("has lost its journal");
        }
        return FolderIdentity.first(
            member, list, hasJournal ? FolderIdentity.INHERITED : FolderIdentity.newId(random));
      });
      Admission admission = new Admission(member, stored, list, random);
      if (!hasJournal && stored.markOf(member).lsn() > 0) {
        throw Admission.lostRecords(0, stored.markOf(member));
      }
      if (stored.run() != 0 && hasOtherOwner(folder, stored)) {
        throw new Admission.Unfit(
            "has the journal of another member or cluster, or a damaged journal/" + OWNER);
      }
      boolean mayFound = !stored.isSeated()
          && !stored.isInherited()
          && stored.disk() == 1
          && !list.identity().isFounded();
      if (mayFound
          && list.members().keySet().stream()
              .map(folder::resolveSibling)
              .anyMatch(IdentityFile::hasDataWithoutIdentity)) {
        throw new Admission.Unfit("is empty, but other members have data: it was wiped or lost");
      }
      return admission;
    } catch (Admission.Unfit unfit) {
      throw new UnfitFolderException(folder, member, list.rebuild(), unfit);
    }
  }

  private static boolean hasDataWithoutIdentity(Path folder) {
    return MemberFolder.hasJournal(folder) && Files.notExists(folder.resolve(NAME));
  }

  private static boolean hasOtherOwner(Path folder, FolderIdentity identity) {
    try {
      return !Files.readString(ownerIn(folder)).equals(identity.member() + " " + identity.id());
    } catch (IOException unclaimed) {
      return false;
    }
  }

  /** Marks the journal as that of this folder. */
  static void claimJournal(Path folder, FolderIdentity identity) {
    WholeFile.write(ownerIn(folder), Buffer.buffer(identity.member() + " " + identity.id()));
  }

  static boolean isJournalClaimed(Path folder) {
    return !Files.notExists(ownerIn(folder));
  }

  private static Path ownerIn(Path folder) {
    return folder.resolve(MemberFolder.JOURNAL).resolve(OWNER);
  }

  private static Optional<FolderIdentity> read(Path folder) {
    try {
      JsonObject json = contentOf(folder);
      if (json.getValue(PROTOCOL) instanceof String protocol) {
        json.put(PROTOCOL, protocol.replace(MARKS.get(formatLevelIn(protocol) - 1), ""));
      }
      if (!json.containsKey("vote")) { // it is older than votes
        json.put("vote", new JsonObject(CODEC.encode(Agreement.Vote.NONE)));
      }
      FolderIdentity stored = CODEC.decode(json.toBuffer(), FolderIdentity.class);
      if (stored.contradictsItself()) {
        throw new Admission.Unfit(Admission.DAMAGED);
      }
      return Optional.of(stored);
    } catch (NoSuchFileException none) {
      return Optional.empty();
    } catch (IllegalArgumentException damaged) {
      throw new Admission.Unfit(Admission.DAMAGED);
    } catch (IOException failed) {
      throw unreadable(folder, failed);
    }
  }

  /** The format level that the folder says it needs. Call {@link #examine} first. */
  static int formatLevelOf(Path folder) {
    try {
      return formatLevelIn(contentOf(folder).getString(PROTOCOL));
    } catch (NoSuchFileException none) {
      return 1;
    } catch (IOException failed) {
      throw unreadable(folder, failed);
    }
  }

  private static int formatLevelIn(String protocol) {
    int level = MARKS.size();
    while (!protocol.endsWith(MARKS.get(level - 1))) {
      level--;
    }
    return level;
  }

  private static JsonObject contentOf(Path folder) throws IOException {
    return JsonSeal.opened(TemporaryFiles.whenFree(() -> Files.readAllBytes(folder.resolve(NAME))));
  }

  private static UncheckedIOException unreadable(Path folder, IOException cause) {
    return new UncheckedIOException(
        "cannot read " + folder.resolve(NAME) + ": " + FileFailure.reason(cause), cause);
  }

  /** The identities of the other members in the same cluster folder: witnesses that need not run. */
  static List<FolderIdentity> neighbours(Path folder, ClusterFile list) {
    return list.members().keySet().stream()
        .map(folder::resolveSibling)
        .filter(other -> !other.equals(folder))
        .flatMap(other -> readIfSound(other).stream())
        .toList();
  }

  /** Empty also if the file is damaged, which is for its own member to report. */
  static Optional<FolderIdentity> readIfSound(Path folder) {
    try {
      return read(folder);
    } catch (Admission.Unfit | UncheckedIOException unsound) {
      return Optional.empty();
    }
  }

  static void write(Path folder, FolderIdentity identity) {
    write(folder, identity, 1);
  }

  static void write(Path folder, FolderIdentity identity, int formatLevel) {
    JsonObject json = new JsonObject(CODEC.encode(identity))
        .put(PROTOCOL, identity.protocol() + MARKS.get(formatLevel - 1));
    WholeFile.write(folder.resolve(NAME), JsonSeal.sealed(json.toBuffer()));
  }
}
