package dev.understudy.backup;

import dev.understudy.storage.Command;
import dev.understudy.storage.DurableStore;
import dev.understudy.storage.ExactlyOnceStore.Answer;
import io.vertx.core.Future;
import java.util.function.Predicate;

/**
 * Protects single rows that must never be lost, not even those since the last backup: they are
 * written to two stores before they are acknowledged.
 *
 * <p>Not thread-safe: call it from the context of its stores.
 */
public final class DualWrite {
  private final DurableStore first;
  private final DurableStore second;
  private final Predicate<String> isCritical;

  /**
   * Two stores on disks that do not fail together.
   *
   * @param isCritical selects the keys that are written twice
   */
  public DualWrite(DurableStore first, DurableStore second, Predicate<String> isCritical) {
    this.first = first;
    this.second = second;
    this.isCritical = isCritical;
  }

  /**
   * Executes a command once in the first store, and if its key is critical, also in the second one.
   *
   * @return the answer of the first store, when it is durable in each of them. If one of them
   *     fails, the other may have executed the command; a retry with the same number repairs this
   */
  public Future<Answer> execute(String client, long sequence, Command command) {
    Future<Answer> answer = first.execute(client, sequence, command);
    if (!isCritical.test(command.key())) {
      return answer;
    }
    return Future.join(answer, second.execute(client, sequence, command))
        .map(both -> answer.result());
  }
}
