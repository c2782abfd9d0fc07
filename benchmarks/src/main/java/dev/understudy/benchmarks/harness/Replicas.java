package dev.understudy.benchmarks.harness;

import dev.understudy.cluster.Client;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Node;
import dev.understudy.cluster.Outcome;
import dev.understudy.cluster.fault.Fault;
import dev.understudy.cluster.trace.Recorder;
import dev.understudy.raft.KeyValueMachine;
import dev.understudy.raft.RaftOptions;
import dev.understudy.raft.RaftServer;
import dev.understudy.replica.Replica;
import dev.understudy.replica.Status;
import dev.understudy.replication.Mode;
import io.microraft.RaftConfig;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Our replicas in real time, each with its own event loop and without a trace. Journals are in
 * memory, or in folders of one disk. Requests come from the leader's resident, or from a client,
 * whose event loop then counts as the leader's.
 */
public final class Replicas implements Replicated {
  private static final String[] NAMES = {"athens", "byzantium", "cyrene", "delphi", "ephesus"};
  private static final Duration ELECTION_TIMEOUT = Duration.ofSeconds(2); // longer than any pause
  private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(2);
  private static final Duration RETRY_PAUSE = Duration.ofMillis(20);
  private static final int WARM_WRITES = 24_000;
  private static final Duration MAX_WARM_UP = Duration.ofSeconds(5);
  private static final Outcome<String> SILENCE = Outcome.unknown("no answer");

  private final Scratch scratch = new Scratch();
  private final boolean onDisk;
  private final Cluster cluster;
  private final Writes writes;
  private final List<Node> replicas = new ArrayList<>();
  private final Client client; // null if the leader's resident asks
  private final Map<String, Outcome<String>> refusals = new TreeMap<>();
  private int leader;
  private long acknowledged; // by put

  public Replicas(Supplier<Node> factory, Kind kind, boolean throughClient) {
    this(
        cluster -> cluster.start(factory, Arrays.copyOf(NAMES, kind.members())),
        kind,
        throughClient);
  }

  /** The members and helpers that a set-up starts, however many the kind has. */
  public Replicas(Consumer<Cluster> setUp, Kind kind, boolean throughClient) {
    onDisk = kind.onDisk();
    cluster = onDisk ? Cluster.local(scratch.make()) : Cluster.local();
    writes = new Writes(kind.bytes());
    cluster.keep(Recorder.Keep.NOTHING);
    setUp.accept(cluster);
    cluster.members().forEach(name -> replicas.add(cluster.read(name, Node.class, node -> node)));
    client = throughClient ? cluster.client("alice") : null;
  }

  public static Replicas asked(Mode mode, Kind kind) {
    return new Replicas(() -> new Replica(mode), kind, false);
  }

  /** Our Raft once it has a leader. In memory it takes snapshots as often as {@link MicroRaft}. */
  static Replicas raft(Kind kind) {
    RaftOptions usual = RaftOptions.defaults().withElectionTimeout(ELECTION_TIMEOUT);
    RaftOptions options = kind.onDisk()
        ? usual
        : usual
            .withSnapshotBytes(Integer.MAX_VALUE)
            .withSnapshotEvery(RaftConfig.DEFAULT_COMMIT_COUNT_TO_TAKE_SNAPSHOT);
    Replicas raft = new Replicas(() -> new RaftServer(new KeyValueMachine(), options), kind, false);
    raft.put();
    return raft;
  }

  /**
   * Writes one value from this thread, and waits until it is acknowledged. If the member refuses it
   * or is silent, the next one is asked, so afterwards requests go to the leader.
   */
  public void put() {
    put(Duration.ofSeconds(20));
  }

  public void put(Duration timeout) {
    long began = System.nanoTime();
    do {
      CompletableFuture<Outcome<String>> answer = ask().toCompletionStage().toCompletableFuture();
      Outcome<String> outcome = await(answer).orElse(SILENCE);
      if (outcome.isOk()) {
        acknowledged++;
        return;
      }
      refusals.put(cluster.members().get(leader), outcome);
      leader = (leader + 1) % replicas.size();
      LockSupport.parkNanos(RETRY_PAUSE.toNanos());
    } while (System.nanoTime() - began < timeout.toNanos());
    throw new IllegalStateException(
        replicas.get(0).getClass().getSimpleName() + " " + diagnosis(timeout));
  }

  /**
   * Makes the JIT compile the code of a write. It counts calls, and a disk allows few of them unless
   * several writes share a sync.
   */
  public void warmUp(int writesAtOnce) {
    long end = System.nanoTime() + MAX_WARM_UP.toNanos();
    for (int done = 0; done < WARM_WRITES && System.nanoTime() - end < 0; done += writesAtOnce) {
      for (int i = 1; i < writesAtOnce; i++) {
        ask();
      }
      put();
    }
  }

  private String diagnosis(Duration timeout) {
    for (String member : cluster.members()) {
      if (cluster.failure(member).isPresent()) {
        return "failed on " + member + ": " + cluster.failure(member).get();
      }
    }
    String what = acknowledged > 0
        ? "stalled after " + acknowledged + " acknowledged writes"
        : refusals.containsValue(SILENCE)
            ? "acknowledged no write"
            : "elected no leader that takes writes";
    return what + ": expected Done for a Request from one member within " + timeout.toSeconds()
        + " s, but got " + refusals;
  }

  /** Waits for the result; empty if it does not come in time. */
  public static <T> Optional<T> await(CompletableFuture<T> result) {
    try {
      return Optional.of(result.get(ANSWER_TIMEOUT.toNanos(), TimeUnit.NANOSECONDS));
    } catch (TimeoutException late) {
      return Optional.empty();
    } catch (InterruptedException | ExecutionException failed) {
      throw new IllegalStateException(failed);
    }
  }

  private Future<Outcome<String>> ask() {
    return client == null
        ? replicas.get(leader).resident().execute(writes.next())
        : client.execute(writes.next());
  }

  /** Cuts off the last replica. */
  public void cutOffLast() {
    cluster.isolate(cluster.members().get(replicas.size() - 1));
  }

  /** Delays all messages to and from one follower. */
  public void moveFollowerAway(Duration roundTrip) {
    String last = cluster.members().get((leader + replicas.size() - 1) % replicas.size());
    Duration way = roundTrip.dividedBy(2);
    cluster.begin(new Fault.Delay(new Fault.Traffic("", last, ""), way, way, 0));
    cluster.begin(new Fault.Delay(new Fault.Traffic(last, "", ""), way, way, 0));
  }

  /** Waits until the followers have all entries. */
  public void awaitFollowers() {
    put();
    cluster.runUntil(
        () -> status().followers().stream().allMatch(lag -> lag.entries() == 0),
        Duration.ofMinutes(1));
  }

  /** The status of the leader. */
  public Status status() {
    return cluster.await(((Replica) replicas.get(0)).status());
  }

  @Override
  public void onLeader(Runnable action) {
    write(over -> action.run());
  }

  @Override
  public void write(Consumer<Throwable> over) {
    ask().onSuccess(outcome -> {
      if (outcome.isOk()) {
        over.accept(null);
      } else {
        over.accept(new IllegalStateException(outcome.toString()));
      }
    });
  }

  @Override
  public void close() {
    cluster.close();
    if (onDisk) {
      scratch.remove();
    }
  }
}
