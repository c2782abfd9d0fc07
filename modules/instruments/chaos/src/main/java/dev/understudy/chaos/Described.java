package dev.understudy.chaos;

import java.util.List;

/** An action that answers {@link Subject#words} and {@link Subject#simpler} itself. */
public interface Described {
  /** What is done, in words. */
  String words();

  /** The same with less, the least first. */
  default List<Record> simpler() {
    return List.of();
  }
}
