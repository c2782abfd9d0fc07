package dev.understudy.checker;

import dev.understudy.storage.Command;
import java.util.Collections;
import java.util.Map;

/**
 * The calls that a {@link History} lacks.
 *
 * @param atBeginning the oldest were forgotten, so nothing can be said
 * @param atEnd the newest were dropped, so only a violation is certain
 * @param writes for a key, the position of its first write that was dropped, as in a warm-up
 */
record Gaps(boolean atBeginning, boolean atEnd, Map<String, Integer> writes) {
  static final Gaps NONE = new Gaps(false, false, Collections.emptyMap());

  /** From this position on a dropped write may explain the operation; or {@link History#NEVER}. */
  int firstWrite(Operation<?, ?> operation) {
    return operation.command() instanceof Command command
        ? writes.getOrDefault(command.key(), History.NEVER)
        : History.NEVER;
  }
}
