package dev.understudy.service;

import dev.understudy.cluster.StoredJournal;
import dev.understudy.distributed.ClusterFile;
import dev.understudy.distributed.DistributedCluster;
import dev.understudy.distributed.JoinOptions;
import dev.understudy.raft.RaftBackup;
import dev.understudy.replica.LogBounds;
import dev.understudy.replica.ReplicaData;
import dev.understudy.replica.ReplicaRules;
import dev.understudy.replication.Chunk;
import dev.understudy.replication.Configuration;
import dev.understudy.replication.Entry;
import dev.understudy.replication.Mode;
import dev.understudy.replication.ReplicationMessage.Standing.Disks;
import java.io.File;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;

/**
 * The folders of members that do not run. As in an election, the most up-to-date log among a majority
 * of the voters has every acknowledged write. Among fewer, nobody can tell.
 */
final class Survivors {
  /** One folder's log. It has either a {@code raft} backup or the data of a {@code replica}. */
  record Copy(
      Path folder,
      long epoch,
      long index,
      long committed,
      List<String> voters,
      RaftBackup raft,
      ReplicaData replica) {}

  private static final Comparator<Copy> UP_TO_DATE = Comparator.comparingLong(Copy::epoch)
      .thenComparingLong(Copy::index)
      .thenComparingLong(Copy::committed);

  private final ClusterFile list;
  private final List<Copy> copies = new ArrayList<>();
  private final SortedMap<String, Copy> whole =
      new TreeMap<>(); // have forgotten nothing, by member
  private final List<Configuration> configurations = new ArrayList<>(); // of whole replicas
  private final List<String> troubles = new ArrayList<>();
  private final Copy best;

  /** Reads the folder of a member, or all those in the folder of a cluster. */
  Survivors(Path data, ClusterFile list) {
    this.list = list;
    for (Path folder : foldersIn(data)) {
      try {
        read(folder);
      } catch (IllegalArgumentException | UncheckedIOException unusable) {
        troubles.add("Not used: " + folder.getFileName() + ": " + unusable.getMessage() + ".");
      }
    }
    if (copies.isEmpty()) {
      throw new IllegalArgumentException(
          String.join("\n", with("no folder of a member in " + data + " can be backed up.")));
    }
    best = whole.values().stream()
        .max(UP_TO_DATE)
        .filter(copy -> hasMajority(copy) && suitsMode())
        .orElseGet(() -> Collections.max(copies, UP_TO_DATE.thenComparing(whole::containsValue)));
  }

  /** This folder if it is a member's, or else those of members in it. */
  static List<Path> foldersIn(Path data) {
    File[] inside = data.toFile().listFiles(file -> !file.getName().startsWith("."));
    return (isOfMember(data) || inside == null)
        ? Stream.of(data).filter(Survivors::isOfMember).toList()
        : Stream.of(inside)
            .map(File::toPath)
            .filter(Survivors::isOfMember)
            .sorted()
            .toList();
  }

  static boolean isOfMember(Path folder) {
    return Files.isDirectory(folder.resolve("journal"))
        || DistributedCluster.memberIn(folder).isPresent();
  }

  /** The list in a cluster file here or next to this member, or else the one that folders remember. */
  static ClusterFile listOf(Path data) {
    List<ClusterFile> remembered = foldersIn(data).stream()
        .flatMap(folder -> DistributedCluster.memberIn(folder).stream())
        .map(JoinOptions::cluster)
        .toList();
    Optional<ClusterFile> file = isOfMember(data)
        ? ClusterFile.last(data.toAbsolutePath().normalize().getParent())
            .filter(next -> remembered.stream()
                .allMatch(own -> own.identity().id().equals(next.identity().id())))
        : ClusterFile.last(data);
    if (file.isPresent() && (!file.get().identity().id().isEmpty() || remembered.isEmpty())) {
      return file.get();
    }
    if (remembered.stream().map(one -> one.identity().id()).distinct().count() != 1) {
      throw new IllegalArgumentException(data
          + (remembered.isEmpty()
              ? " has no sound identity.json: put a cluster.json next to the member's folder"
              : " has folders of several clusters: give that of one member"));
    }
    return remembered.get(0);
  }

