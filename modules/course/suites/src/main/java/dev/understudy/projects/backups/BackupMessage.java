package dev.understudy.projects.backups;

import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * What a backed-up store exchanges with its client and with the vault. An answer to the client
 * repeats the {@code id} of the request, so it can be sent at once with {@code reply}, or later with
 * {@code send}.
 */
public sealed interface BackupMessage {
  /** The name of the vault, for {@code ask} and {@code send}. */
  String VAULT = "vault";

  /** A part of a {@link Write}: the new value of a key, or null to delete it. */
  record Change(String key, String value) {
    @Override
    public String toString() {
      String name = Workload.brief(key);
      return value == null ? "delete " + name : name + "='" + Workload.brief(value) + "'";
    }
  }

  /** Asks the store to make all these changes or none. The answer is {@link Written}. */
  record Write(long id, List<Change> changes) implements BackupMessage {
    /** Copies the list. */
    public Write {
      changes = List.copyOf(changes);
    }
  }

  /** Asks the store for all its data. The answer is {@link Data}. */
  record Read(long id) implements BackupMessage {}

  /** Asks for the data as it was at this instant, a whole minute. The answer is {@link Data}. */
  record Recall(long id, Instant minute) implements BackupMessage {}

  /**
   * Asks for one new write that makes the data what it was at this instant, a whole minute. The
   * answer is {@link Written}.
   */
  record Rewind(long id, Instant minute) implements BackupMessage {}

  /** Acknowledges a {@link Write} or a {@link Rewind}. */
  record Written(long id) implements BackupMessage {}

  /** All keys that exist, with their values. */
  record Data(long id, Map<String, String> values) implements BackupMessage {
    /** Copies the map. */
    public Data {
      values = Collections.unmodifiableMap(new TreeMap<>(values));
    }

    @Override
    public String toString() {
      return "Data[id=" + id + ", " + values.size() + " keys]";
    }
  }

  /** Asks the vault to create or replace an object, atomically. The answer is {@link Stored}. */
  record PutObject(String name, String content) implements BackupMessage {
    /** Refuses null. */
    public PutObject {
      requireText(name, "name");
      requireText(content, "content");
    }

    @Override
    public String toString() {
      return "PutObject[name=" + name + ", " + content.length() + " characters]";
    }
  }

  /** Asks the vault for an object. The answer is {@link Fetched}. */
  record GetObject(String name) implements BackupMessage {
    /** Refuses null. */
    public GetObject {
      requireText(name, "name");
    }
  }

  /** Asks the vault for the names of all objects. The answer is {@link Listing}. */
  record ListObjects() implements BackupMessage {}

  /** Asks the vault to delete an object, if it exists. The answer is {@link Deleted}. */
  record DeleteObject(String name) implements BackupMessage {
    /** Refuses null. */
    public DeleteObject {
      requireText(name, "name");
    }
  }

  /** The vault has the object. */
  record Stored(String name) implements BackupMessage {}

  /** The content of an object; null if the vault has none with this name. */
  record Fetched(String name, String content) implements BackupMessage {
    @Override
    public String toString() {
      return "Fetched[name=" + name + ", "
          + (content == null ? "no such object" : content.length() + " characters") + "]";
    }
  }

  /** The names of all objects, sorted as texts: {@code log-10} comes before {@code log-9}. */
  record Listing(List<String> names) implements BackupMessage {
    /** Copies the list. */
    public Listing {
      names = List.copyOf(names);
    }

    @Override
    public String toString() {
      return "Listing[" + names.size() + " names]";
    }
  }

  /** The vault does not have the object any more. */
  record Deleted(String name) implements BackupMessage {}

  private static void requireText(String text, String what) {
    if (text == null) {
      throw new IllegalArgumentException("the " + what + " of an object is null: give it a text");
    }
  }
}
