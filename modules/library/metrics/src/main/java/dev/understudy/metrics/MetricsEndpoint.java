package dev.understudy.metrics;

import dev.understudy.http.Exchange;
import dev.understudy.http.GuardedServer;
import dev.understudy.replica.Status;
import dev.understudy.replication.standby.Standby;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import java.io.UncheckedIOException;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * The endpoint for Prometheus: {@code GET /metrics}, over HTTP on the loopback address, on its own
 * event loop. It needs no password, and serves only the {@link dev.understudy.http.Accounts} of
 * this process.
 */
public final class MetricsEndpoint implements AutoCloseable {
  /** How long a replica may take to answer before it counts as down. */
  static final long PATIENCE_MILLIS = 1_000;

  private static final String PATH = "/metrics";
  private static final String TEXT = "text/plain; version=0.0.4; charset=utf-8";

  private final Map<String, Supplier<Future<Status>>> replicas;
  private final Map<String, Supplier<Future<Standby.Status>>> standbys;
  private final PrometheusMeterRegistry registry =
      new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
  private final ReplicationMetrics metrics = new ReplicationMetrics(registry);
  private final Vertx vertx = GuardedServer.smallVertx();
  private int port;

  private MetricsEndpoint(
      Map<String, Supplier<Future<Status>>> replicas,
      Map<String, Supplier<Future<Standby.Status>>> standbys) {
    this.replicas = new TreeMap<>(replicas);
    this.standbys = new TreeMap<>(standbys);
  }

  /**
   * Opens the endpoint.
   *
   * @param port 0 for a free one
   * @param replicas functions that ask each member for its status, by name
   * @param standbys functions that ask each standby for its status, by name
   * @throws UncheckedIOException if another program listens at that port
   */
  public static MetricsEndpoint open(
      int port,
      Map<String, Supplier<Future<Status>>> replicas,
      Map<String, Supplier<Future<Standby.Status>>> standbys) {
    MetricsEndpoint endpoint = new MetricsEndpoint(replicas, standbys);
    try {
      endpoint.port =
          GuardedServer.loopback(port).on("GET", PATH, endpoint::onScrape).open(endpoint.vertx);
      return endpoint;
    } catch (UncheckedIOException taken) {
      endpoint.close();
      throw taken;
    }
  }

  /** The address of the metrics. */
  public URI address() {
    return URI.create("http://127.0.0.1:" + port + PATH);
  }

  @Override
  public void close() {
    vertx.close().toCompletionStage().toCompletableFuture().join();
  }

  private void onScrape(Exchange exchange) {
    Context loop = vertx.getOrCreateContext();
    Asked<Status> ofReplicas = new Asked<>(replicas);
    Asked<Standby.Status> ofStandbys = new Asked<>(standbys);
    Future.join(ofReplicas.all(), ofStandbys.all())
        .onComplete(all -> loop.runOnContext(v -> {
          metrics.show(ofReplicas.told(), ofStandbys.told());
          exchange.send(200, TEXT, Buffer.buffer(registry.scrape()));
        }));
  }

  /** The pending answers of some nodes, which answer on their own event loops. */
  private final class Asked<S> {
    private final Map<String, Future<Optional<S>>> answers = new TreeMap<>();

    Asked(Map<String, Supplier<Future<S>>> nodes) {
      nodes.forEach((name, node) -> answers.put(name, ask(node)));
    }

    /** Asks a node, with a time limit, because a paused one does not answer. */
    private Future<Optional<S>> ask(Supplier<Future<S>> node) {
      Promise<Optional<S>> answer = Promise.promise();
      long patience = vertx.setTimer(PATIENCE_MILLIS, id -> answer.tryComplete(Optional.empty()));
      node.get().onComplete(told -> {
        vertx.cancelTimer(patience);
        answer.tryComplete(Optional.ofNullable(told.result()));
      });
      return answer.future();
    }

    Future<?> all() {
      return Future.join(List.copyOf(answers.values()));
    }

    Map<String, Optional<S>> told() {
      Map<String, Optional<S>> told = new TreeMap<>();
      answers.forEach((name, answer) -> told.put(name, answer.result()));
      return told;
    }
  }
}
