package dev.understudy.cluster.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.understudy.storage.Command;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;

/** The command of a state machine travels as JSON in a put, whose key names the command's types. */
public final class TypedKey {
  private static final String PREFIX = "form-";
  private static final Pattern HASH = Pattern.compile("[89ab][0-9a-f]{15}"); // a UUID's lower half

  private TypedKey() {}

  /** A hash of a form. It is stored, and must never change. */
  public static String of(String form) {
    long hash = UUID.nameUUIDFromBytes(form.getBytes(UTF_8)).getLeastSignificantBits();
    return PREFIX + Long.toHexString(hash);
  }

  /** A state machine reads the value of any such key as a command, also in its stored entries. */
  public static boolean isLikeOne(String key) {
    return key.length() == PREFIX.length() + 16 && key.startsWith(PREFIX);
  }

  /** True for a put with a key that {@link #of} can give. */
  public static boolean isIn(Command command) {
    return command instanceof Command.Put put
        && put.key().startsWith(PREFIX)
        && HASH.matcher(put.key().substring(PREFIX.length())).matches();
  }

  /** Why a key-value store refuses this command; empty if it does not. */
  public static Optional<String> objectionOfStore(Command command) {
    return isIn(command)
        ? Optional.of(
            "this cluster stores keys and values, and takes no commands of a RaftClient: run their"
                + " state machine on RaftServer or Blueprint.replicating. If this is a plain put, choose"
                + " another key than '" + command.key() + "'")
        : Optional.empty();
  }
}
