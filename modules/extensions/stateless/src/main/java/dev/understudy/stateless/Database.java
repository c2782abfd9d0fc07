package dev.understudy.stateless;

import dev.understudy.cluster.ClientMessage;
import dev.understudy.cluster.ClientMessage.Busy;
import dev.understudy.cluster.ClientMessage.Done;
import dev.understudy.cluster.ClientMessage.NotLeader;
import dev.understudy.cluster.ClientMessage.Rejected;
import dev.understudy.cluster.ClientMessage.Request;
import dev.understudy.cluster.Handlers;
import dev.understudy.cluster.Node;
import dev.understudy.cluster.protocol.RequestFilter;
import dev.understudy.storage.ExactlyOnceStore;
import dev.understudy.storage.ExactlyOnceStore.Answer;
import dev.understudy.storage.ExactlyOnceStore.Session;
import java.util.List;
import java.util.SortedMap;

/**
 * A single node with state. Everything that it acknowledges is on its disk. It identifies requests
 * by client and number, so a repeated request gets the first answer and is not applied again. While
 * it is down no other node can replace it, and what its disk loses is lost.
 */
public class Database extends Node {
  /** The state as seen by tests and tools: its content, and the session of each client. */
  public record State(SortedMap<String, String> content, SortedMap<String, Session> sessions) {}

  private ExactlyOnceStore store; // volatile: what the disk holds is applied again

  @Override
  protected Handlers handlers() {
    return Handlers.of(ClientMessage.class)
        .on(Request.class, RequestFilter.keysOnly(this, this::onRequest))
        .answers(Done.class, NotLeader.class, Rejected.class, Busy.class);
  }

  @Override
  protected void onStart() {
    store = new ExactlyOnceStore();
    store = recovered(loadLog(Request.class));
  }

  private void onRequest(String from, Request request) {
    switch (apply(request)) {
      case Answer.Applied now -> {
        if (!request.command().isReadOnly()) {
          append(request); // with client and number: the table of sessions is rebuilt from them
        }
        reply(new Done(request.sequence(), now.result()));
      }
      case Answer.Repeated before -> {
        trace("knows " + request.client() + " " + request.sequence() + ", answers as before");
        reply(new Done(request.sequence(), resultOf(before)));
      }
      case Answer.Stale _ ->
        trace(
            "ignores " + request.client() + " " + request.sequence() + ", its client has gone on");
    }
  }

  /** Applies a request if it is new (X1). */
  protected Answer apply(Request request) {
    return store.apply(request.client(), request.sequence(), request.command());
  }

  /**
   * Restores content and sessions after a crash, by applying the requests on the disk again (X1,
   * X3).
   */
  protected ExactlyOnceStore recovered(List<Request> saved) {
    saved.forEach(this::apply);
    return store;
  }

  /** The answer to a repeated request (X2). */
  protected String resultOf(Answer.Repeated before) {
    return before.result();
  }

  @Override
  public State state() {
    return new State(store.snapshot(), store.sessions());
  }
}
