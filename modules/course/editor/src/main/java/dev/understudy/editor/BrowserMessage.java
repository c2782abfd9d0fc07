package dev.understudy.editor;

import java.util.List;

/** What a browser sends to its {@link Screen}. */
sealed interface BrowserMessage {
  /** The user has edited the text as it is shown. */
  record Edit(List<Change> changes) implements BrowserMessage {
    public Edit {
      changes = List.copyOf(changes);
      if (changes.isEmpty()) {
        throw new IllegalArgumentException("an edit has no changes");
      }
    }
  }

  /** The browser has applied the offer that it received last. */
  record Applied() implements BrowserMessage {}
}
