package dev.understudy.notebook.site;

import dev.understudy.notebook.NotebookException;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.commonmark.node.Code;
import org.commonmark.node.FencedCodeBlock;
import org.commonmark.node.IndentedCodeBlock;
import org.commonmark.node.Node;
import org.commonmark.node.ThematicBreak;

/** Finds in Markdown what the room must not see: comments and the speaker's notes. */
final class Unseen {
  /** Stands for "Note:" in any spelling. Unicode reserves this character for such uses. */
  static final String NOTE = "\uFDD0";

  /** "Note:" after the marks of quotes and lists, with its emphasis; or perhaps a slide's end. */
  private static final Pattern NOTE_OR_RULE =
      Pattern.compile("(?m)^(?:(?:[\\h>]|[-+*]\\h|\\d+[.)]\\h)*+([*_]*)(?i:notes?)"
          + "(?:[*_]+\\h?:|\\h?:(?:[*_]+(?!\\S)|(.*?)\\1)?)| {0,3}[-*_]{3})");

  private Unseen() {}

  /**
   * Removes the comments, and begins a paragraph with {@link #NOTE} at each note. A slide's end gets
   * an empty line too, or it would underline the note. Added lines end in \r, which {@link #line}
   * does not count.
   *
   * @param place what a message says before the number of a line
   */
  static String marked(String place, String markdown) {
    String text = withoutComments(markdown.replaceAll("\r\n?", "\n"), before -> {
      throw new NotebookException(
          place + line(before) + ": this comment never ends: close it with -->");
    });
    Node document = SafeHtml.parse(text);
    return NOTE_OR_RULE.matcher(text).replaceAll(found -> {
      Node node = nodeAt(document, found.end() - 1);
      boolean isNote = found.group(1) != null && !isCodeBlock(node);
      return isNote ? "\r" + NOTE + " $2" : node instanceof ThematicBreak ? "\r$0" : "$0";
    });
  }

  /** The number of the line in which this beginning of a text ends. */
  static int line(String before) {
    return before.split("\n", -1).length;
  }

  /** Keeps the line ends. A comment without an end stays, and is reported with the text before it. */
  static String withoutComments(String markdown, Consumer<String> onOpenComment) {
    String text = markdown;
    for (int at = text.indexOf("<!--"); at >= 0; at = text.indexOf("<!--", at)) {
      Node node = nodeAt(SafeHtml.parse(text), at);
      String[] parts = text.substring(at + 1).split("-->", 2); // the comment, and what follows
      if (node instanceof Code || isCodeBlock(node) || text.startsWith("\\", at - 1)) {
        at++;
      } else if (parts.length < 2
          || parts[0].contains("<!--") // the end of a later comment, or an arrow on a later slide
          || (parts[0].contains("\n---\n") && !parts[1].matches("(?s)\\h*(\\R.*)?"))) {
        onOpenComment.accept(text.substring(0, at++));
      } else {
        text = text.substring(0, at) + parts[0].replaceAll("[^\n]", "") + parts[1];
      }
    }
    return text;
  }

  /** The innermost node that holds this character of the source. */
  private static Node nodeAt(Node parent, int index) {
    for (Node child = parent.getFirstChild(); child != null; child = child.getNext()) {
      if (child.getSourceSpans().stream()
          .anyMatch(
              it -> it.getInputIndex() <= index && index < it.getInputIndex() + it.getLength())) {
        return nodeAt(child, index);
      }
    }
    return parent;
  }

  private static boolean isCodeBlock(Node node) {
    return node instanceof FencedCodeBlock || node instanceof IndentedCodeBlock;
  }
}
