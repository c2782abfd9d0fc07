package dev.understudy.cluster.internal.journal;

import dev.understudy.cluster.SetAside;
import dev.understudy.cluster.internal.codec.RecordSerializer;
import dev.understudy.storage.UnsyncedLoss;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;

/**
 * The journal of a node that is attached in a member's process. Its folder has a format of its own:
 * each record is wrapped in an {@link Encoded}, and a state is known by its class and the enclosing ones.
 */
public final class AttachedJournal implements Journal {
  private static final RecordSerializer CODEC = new RecordSerializer();

  /** A record as the disk has it. */
  record Encoded(String type, String json) {
    /** Stands for no state, in the folder of an earlier release. */
    static final Encoded NONE = new Encoded("", "");

    static Encoded of(Object record) {
      return new Encoded(
          record.getClass().getSimpleName(),
          CODEC.encodeChecked(new byte[0], record).toString());
    }

    <R> R read(String from, Class<R> expected) {
      if (!type.equals(expected.getSimpleName())) {
        throw Journal.otherType(from, type, expected);
      }
      return CODEC.decode(Buffer.buffer(json), expected);
    }
  }

  private final Journal disk;

  public AttachedJournal(Journal disk) {
    this.disk = disk;
  }

  @Override
  public Future<Recovered> open() {
    return disk.open().map(Found::new);
  }

  @Override
  public void save(String label, Object state) {
    disk.save(labelOf(label, state.getClass()), Encoded.of(state));
  }

  @Override
  public void append(Object entry) {
    disk.append(Encoded.of(entry));
  }

  @Override
  public void truncate(long length) {
    disk.truncate(length);
  }

  @Override
  public boolean isCompacting() {
    return disk.isCompacting();
  }

  @Override
  public Future<Void> compact(long index, List<?> snapshot) {
    return disk.compact(index, snapshot.stream().map(Encoded::of).toList());
  }

  @Override
  public void stage(Object record) {
    disk.stage(Encoded.of(record));
  }

  @Override
  public void unstage() {
    disk.unstage();
  }

  @Override
  public void replace(long index, List<?> snapshot) {
    disk.replace(index, snapshot.stream().map(Encoded::of).toList());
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
    return disk.flush();
  }

  @Override
  public void crash(UnsyncedLoss unflushed) {
    disk.crash(unflushed);
  }

  private static String labelOf(String label, Class<?> type) {
    return label + type.getName().substring(type.getName().lastIndexOf('.') + 1) + " ";
  }

  private record Found(Recovered disk) implements Recovered {
    @Override
    public <R> Optional<R> state(String label, Class<R> type) {
      return disk.state(labelOf(label, type), Encoded.class)
          .filter(encoded -> !encoded.equals(Encoded.NONE))
          .map(encoded -> encoded.read("state", type));
    }

    @Override
    public long start() {
      return disk.start();
    }

    @Override
    public <R> List<R> snapshot(Class<R> type) {
      return readAll("snapshot", disk.snapshot(Encoded.class), type);
    }

    @Override
    public <E> List<E> log(Class<E> type) {
      return readAll("log", disk.log(Encoded.class), type);
    }

    @Override
    public <R> List<R> staged(Class<R> type) {
      return readAll("staging", disk.staged(Encoded.class), type);
    }

    private static <R> List<R> readAll(String from, List<Encoded> records, Class<R> type) {
      return records.stream().map(record -> record.read(from, type)).toList();
    }
  }
}
