package dev.understudy.cluster.protocol;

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

/**
 * Stands in front of a node's handler for requests. It answers {@link Rejected} to those that the node
 * could never execute, so they do not enter its log.
 */
public final class RequestFilter {
  private RequestFilter() {}

  /**
   * The handler of a key-value store. It rejects a key and value of more than 2,000,000 characters, the
   * commands of a state machine, and requests with a context from a cluster that keeps siblings.
   */
  public static BiConsumer<String, Request> keysOnly(
      Node node, BiConsumer<String, Request> handler) {
    return of(node, request -> KeyCommands.objection(request.command()), handler);
  }

  /**
   * Rejects requests with such a context, and those to which the node has an objection.
   *
   * @param objection gives the reason for the client; empty if the handler should get the request
   */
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
        NodeAccess.of(node).send(request.client(), new Rejected(request.sequence(), reason.get()));
      }
    };
  }

  private static boolean hasContexts(Node node) {
    return node instanceof Leaderless member && member.hasContexts();
  }
}
