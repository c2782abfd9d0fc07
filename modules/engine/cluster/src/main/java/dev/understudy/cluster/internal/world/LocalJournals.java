package dev.understudy.cluster.internal.world;

import dev.understudy.cluster.Node;
import dev.understudy.cluster.Placement;
import dev.understudy.cluster.internal.ListedProcess;
import dev.understudy.cluster.internal.codec.RecordSerializer;
import dev.understudy.cluster.internal.journal.AttachedJournal;
import dev.understudy.cluster.internal.journal.Journal;
import dev.understudy.cluster.internal.journal.MemoryJournal;
import dev.understudy.cluster.internal.journal.NoDiskJournal;
import dev.understudy.cluster.internal.journal.RecentEntries;
import dev.understudy.cluster.internal.journal.WalJournal;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/** Gives each node of a {@link LocalWorld} its journal: in memory, or in a folder of the machine. */
final class LocalJournals {
  private final ClusterWorld world;
  private final Optional<Path> folder; // of the nodes' folders, if all are in this process
  private final Function<String, Vertx> vertxOf;
  private final Map<String, LocalDisk> disks = new ConcurrentHashMap<>();
  private final RecordSerializer codec = new RecordSerializer().binary();
  private final RecentEntries recentEntries = new RecentEntries();

  LocalJournals(ClusterWorld world, Optional<Path> folder, Function<String, Vertx> vertxOf) {
    this.world = world;
    this.folder = folder;
    this.vertxOf = vertxOf;
  }

  Journal create(String node, boolean isClient) {
    Placement placement = world.placement().orElse(null);
    if (placement == null) {
      return folder
          .<Journal>map(all -> in(LocalFolders.ofNode(all, node), node).sharing(recentEntries))
          .orElseGet(MemoryJournal::new);
    }
    Optional<Path> ofMember = placement.folder(node);
    if (ofMember.isPresent()) {
      return in(ofMember.get(), node);
    }
    if (isClient || !(placement instanceof ListedProcess process)) {
      return new MemoryJournal();
    }
    return process
        .folderOfAttached(node)
        .<Journal>map(place -> new AttachedJournal(in(place, node)))
        .orElseGet(() -> new NoDiskJournal(node));
  }

  private WalJournal in(Path place, String node) {
    if (disks.containsKey(node)) { // it has lost its disk
      world.placement().ifPresent(it -> it.onDiskLost(node));
      world.atomically(() -> world.afterLastTurn(node, () -> LocalFolders.empty(place)));
    }
    LocalDisk disk = new LocalDisk(vertxOf.apply(node), place);
    disks.put(node, disk);
    return new WalJournal(disk::open, codec, loss -> disk.crash())
        .gathering()
        .reporting(damage -> warn("in " + place + " " + damage));
  }

  private static void warn(String text) {
    System.getLogger(Node.class.getName()).log(System.Logger.Level.WARNING, text);
  }

  /** Closes their files. */
  void close() {
    disks.values().forEach(LocalDisk::crash);
  }
}
