package dev.understudy.blueprint;

import dev.understudy.activeactive.VersionVector;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The writes that a read has seen of its key, as a client gets them and brings them back. The time is
 * left out, because neither siblings nor a merge go by it.
 *
 * @param isShort true if it leaves out what the versions that were read have replaced. That history
 *     grows with each start of a member that writes the key, and a context must fit into a header
 */
record ReadContext(VersionVector seen, boolean isShort) {
  /** The most characters of a context with its history. */
  static final int MAX_LENGTH = 2000;

  private static final int WHOLE = 1;
  private static final int SHORT = 2;

  static ReadContext of(KeyVersions read) {
    ReadContext whole = new ReadContext(read.history(), false);
    if (whole.word().length() <= MAX_LENGTH) {
      return whole;
    }
    SortedMap<String, Long> numbers = new TreeMap<>(whole.seen.numbers());
    numbers
        .keySet()
        .removeIf(replica -> !replica.startsWith(ActiveGuard.RESTORED)
            && read.versions().stream().noneMatch(it -> it.dot().replica().equals(replica)));
    return new ReadContext(new VersionVector(numbers), true);
  }

  /**
   * What a write with this context replaces; empty if the member cannot tell. Any member can take a
   * whole context of writes that it has yet to get, because no other write ever has their dots. Only
   * the dots of restored values are the same for all backups.
   *
   * @param here the member's versions of the key
   * @param known the writes that the member knows
   */
  Optional<VersionVector> replaces(KeyVersions here, VersionVector known) {
    KeyVersions covered = here.coveredBy(seen);
    boolean lacksHistory = isShort && !known.contains(seen);
    boolean isOfOtherBackup = seen.last(ActiveGuard.RESTORED) > known.last(ActiveGuard.RESTORED)
        || covered.versions().stream()
            .filter(version -> version.dot().replica().equals(ActiveGuard.RESTORED))
            .anyMatch(restored -> !seen.contains(restored.seen()));
    return lacksHistory || isOfOtherBackup
        ? Optional.empty()
        : Optional.of(seen.merge(covered.history()));
  }

  /** The names are sorted, and each leaves out what it shares with the one before. */
  String word() {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (DataOutputStream out = new DataOutputStream(bytes)) {
      out.writeByte(isShort ? SHORT : WHOLE);
      String previous = "";
      for (Map.Entry<String, Long> writes : seen.numbers().entrySet()) {
        String replica = writes.getKey();
        int shared = Math.max(0, Arrays.mismatch(previous.toCharArray(), replica.toCharArray()));
        out.writeShort(shared);
        out.writeUTF(replica.substring(shared));
        out.writeLong(writes.getValue());
        previous = replica;
      }
    } catch (IOException tooLong) {
      throw new UncheckedIOException(tooLong);
    }
    return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes.toByteArray());
  }

  /** Empty if no context has this {@link #word}. */
  static Optional<ReadContext> parse(String word) {
    try (DataInputStream in =
        new DataInputStream(new ByteArrayInputStream(Base64.getUrlDecoder().decode(word)))) {
      int form = in.readByte();
      if (form != WHOLE && form != SHORT) {
        return Optional.empty();
      }
      SortedMap<String, Long> numbers = new TreeMap<>();
      String replica = "";
      while (in.available() > 0) {
        replica = replica.substring(0, in.readUnsignedShort()) + in.readUTF();
        numbers.put(replica, in.readLong());
      }
      return Optional.of(new ReadContext(new VersionVector(numbers), form == SHORT));
    } catch (IOException | IllegalArgumentException | IndexOutOfBoundsException damaged) {
      return Optional.empty();
    }
  }
}
