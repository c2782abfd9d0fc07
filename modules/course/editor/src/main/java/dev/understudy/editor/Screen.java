package dev.understudy.editor;

import dev.understudy.text.SharedText;
import dev.understudy.text.SharedText.Operation;
import dev.understudy.text.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * The text as one browser shows it: a replica that the server keeps for the browser.
 *
 * <p>The browser sends each edit at once, with positions in the text that it shows. Edits of others
 * are offered to it. It applies an offer only if the offer includes all edits that the browser has
 * made; otherwise it waits for the next one. So this replica always equals what the browser showed
 * when it made an edit, and no position has to be corrected.
 */
final class Screen {
  /** Changes for a browser that has made this number of edits. */
  record Offer(int edits, List<Change> changes) {}

  private final SharedText shown;
  private final Consumer<Offer> browser;
  private int edits;
  private List<Operation> offered = List.of(); // empty if the browser has no offer to apply

  /** Creates an empty screen. No two replicas may have the same agent name. */
  Screen(String agent, Consumer<Offer> browser) {
    shown = new Text(agent);
    this.browser = browser;
  }

  /** The browser has made an edit. Returns what other replicas must merge. */
  List<Operation> edit(List<Change> changes) {
    String text = shown.toString();
    List<Operation> operations = new ArrayList<>();
    for (int i = changes.size() - 1; i >= 0; i--) { // from the end, so that positions stay valid
      Change change = changes.get(i).withWholePairs(text);
      operations.addAll(shown.delete(change.from(), change.to() - change.from()));
      operations.addAll(shown.insert(change.from(), change.insert()));
    }
    edits++;
    offered = List.of(); // the browser ignores an offer that does not include this edit
    return operations;
  }

  /** Sends the browser what it lacks of this text, unless it has yet to apply an earlier offer. */
  void offer(SharedText text) {
    if (offered.isEmpty()) {
      List<Operation> missing = text.since(shown.version());
      if (!missing.isEmpty()) {
        offered = missing;
        browser.accept(new Offer(edits, Change.between(shown, text)));
      }
    }
  }

  /** The browser has applied the last offer. */
  void applied() {
    shown.merge(offered);
    offered = List.of();
  }
}
