package dev.understudy.blueprint;

import dev.understudy.cluster.ClientMessage.Request;
import dev.understudy.cluster.Envelope;
import dev.understudy.cluster.internal.CausalText;
import dev.understudy.cluster.internal.diagnostics.Warnings;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;

/**
 * Since when each client has been served by this member alone. A client numbers its requests, so a gap
 * shows that it was elsewhere, where it may have read or written any key.
 */
final class Visits {
  /** The requests of a concurrent client overtake each other, so its gaps say nothing. */
  private record Visit(long first, long last, boolean isConcurrent, boolean takesContexts) {}

  private final Map<String, Visit> visits = new LinkedHashMap<>(); // by client, the latest last

  void onServed(Request request) {
    String client = Envelope.withoutLane(request.client());
    long sequence = request.sequence();
    Visit before =
        Objects.requireNonNullElse(visits.remove(client), new Visit(0, sequence, false, false));
    boolean isConcurrent = before.isConcurrent() || !client.equals(request.client());
    boolean wasAway = !isConcurrent && sequence > before.last() + 1;
    long first = wasAway ? sequence : before.first();
    boolean takesContexts = before.takesContexts() || request.wish().equals(CausalText.READ);
    visits.put(
        client, new Visit(first, Math.max(sequence, before.last()), isConcurrent, takesContexts));
    if (visits.size() > RecentReads.MAX_READS) {
      visits.remove(visits.keySet().iterator().next());
    }
  }

  /** The HTTP interface is exempt: it hands each caller a context, with which a write is safe. */
  void warnIfShared(Request served, Warnings warnings) {
    Visit visit = visits.get(Envelope.withoutLane(served.client()));
    if (!visit.takesContexts()) {
      warnings.onWriteBack(Envelope.nodeOf(served.client()), visit.isConcurrent());
    }
  }

  /** True if the client is known to have been elsewhere after its request with this number. */
  boolean wasAwayAfter(String client, long sequence) {
    return visits.containsKey(client) && sequence < visits.get(client).first();
  }
}
