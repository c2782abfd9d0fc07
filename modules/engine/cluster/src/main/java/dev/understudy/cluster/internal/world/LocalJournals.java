package dev.understudy.cluster.internal.world;

import dev.understudy.cluster.Node;
import dev.understudy.cluster.internal.codec.RecordSerializer;
import dev.understudy.cluster.internal.journal.WalJournal;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** The journals that a world in real time keeps in folders of the machine. */
final class LocalJournals {
  private final RealTimeWorld world;
  private final Map<String, LocalDisk> disks = new ConcurrentHashMap<>();
  private final RecordSerializer codec = new RecordSerializer().binary();

  LocalJournals(RealTimeWorld world) {
    this.world = world;
  }

  /** Creates the journal of a node. A second call for that node empties the folder first. */
  WalJournal in(Path place, String node) {
    if (disks.containsKey(node)) { // it has lost its disk
      world.placement().ifPresent(it -> it.onDiskLost(node));
      world.atomically(() -> world.afterLastTurn(node, () -> LocalFolders.empty(place)));
    }
    LocalDisk disk = new LocalDisk(world.vertxOf(node), place);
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
