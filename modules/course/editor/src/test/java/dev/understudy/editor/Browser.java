package dev.understudy.editor;

import dev.understudy.editor.BrowserMessage.Applied;
import dev.understudy.editor.BrowserMessage.Edit;
import dev.understudy.editor.Screen.Offer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;

/**
 * The behaviour of the page without a browser: an editor with its cursor, and slow connections in
 * both directions.
 */
final class Browser {
  private final Editor editor;
  private final Screen screen;
  private final Queue<BrowserMessage> sent = new ArrayDeque<>();
  private final Queue<Offer> offers = new ArrayDeque<>();
  private final List<Throwable> refusals = new ArrayList<>();
  private final StringBuilder text = new StringBuilder();
  private int edits;
  private int cursor;

  Browser(Editor editor, String agent) {
    this.editor = editor;
    screen = new Screen(agent, offers::add);
    editor.open(screen);
  }

  String text() {
    return text.toString();
  }

  List<Throwable> refusals() {
    return refusals;
  }

  void moveTo(int position) {
    cursor = position;
  }

  void type(String typed) {
    edit(new Change(cursor, cursor, typed));
  }

  void backspace() {
    edit(new Change(cursor - 1, cursor, ""));
  }

  void edit(Change change) {
    apply(change);
    cursor = change.from() + change.insert().length();
    edits++;
    sent.add(new Edit(List.of(change)));
  }

  private void apply(Change change) {
    text.replace(change.from(), change.to(), change.insert());
  }

  /** Delivers one message to the server. */
  void deliver() {
    if (!sent.isEmpty()) {
      editor.receive(screen, sent.remove()).onFailure(refusals::add);
    }
  }

  /** Delivers one offer to the browser. */
  void receive() {
    Offer offer = offers.poll();
    if (offer != null && offer.edits() == edits) {
      for (int i = offer.changes().size() - 1; i >= 0; i--) {
        Change change = offer.changes().get(i);
        apply(change);
        if (cursor > change.from()) { // text inserted at the cursor comes after it
          int behind = Math.max(0, cursor - change.to());
          cursor = change.from() + (cursor >= change.to() ? change.insert().length() : 0) + behind;
        }
      }
      sent.add(new Applied());
    }
  }

  boolean isQuiet() {
    return sent.isEmpty() && offers.isEmpty();
  }
}
