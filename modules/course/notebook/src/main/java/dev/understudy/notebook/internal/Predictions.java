package dev.understudy.notebook.internal;

import org.jsoup.nodes.Element;

/** Folds the explanation of a prediction away, together with the outputs that answer it. */
public final class Predictions {
  private Predictions() {}

  /** Leaves one fold for each prediction, below its code, with the ids answer-1, answer-2, ... */
  public static void fold(Element notebook) {
    int number = 0;
    for (Element fold : notebook.select(".cell > .answer")) {
      Element next = fold.parent().nextElementSibling();
      while (next != null && isCode(next) && next.selectFirst("> .answer") == null) {
        next = next.nextElementSibling();
      }
      if (next != null && isCode(next)) {
        fold.child(0).remove();
        next.selectFirst("> .answer").insertChildren(1, fold.children());
        fold.remove();
      } else {
        fold.id("answer-" + ++number);
        while (next != null && !isCode(next) && moveExplanation(next, fold)) {
          next = next.nextElementSibling();
        }
      }
    }
  }

  /** True if a line begins with "Predict." or the word is emphasized, outside of code and tables. */
  public static boolean isAskedIn(Element block) {
    return !block.is("pre, table")
        && (block.is(":matchesWholeText((?im)^\\h*predict(ion)?\\h?[.:])")
            || block.selectFirst(":is(strong, em, h3, h4):matches(^(Predict|PREDICT)\\b)") != null);
  }

  private static boolean isCode(Element cell) {
    return cell.selectFirst("> .source") != null;
  }

  /**
   * The explanation ends before a heading or the next prompt, or after its "Try it". Returns true
   * if it may go on in the next cell.
   */
  private static boolean moveExplanation(Element prose, Element fold) {
    for (Element block : prose.children()) {
      if (block.is(
          "h1, h2, h3, h4, h5, h6, .question, :has(strong:matches(^(Predict|Question)\\b))")) {
        return false;
      }
      fold.appendChild(block);
      if (block.text().startsWith("Try it")) {
        return false;
      }
    }
    return true;
  }
}
