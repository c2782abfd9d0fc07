package dev.understudy.cluster;

import dev.understudy.cluster.trace.Recorder;
import dev.understudy.cluster.trace.Trace;
import dev.understudy.cluster.trace.TraceEvent;
import dev.understudy.cluster.trace.TraceEvent.FaultKind;
import dev.understudy.sim.RandomStream;
import dev.understudy.storage.Disk;
import dev.understudy.storage.DiskFile;
import dev.understudy.storage.SimulatedDisk;
import dev.understudy.storage.UnsyncedLoss;
import dev.understudy.storage.internal.ForwardingFile;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/**
 * A simulated disk that records everything that happens to it. The trace has four lanes: the
 * {@linkplain #NODE node} that writes, the {@linkplain #CACHE page cache} with written data, the
 * {@linkplain #PLATTER platter} with durable data, and a {@linkplain #CLIENT client} that gets
 * acknowledgements.
 *
 * <p>A sync takes until {@link #endSync()} is called. Time only counts events: each takes a
 * millisecond.
 */
public final class TracedDisk implements Disk {
  /** The node that writes. It loses its memory when the power fails. */
  public static final String NODE = "athens";

  /** The page cache, which holds data that was written. */
  public static final String CACHE = "page cache";

  /** The platter, which holds data that was synced. */
  public static final String PLATTER = "platter";

  /** The client that gets acknowledgements. */
  public static final String CLIENT = "alice";

  private static final long STEP_NANOS = 1_000_000;

  private record Create(String file) {}

  private record Delete(String file) {}

  private record Rename(String file, String to) {}

  private record Append(int bytes, String file) {}

  private record Cut(long toBytes, String file) {}

  private record Read(int bytes, String file) {}

  private record Sync(String of) {}

  private record Durable(String now) {}

  private final RandomGenerator random;
  private final SimulatedDisk disk;
  private final Recorder recorder;
  private final ArrayDeque<Promise<Void>> syncs = new ArrayDeque<>(); // volatile: a crash ends them
  private final Map<Long, Sync> underWay = new LinkedHashMap<>(); // volatile, for the same reason
  private long nowNanos;
  private long messages;
  private long calls;
  private long powerCut; // the number of the fault that lasts, 0 if there is none
  private long failingSync; // its number, 0 if there is none
  private int incarnation = 1;

  /** Creates an empty disk. The seed decides how much unsynced data survives a power failure. */
  public TracedDisk(long seed) {
    random = new RandomStream(seed, "story of a disk");
    disk = new SimulatedDisk(new RandomStream(seed, "disk"), this::delay);
    recorder = new Recorder(seed);
    for (String lane : List.of(NODE, CACHE, PLATTER)) {
      recorder.add(new TraceEvent.Started(0, lane, 1, false));
    }
  }

  @Override
  public List<String> list() {
    return disk.list();
  }

  @Override
  public DiskFile open(String name) {
    restart();
    if (!disk.exists(name)) {
      tell(NODE, CACHE, new Create(name));
    }
    return new TracedFile(disk.open(name));
  }

  @Override
  public boolean exists(String name) {
    return disk.exists(name);
  }

  @Override
  public void delete(String name) {
    tell(NODE, CACHE, new Delete(name));
    disk.delete(name);
  }

  @Override
  public void rename(String from, String to) {
    tell(NODE, CACHE, new Rename(from, to));
    disk.rename(from, to);
  }

  @Override
  public Future<Void> syncDirectory() {
    return sync("the directory", disk::syncDirectory);
  }

  /** Completes the oldest sync; returns false if there is none. */
  public boolean endSync() {
    if (syncs.isEmpty()) {
      return false;
    }
    syncs.remove().complete();
    return true;
  }

  /** Completes all syncs, including those that begin when another one has ended. */
  public void endSyncs() {
    while (endSync()) {
      pass();
    }
  }

  /** Fails the next sync, of a file or of the directory. */
  public void failNextSync() {
    disk.failNextSync();
  }

  /** Lets this many further syncs succeed, and fails the one that is requested after them. */
  public void failSyncAfter(int others) {
    failingSync = syncs() + others + 1;
  }

  /** Cuts the power. {@code loss} says what happens to data that is not durable. */
  public void cutPower(UnsyncedLoss loss) {
    long now = pass();
    underWay.forEach((id, sync) ->
        recorder.add(new TraceEvent.Dropped(now, id, NODE, PLATTER, sync, "power cut")));
    underWay.clear();
    syncs.clear();
    powerCut = recorder.begin(now, FaultKind.CRASH, List.of(NODE, CACHE), "power cut");
    disk.unsyncedLoss(loss);
    disk.crash();
    note(PLATTER, "left: " + sizes());
  }

