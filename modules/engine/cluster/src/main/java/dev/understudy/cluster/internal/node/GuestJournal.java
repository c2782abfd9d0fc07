package dev.understudy.cluster.internal.node;

import dev.understudy.cluster.SetAside;
import dev.understudy.cluster.internal.journal.AsideSeries;
import dev.understudy.cluster.internal.journal.Journal;
import dev.understudy.storage.UnsyncedLoss;
import io.vertx.core.Future;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;

/**
 * The journal of a guest, as labelled records in that of its host. Each log entry is one record with
 * its index in the label, so an append costs the same however long the log is. The host's snapshots
 * keep these records like any that it has saved itself.
 */
final class GuestJournal implements Journal {
  private static final String STATE = "guest ";
  private static final String LOG = "guest log ";

  /** Entries after this length were truncated, or a crash interrupted their append. */
  record Length(long entries) {}

  private final Guest guest;
  private final Journal host;
  private long length;

  GuestJournal(Guest guest, Journal host) {
    this.guest = guest;
    this.host = host;
  }

  /** The guest's part of what the host has found on its disk. */
  Recovered recover(Recovered ofHost) {
    length = ofHost.state(LOG, Length.class).map(Length::entries).orElse(0L);
    return new Found(ofHost, length);
  }

  @Override
  public void save(String label, Object state) {
    host.save(STATE + label, state);
  }

  @Override
  public void append(Object entry) {
    host.save(labelOf(length + 1), entry); // first, because a crash may keep only one of the two
    saveLength(length + 1);
  }

  @Override
  public void truncate(long newLength) {
    Journal.checkTruncation(newLength, 0, length);
    saveLength(newLength);
  }

  private void saveLength(long newLength) {
    host.save(LOG, new Length(newLength));
    length = newLength;
  }

  private static String labelOf(long index) {
    return LOG + index + " ";
  }

  @Override
  public boolean isCompacting() {
    return false;
  }

  @Override
  public Future<Void> compact(long index, List<?> snapshot) {
    if (index == 0 && snapshot.isEmpty()) {
      return Future.succeededFuture(); // only a snapshot of the host frees replaced records
    }
    throw guest.cannot("compact its log");
  }

  @Override
  public void replace(long index, List<?> snapshot) {
    throw guest.cannot("replace its log");
  }

  @Override
  public void stage(Object record) {
    throw guest.cannot("stage records");
  }

  @Override
  public void unstage() {
    throw guest.cannot("stage records");
  }

  @Override
  public void setAside(SetAside aside) {
    throw guest.cannot("set records aside");
  }

  @Override
  public long setAside(AsideSeries series, long number, Iterator<String> lines) {
    throw guest.cannot("set records aside");
  }

  @Override
  public List<SetAside> setAside() {
    return List.of();
  }

  @Override
  public Future<Recovered> open() {
    return host.open().map(this::recover);
  }

  @Override
  public Future<Void> flush() {
    return host.flush();
  }

  @Override
  public void crash(UnsyncedLoss unflushed) {
    host.crash(unflushed);
  }

  private record Found(Recovered host, long length) implements Recovered {
    @Override
    public <R> Optional<R> state(String label, Class<R> type) {
      return host.state(STATE + label, type);
    }

    @Override
    public <E> List<E> log(Class<E> type) {
      return LongStream.rangeClosed(1, length)
          .mapToObj(index -> host.state(labelOf(index), type)
              .orElseThrow(() -> Journal.otherType("log", "different type", type)))
          .toList();
    }

    @Override
    public long start() {
      return 0;
    }

    @Override
    public <R> List<R> snapshot(Class<R> type) {
      return List.of();
    }

    @Override
    public <R> List<R> staged(Class<R> type) {
      return List.of();
    }
  }
}
