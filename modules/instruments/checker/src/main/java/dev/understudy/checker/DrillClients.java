package dev.understudy.checker;

import dev.understudy.cluster.Client;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Outcome;
import dev.understudy.sim.RandomStream;
import dev.understudy.storage.Command;
import io.vertx.core.Future;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * The clients of a {@link Drill}. Each writes continuously, every value to a separate key, and
 * sometimes appends to a key that all share. At the end an auditor reads every key.
 */
public final class DrillClients {
  /** The name of the client that reads every key. */
  public static final String AUDITOR = "auditor";

  /** How long the clients of {@link #writeFor} write without a break. */
  public static final Duration FULL_RATE = Duration.ofSeconds(10);

  private static final String SHARED_KEY = "tally";
  private static final double SHARED = 0.1; // of all operations
  private static final Duration GLANCE = Duration.ofMillis(20);
  private static final Duration BREAK = Duration.ofSeconds(1);

  private final Cluster cluster;
  private final List<String> names;
  private final RandomStream random;
  private final Duration endOfWriting;
  private final Map<String, Future<Outcome<String>>> underWay = new LinkedHashMap<>();
  private final List<String> written = new ArrayList<>();
  private final Set<String> resting = new TreeSet<>();
  private boolean isSlow;
  private boolean isClosing;
  private final Set<String> served = new TreeSet<>(); // since the last wait for service began

  /** Starts writes that go on until {@link #finish}. */
  public DrillClients(Cluster cluster, List<String> names, RandomStream random) {
    this(cluster, names, random, ChronoUnit.FOREVER.getDuration());
  }

  /**
   * Starts the writes.
   *
   * @param names the clients; one that has not joined the cluster yet sends its requests to the
   *     members
   * @param endOfWriting when they stop, in the cluster's time, unless they are stopped earlier
   */
  public DrillClients(
      Cluster cluster, List<String> names, RandomStream random, Duration endOfWriting) {
    this.cluster = cluster;
    this.names = List.copyOf(names);
    this.random = random;
    this.endOfWriting = endOfWriting;
    names.forEach(cluster::client);
    names.forEach(this::ask);
  }

  /** Starts the next operation of a client, and another one when its outcome is known. */
  private void ask(String name) {
    Command command = command(name);
    Future<Outcome<String>> outcome = cluster.client(name).execute(command);
    underWay.put(name, outcome);
    outcome.onSuccess(known -> {
      if (known.isOk()) {
        served.add(name);
      }
      if (isSlow && known.isOk() && command instanceof Command.Put) {
        resting.add(name);
      } else if (!isClosing && cluster.now().compareTo(endOfWriting) < 0) {
        ask(name);
      }
    });
  }

  private Command command(String name) {
    if (!isSlow && random.chance(SHARED)) {
      return random.nextBoolean()
          ? new Command.Append(SHARED_KEY, name.charAt(0) + "")
          : new Command.Get(SHARED_KEY);
    }
    String key = name + "/" + (written.size() + 1);
    written.add(key);
    return new Command.Put(key, "here");
  }

  /**
   * Runs the cluster for this long. After {@link #FULL_RATE}, a client that is served writes only
   * once a second, so that a run of an hour fits into memory. No client uses the shared key then,
   * because each unanswered append multiplies the work of the check for linearizability.
   */
  public void writeFor(Duration time) {
    Duration end = cluster.now().plus(time);
    cluster.runFor(Collections.min(List.of(time, FULL_RATE)));
    while (cluster.now().compareTo(end) < 0) {
      isSlow = true;
      cluster.runFor(Collections.min(List.of(BREAK, end.minus(cluster.now()))));
      List<String> rested = List.copyOf(resting);
      resting.clear();
      rested.forEach(this::ask);
    }
    isSlow = false;
  }

  /** Runs the cluster until a client gets an answer again, or until the limit is reached. */
  public void awaitService(Duration limit) {
    awaitServiceOf(names, limit);
  }

  /** The same for one of these clients. Returns whether it got an answer. */
  public boolean awaitServiceOf(List<String> clients, Duration limit) {
    served.clear();
    Duration deadline = cluster.now().plus(limit);
    while (Collections.disjoint(served, clients) && cluster.now().compareTo(deadline) < 0) {
      cluster.runFor(GLANCE);
    }
    return !Collections.disjoint(served, clients);
  }

  /** Ends all network faults, lets each client finish its operation, and reads every key. */
  public void finish() {
    isClosing = true;
    cluster.heal();
    names.forEach(name -> cluster.await(underWay.get(name)));
    Client auditor = cluster.client(AUDITOR);
    for (String key : written) {
      if (!cluster.await(auditor.get(key)).isOk()) {
        return; // a cluster that answers no read will not answer the next one
      }
    }
  }
}
