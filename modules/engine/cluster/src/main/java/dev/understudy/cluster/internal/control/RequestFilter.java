package dev.understudy.cluster.internal.control;

import dev.understudy.cluster.ClientMessage.Rejected;
import dev.understudy.cluster.ClientMessage.Request;
import dev.understudy.cluster.Node;
import dev.understudy.cluster.internal.CausalText;
import dev.understudy.cluster.internal.KeyCommands;
import dev.understudy.cluster.internal.Leaderless;
import dev.understudy.cluster.internal.RefusalTag;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;

/** Refuses the requests that are too long, or meant for another kind of cluster, before a handler sees them. */
public final class RequestFilter {
  private RequestFilter() {}

  /** For a key-value store, which would answer a typed command with the one before it. */
  public static BiConsumer<String, Request> keysOnly(
      Node node, BiConsumer<String, Request> handler) {
    return of(node, request -> KeyCommands.objection(request.command()), handler);
  }

  /** Passes on the requests to which there is no objection. */
  public static BiConsumer<String, Request> of(
      Node node,
      Function<Request, Optional<String>> objection,
      BiConsumer<String, Request> handler) {
    return (from, request) -> {
      Optional<String> reason = CausalText.isIn(request.wish()) && !hasContexts(node)
          ? Optional.of(RefusalTag.CONTEXT.before(CausalText.NO_CONTEXTS))
          : objection.apply(request);
      if (reason.isEmpty()) {
        handler.accept(from, request);
      } else { // the sender may be a router, which passes no answer on
        EngineAccess.of(node)
            .send(request.client(), new Rejected(request.sequence(), reason.get()));
      }
    };
  }

  private static boolean hasContexts(Node node) {
    return node instanceof Leaderless member && member.hasContexts();
  }
}
