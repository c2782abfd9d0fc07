package dev.understudy.blueprint;

import dev.understudy.activeactive.ActiveActiveMessage.Context;
import dev.understudy.activeactive.HybridTime;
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
 * A {@link Context} as one word, whose length depends on the names of the replicas alone. The names
 * are sorted, and each leaves out what it shares with the one before, so an alias costs little.
 *
 * <p>The time is left out, because neither siblings nor a merge go by it.
 */
final class ContextCodec {
  private static final int VERSION = 1;

  private ContextCodec() {}

  static String encode(Context context) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (DataOutputStream out = new DataOutputStream(bytes)) {
      out.writeByte(VERSION);
      String previous = "";
      for (Map.Entry<String, Long> writes : context.seen().numbers().entrySet()) {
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

  /** Empty if {@link #encode} gives no such word. */
  static Optional<Context> decode(String word) {
    try (DataInputStream in =
        new DataInputStream(new ByteArrayInputStream(Base64.getUrlDecoder().decode(word)))) {
      if (in.readByte() != VERSION) {
        return Optional.empty();
      }
      SortedMap<String, Long> numbers = new TreeMap<>();
      String replica = "";
      while (in.available() > 0) {
        replica = replica.substring(0, in.readUnsignedShort()) + in.readUTF();
        numbers.put(replica, in.readLong());
      }
      return Optional.of(new Context(new VersionVector(numbers), HybridTime.ZERO));
    } catch (IOException | IllegalArgumentException | IndexOutOfBoundsException damaged) {
      return Optional.empty();
    }
  }
}
