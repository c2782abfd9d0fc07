package dev.understudy.benchmarks;

import dev.understudy.cluster.Client;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Node;
import dev.understudy.cluster.Outcome;
import dev.understudy.cluster.fault.Fault;
import dev.understudy.cluster.trace.Recorder;
import dev.understudy.replication.Mode;
import dev.understudy.replication.Replica;
import dev.understudy.replication.Status;
import dev.understudy.storage.Command;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Our replicas in real time, each with its own event loop and without a trace. Journals are in
 * memory, or in folders of one disk. Requests come from the leader's resident, or from a client,
 * whose event loop then counts as the leader's.
 */
final class Replicas implements Replicated {
  private static final String[] NAMES = {"athens", "byzantium", "cyrene", "delphi", "ephesus"};

  private final Scratch scratch = new Scratch();
  private final boolean onDisk;
  private final Cluster cluster;
  private final Writes writes;
  private final List<Node> replicas = new ArrayList<>();
  private final Function<Command, Future<Outcome<String>>> asked;

  Replicas(Supplier<Node> factory, Kind kind, boolean throughClient) {
    onDisk = kind.onDisk();
    cluster = onDisk ? Cluster.local(scratch.make()) : Cluster.local();
    writes = new Writes(kind.bytes());
    cluster.keep(Recorder.Keep.NOTHING);
    cluster.start(
        () -> {
          replicas.add(factory.get());
          return replicas.get(replicas.size() - 1);
        },
        List.of(NAMES).subList(0, kind.members()).toArray(String[]::new));
    if (throughClient) {
      Client client = cluster.client("alice");
      asked = client::execute;
    } else {
      asked = replicas.get(0).resident()::execute; // the first member leads
    }
  }

  static Replicas asked(Mode mode, Kind kind) {
    return new Replicas(() -> new Replica(mode), kind, false);
  }

  static Replicas withParallelSync(Mode mode, Kind kind) {
    return new Replicas(() -> new Replica(mode).withParallelSync(), kind, false);
  }

  static Replicas askedByClient(Mode mode, Kind kind) {
    return new Replicas(() -> new Replica(mode), kind, true);
  }

  /** Cuts off the last replica. */
  void cutOffLast() {
    cluster.isolate(cluster.members().get(replicas.size() - 1));
  }

  /** Delays all messages to and from the last replica. */
  void moveLastAway(Duration roundTrip) {
    String last = NAMES[replicas.size() - 1];
    Duration way = roundTrip.dividedBy(2);
    cluster.begin(new Fault.Delay(new Fault.Traffic("", last, ""), way, way, 0));
    cluster.begin(new Fault.Delay(new Fault.Traffic(last, "", ""), way, way, 0));
  }

  /** The status of the leader. */
  Status status() {
    return cluster.await(((Replica) replicas.get(0)).status());
  }

  @Override
  public void onLeader(Runnable action) {
    write(over -> action.run());
  }

  @Override
  public void write(Consumer<Throwable> over) {
    asked.apply(writes.next()).onSuccess(outcome -> {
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
