package dev.understudy.text;

import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.function.Supplier;

/**
 * A text that several replicas edit at the same time, without asking each other.
 *
 * <p>Replicas that have the same operations show the same text, whatever the order in which the
 * operations arrived. Text that two users type at the same place at the same time does not
 * interleave.
 *
 * <p>Positions and lengths count {@code char}s, as in {@link String}. A surrogate pair is inserted
 * and deleted as a whole; an edit that would split one is refused.
 *
 * <pre>{@code
 * SharedText paris = new Text("paris");
 * SharedText tokyo = new Text("tokyo");
 * tokyo.merge(paris.insert(0, "Hello")); // ships an operation
 * tokyo.merge(paris.since(tokyo.version())); // ships a delta
 * tokyo.merge(paris.since(Map.of())); // ships the state
 * }</pre>
 */
public interface SharedText {

  /**
   * Names a character, or a deletion, by the agent that made it. An agent numbers what it does: each
   * character that it inserts and each deletion takes the next number.
   */
  record CharId(String agent, int number) implements Comparable<CharId> {
    /** The root of the tree, which stands before the text and is no character. */
    public static final CharId ROOT = new CharId("", 0);

    public CharId {
      require(number >= 0, () -> "the number of a character is negative: " + number);
    }

    CharId plus(int count) {
      return new CharId(agent, number + count);
    }

    /** The number after a run of this length that begins here. */
    int end(int length) {
      require(length > 0 && length <= Integer.MAX_VALUE - number, () -> "invalid length " + length);
      return number + length;
    }

    @Override
    public int compareTo(CharId other) {
      int order = agent.compareTo(other.agent);
      return order != 0 ? order : Integer.compare(number, other.number);
    }
  }

  /** The side of its parent on which a character stands. */
  enum Side {
    LEFT,
    RIGHT
  }

  /** One edit, as the other replicas receive it. */
  sealed interface Operation {
    /** The agent that made it, and the first number that it takes. */
    CharId id();

    /** The number after the last one that it takes. */
    int end();
  }

  /**
   * Inserts a run of characters, numbered from {@code id} on. The first one is a child of {@code
   * parent}; each other one is the right child of the character before it.
   */
  record Insert(CharId id, CharId parent, Side side, String text) implements Operation {
    public Insert {
      require(!id.agent().isEmpty(), () -> "an agent needs a name");
      require(
          side == Side.RIGHT || !parent.equals(CharId.ROOT), () -> "the root is the first node");
      id.end(text.length());
      for (int i = 0; i < text.length(); i += Character.charCount(text.codePointAt(i))) {
        boolean isWhole = Character.getType(text.codePointAt(i)) != Character.SURROGATE;
        require(isWhole, () -> "the text contains half of a surrogate pair");
      }
    }

    @Override
    public int end() {
      return id.end(text.length());
    }

    /** What a replica lacks of this if it has all numbers of the agent below {@code known}. */
    Insert from(int known) {
      int skip = known - id.number();
      return skip <= 0
          ? this
          : new Insert(id.plus(skip), id.plus(skip - 1), Side.RIGHT, text.substring(skip));
    }
  }

  /** Deletes the characters numbered from {@code first} on. */
  record Delete(CharId id, CharId first, int length) implements Operation {
    public Delete {
      require(!id.agent().isEmpty(), () -> "an agent needs a name");
      require(!first.agent().isEmpty(), () -> "the root cannot be deleted");
      first.end(length);
    }

    @Override
    public int end() {
      return id.end(1);
    }

    /** The last character. */
    CharId last() {
      return first.plus(length - 1);
    }

    /**
     * Adds the deletion of more characters to a list, or extends the last one if the characters
     * follow each other.
     *
     * @param id of the first deletion in the list
     */
    static void add(CharId id, CharId first, int length, List<Operation> deletes) {
      int last = deletes.size() - 1;
      if (last >= 0
          && deletes.get(last) instanceof Delete delete
          && delete.last().plus(1).equals(first)) {
        deletes.set(last, new Delete(delete.id(), delete.first(), delete.length() + length));
      } else {
        deletes.add(new Delete(id.plus(deletes.size()), first, length));
      }
    }
  }

  /** Inserts text before the character at this position; returns what other replicas must merge. */
  List<Operation> insert(int position, String text);

  /** Deletes characters from this position on; returns what other replicas must merge. */
  List<Operation> delete(int position, int length);

  /**
   * Applies an operation of another replica. A repeated one has no effect.
   *
   * @throws IllegalArgumentException if it needs an operation that has not arrived (ask the sender
   *     for the delta since {@link #version}) or splits a surrogate pair; the text is unchanged
   */
  void apply(Operation operation);

  /** Applies a delta or a state. */
  default void merge(List<Operation> delta) {
    delta.forEach(this::apply);
  }

  /**
   * The next number of each agent whose edits have arrived. Replicas of the same version have the
   * same text.
   */
  SortedMap<String, Integer> version();

  /**
   * The delta that brings a replica of this version up to date; without a version, the state. Each
   * operation follows those that it needs.
   */
  List<Operation> since(Map<String, Integer> version);

  /** The visible characters. */
  @Override
  String toString();

  /** Refuses an edit or an operation that is not valid. */
  static void require(boolean condition, Supplier<String> message) {
    if (!condition) {
      throw new IllegalArgumentException(message.get());
    }
  }
}
