package dev.understudy.blueprint;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.understudy.backup.BackupTarget;
import dev.understudy.backup.Backups;
import dev.understudy.backup.Kind;
import dev.understudy.backup.Link;
import dev.understudy.backup.RefusedBackupException;
import dev.understudy.backup.Restore;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Require;
import dev.understudy.storage.Commit;
import java.time.Clock;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Predicate;

/**
 * Backs up a blueprint's cluster into a vault of the module {@code backup}. {@link
 * Blueprint#restoring} and {@link #restore} are the ways back, and {@link Backups} lists, copies and prunes the vault.
 *
 * <p>A full backup is one moment. With a leader, {@link #log} archives the writes since, so that a
 * restore can stop {@link #before} a write, or at a time. Later writes are not restored.
 *
 * <p>A vault has one living cluster. The backups of a restored copy, or of any other cluster, are
 * refused there until it {@linkplain #takeOver takes the vault over}.
 *
 * <p>A backup has the sessions of clients, so a command that is retried across a restore is applied once.
 *
 * <p>A backup of either family fits the other. Only siblings need a design that keeps or merges
 * them: any other refuses the backup.
 *
 * <p>The backup of a design that {@linkplain Blueprint#replicating replicates} a state machine has its
 * state. It fits every design that replicates the same types of commands and state, and no other.
 */
public final class BlueprintBackups {
  /** The epoch of restored entries. No member ever leads it. */
  static final long EPOCH = 1;

  /**
   * Whose writes a backup of a cluster without a leader has.
   *
   * @param members those that answered. It has all that they had, as the rule for conflicts merges it
   * @param missing those that did not. Their writes are there only as far as they had spread
   * @param writes how many of its first writes are there, for each member and disk, as in {@code
   *     athens/1}. Values that came from an earlier backup are not counted
   */
  public record Origin(List<String> members, List<String> missing, SortedMap<String, Long> writes) {
    /** Copies the lists and the map. */
    public Origin {
      members = List.copyOf(members);
      missing = List.copyOf(missing);
      writes = Collections.unmodifiableSortedMap(new TreeMap<>(writes));
    }
  }

  private final String system;
  private final BackupTarget vault;
  private final Clock clock;

  private BlueprintBackups(String system, BackupTarget vault, Clock clock) {
    this.system = system;
    this.vault = vault;
    this.clock = clock;
  }

  /**
   * The backups of one database.
   *
   * @param database its name. A vault that has backups of another name refuses this one
   * @param clock gives the dates of the backups
   */
  public static BlueprintBackups of(String database, BackupTarget vault, Clock clock) {
    UUID id = UUID.nameUUIDFromBytes(Require.given("database", database).getBytes(UTF_8));
    return new BlueprintBackups(
        id.toString().replace("-", ""),
        Require.given("vault", vault),
        Require.given("clock", clock));
  }

  /** The date and time in a cluster. A simulated one has its own, which a restore to a time needs. */
  public static Clock clockOf(Cluster cluster) {
    return BackupReader.clockIn(Require.given("cluster", cluster));
  }

  /**
   * Makes a full backup while the cluster serves, and waits until it is durable. With QUORUM or SYNC
   * it has every write that was acknowledged before this call. Without a leader it merges what all
   * members have that answer within two seconds, and {@link #origin} names them. Among processes, call it in
   * that of any member.
   *
   * <p>With a leader it first archives the log, as {@link #log} does. If that is refused, a warning
   * says which writes the archive lacks, and the full backup is made all the same.
   *
   * @throws RefusedBackupException if another cluster has made the newest link: see {@link #takeOver}
   * @throws IllegalStateException if the cluster does not serve, or a machine's state would not read
   *     back as it is; the vault is then unchanged
   */
  public Link full(Cluster cluster) {
    return full(cluster, false);
  }

  /**
   * Makes a {@link #full} backup of a cluster that replaces the vault's, as after a recovery. From then
   * on the vault takes this cluster's backups, and refuses those of every other. The earlier links
   * stay. Call it once, and never for a trial restore. A restore in place does not need it.
   */
  public Link takeOver(Cluster cluster) {
    return full(cluster, true);
  }

  private Link full(Cluster cluster, boolean takesOver) {
    Optional<BackupJob> job = BackupJob.in(cluster, MemberReading.nameIn(cluster));
    VaultOwner owner = new VaultOwner(cluster, system, vault, clock);
    UnnamedLinks unnamed = new UnnamedLinks(cluster, vault);
    if (job.isPresent()) {
      List<String> members = cluster.members();
      BackupContent merged = job.get().merge(members, cluster.await(job.get().askAll(members)));
      if (!takesOver) {
        owner.check(link -> unnamed.isOf(merged, link));
      }
      return writeFull(cluster, owner, merged, Optional.empty(), List.of());
    }
    Tip tip = tip();
    MemberReading member = tip.read(cluster, clock, true);
    if (!takesOver) {
      owner.check(link -> unnamed.isOf(member, link));
    } else if (owner.changes()) {
      return writeFull(cluster, owner, member.content(), member.end(), List.of());
    }
    Optional<String> gap = Optional.empty();
    try {
      archive(tip, member);
    } catch (RefusedBackupException refused) {
      boolean hasWrites = member.end().filter(LinkEnd::hasChanged).isPresent();
      gap = Optional.of(refused.getMessage()).filter(_ -> hasWrites && !tip.equals(Tip.NONE));
    }
    List<Commit> doubt = member.forked().isEmpty()
        ? List.of()
        : SplitBrain.doubtAbout(tip.link(), vault, member.forked());
    Link backup = writeFull(cluster, owner, member.content(), member.end(), doubt);
    gap.ifPresent(reason -> System.getLogger(Blueprint.class.getName())
        .log(
            System.Logger.Level.WARNING,
            "the log before " + backup.id() + " is not archived, so no restore can stop between"
                + " that backup and the one before it. The archive was refused: " + reason));
    return backup;
  }

