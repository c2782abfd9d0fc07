package dev.understudy.blueprint;

import dev.understudy.cluster.Client;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.InvariantBroken;
import dev.understudy.cluster.Outcome;
import dev.understudy.cluster.Seen;
import dev.understudy.cluster.SteadyWriter;
import dev.understudy.replication.lesson.LogReplica;
import dev.understudy.storage.Command;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Waits for the members of a drill, and reads what they have. It waits for events, so it also works
 * on a busy machine.
 *
 * @param members those that are not lost
 */
record DrillWatch(BlueprintDrill drill, Cluster cluster, List<String> members) {
  private static final Duration MIN_LIMIT = Duration.ofMinutes(1);
  private static final Duration STEADY = Duration.ofSeconds(1);
  private static final Duration GLANCE = Duration.ofMillis(100);
  private static final int BATCH = 100; // calls; so that none spends its deadline in a queue

  /** The keys and values that a client has found, and whether all members have the same. */
  record Inventory(Map<String, String> data, boolean hasConverged) {}

  /** The leader, or the first member of a design without one. */
  String firstMember() {
    return drill.blueprint.hasLeader() ? steadyLeader() : members.getFirst();
  }

  /** The first election may have several winners in turn, and STONITH may shoot the slow. */
  private String steadyLeader() {
    Duration end = cluster.now().plus(limit());
    while (cluster.now().compareTo(end) < 0) {
      if (cluster.waitFor(() -> cluster.leaders().size() == 1 && areAllRunning(), STEADY)) {
        List<String> leaders = cluster.leaders();
        if (leaders.size() == 1
            && !cluster.waitFor(() -> !cluster.leaders().equals(leaders), STEADY)) {
          return leaders.getFirst();
        }
      }
    }
    throw new InvariantBroken(
        Guarantee.RECOVERY.promise,
        "before any failure, no member stays the only leader for a second:\n" + cluster);
  }

  /** Reads these keys when the members have settled. */
  Inventory inventory(List<String> keys) {
    boolean hasConverged = settle();
    return new Inventory(execute(SteadyWriter.AUDITOR, keys, Command.Get::new), hasConverged);
  }

  /** Waits until the members agree on their leader and their data; false if the data still differ. */
  boolean settle() {
    int leaders = drill.blueprint.hasLeader() ? 1 : 0;
    await(
        () -> cluster.leaders().size() == leaders && areAllRunning(),
        cluster::runFor,
        "the members do not settle");
    return comesTrue(this::hasConverged, cluster::runFor, limit());
  }

  /** Lets a new client execute a command for each key, and returns the values that it found. */
  Map<String, String> execute(String name, List<String> keys, Function<String, Command> command) {
    Client client = cluster.join(name, Client.withoutBackOff(members.toArray(String[]::new)));
    Map<String, String> found = new TreeMap<>();
    for (int from = 0; from < keys.size(); from += BATCH) {
      Map<String, Future<Outcome<String>>> calls = new TreeMap<>();
      for (String key : keys.subList(from, Math.min(keys.size(), from + BATCH))) {
        calls.put(key, call(client, command.apply(key)));
      }
      calls.forEach((key, call) -> {
        Outcome<String> outcome = cluster.await(call);
        if (!(outcome instanceof Outcome.Ok(String value))) {
          throw new InvariantBroken(
              Guarantee.RECOVERY.promise, command.apply(key) + " ends with " + outcome);
        }
        if (value != null) {
          found.put(key, value);
        }
      });
    }
    return found;
  }

  /** With siblings or a merge, a delete needs the context of a read. */
  private Future<Outcome<String>> call(Client client, Command command) {
    if (!(command instanceof Command.Delete)
        || drill.blueprint.hasLeader()
        || !cluster.read(members.getFirst(), ActiveReplica.class, ActiveReplica::hasContexts)) {
      return client.execute(command);
    }
    return client
        .read(command.key())
        .compose(read -> read instanceof Outcome.Ok(Seen seen)
            ? client.delete(seen)
            : Future.succeededFuture(read.as(String.class)));
  }

  void await(BooleanSupplier condition, Consumer<Duration> passTime, String otherwise) {
    InvariantBroken.unless(
        comesTrue(condition, passTime, limit()),
        Guarantee.RECOVERY.promise,
        () -> otherwise + " within " + limit().toSeconds() + " s without a fault:\n" + cluster);
  }

  /** Looks ten times a second, since comparing all keys after each event would take long. */
  boolean comesTrue(BooleanSupplier condition, Consumer<Duration> passTime, Duration limit) {
    Duration end = cluster.now().plus(limit);
    while (!condition.getAsBoolean()) {
      if (cluster.now().compareTo(end) >= 0) {
        return false;
      }
      passTime.accept(GLANCE);
    }
    return true;
  }

  /** A failure is meant to outlast a failover, so it hints at the election's timeout too. */
  private Duration limit() {
    Duration failover = Collections.max(List.of(drill.slowFailover(), drill.faultTime()));
    return Collections.max(List.of(MIN_LIMIT, failover.multipliedBy(2)));
  }

  private boolean areAllRunning() {
    return members.stream().allMatch(cluster::isRunning);
  }

  private boolean hasConverged() {
    Map<String, ?> contents = drill.blueprint.hasLeader()
        ? cluster.read(LogReplica.class, member -> member.state().data())
        : cluster.read(ActiveReplica.class, ActiveReplica::data);
    return areAllRunning() && contents.values().stream().distinct().count() == 1;
  }
}
