package dev.understudy.editor;

import dev.understudy.text.SharedText;
import dev.understudy.text.SharedText.CharId;
import dev.understudy.text.SharedText.Delete;
import dev.understudy.text.SharedText.Operation;
import dev.understudy.text.Text;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;

/**
 * Replaces the characters from {@code from} to {@code to}. In a list of changes all positions refer
 * to the text before the first change, and increase, as in CodeMirror.
 */
record Change(int from, int to, String insert) {
  Change {
    if (from == to && insert.isEmpty()) {
      throw new IllegalArgumentException("a change at " + from + " changes nothing");
    }
    if (insert.indexOf('\r') >= 0) {
      throw new IllegalArgumentException("a line ends in \\n, and not in \\r");
    }
  }

  /** Includes the other half of a surrogate pair that an end of this change would split. */
  Change withWholePairs(String text) {
    String before = splitsPair(text, from) ? text.substring(from - 1, from) : "";
    String behind = splitsPair(text, to) ? text.substring(to, to + 1) : "";
    return new Change(from - before.length(), to + behind.length(), before + insert + behind);
  }

  private static boolean splitsPair(String text, int position) {
    return position > 0
        && position < text.length()
        && Character.isSurrogatePair(text.charAt(position - 1), text.charAt(position));
  }

  /**
   * The changes that turn one text into another. Characters are compared by their ids: in a run of
   * equal characters, a comparison by value would move the cursor.
   */
  static List<Change> between(SharedText before, SharedText after) {
    List<CharId> old = characters(before);
    List<CharId> current = characters(after);
    String text = after.toString();
    Set<CharId> kept = new LinkedHashSet<>(old);
    kept.retainAll(new LinkedHashSet<>(current));
    List<Change> changes = new ArrayList<>();
    int from = 0;
    int start = 0;
    while (from < old.size() || start < current.size()) {
      int to = endOfChange(old, from, kept);
      int end = endOfChange(current, start, kept);
      if (to > from || end > start) {
        changes.add(new Change(from, to, text.substring(start, end)));
      }
      from = to + 1; // both texts have the next character: the kept ones never change their order
      start = end + 1;
    }
    return changes;
  }

  private static int endOfChange(List<CharId> characters, int start, Set<CharId> kept) {
    int end = start;
    while (end < characters.size() && !kept.contains(characters.get(end))) {
      end++;
    }
    return end;
  }

  /** The ids of the visible characters: deleting the text of a copy returns them. */
  private static List<CharId> characters(SharedText text) {
    SharedText copy = new Text("copy");
    copy.merge(text.since(new TreeMap<>()));
    List<CharId> characters = new ArrayList<>();
    for (Operation operation : copy.delete(0, copy.toString().length())) {
      Delete deleted = (Delete) operation;
      CharId first = deleted.first();
      for (int i = 0; i < deleted.length(); i++) {
        characters.add(new CharId(first.agent(), first.number() + i));
      }
    }
    return characters;
  }
}