  private void read(Path folder) {
    Optional<JoinOptions> member = DistributedCluster.memberIn(folder);
    if (member
        .filter(it -> it.cluster().identity().isForeignTo(list.identity()))
        .isPresent()) {
      throw new IllegalArgumentException("it belongs to another cluster");
    }
    StoredJournal journal = DistributedCluster.salvage(folder);
    boolean isReplica = ProcessProtocol.modeOf(list.protocol()).isPresent();
    Copy copy = isReplica ? ofReplica(folder, journal) : ofRaft(folder, journal);
    if (!folder.getFileName().toString().matches(".*\\.old-\\d+")) { // known to be out of use
      journal.flaws().forEach(flaw -> troubles.add("Damage in " + folder + ": " + flaw + "."));
    }
    if (journal.isWhole() && journal.state(Disks.class).map(Disks::joined).orElse(true)) {
      member.ifPresent(it -> whole.merge(it.name(), copy, BinaryOperator.maxBy(UP_TO_DATE)));
      if (isReplica) {
        journal.state(Configuration.class).ifPresent(configurations::add);
      }
    }
    copies.add(copy);
  }

  private Copy ofRaft(Path folder, StoredJournal journal) {
    RaftBackup raft = RaftBackup.of(journal);
    List<String> voters = raft.voters().isEmpty() ? members() : raft.voters();
    return new Copy(
        folder, raft.lastTerm(), raft.lastIndex(), raft.committedIndex(), voters, raft, null);
  }

  private Copy ofReplica(Path folder, StoredJournal journal) {
    ReplicaData data = new ReplicaData(
        journal.snapshot(Chunk.class),
        journal.log(Entry.class),
        LogBounds.DEFAULT,
        new ReplicaRules(),
        null);
    if (data.lastIndex() == 0) {
      throw new IllegalArgumentException("this member has no data: no leader has sent it any");
    }
    data.applyUpTo(data.lastIndex(), (index, request, answer) -> {});
    return new Copy(
        folder, data.log().lastEpoch(), data.lastIndex(), data.committed(), members(), null, data);
  }

  private List<String> members() {
    return List.copyOf(list.members().keySet());
  }

  Copy best() {
    return best;
  }

  boolean mayLackWrites() {
    return !whole.containsValue(best) || !hasMajority(best) || !suitsMode();
  }

  /** A majority suffices only for modes that put each write on a majority. */
  private boolean suitsMode() {
    return switch (ProcessProtocol.modeOf(list.protocol()).orElse(Mode.QUORUM)) {
      case QUORUM -> true;
      case ASYNC, SEMI_SYNC -> whole.keySet().containsAll(members());
      case SYNC ->
        configurations.stream()
            .max(Comparator.comparingLong(Configuration::epoch)
                .thenComparingLong(Configuration::version))
            .map(inSync -> inSync.members().stream().anyMatch(whole::containsKey))
            .orElse(true);
    };
  }

  private boolean hasMajority(Copy copy) {
    return 2 * soundVoters(copy) > copy.voters().size();
  }

  private long soundVoters(Copy copy) {
    return copy.voters().stream().filter(whole::containsKey).count();
  }

  /** What the best folder has, what was perhaps never acknowledged, and what may be missing. */
  String statement() {
    String name = best.folder().toAbsolutePath().normalize().getFileName().toString();
    List<String> lines = with("Sound folders of voters: " + soundVoters(best) + " of "
        + best.voters().size() + ". The most up-to-date log is in " + name
        + ", and ends with entry " + best.index() + ".");
    if (best.committed() > 0) {
      lines.add("The entries up to " + best.committed() + " are known to be committed.");
    }
    if (best.committed() < best.index()) {
      lines.add("Entries " + (best.committed() + 1) + " to " + best.index() + " are included, but"
          + " the folder does not record whether they were ever acknowledged.");
    }
    lines.add(
        mayLackWrites()
            ? "Acknowledged writes that cannot be read in " + name + " are missing: any after"
                + " entry " + best.index() + ", and any of a leader that it never heard of."
            : mayLoseWrites()
                ? "All folders are sound, so only writes that a failover has lost are missing."
                : "The sound folders are a majority, so no acknowledged write is missing.");
    return String.join("\n", lines);
  }

  private boolean mayLoseWrites() {
    return ProcessProtocol.modeOf(list.protocol())
        .filter(ProcessProtocol::mayLoseWrites)
        .isPresent();
  }

  private List<String> with(String first) {
    List<String> lines = new ArrayList<>(List.of(first));
    lines.addAll(troubles);
    return lines;
  }
}
