package dev.understudy.blueprint;

import dev.understudy.activeactive.Version;
import dev.understudy.activeactive.VersionVector;
import dev.understudy.cluster.ClientMessage.Request;
import dev.understudy.cluster.Envelope;
import dev.understudy.cluster.internal.diagnostics.Warnings;
import dev.understudy.storage.Command;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What each client has seen of the keys that it has read at one member. The ordinary client carries no
 * context from its read to its write, so the member does. It forgets the least recently used read first.
 */
final class RecentReads {
  static final int MAX_READS = 10_000;

  /** Of all keys together. A key may be long, and a client may read one that does not exist. */
  static final int MAX_CHARACTERS = 10_000_000;

  private record Reader(String client, String key) {
    static Reader of(Request request) {
      return new Reader(
          Envelope.withoutLane(request.client()), request.command().key());
    }
  }

  /** The writes that a client knows after its request with this number. */
  private record Seen(long sequence, VersionVector writes) {}

  private final Map<Reader, Seen> reads = new LinkedHashMap<>(); // the most recent one last
  private final Visits visits = new Visits();
  private long characters;

  /** Comes first for each request that this member answers itself. */
  void onServed(Request request) {
    visits.onServed(request);
  }

  /** A repeated or late request changes nothing: the client may never look at its answer. */
  void onRead(Request request, VersionVector writes) {
    Seen earlier = reads.get(Reader.of(request));
    if (earlier == null || earlier.sequence() < request.sequence()) {
      remember(request, writes);
    }
  }

  /**
   * A client has seen its own write. That does not count if replacing it would also replace a version
   * that the client has not seen, as after an append to such a version.
   *
   * @param before the key's versions before the write
   * @param after those after it
   */
  void onWrite(Request request, List<Version> before, List<Version> after) {
    seenBy(request).ifPresent(seen -> {
      List<Version> written = after.stream().filter(it -> !before.contains(it)).toList();
      VersionVector more = seen.merge(ActiveReplica.covering(written));
      boolean coversUnseen =
          before.stream().anyMatch(it -> more.contains(it.dot()) && !seen.contains(it.dot()));
      remember(request, coversUnseen ? seen : more);
    });
  }

  /** A put or a delete takes what any task of its client has read for its own. An append does not. */
  void warnIfShared(Request request, Warnings warnings) {
    if (!(request.command() instanceof Command.Append) && seenBy(request).isPresent()) {
      visits.warnIfShared(request, warnings);
    }
  }

  /** Empty if this client has not read this key since it came here, or if that is forgotten. */
  Optional<VersionVector> seenBy(Request request) {
    Reader reader = Reader.of(request);
    return Optional.ofNullable(reads.get(reader))
        .filter(seen -> !visits.wasAwayAfter(reader.client(), seen.sequence()))
        .map(Seen::writes);
  }

  private void remember(Request request, VersionVector writes) {
    Reader reader = Reader.of(request);
    long latest = reads.containsKey(reader) ? reads.get(reader).sequence() : 0;
    forget(reader);
    reads.put(reader, new Seen(Math.max(latest, request.sequence()), writes));
    characters += reader.key().length();
    while (reads.size() > MAX_READS || characters > MAX_CHARACTERS) {
      forget(reads.keySet().iterator().next());
    }
  }

  private void forget(Reader reader) {
    if (reads.remove(reader) != null) {
      characters -= reader.key().length();
    }
  }
}
