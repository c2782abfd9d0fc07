package dev.understudy.replica;

import dev.understudy.cluster.ClientMessage.Busy;
import dev.understudy.cluster.ClientMessage.Request;
import dev.understudy.cluster.SessionMessage;
import dev.understudy.cluster.SessionMessage.Forgotten;
import dev.understudy.cluster.SessionMessage.Stamp;
import dev.understudy.cluster.SessionMessage.Stamped;
import dev.understudy.replication.Entry;
import dev.understudy.storage.Command;
import dev.understudy.storage.ExactlyOnceStore;
import java.time.Duration;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The part of a leader that ends the sessions of idle clients. Each end is an entry of the log, so
 * all replicas forget the same clients. {@link SessionMessage} explains how a stamp tells a new
 * client from the retry of a forgotten one.
 */
final class SessionExpiry {
  /** The wish of an entry that ends a session. No client can send it: it is not a durability. */
  private static final String EXPIRE = "expire the session";

  /** A session without a client. Its sequence is the index up to which sessions have expired. */
  private static final String HORIZON = "";

  private final Duration timeout;
  private final Leading leading;
  private final ReplicaData data;
  private final HostNode.Host host;

  // Volatile: a new leader begins a new period.
  private final SortedSet<String> active = new TreeSet<>(); // the clients of this period
  private Duration periodStart;
  private long indexAtStart;

  SessionExpiry(Duration timeout, Leading leading, ReplicaData data, HostNode.Host host) {
    this.timeout = timeout;
    this.leading = leading;
    this.data = data;
    this.host = host;
    beginPeriod();
  }

  /** Passes a request on to the leader, unless a forgotten session may have executed it. */
  void onRequest(String client, Request request) {
    Optional<Stamped> stamp = Stamped.parse(request.wish());
    long sequence = request.sequence();
    if (stamp.isEmpty()) {
      // Before that, the commit index may be older than the horizon.
      boolean isCurrent = leading.knowsWhatIsCommitted();
      host.send(client, isCurrent ? new Stamp(sequence, data.committed()) : new Busy(sequence, 0));
    } else if (isOfLostEntry(stamp.get().index())) {
      host.send(client, new Forgotten(sequence, "a failover has lost acknowledged writes"));
    } else if (mayBeForgotten(request.client(), stamp.get().index())) {
      host.send(
          client,
          new Forgotten(
              sequence,
              "the session has expired, so the cluster cannot tell whether it has applied this command"));
    } else {
      active.add(request.client());
      leading.onRequest(
          client,
          new Request(request.client(), sequence, request.command(), stamp.get().wish()));
    }
  }

  /** At the end of a period, ends the sessions that it has not used. */
  void beat() {
    if (host.now().minus(periodStart).compareTo(timeout) < 0 || data.committed() < indexAtStart) {
      return;
    }
    for (String client : leading.latestStore().sessions().keySet()) {
      if (!client.equals(HORIZON) && !active.contains(client)) {
        Request expiry = new Request(client, indexAtStart, new Command.Get(""), EXPIRE);
        data.add(new Entry(data.log().lastEpoch(), expiry));
      }
    }
    beginPeriod();
  }

  /** Whether the request of an entry ends a session. */
  static boolean isExpiry(Request request) {
    return request.wish().equals(EXPIRE);
  }

  /** Applies such an entry, on any replica. */
  static void apply(Request expiry, ExactlyOnceStore store) {
    store.forget(expiry.client());
    store.apply(HORIZON, expiry.sequence(), expiry.command());
  }

  /** The entry of a request must come after its stamp, or its retry would pass the horizon. */
  private boolean isOfLostEntry(long stamp) {
    return !host.configuration().mode().isPromise() && stamp > data.lastIndex();
  }

  private boolean mayBeForgotten(String client, long stamp) {
    ExactlyOnceStore store = leading.latestStore();
    return store.session(client).isEmpty()
        && store
            .session(HORIZON)
            .filter(horizon -> stamp < horizon.lastSequence())
            .isPresent();
  }

  private void beginPeriod() {
    active.clear();
    periodStart = host.now();
    indexAtStart = data.lastIndex();
  }
}
