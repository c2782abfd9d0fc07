package dev.understudy.sim;

import java.time.Duration;
import java.util.Map;

/**
 * The HTTP requests and answers of a world as a space-time diagram, with the faults of its nodes.
 * An arrow begins when a process writes the head of a message, and ends when the other process
 * reads it. A notebook displays it, and {@code toString()} has one line for each event.
 */
public interface HttpDiagram {
  /** A copy that shows only what happened between two moments, both inclusive. */
  HttpDiagram between(Duration first, Duration last);

  /** A copy without the requests and answers whose label contains this text, such as "/health". */
  HttpDiagram without(String text);

  /** A copy that highlights the last arrow that has these texts, and shows what is near it. */
  HttpDiagram highlight(String... texts);

  /** True if there is no arrow to draw. */
  boolean isEmpty();

  /** The last events, one on each line. */
  String last(int events);

  /**
   * The whole run in words: its messages, connects, closes, resets and faults, with repetitions
   * folded, and the requests that never got an answer.
   */
  default String report() {
    return toString();
  }

  /** The diagram as a complete SVG document. */
  String svg();

  /** The content by MIME type, for notebooks. */
  Map<String, String> mimeBundle();
}
