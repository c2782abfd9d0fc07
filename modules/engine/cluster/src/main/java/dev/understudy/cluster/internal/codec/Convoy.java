package dev.understudy.cluster.internal.codec;

import dev.understudy.cluster.ClientMessage.Request;
import dev.understudy.cluster.Placement;
import dev.understudy.cluster.internal.TypedKey;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The format of a <em>convoy</em>: commands of a state machine that a client sends as one request. They
 * share a sequence number, an entry of the log and an answer, and each has its own result. A convoy is a
 * put with the key of its commands. These and their results may be {@link Packed}.
 *
 * <p>Its texts are stored and sent, and must never change.
 */
public final class Convoy {
  /** The wish of its request. A member of 2.0.0 that gets such an entry waits for its upgrade. */
  public static final String WISH = "raft whole convoy";

  /** The wish of a convoy of 2.0.0, whose writes may be skipped. No leader takes one any more. */
  public static final String OLD_WISH = "raft convoy";

  /** The most commands that it has. */
  public static final int MAX_COMMANDS = 64;

  /** The most characters of its commands together. */
  public static final int MAX_CHARACTERS = 64 << 10;

  /** The most bytes of its request, even as JSON. */
  public static final int MAX_BYTES = 8 * MAX_CHARACTERS;

  /** Stands for a read in an entry, which has only the writes. */
  public static final String GAP = "";

  private static final int FORMAT_LEVEL = 3;

  /** How a command has ended. */
  public enum End {
    DONE,
    REFUSED,
    UNKNOWN,

    /** It was not applied, and the client sends it again. */
    SKIPPED
  }

  /** The result of one command, or the reason why it has none. */
  public record Result(End end, String text) {
    public static final Result SKIPPED = new Result(End.SKIPPED, "");
  }

  /** A result for which the answer to a convoy has no room. It is sent before that answer. */
  public record LongResult(String client, long sequence, int place, Result result) {}

  /** The client has that result, and wants the next one or the answer. */
  public record Received(String client, long sequence, int place) {}

  private Convoy() {}

  /** True if every member is known to read convoys. Those of one process have the same version. */
  public static boolean isReadByAll(Optional<Placement> placement) {
    return placement.isEmpty() || placement.get().commonFormatLevel() >= FORMAT_LEVEL;
  }

  /** Keeps a release that cannot read convoys from opening the folder of this process's member. */
  public static void markFolder(Optional<Placement> placement) {
    placement.ifPresent(here -> here.raiseFormatLevel(FORMAT_LEVEL));
  }

  /** A key-value store refuses every request for which this is true. */
  public static boolean isIn(Request request) {
    return (request.wish().endsWith(WISH) || request.wish().endsWith(OLD_WISH))
        && TypedKey.isIn(request.command());
  }

  /** Writes each text after its length and a colon, so that nothing is escaped. */
  public static String join(List<String> texts) {
    List<String> parts = new ArrayList<>(List.of(Packed.MARK));
    for (String text : texts) {
      parts.add(text.length() + ":");
      parts.add(text);
    }
    return String.join("", parts);
  }

  /** Reads what {@link #join} wrote. Throws an IllegalArgumentException for any other text. */
  public static List<String> split(String joined) {
    List<String> texts = new ArrayList<>();
    for (int at = Packed.MARK.length(); at < joined.length(); ) {
      int colon = joined.indexOf(':', at);
      int length = colon < 0 ? -1 : Integer.parseInt(joined, at, colon, 10);
      if (length < 0 || length >= joined.length() - colon) {
        throw new IllegalArgumentException("a convoy is cut off at character " + at);
      }
      at = colon + 1 + length;
      texts.add(joined.substring(colon + 1, at));
    }
    return texts;
  }

  /** The commands of an entry as a JSON array, for people. Any other text stays as it is. */
  public static String readable(String text) {
    if (!text.startsWith(Packed.MARK) || text.equals(Packed.MARK)) {
      return text;
    }
    try {
      return split(text).stream()
          .filter(command -> !command.equals(GAP))
          .map(Packed::asJson)
          .collect(Collectors.joining(",", "[", "]"));
    } catch (IllegalArgumentException noConvoy) {
      return text;
    }
  }

  /** The answer to a convoy whose commands have these results. */
  public static String answerOf(List<Result> results) {
    List<String> texts = new ArrayList<>();
    for (Result result : results) {
      texts.add(result.end().name());
      texts.add(result.text());
    }
    return join(texts);
  }

  /** Reads what {@link #answerOf} wrote. */
  public static List<Result> resultsIn(String answer) {
    List<Result> results = new ArrayList<>();
    for (Iterator<String> texts = split(answer).iterator(); texts.hasNext(); ) {
      results.add(new Result(End.valueOf(texts.next()), texts.next()));
    }
    return results;
  }
}
