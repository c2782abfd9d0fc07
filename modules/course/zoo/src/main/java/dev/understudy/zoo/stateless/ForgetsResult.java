package dev.understudy.zoo.stateless;

import dev.understudy.stateless.Database;
import dev.understudy.storage.ExactlyOnceStore.Answer;

/** X2 removed: it knows that the command was applied, and not what it had answered. */
public final class ForgetsResult extends Database {
  @Override
  protected String resultOf(Answer.Repeated before) {
    return null;
  }
}
