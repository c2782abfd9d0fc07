package dev.understudy.blueprint;

import dev.understudy.cluster.Client;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Outcome;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * The two clients of a drill. Their puts begin on a schedule, so all designs get the same load. In an
 * outage each keeps ten puts open, and repeats each of them every 200 ms. So it still asks about
 * every 20 ms, and its wait ends when the cluster serves again. With longer delays it waits longer,
 * and keeps more puts open.
 */
final class DrillLoad {
  static final String NEAR = "near";
  static final String FAR = "far";

  private static final String CART = "cart";
  private static final Duration STEP = Duration.ofSeconds(2).dividedBy(BlueprintDrill.RATE);
  private static final int STEPS_PER_APPEND = 25;
  private static final Duration MIN_RETRY = Duration.ofMillis(200);

  private record Put(String key, Duration called, Future<Outcome<String>> outcome) {
    boolean isAcknowledged() {
      return outcome.succeeded() && outcome.result().isOk();
    }
  }

  private final Cluster cluster;
  private final long maxOpenPuts;
  private final List<Writer> writers = new ArrayList<>();
  private Duration nextStep = Duration.ZERO;
  private int steps;
  private int items;

  DrillLoad(Cluster cluster, DrillSites sites) {
    this.cluster = cluster;
    Duration retry = Collections.max(List.of(MIN_RETRY, sites.slowestWrite()));
    maxOpenPuts = retry.dividedBy(STEP);
    for (String name : List.of(NEAR, FAR)) {
      Client client = Client.withoutBackOff(retry, sites.nearestTo(name));
      writers.add(new Writer(cluster.join(name, client)));
    }
  }

  /** Lets time pass, in which the clients write. */
  void runFor(Duration time) {
    Duration end = cluster.now().plus(time);
    for (Duration now = cluster.now(); now.compareTo(end) < 0; now = cluster.now()) {
      if (now.compareTo(nextStep) >= 0) {
        nextStep = now.plus(STEP);
        step();
      }
      cluster.runFor(Collections.min(List.of(end, nextStep)).minus(now));
    }
  }

  /** Whether each client has had a put acknowledged that it began after this time. */
  boolean isServedSince(Duration time) {
    return writers.stream().allMatch(writer -> writer.isServedSince(time));
  }

  /** Waits for the outcome of every write. */
  void finish() {
    for (Writer writer : writers) {
      writer.open.forEach(put -> cluster.await(put.outcome()));
      cluster.await(writer.lastAppend);
    }
  }

  /** The keys of all acknowledged writes. */
  List<String> keys() {
    List<String> keys = new ArrayList<>(List.of(CART));
    for (Writer writer : writers) {
      writer.puts.stream().filter(Put::isAcknowledged).map(Put::key).forEach(keys::add);
    }
    return keys;
  }

  private void step() {
    writers.forEach(Writer::put);
    if (steps++ % STEPS_PER_APPEND == 0) {
      items++;
      Writer buyer = writers.get(items % 2);
      Writer reader = writers.get(1 - items % 2);
      buyer.append(items + ",", reader);
    }
  }

  private final class Writer {
    private final Client client;
    private final List<Put> puts = new ArrayList<>();
    private final List<Put> open = new ArrayList<>();
    private Future<?> lastAppend = Future.succeededFuture();

    Writer(Client client) {
      this.client = client;
    }

    void put() {
      open.removeIf(put -> put.outcome().isComplete());
      if (open.size() < maxOpenPuts) {
        int number = puts.size() + 1;
        String key = client.self() + "/" + number;
        Put put = new Put(key, cluster.now(), client.put(key, "order " + number));
        puts.add(put);
        open.add(put);
      }
    }

    /** None begins in an outage: the checker would have to try all orders of the unanswered ones. */
    void append(String item, Writer reader) {
      if (lastAppend.isComplete() && open.size() < maxOpenPuts) {
        lastAppend = client.append(CART, item).onSuccess(_ -> reader.client.get(CART));
      }
    }

    boolean isServedSince(Duration time) {
      return puts.stream()
          .anyMatch(put -> put.called().compareTo(time) > 0 && put.isAcknowledged());
    }
  }
}
