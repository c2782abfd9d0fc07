package dev.understudy.storage;

import dev.understudy.storage.internal.SlowSyncs;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;

/** The files of a journal as bytes, to be damaged and then opened on a slow disk. */
public record JournalFiles(TreeMap<String, Buffer> bytes, WriteAheadLog.Options options) {

  /**
   * Damage to a file. Positions are fractions, from 0 to 1, of all files and of the bytes of a
   * file.
   */
  sealed interface Damage {
    double file();

    double place();

    record Flipped(double file, double place, byte bits) implements Damage {}

    record Cut(double file, double place) implements Damage {}

    record Overwritten(double file, double place, byte[] garbage) implements Damage {}

    record Missing(double file, double place) implements Damage {}
  }

  /** Creates the files by letting the journal write these batches. */
  public static JournalFiles of(List<List<Buffer>> batches, int segmentBytes) {
    WriteAheadLog.Options options = new WriteAheadLog.Options(segmentBytes, 1 << 20);
    SimulatedDisk disk = new SimulatedDisk(new Random(0));
    WriteAheadLog log = WriteAheadLog.open(disk, options).result().log();
    for (List<Buffer> batch : batches) {
      batch.forEach(log::append);
      log.flush();
    }
    return new JournalFiles(bytesOf(disk), options);
  }

  /** Fifty records of these words and their number, in batches of ten. */
  public static List<List<Buffer>> fifty(String words) {
    List<List<Buffer>> batches = new ArrayList<>();
    for (int i = 1; i <= 50; i++) {
      if (i % 10 == 1) {
        batches.add(new ArrayList<>());
      }
      batches.get(batches.size() - 1).add(Buffer.buffer(words + i));
    }
    return batches;
  }

  /** The content of each file of a disk, by name. */
  public static TreeMap<String, Buffer> bytesOf(Disk disk) {
    TreeMap<String, Buffer> bytes = new TreeMap<>();
    for (String name : disk.list()) {
      DiskFile file = disk.open(name);
      bytes.put(name, file.read(0, Math.toIntExact(file.size())));
    }
    return bytes;
  }

  /** The same files with this damage to one of them. */
  JournalFiles with(Damage damage) {
    if (bytes.isEmpty()) {
      return this;
    }
    TreeMap<String, Buffer> damaged = new TreeMap<>(bytes);
    List<String> names = List.copyOf(bytes.keySet());
    String name = names.get((int) (damage.file() * (names.size() - 1)));
    Buffer file = bytes.get(name).copy();
    int place = (int) (damage.place() * (file.length() - 1));
    if (damage instanceof Damage.Missing) {
      damaged.remove(name);
    } else if (damage instanceof Damage.Cut) {
      damaged.put(name, file.getBuffer(0, Math.max(0, place)));
    } else if (damage instanceof Damage.Overwritten overwritten) {
      damaged.put(name, file.setBytes(Math.max(0, place), overwritten.garbage()));
    } else if (damage instanceof Damage.Flipped flipped && file.length() > 0) {
      damaged.put(name, file.setByte(place, (byte) (file.getByte(place) ^ flipped.bits())));
    }
    return new JournalFiles(damaged, options);
  }

  /** Puts these files on a new disk, durable. */
  OnDisk onDisk(long seed) {
    OnDisk journal = new OnDisk(this, seed);
    bytes.keySet().forEach(name -> journal.disk.open(name).sync());
    journal.disk.syncDirectory();
    journal.endSyncs(Integer.MAX_VALUE);
    return journal;
  }

  /** Puts these files on a new disk, written but not durable. */
  OnDisk inPageCache() {
    return new OnDisk(this, 0);
  }

  /** A disk whose syncs end only on request. */
  static final class OnDisk {
    private final SlowSyncs syncs = new SlowSyncs();
    private final WriteAheadLog.Options options;
    final SimulatedDisk disk;

    private OnDisk(JournalFiles files, long seed) {
      options = files.options();
      disk = new SimulatedDisk(new Random(seed), syncs::delay);
      for (String name : files.bytes().keySet()) {
        disk.open(name).append(files.bytes().get(name));
      }
    }

    /** Ends syncs, including those that are requested as a result, and returns their number. */
    int endSyncs(int most) {
      int ended = 0;
      while (syncs.count() > 0 && ended < most) {
        syncs.end(0);
        ended++;
      }
      return ended;
    }

    Future<Recovered> beginOpening() {
      return WriteAheadLog.open(disk, options);
    }

    Future<Recovered> open() {
      Future<Recovered> opening = beginOpening();
      endSyncs(Integer.MAX_VALUE);
      return opening;
    }

    void crash(UnsyncedLoss loss) {
      disk.unsyncedLoss(loss);
      disk.crash();
      syncs.clear();
    }
  }
}
