package dev.understudy.backup.internal;

import dev.understudy.storage.Command;
import dev.understudy.storage.Disk;
import dev.understudy.storage.DurableStore;
import dev.understudy.storage.SimulatedDisk;
import dev.understudy.storage.WriteAheadLog;
import io.vertx.core.Future;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/** A store on a simulated disk that remembers the hash of its state after each commit. */
public final class RememberedStore {
  public static final String SYSTEM = "00112233445566778899aabbccddeeff";

  /** Many segments, snapshots of many blocks. */
  public static final DurableStore.Options SMALL =
      new DurableStore.Options(new WriteAheadLog.Options(400, 300), 128);

  public final SettableClock clock = new SettableClock();
  public final SimulatedDisk disk;
  public DurableStore store;

  private final Random random;
  private final List<Long> hashes = new ArrayList<>();
  private final List<Instant> times = new ArrayList<>();
  private long sequence;

  public RememberedStore(long seed) {
    this(seed, SYSTEM, new SimulatedDisk(new Random(~seed)));
  }

  public RememberedStore(long seed, String system, SimulatedDisk disk) {
    this.random = new Random(seed);
    this.disk = disk;
    this.store = result(DurableStore.open(disk, SMALL, clock, system));
    hashes.add(store.stateHash());
    times.add(Instant.EPOCH);
  }

  /** The result of a completed future. Throws its failure. */
  public static <T> T result(Future<T> future) {
    if (!future.isComplete()) {
      throw new AssertionError("not complete");
    }
    if (future.failed()) {
      if (future.cause() instanceof RuntimeException known) {
        throw known;
      }
      throw new AssertionError(future.cause());
    }
    return future.result();
  }

  /** Opens the store on a disk. */
  public static DurableStore opened(Disk disk) {
    return result(DurableStore.open(disk, SMALL, new SettableClock(), "f".repeat(32)));
  }

  /** Executes this number of random commands, up to a second apart. */
  public RememberedStore write(int commands) {
    for (int i = 0; i < commands; i++) {
      clock.forward(Duration.ofMillis(random.nextInt(1000)));
      result(store.execute("client", ++sequence, command()));
      remember();
    }
    return this;
  }

  /** Records the state after a commit. */
  public void remember() {
    hashes.add(store.stateHash());
    times.add(store.lastTime());
  }

  private Command command() {
    String key = (random.nextBoolean() ? "cats/" : "dogs/") + random.nextInt(10);
    return switch (random.nextInt(4)) {
      case 0 -> new Command.Delete(key);
      case 1 -> new Command.Append(key, "+" + random.nextInt(10));
      default -> new Command.Put(key, "v" + random.nextInt(1000));
    };
  }

  public RememberedStore snapshot() {
    result(store.snapshot());
    return this;
  }

  /** The number of commits. */
  public int last() {
    return hashes.size() - 1;
  }

  /** The hash of the state after this number of commits. */
  public long hashAt(long lsn) {
    return hashes.get((int) lsn);
  }

  public Instant timeOf(long lsn) {
    return times.get((int) lsn);
  }

  /** The number of commits up to and including this millisecond. */
  public long commitsUpTo(Instant time) {
    return times.stream().filter(commit -> !commit.isAfter(time)).count() - 1;
  }
}
