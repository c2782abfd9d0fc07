package dev.understudy.cluster.internal.journal;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.understudy.cluster.internal.codec.Convoy;
import dev.understudy.cluster.internal.codec.RecordSerializer;
import dev.understudy.cluster.internal.codec.RecordWalk;
import io.vertx.core.buffer.Buffer;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;

/**
 * The content of a journal. Each record describes one change: a state saved, an entry appended, the
 * log truncated or replaced, a part staged. It holds the simple name of the type and the value as
 * its {@link RecordSerializer} writes it. Written and recovered records are processed in the same way, so a running node has exactly
 * the content that it would recover.
 */
public final class WalContent {
  public static final byte STATE = 'S';
  public static final byte ENTRY = 'E';
  static final byte STAGED = 'A';
  private static final byte UNSTAGED = 'U';
  public static final byte CUT = 'C';
  private static final byte PIECE = 'P';
  private static final byte REPLACED = 'R';
  private static final int LONGEST_NAME = 255; // in bytes, as its length is written in one

  /**
   * An entry of the log. If its record cannot change, this holds the node's own record, and no second
   * copy of its content. Otherwise it holds the encoding.
   */
  private static final class HeldEntry {
    private Object content;

    HeldEntry(Buffer encoding) {
      content = encoding;
    }

    void share(Object entry) {
      content = RecordWalk.isFrozen(entry) ? entry : content;
    }
  }

  private final RecordSerializer codec;
  private final WalRules rules;
  private final Map<String, Buffer> states = new LinkedHashMap<>();
  private final Map<String, Class<?>> savedClasses = new LinkedHashMap<>(); // since it was opened
  private final List<HeldEntry> entries = new ArrayList<>();
  private final List<Buffer> pieces = new ArrayList<>(); // of a snapshot whose end is still to come
  private final List<Buffer> staged = new ArrayList<>();
  private List<Buffer> snapshot = List.of();
  private long start;

  /** Creates the content of an empty journal. */
  public WalContent(RecordSerializer codec, WalRules rules) {
    this.codec = codec;
    this.rules = rules;
  }

  /** Encodes a {@link #STATE}, an {@link #ENTRY} or a {@link #STAGED} record. */
  public Buffer done(byte kind, Object value) {
    return done(kind, "", value);
  }

  /** Encodes a {@link #STATE}. Refuses one that would replace a state of another class. */
  Buffer state(String label, Object value) {
    Buffer record = done(STATE, label, value);
    Class<?> other =
        savedClasses.putIfAbsent(label + value.getClass().getSimpleName(), value.getClass());
    if (other != null && other != value.getClass()) {
      throw new IllegalArgumentException(value.getClass().getName() + " would replace the saved "
          + other.getName() + ", because a disk knows only simple names: rename one of them");
    }
    return record;
  }

  private Buffer done(byte kind, String label, Object value) {
    byte[] name = (label + value.getClass().getSimpleName()).getBytes(UTF_8);
    if (name.length > LONGEST_NAME) {
      throw new IllegalArgumentException("the name of the record "
          + value.getClass().getSimpleName()
          + " needs "
          + name.length
          + " bytes, more than the "
          + LONGEST_NAME
          + " that a journal has for it: give it a shorter one");
    }
    ByteBuffer prefix = ByteBuffer.allocate(2 + name.length).put(kind).put((byte) name.length);
    return codec.encodeChecked(prefix.put(name).array(), value);
  }

  /** Encodes a truncation of the log to this length. */
  public static Buffer cut(long length) {
    return Buffer.buffer().appendByte(CUT).appendLong(length);
  }

  /** Encodes that all staged records are discarded. */
  static Buffer unstaged() {
    return Buffer.buffer().appendByte(UNSTAGED);
  }

  /** Encodes one record of a snapshot; it takes effect with {@link #end}. */
  public Buffer piece(Object value) {
    return done(PIECE, value);
  }

  static boolean isPiece(Buffer record) {
    return record.getByte(0) == PIECE;
  }

  /** Decodes what {@link #piece} wrote. */
  <R> R readPiece(Buffer record, Class<R> type) {
    return codec.decode(valueOf(record), type);
  }

  /** Encodes that the last {@code pieces} records replace all entries up to this index. */
  public static Buffer end(long index, int pieces) {
    return Buffer.buffer().appendByte(REPLACED).appendLong(index).appendInt(pieces);
  }

  /** Applies the next record. */
  public void take(Buffer record) {
    byte kind = record.getByte(0);
    switch (kind) {
      case STATE -> states.put(nameOf(record), record);
      case ENTRY -> entries.add(new HeldEntry(record));
      case STAGED -> staged.add(record);
      case UNSTAGED -> staged.clear();
      case CUT -> keepTo(record.getLong(1));
      case PIECE -> pieces.add(record);
      case REPLACED -> replace(record.getLong(1), record.getInt(1 + Long.BYTES));
      default ->
        throw new IllegalStateException("the journal holds a record of kind '" + (char) kind + "'");
    }
    if (kind != PIECE) {
      pieces.clear();
    }
  }

