package dev.understudy.cluster.internal.journal;

import dev.understudy.cluster.SetAside;
import dev.understudy.cluster.internal.codec.RecordSerializer;
import dev.understudy.storage.UnsyncedLoss;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The journal of a node that is attached in a member's process. It is on the disk, but unlike a member
 * this node may save records that cannot be encoded. Those last only as long as the process. A log has
 * no gaps, so from its first such record on, all its changes stay in memory.
 */
public final class AttachedJournal implements Journal {
  private static final RecordSerializer CODEC = new RecordSerializer();

  /** A record as the disk has it. It can be read before the node has named its class. */
  record Encoded(String type, String json) {
    /** Takes the place of a state that is in memory, so that no older one comes back. */
    static final Encoded NONE = new Encoded("", "");
  }

  /** A record of the log in memory: an {@link Encoded} from the disk, or the node's own. */
  private record Held(Object content) {}

  private final Journal disk;
  private final Consumer<String> warning;
  private final Journal states = new MemoryJournal(); // those that cannot be encoded
  private Journal copy = new MemoryJournal(); // the log, and the states that this process saved
  private long changes; // of the disk
  private volatile long syncedChanges = -1;
  private boolean isLogInMemory;
  private boolean hasWarned;

  public AttachedJournal(Journal disk, Consumer<String> warning) {
    this.disk = disk;
    this.warning = warning;
  }

  /** A restart within the process gets its own records back, unless the disk may have other ones. */
  @Override
  public Future<Recovered> open() {
    return disk.open().map(onDisk -> {
      if (!isLogInMemory && syncedChanges != changes) {
        copy = new MemoryJournal();
        copy.replace(onDisk.start(), held(onDisk.snapshot(Encoded.class)));
        held(onDisk.log(Encoded.class)).forEach(copy::append);
        held(onDisk.staged(Encoded.class)).forEach(copy::stage);
        copy.flush();
      }
      return new Found(onDisk, states.open().result(), copy.open().result());
    });
  }

  @Override
  public void save(String label, Object state) {
    copy.save(label, state);
    Optional<Encoded> encoded = encode(state);
    diskToChange().save(labelOf(label, state.getClass()), encoded.orElse(Encoded.NONE));
    if (encoded.isEmpty()) {
      states.save(label, state);
    }
  }

  @Override
  public void append(Object entry) {
    copy.append(new Held(entry));
    forLogOnDisk(List.of(entry)).ifPresent(encoded -> diskToChange().append(encoded.get(0)));
  }

  @Override
  public void truncate(long length) {
    copy.truncate(length);
    if (!isLogInMemory) {
      diskToChange().truncate(length);
    }
  }

  @Override
  public boolean isCompacting() {
    return copy.isCompacting() || disk.isCompacting();
  }

  @Override
  public Future<Void> compact(long index, List<?> snapshot) {
    Future<Void> inMemory = copy.compact(index, held(snapshot));
    return forLogOnDisk(snapshot)
        .map(encoded -> diskToChange().compact(index, encoded))
        .orElse(inMemory);
  }

  @Override
  public void stage(Object record) {
    copy.stage(new Held(record));
    forLogOnDisk(List.of(record)).ifPresent(encoded -> diskToChange().stage(encoded.get(0)));
  }

  @Override
  public void unstage() {
    copy.unstage();
    if (!isLogInMemory) {
      diskToChange().unstage();
    }
  }

  @Override
  public void replace(long index, List<?> snapshot) {
    copy.replace(index, held(snapshot));
    forLogOnDisk(snapshot).ifPresent(encoded -> diskToChange().replace(index, encoded));
  }

  @Override
  public void setAside(SetAside aside) {
    disk.setAside(aside);
  }

  @Override
  public long setAside(AsideSeries series, long number, Iterator<String> lines) {
    return disk.setAside(series, number, lines);
  }

  @Override
  public List<SetAside> setAside() {
    return disk.setAside();
  }

  @Override
  public Future<Void> flush() {
    states.flush();
    copy.flush();
    long flushed = changes;
    return disk.flush().onSuccess(durable -> syncedChanges = flushed);
  }

  @Override
  public void crash(UnsyncedLoss unflushed) {
    List.of(states, copy, disk).forEach(journal -> journal.crash(unflushed));
  }

  private Journal diskToChange() {
    changes++;
    return disk;
  }

  /** Empty if the log stays in memory, because of these records or of earlier ones. */
  private Optional<List<Encoded>> forLogOnDisk(List<?> records) {
    if (isLogInMemory) {
      return Optional.empty();
    }
    List<Encoded> encoded =
        records.stream().flatMap(record -> encode(record).stream()).toList();
    isLogInMemory = encoded.size() < records.size();
    return isLogInMemory ? Optional.empty() : Optional.of(encoded);
  }

  private Optional<Encoded> encode(Object record) {
    try {
      Buffer json = CODEC.encode(record);
      Object back = CODEC.decode(json, record.getClass());
      // Two readings differ if the record has no usable equals, as with an array.
      if (!back.equals(record) && back.equals(CODEC.decode(json, record.getClass()))) {
        throw new IllegalArgumentException("it would be read back as another value");
      }
      Encoded encoded = new Encoded(record.getClass().getSimpleName(), json.toString());
      CODEC.encode(encoded); // refuses one that is too long
      return Optional.of(encoded);
    } catch (IllegalArgumentException unfit) {
      if (!hasWarned) {
        hasWarned = true;
        warning.accept("keeps its " + record.getClass().getSimpleName() + " only in memory, and"
            + " forgets it when this process ends: " + unfit.getMessage());
      }
      return Optional.empty();
    }
  }

  private static List<Held> held(List<?> records) {
    return records.stream().map(Held::new).toList();
  }

  private static String labelOf(String label, Class<?> type) {
    return label + type.getName().substring(type.getName().lastIndexOf('.') + 1) + " ";
  }

  private record Found(Recovered disk, Recovered states, Recovered copy) implements Recovered {
    @Override
    public <R> Optional<R> state(String label, Class<R> type) {
      return copy.state(label, type)
          .or(() -> stateOnDisk(label, type))
          .or(() -> states.state(label, type));
    }

    private <R> Optional<R> stateOnDisk(String label, Class<R> type) {
      return disk.state(labelOf(label, type), Encoded.class)
          .filter(encoded -> !encoded.equals(Encoded.NONE))
          .map(encoded -> read("state", encoded, type));
    }

    @Override
    public long start() {
      return copy.start();
    }

    @Override
    public <R> List<R> snapshot(Class<R> type) {
      return readAll("snapshot", copy.snapshot(Held.class), type);
    }

    @Override
    public <E> List<E> log(Class<E> type) {
      return readAll("log", copy.log(Held.class), type);
    }

    @Override
    public <R> List<R> staged(Class<R> type) {
      return readAll("staging", copy.staged(Held.class), type);
    }

    private static <R> List<R> readAll(String from, List<Held> records, Class<R> type) {
      return records.stream().map(held -> read(from, held.content(), type)).toList();
    }

    private static <R> R read(String from, Object record, Class<R> type) {
      String found =
          record instanceof Encoded it ? it.type() : record.getClass().getSimpleName();
      if (!found.equals(type.getSimpleName())) {
        throw Journal.otherType(from, found, type);
      }
      return record instanceof Encoded it
          ? CODEC.decode(Buffer.buffer(it.json()), type)
          : type.cast(record);
    }
  }
}
