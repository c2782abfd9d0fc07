package dev.understudy.cluster.internal.journal;

import dev.understudy.cluster.SetAside;
import dev.understudy.storage.UnsyncedLoss;
import io.vertx.core.Future;
import java.util.Iterator;
import java.util.List;

/** The journal of a node that is attached in a client's process. It is empty, and refuses writes. */
public final class NoDiskJournal implements Journal {
  private final String node;

  public NoDiskJournal(String node) {
    this.node = node;
  }

  @Override
  public Future<Recovered> open() {
    return new MemoryJournal().open();
  }

  @Override
  public void save(String label, Object state) {
    throw refusal();
  }

  @Override
  public void append(Object entry) {
    throw refusal();
  }

  @Override
  public void truncate(long length) {
    Journal.checkTruncation(length, 0, 0);
  }

  @Override
  public boolean isCompacting() {
    return false;
  }

  @Override
  public Future<Void> compact(long index, List<?> snapshot) {
    throw refusal();
  }

  @Override
  public void stage(Object record) {
    throw refusal();
  }

  @Override
  public void unstage() {}

  @Override
  public void replace(long index, List<?> snapshot) {
    throw refusal();
  }

  @Override
  public void setAside(SetAside aside) {
    throw refusal();
  }

  @Override
  public long setAside(AsideSeries series, long number, Iterator<String> lines) {
    throw refusal();
  }

  @Override
  public List<SetAside> setAside() {
    return List.of();
  }

  @Override
  public Future<Void> flush() {
    return Future.succeededFuture();
  }

  @Override
  public void crash(UnsyncedLoss unflushed) {}

  private IllegalStateException refusal() {
    return new IllegalStateException("'" + node + "' cannot save, because a client's process has"
        + " no folder: attach the node in a member's process. If what it saves may be lost with the"
        + " process, start it with join or deploy");
  }
}
