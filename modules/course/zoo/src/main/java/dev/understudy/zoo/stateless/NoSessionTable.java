package dev.understudy.zoo.stateless;

import dev.understudy.cluster.ClientMessage.Request;
import dev.understudy.stateless.Database;
import dev.understudy.storage.ExactlyOnceStore.Answer;

/** X1 removed: to this one every message is a new command, as to every service without a number. */
public final class NoSessionTable extends Database {
  private long messages;

  @Override
  protected Answer apply(Request request) {
    messages++;
    return super.apply(new Request(request.client(), messages, request.command()));
  }
}