  /** Tells it the record of the entry that it has just taken. */
  void shareLast(Object entry) {
    entries.get(entries.size() - 1).share(entry);
  }

  private Buffer encodingOf(HeldEntry entry) {
    return entry.content instanceof Buffer encoding ? encoding : done(ENTRY, entry.content);
  }

  /** The index before the first entry. */
  public long start() {
    return start;
  }

  public long lastIndex() {
    return start + entries.size();
  }

  /** Removes the entries up to this index; a snapshot that is still being written replaces them. */
  void compact(long index) {
    entries.subList(0, Math.toIntExact(index - start)).clear();
    start = index;
  }

  /** The saved states, which a snapshot contains before its own records. */
  List<Buffer> states() {
    return rules.statesInSnapshot(List.copyOf(states.values()));
  }

  /** The entries, which a snapshot contains after its own records. */
  List<Buffer> entries() {
    return rules.entriesInSnapshot(entries.stream().map(this::encodingOf).toList());
  }

  /** The staged records, which a snapshot contains after the entries. */
  List<Buffer> staged() {
    return rules.stagedInSnapshot(List.copyOf(staged));
  }

  /** The current content, for the start of a node. */
  public Journal.Recovered found() {
    return new Found(
        codec,
        new LinkedHashMap<>(states),
        start,
        snapshot,
        List.copyOf(entries),
        List.copyOf(staged));
  }

  /** The current content as text: for each record its kind, its type and its JSON. */
  public Stream<String> lines() {
    Stream<String> log = IntStream.range(0, entries.size())
        .mapToObj(i -> line("entry " + (start + 1 + i), encodingOf(entries.get(i))));
    Stream<String> before = Stream.concat(
        states.values().stream().map(state -> line("state", state)),
        snapshot.stream().map(piece -> line("snapshot " + start, piece)));
    return Stream.concat(
        Stream.concat(before, log), staged.stream().map(part -> line("staged", part)));
  }

  private String line(String kind, Buffer record) {
    try {
      return kind + " " + nameOf(record) + " "
          + new String(codec.asJson(valueOf(record).getBytes(), Convoy::readable), UTF_8);
    } catch (JacksonException wrong) {
      throw new IllegalArgumentException(
          kind + " of the journal is no record: " + wrong.getOriginalMessage(), wrong);
    }
  }

  /** Releases the records of the snapshot, which are on the disk and no longer needed in memory. */
  void forgetSnapshot() {
    snapshot = List.of();
  }

  private void keepTo(long length) {
    entries.subList(Math.toIntExact(length - start), entries.size()).clear();
  }

  private void replace(long index, int count) {
    snapshot = List.copyOf(pieces.subList(pieces.size() - count, pieces.size()));
    entries.clear();
    staged.clear();
    start = index;
  }

  private static String nameOf(Buffer record) {
    return record.getString(2, 2 + record.getUnsignedByte(1));
  }

  private static Buffer valueOf(Buffer record) {
    return record.getBuffer(2 + record.getUnsignedByte(1), record.length());
  }

  private record Found(
      RecordSerializer codec,
      Map<String, Buffer> states,
      long start,
      List<Buffer> pieces,
      List<HeldEntry> entries,
      List<Buffer> parts)
      implements Journal.Recovered {
    @Override
    public <R> Optional<R> state(String label, Class<R> type) {
      return Optional.ofNullable(states.get(label + type.getSimpleName()))
          .map(record -> codec.decode(valueOf(record), type));
    }

    @Override
    public <R> List<R> snapshot(Class<R> type) {
      return pieces.stream().map(piece -> read("snapshot", piece, type)).toList();
    }

    @Override
    public <E> List<E> log(Class<E> type) {
      return entries.stream().map(entry -> readEntry(entry, type)).toList();
    }

    private <E> E readEntry(HeldEntry held, Class<E> type) {
      if (held.content instanceof Buffer encoding) {
        E entry = read("log", encoding, type);
        held.share(entry);
        return entry;
      } else if (!type.isInstance(held.content)) {
        throw Journal.otherType("log", held.content.getClass().getSimpleName(), type);
      }
      return type.cast(held.content);
    }

    @Override
    public <R> List<R> staged(Class<R> type) {
      return parts.stream().map(part -> read("staging", part, type)).toList();
    }

    /**
     * Reads one record after comparing its name, because the JSON of different types may look the
     * same.
     */
    private <E> E read(String from, Buffer record, Class<E> type) {
      if (!nameOf(record).equals(type.getSimpleName())) {
        throw Journal.otherType(from, nameOf(record), type);
      }
      return codec.decode(valueOf(record), type);
    }
  }
}
