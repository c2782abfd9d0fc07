package dev.understudy.storage;

import dev.understudy.storage.internal.wal.JournalScan;

/**
 * A journal is damaged in records that are known to have been durable. It is not opened, because
 * cutting it here would silently lose acknowledged data. Nothing on the disk was changed.
 */
public final class CorruptJournalException extends RuntimeException {
  /** Opens a store that has lost the end of its journal. */
  static final String ACCEPT_LOSS = "./lab store serve --accept-loss";

  private static final long serialVersionUID = 1L;

  private final String file;
  private final long offset;

  private CorruptJournalException(String file, long offset, String message) {
    super(message);
    this.file = file;
    this.offset = offset;
  }

  /** A record is damaged, and a later record or a snapshot proves that it was durable. */
  static CorruptJournalException promised(
      String file,
      long offset,
      String found,
      long lsn,
      JournalScan.Witness witness,
      long durableMark) {
    String why = "%s; but %s proves that all records up to %d were durable, "
            .formatted(found, witness, durableMark)
        + "so record %d cannot be given up".formatted(lsn);
    return witness == JournalScan.Witness.BACKUP
        ? refused(file, offset, why, ", or open the store knowingly without it: " + ACCEPT_LOSS)
        : refused(file, offset, why, "");
  }

  /** The journal does not continue the snapshot before it. */
  static CorruptJournalException notBehindBase(String file, long offset, String found, long base) {
    return refused(
        file,
        offset,
        "%s; the snapshot ends with record %d and must be continued by record %d"
            .formatted(found, base, base + 1),
        "");
  }

  private static CorruptJournalException refused(
      String file, long offset, String why, String otherwise) {
    return new CorruptJournalException(
        file,
        offset,
        "refusing to open the journal: %s at offset %d: %s: ".formatted(file, offset, why)
            + "restore this file from a replica or a backup, or rebuild this node"
            + otherwise);
  }

  /** The damaged file. */
  public String file() {
    return file;
  }

  /** Where the damage begins, in bytes from the beginning of the file. */
  public long offset() {
    return offset;
  }
}
