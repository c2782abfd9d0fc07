package dev.understudy.storage.internal;

import dev.understudy.storage.DiskFile;

/** A file in front of another one, whose reads and writes a subclass observes or alters. */
public abstract class ForwardingFile implements DiskFile {
  protected final DiskFile file;

  protected ForwardingFile(DiskFile file) {
    this.file = file;
  }

  @Override
  public String name() {
    return file.name();
  }

  @Override
  public long size() {
    return file.size();
  }

  @Override
  public void rewrite(long offset) {
    file.rewrite(offset);
  }

  @Override
  public void close() {
    file.close();
  }
}
