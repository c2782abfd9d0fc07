package dev.understudy.museum;

import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Handlers;
import dev.understudy.cluster.Node;
import dev.understudy.fencing.FencedStorage;
import dev.understudy.fencing.LeaseMessage.Granted;
import dev.understudy.fencing.LeaseMessage.Renew;
import dev.understudy.fencing.LeaseServer;
import dev.understudy.fencing.StorageMessage.Refused;
import dev.understudy.fencing.StorageMessage.Write;
import dev.understudy.fencing.StorageMessage.Written;
import dev.understudy.museum.Incident.Harm;
import dev.understudy.museum.Incident.Telling;
import java.time.Duration;
import java.util.List;

/**
 * HBase, described in 2016: a process writes under a lock that expired while it was paused.
 */
final class Lock2016 {
  static final Incident INCIDENT = new Incident(
      "lock-2016",
      2016,
      "A process that was paused writes under a lock that another one holds by now",
      "Martin Kleppmann, \"How to do distributed locking\", 8 February 2016",
      "A lock that is a lease expires, so that a crashed holder does not block the others."
          + " A garbage collection can stop the holder for longer than that. Another process then"
          + " gets the lock, and the first one still writes when it continues. The article"
          + " explains this by an example, and names HBase as a system that had the bug.",
      "The author proposes fencing tokens: each lock comes with a higher number, and the"
          + " storage refuses a write with a lower number than one that it has seen.",
      "We model the example and not HBase. The two workers have their numbers from the" + " start.",
      new Telling("a write does not say under which lock", cluster -> replay(cluster, false)),
      new Telling("a write carries a fencing token", cluster -> replay(cluster, true)));

  private static final Duration LEASE = Duration.ofSeconds(1);

  private Lock2016() {}

  private static Harm replay(Cluster cluster, boolean withToken) {
    cluster.start(() -> new LeaseServer(LEASE), "lock");
    cluster.start(FencedStorage::new, "file");
    cluster.join("alice", new Worker(1, withToken));
    cluster.runFor(LEASE.multipliedBy(2));
    cluster.join("bob", new Worker(2, withToken)); // waits for the lock
    cluster.network().latency("lock", "alice", Duration.ofMillis(5), Duration.ofMillis(10));
    cluster.runFor(LEASE);

    Duration expiry = expiry(cluster);
    cluster.runUntil(() -> !expiry(cluster).equals(expiry), LEASE);
    cluster.pause("alice", LEASE.multipliedBy(3)); // the lock is hers, and the answer on its way
    cluster.runFor(LEASE.multipliedBy(5));

    List<Write> writes = cluster.state("file", FencedStorage.State.class).accepted();
    long older = 0;
    for (int i = 1; i < writes.size(); i++) {
      older += writes.get(i).version() < writes.get(i - 1).version() ? 1 : 0;
    }
    return new Harm(older, writes.size(), "writes replaced newer data by older");
  }

  private static Duration expiry(Cluster cluster) {
    return cluster.state("lock", LeaseServer.State.class).expiry();
  }

  /** Asks for the lock again and again, and writes to the file each time that it gets it. */
  private static final class Worker extends Node {
    private static final Duration INTERVAL = Duration.ofMillis(100);

    private final long lock;
    private final boolean withToken;

    Worker(long lock, boolean withToken) {
      this.lock = lock;
      this.withToken = withToken;
    }

    @Override
    protected Handlers handlers() {
      return Handlers.of().on(Granted.class, this::onGranted).answers(Written.class, Refused.class);
    }

    @Override
    protected void onStart() {
      acquire();
    }

    private void acquire() {
      send("lock", new Renew(lock, now()));
      setTimer("acquire", INTERVAL, this::acquire);
    }

    /** Writes what it had prepared when it asked. It cannot know how long ago that was. */
    private void onGranted(String server, Granted granted) {
      send("file", new Write(withToken ? lock : 0, granted.askedAt().toMillis()));
    }

    @Override
    public Record state() {
      return new Renew(lock, now());
    }
  }
}