  /** Flips one durable bit of a file, counted from the beginning of the file (bit rot). */
  public void flipBit(String name, long bit) {
    note(PLATTER, "bit " + bit % 8 + " of byte " + bit / 8 + " of " + name + " flips");
    disk.corrupt(name, bit / 8, 1 << (int) (bit % 8));
  }

  /** Records a call of the client, and returns its number. */
  public long called(String operation) {
    recorder.add(new TraceEvent.ClientCalled(pass(), CLIENT, ++calls, operation));
    return calls;
  }

  /** Records the answer to a call: acknowledged or refused. */
  public void returned(long call, boolean ok, String outcome) {
    recorder.add(new TraceEvent.ClientReturned(pass(), CLIENT, call, ok, outcome));
  }

  /** Records a remark of the node. */
  public void note(String remark) {
    restart();
    note(NODE, remark);
  }

  /** The readable content of a file. Reading it here is not recorded. */
  public Buffer content(String name) {
    DiskFile file = disk.open(name);
    Buffer bytes = file.read(0, Math.toIntExact(file.size()));
    file.close();
    return bytes;
  }

  /** Random numbers for a story; the same seed gives the same numbers. */
  public RandomGenerator random() {
    return random;
  }

  /** The number of syncs that were requested. */
  public long syncs() {
    return disk.syncs();
  }

  /** The number of events so far, as milliseconds. */
  public Duration now() {
    return Duration.ofNanos(nowNanos);
  }

  /** Everything that has happened so far. */
  public Trace trace() {
    return recorder.trace();
  }

  private long pass() {
    nowNanos += STEP_NANOS;
    return nowNanos;
  }

  private void note(String lane, String remark) {
    recorder.add(new TraceEvent.Noted(pass(), lane, remark));
  }

  /** Starts a new incarnation of the node at the first access after a power failure. */
  private void restart() {
    if (powerCut != 0) {
      long now = pass();
      recorder.end(now, powerCut);
      powerCut = 0;
      incarnation++;
      recorder.add(new TraceEvent.Started(now, NODE, incarnation, false));
    }
  }

  private Future<Void> delay() {
    syncs.add(Promise.promise());
    return syncs.getLast().future();
  }

  private Future<Void> sync(String what, Supplier<Future<Void>> sync) {
    restart();
    if (syncs() + 1 == failingSync) {
      failNextSync();
    }
    Sync message = new Sync(what);
    long id = ++messages;
    underWay.put(id, message);
    recorder.add(new TraceEvent.Sent(pass(), id, NODE, PLATTER, message));
    return sync.get()
        .onSuccess(done -> {
          underWay.remove(id);
          recorder.add(new TraceEvent.Delivered(pass(), id, NODE, PLATTER, message));
          tell(PLATTER, NODE, new Durable(what));
        })
        .onFailure(cause -> {
          underWay.remove(id);
          recorder.add(
              new TraceEvent.Dropped(pass(), id, NODE, PLATTER, message, "the sync fails"));
        });
  }

  private void tell(String from, String to, Record what) {
    long id = ++messages;
    recorder.add(new TraceEvent.Sent(pass(), id, from, to, what));
    recorder.add(new TraceEvent.Delivered(nowNanos + STEP_NANOS / 2, id, from, to, what));
  }

  private String sizes() {
    String sizes = disk.list().stream()
        .map(name -> content(name).length() + " bytes in " + name)
        .collect(Collectors.joining(", "));
    return sizes.isEmpty() ? "nothing" : sizes;
  }

  /** A file that records what is done to it. */
  private final class TracedFile extends ForwardingFile {
    TracedFile(DiskFile file) {
      super(file);
    }

    @Override
    public void read(long offset, ByteBuffer into) {
      int length = into.remaining();
      file.read(offset, into);
      if (length > 0) {
        tell(CACHE, NODE, new Read(length, name()));
      }
    }

    @Override
    public void append(ByteBuffer bytes) {
      int length = bytes.remaining();
      file.append(bytes);
      tell(NODE, CACHE, new Append(length, name()));
    }

    @Override
    public Future<Void> sync() {
      return TracedDisk.this.sync(file.name(), file::sync);
    }

    @Override
    public void truncate(long size) {
      if (size != file.size()) {
        tell(NODE, CACHE, new Cut(size, name()));
      }
      file.truncate(size);
    }
  }
}
