package dev.understudy.editor;

import dev.understudy.editor.BrowserMessage.Edit;
import dev.understudy.text.SharedText;
import dev.understudy.text.SharedText.Operation;
import dev.understudy.text.TextNode;
import io.vertx.core.Future;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** Shows the text of one {@link TextNode} in browsers, and passes their edits to the node. */
final class Editor {
  private final TextNode node = new TextNode(this::show);

  // Used on the event loop of the node.
  private final Set<Screen> screens = new LinkedHashSet<>();

  private volatile SortedMap<String, Integer> version = new TreeMap<>();

  TextNode node() {
    return node;
  }

  /** The version of the text at its last change. */
  SortedMap<String, Integer> version() {
    return version;
  }

  /** Shows the text in a browser. */
  void open(Screen screen) {
    node.edit(text -> {
      screens.add(screen);
      screen.offer(text);
      return List.of();
    });
  }

  /** The browser is gone. */
  void close(Screen screen) {
    node.edit(text -> {
      screens.remove(screen);
      return List.of();
    });
  }

  /** Handles a message of a browser. The future fails if the text of the browser has no such place. */
  Future<?> receive(Screen screen, BrowserMessage message) {
    return node.edit(text -> {
      if (message instanceof Edit edit) {
        List<Operation> operations = screen.edit(edit.changes());
        text.merge(operations);
        return operations;
      }
      screen.applied();
      screen.offer(text);
      return List.of();
    });
  }

  private void show(SharedText text) {
    version = text.version();
    screens.forEach(screen -> screen.offer(text));
  }
}
