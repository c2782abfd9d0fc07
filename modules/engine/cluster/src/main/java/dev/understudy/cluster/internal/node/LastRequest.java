package dev.understudy.cluster.internal.node;

import dev.understudy.cluster.ClientMessage;
import dev.understudy.cluster.ClientMessage.Request;
import dev.understudy.cluster.SessionMessage.Stamp;
import dev.understudy.cluster.SessionMessage.Stamped;
import java.util.Optional;

/**
 * Answers a {@link Stamp} for a node that sends requests and knows only {@link ClientMessage}. So a
 * client class of one's own also works with a cluster whose sessions expire.
 */
final class LastRequest {
  private Request request; // null until the node sends one
  private Stamp first; // with a later one, a forgotten retry would pass as new

  void onSent(Record message) {
    if (message instanceof Request sent) {
      request = sent;
    }
  }

  /** The request to send again; empty if the stamp is for an earlier one. */
  Optional<Request> stamped(Stamp given) {
    if (request == null || request.sequence() != given.sequence()) {
      return Optional.empty();
    }
    if (first == null || first.sequence() != given.sequence()) {
      first = given;
    }
    String wish = new Stamped(first.index(), request.wish()).text();
    return Optional.of(new Request(request.client(), request.sequence(), request.command(), wish));
  }
}
