package dev.understudy.text;

import dev.understudy.text.SharedText.Operation;
import java.util.List;
import java.util.SortedMap;

/** The messages between {@link TextNode}s. A version is that of {@link SharedText#version}. */
public sealed interface TextMessage {
  /** Operations for a replica that has at least this version. */
  record Delta(SortedMap<String, Integer> version, List<Operation> operations)
      implements TextMessage {}

  /** Asks for the operations that a replica of this version lacks. */
  record DeltaRequest(SortedMap<String, Integer> version) implements TextMessage {}
}