  /**
   * Archives the writes since the last link, and waits until they are durable. Call it regularly, and
   * after a mistake. It covers what {@link #full} would, and reads and writes only the new writes.
   *
   * @throws RefusedBackupException if the design has no leader, if there is no full backup yet, if
   *     another cluster has made the last link, or if the log does not continue that: after a restore
   *     in place, or a failover that lost archived writes
   * @throws IllegalStateException if the cluster does not serve
   */
  public Link log(Cluster cluster) {
    if (BackupJob.in(cluster, MemberReading.nameIn(cluster)).isPresent()) {
      throw new RefusedBackupException("active-active has no single order of writes, and so no log"
          + " to archive: make full backups more often, or use a design with a leader");
    }
    Tip tip = tip();
    MemberReading member = tip.read(cluster, clock, false);
    new VaultOwner(cluster, system, vault, clock)
        .check(link -> new UnnamedLinks(cluster, vault).isOf(member, link));
    return archive(tip, member);
  }

  /**
   * The point just before the first archived write that is a mistake, for {@link Blueprint#restoring}.
   * It depends on no clock. The command of a state machine is a put whose value is its JSON.
   *
   * @param isMistake gets the writes in order, each with the name of its client
   * @throws RefusedBackupException if no such write is archived, or if it is unclear which is the first
   */
  public Restore before(Predicate<Commit> isMistake) {
    return new MistakeSearch(vault, Require.given("isMistake", isMistake)).run();
  }

  /**
   * Restarts the only member of a cluster, which has lost its disk, with the data of the latest link.
   * Several members are restored into a new cluster, by {@link Blueprint#restoring}.
   *
   * @throws IllegalStateException if the cluster has other members, or this one has its disk
   * @throws RefusedBackupException if the backup is missing or damaged, or has other data than the
   *     member replicates. The member then stays down
   */
  public void restore(Cluster cluster) {
    OneServerRestore.run(Require.given("cluster", cluster), vault);
  }

  /**
   * Reads from the vault whose writes a backup has. It is empty for a backup of a cluster with a
   * leader, which has the writes of the one log.
   *
   * @param backup from {@link #full} or {@link Backups#list}
   * @throws RefusedBackupException if the backup is missing or damaged
   */
  public Optional<Origin> origin(Link backup) {
    Restore restore = Restore.from(vault).toLink(Require.given("backup", backup).id());
    return BackupJob.originIn(RestoredLog.read(restore).content().notes());
  }

  /**
   * The last link of the vault and its end, both null if the log cannot continue it.
   *
   * @param obstacle then the reason
   */
  private record Tip(Link link, LinkEnd end, String obstacle) {
    static final Tip NONE = new Tip(null, null, "there is no backup that the log could continue");

    MemberReading read(Cluster cluster, Clock clock, boolean withContent) {
      return MemberReading.of(
          cluster, clock, Optional.ofNullable(end).map(LinkEnd::position), withContent);
    }
  }

  private Tip tip() {
    try {
      return Backups.of(vault, clock)
          .lastLink()
          .map(link -> LinkEnd.of(link, vault)
              .map(end -> new Tip(link, end, ""))
              .orElse(new Tip(null, null, link.id() + " does not say where in a log it ends")))
          .orElse(Tip.NONE);
    } catch (RefusedBackupException damaged) {
      return new Tip(null, null, damaged.getMessage());
    }
  }

  private Link archive(Tip tip, MemberReading member) {
    if (member.end().isEmpty()) {
      throw new RefusedBackupException("only the members of a blueprint can archive their log");
    } else if (tip.link() == null) {
      throw new RefusedBackupException("%s: make a full backup", tip.obstacle());
    }
    List<Commit> writes = member
        .writes()
        .orElseThrow(() -> new RefusedBackupException(
            "the log of this cluster does not continue %s, as after a restore or a failover that"
                + " lost writes: make a full backup",
            tip.link().id()));
    LinkEnd end = member.end().get();
    List<Commit> journal = new ArrayList<>();
    if (member.isMachine() && !writes.isEmpty()) {
      journal.addAll(BackupContent.refusalOfOldReleases(tip.end().millis()));
    }
    journal.addAll(end.journalSince(tip.end(), writes));
    LinkFiles files = LinkFiles.after(tip.link(), system)
        .with(journal, end.commit())
        .madeBy(tip.link().manifest().owner());
    return files.addTo(Backups.of(vault, end.clock()), Kind.LOG);
  }

  /** Its records come after all others, so that a number names one point even after a restore. */
  private Link writeFull(
      Cluster cluster,
      VaultOwner owner,
      BackupContent content,
      Optional<LinkEnd> end,
      List<Commit> doubt) {
    long record = Backups.of(vault, clock).list().links().stream()
        .mapToLong(link -> link.manifest().to().lsn() + 1)
        .reduce(content.index(), Math::max);
    Clock date = end.map(LinkEnd::clock).orElse(Clock.fixed(clock.instant(), ZoneOffset.UTC));
    LinkFiles snapshot = LinkFiles.of(system, record, date, content);
    LinkFiles files = end.map(it -> snapshot.with(doubt, it.commit()))
        .orElse(snapshot)
        .madeBy(owner.claim(record, date.instant()));
    Backups backups = Backups.of(vault, date);
    Link backup = owner.changes() ? files.takeOver(backups) : files.addTo(backups, Kind.FULL);
    BackupNews.announceBackup(cluster, content);
    return backup;
  }
}
