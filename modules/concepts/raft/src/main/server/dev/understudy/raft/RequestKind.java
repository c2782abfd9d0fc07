package dev.understudy.raft;

import dev.understudy.cluster.ClientMessage.Request;
import dev.understudy.cluster.SessionMessage.Stamped;
import dev.understudy.cluster.internal.codec.Convoy;
import dev.understudy.raft.EncodedMachine.Unreadable;
import dev.understudy.raft.RaftMessage.Entry;
import java.util.List;
import java.util.Optional;

/**
 * What a request is, read from its wish. The leader writes the wish of every entry in the log, so a
 * client cannot forge a kind. These texts are stored and sent, and must never change.
 */
enum RequestKind {
  COMMAND(""), // has a stamp, unless a RaftNode wrote the entry
  ONCE("raft once"), // a command that is never retried, and needs no session
  CONVOY(Convoy.WISH), // several commands, after a stamp
  OLD_CONVOY(Convoy.OLD_WISH), // the same from 2.0.0 of this library: see OldConvoys
  REFUSAL("raft refusal"), // has the reason; with a stamp if a command was refused
  MEMBERS("raft members"), // has a Configuration
  EXPIRY("raft expiry"), // its sequence is the index up to which sessions expire
  RELEASES("raft releases"), // has a ReleaseTable
  WITHDRAWAL("raft withdrawal"), // its sequence is the index of an entry, its command the answer
  CHANGE("raft change "), // only sent: after a stamp, and before the operator's credential
  EXPORT("raft export "), // the same
  UNKNOWN("raft "), // any other wish that begins like this is a kind of a later version
  NO_OP(""); // an entry without a request

  private static final RequestKind[] WITHOUT_STAMP = {
    ONCE, REFUSAL, MEMBERS, EXPIRY, RELEASES, WITHDRAWAL
  };

  private static final RequestKind[] AFTER_STAMP = {CONVOY, OLD_CONVOY, REFUSAL};

  final String wish;

  RequestKind(String wish) {
    this.wish = wish;
  }

  /** The kind of a request, which may be null. Allocates nothing for a plain command. */
  static RequestKind of(Request request) {
    if (request == null || !request.wish().contains("raft ")) {
      return request == null ? NO_OP : COMMAND;
    }
    for (RequestKind kind : WITHOUT_STAMP) {
      if (kind.wish.equals(request.wish())) {
        return kind;
      }
    }
    String rest = afterStamp(request);
    for (RequestKind kind : AFTER_STAMP) {
      if (kind.wish.equals(rest)) {
        return kind;
      }
    }
    if (rest.startsWith(CHANGE.wish) || rest.startsWith(EXPORT.wish)) {
      return rest.startsWith(CHANGE.wish) ? CHANGE : EXPORT;
    }
    boolean isOurs = request.wish().startsWith(UNKNOWN.wish) || rest.startsWith(UNKNOWN.wish);
    return isOurs ? UNKNOWN : COMMAND;
  }

  /** Throws if one of these entries has a kind that this version of the library does not know. */
  static void checkKnown(List<Entry> entries) {
    for (Entry entry : entries) {
      if (of(entry.request()) == UNKNOWN) {
        throw unknown(entry.request());
      }
    }
  }

  static Unreadable unknown(Request request) {
    return new Unreadable(
        "this version of the library does not know a kind of entry", request.wish());
  }

  /** True for what a client wants applied. */
  static boolean isCommand(Request request) {
    return of(request) == COMMAND || of(request) == ONCE || isConvoy(request);
  }

  /** True for a convoy of either kind. */
  static boolean isConvoy(Request request) {
    RequestKind kind = of(request);
    return kind == CONVOY || kind == OLD_CONVOY;
  }

  /** The stamp of a request, for {@link Sessions}. */
  static Optional<Long> stampOf(Request request) {
    return Stamped.parse(request.wish()).map(Stamped::index);
  }

  /** The credential in a request of this kind. */
  String credentialIn(Request request) {
    return afterStamp(request).substring(wish.length());
  }

  /** The wish of this kind with a stamp. */
  String stamped(long stamp) {
    return new Stamped(stamp, wish).text();
  }

  private static String afterStamp(Request request) {
    return Stamped.parse(request.wish()).map(Stamped::wish).orElse("");
  }
}
