package dev.understudy.display.internal.scene;

import dev.understudy.display.internal.scene.Scene.Message;
import java.util.List;
import java.util.Optional;

/** Selects the first or the last arrow whose description contains all of these texts. */
public record Highlight(List<String> texts, boolean isFirst) {
  public static final Highlight NONE = new Highlight(List.of(), false);

  public Optional<Message> among(List<Message> messages) {
    return messages.stream()
        .filter(message -> !texts.isEmpty() && texts.stream().allMatch(describe(message)::contains))
        .reduce((earlier, later) -> isFirst ? earlier : later);
  }

  public static String describe(Message message) {
    String lost = message.fate() == Scene.Fate.DROPPED ? " lost" : "";
    return "#" + message.id() + " " + message.from() + " -> " + message.to() + " " + message.body()
        + lost;
  }
}
