package dev.understudy.storage.internal.snapshot;

import dev.understudy.storage.ExactlyOnceStore.Session;
import dev.understudy.storage.SnapshotFile;
import dev.understudy.storage.internal.format.FieldReader;
import dev.understudy.storage.internal.format.FieldWriter;

/**
 * The format of a snapshot's blocks: the beginning; the values and sessions of a store, or the
 * records of a journal; and the end in a block of its own.
 */
public final class SnapshotFormat {
  static final String NAME = "understudy-snapshot-1";
  public static final int VALUE = 1;
  public static final int SESSION = 2;
  static final int END = 3;
  static final int RECORD = 4;

  /** The length of the last block, which contains only the end. */
  static final int END_BYTES = SnapshotBlock.HEAD + 1 + 2 * Long.BYTES;

  private SnapshotFormat() {}

  static void begin(FieldWriter fields, SnapshotFile stamp) {
    fields.text(NAME).number(stamp.lsn()).number(stamp.checksum()).number(stamp.epochMillis());
  }

  static void skipBeginning(FieldReader fields) {
    fields.text();
    fields.number();
    fields.number();
    fields.number();
  }

  public static void value(FieldWriter fields, String key, String value) {
    fields.octet(VALUE).text(key).text(value);
  }

  public static void session(FieldWriter fields, String client, Session session) {
    fields.octet(SESSION).text(client).number(session.lastSequence()).text(session.lastResult());
  }

  static void record(FieldWriter fields, byte[] record) {
    fields.octet(RECORD).octets(record);
  }

  static void end(FieldWriter fields, long entries, long stateHash) {
    fields.octet(END).number(entries).number(stateHash);
  }

  public static IllegalArgumentException unknown(int kind) {
    return new IllegalArgumentException("an entry of kind " + kind + " is not allowed here");
  }
}
