package dev.understudy.raft;

import dev.understudy.cluster.ClientMessage.Done;
import dev.understudy.cluster.ClientMessage.Rejected;
import dev.understudy.cluster.ClientMessage.Request;
import dev.understudy.cluster.Position;
import dev.understudy.cluster.SessionMessage.Forgotten;

/** What became of a request: its result, which may be null, or the reason why there is none. */
record Answer(Kind kind, String text) {

  enum Kind {
    DONE,
    REFUSED,
    FORGOTTEN
  }

  static Answer done(String result) {
    return new Answer(Kind.DONE, result);
  }

  static Answer refused(String reason) {
    return new Answer(Kind.REFUSED, reason);
  }

  static Answer forgotten(String reason) {
    return new Answer(Kind.FORGOTTEN, reason);
  }

  int length() {
    return text == null ? 0 : text.length();
  }

  /** The message for the client of this request. */
  Record to(Request request, Position position) {
    return switch (kind) {
      case DONE -> new Done(request.sequence(), text, position);
      case REFUSED -> new Rejected(request.sequence(), text);
      case FORGOTTEN -> new Forgotten(request.sequence(), text);
    };
  }
}
