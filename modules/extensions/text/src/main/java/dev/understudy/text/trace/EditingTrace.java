package dev.understudy.text.trace;

import dev.understudy.launch.internal.EditedJson;
import dev.understudy.launch.internal.EditedText;
import dev.understudy.text.SharedText;
import dev.understudy.text.SharedText.Operation;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.CharacterCodingException;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.GZIPInputStream;
import tools.jackson.core.JacksonException;
import tools.jackson.core.exc.JacksonIOException;

/**
 * A recorded editing history, in the format of {@code github.com/josephg/editing-traces}.
 *
 * @param transactions each one after its parents
 * @param endContent the text in the end
 */
public record EditingTrace(List<Transaction> transactions, String endContent) {
  /** More bytes of JSON than this are refused. */
  public static final int MAX_BYTES = EditedJson.MAX_LENGTH;

  /** More patches than this, or transactions, are refused. */
  public static final int MAX_PATCHES = 1_000_000;

  /** More agents than this in one history are refused. */
  public static final int MAX_AGENTS = 10_000;

  /**
   * Edits that an agent made one after the other.
   *
   * @param agent who made them
   * @param parents the indexes of the transactions whose text the agent saw, merged
   * @param patches the edits
   */
  public record Transaction(String agent, List<Integer> parents, List<Patch> patches) {}

  /**
   * One edit: deletes, then inserts at the same position.
   *
   * @param position in code points
   * @param deleted the number of deleted code points
   * @param inserted the new text, or an empty one
   */
  public record Patch(int position, int deleted, String inserted) {
    /** Edits a text without characters outside the Basic Multilingual Plane. */
    public List<Operation> applyTo(SharedText text) {
      return applyTo(text, position, deleted);
    }

    List<Operation> applyTo(SharedText text, int begin, int length) {
      if (length == 0) {
        return text.insert(begin, inserted);
      }
      List<Operation> deletes = text.delete(begin, length);
      if (inserted.isEmpty()) {
        return deletes;
      }
      List<Operation> operations = new ArrayList<>(deletes);
      operations.addAll(text.insert(begin, inserted));
      return operations;
    }
  }

  /** The number of edits. */
  public int patches() {
    return transactions.stream().mapToInt(one -> one.patches().size()).sum();
  }

  /**
   * Reads the histories of a file, compressed by gzip or not: a single one, sequential or concurrent,
   * or a list of them.
   *
   * @throws IOException if the file is damaged, in which case its message is one line, or cannot be
   *     read
   * @throws IllegalArgumentException if it is no trace or beyond one of the limits
   */
  public static List<EditingTrace> read(InputStream file) throws IOException {
    BufferedInputStream bytes = new BufferedInputStream(file, 1 << 16);
    bytes.mark(2);
    boolean isCompressed = bytes.read() == 0x1F && bytes.read() == 0x8B;
    bytes.reset();
    try (InputStream json = isCompressed ? new GZIPInputStream(bytes, 1 << 16) : bytes;
        TraceReader reader = new TraceReader(EditedText.reader(json))) {
      return reader.read();
    } catch (JacksonIOException unread) {
      throw unread.getCause() instanceof CharacterCodingException other
          ? new IOException("this " + EditedText.NOT_UTF_8, other)
          : unread.getCause();
    } catch (JacksonException problem) {
      String where =
          problem.getLocation() == null ? "" : "line " + problem.getLocation().getLineNr() + ": ";
      throw new IOException(where + EditedText.jsonProblem(problem.getOriginalMessage()));
    }
  }
}
