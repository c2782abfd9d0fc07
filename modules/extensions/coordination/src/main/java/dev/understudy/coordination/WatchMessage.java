package dev.understudy.coordination;

import dev.understudy.coordination.Coordination.Change;
import java.util.List;

/** The messages of a watch. All other requests are those that every client sends. */
public sealed interface WatchMessage {
  /** Asks for the changes of keys with this prefix after this revision, when there are any. */
  record Watch(long id, String prefix, long after) implements WatchMessage {}

  /** Answers the {@link Watch} of this id. */
  record Changed(long id, List<Change> changes) implements WatchMessage {
    public Changed {
      changes = List.copyOf(changes);
    }
  }
}
