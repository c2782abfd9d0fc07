package shop;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;

/** One run of a scenario: all that its two parts share besides the network. */
public final class Play {
  final String host;
  final String keyStore;
  final Promise<Void> serverAtMeeting = Promise.promise();
  final Promise<Void> clientAtMeeting = Promise.promise();
  volatile int port;

  /** Called by a part that has blocking code. */
  public Runnable allowBlockingCode = () -> {};

  private final Scenario scenario;
  private Side server;
  private Side client;

  /** The server listens at {@code host}, and takes its TLS key from the file {@code keyStore}. */
  public Play(Scenario scenario, String host, String keyStore) {
    this.scenario = scenario;
    this.host = host;
    this.keyStore = keyStore;
  }

  /** Completes when the server's part listens, waits for the client or has ended. */
  public Future<Void> startServer(Vertx vertx) {
    server = start(vertx, true, scenario.server());
    return server.ready.future();
  }

  /** Begins the client's part. */
  public Future<Void> startClient(Vertx vertx) {
    client = start(vertx, false, scenario.client());
    return Future.succeededFuture();
  }

  /** Completes when both parts have ended. */
  public Future<?> end() {
    return Future.all(server.seen.future(), client.seen.future());
  }

  /** What both parts have seen. */
  public String outcome() {
    return Scenario.outcome(seenBy(server), seenBy(client));
  }

  private Side start(Vertx vertx, boolean isServer, Scenario.Part part) {
    Context context = vertx.getOrCreateContext();
    Side side = new Side(this, context, isServer);
    context.runOnContext(go -> Future.succeededFuture(side)
        .compose(part::run)
        .otherwise(Side::describe)
        .onComplete(side.seen)
        .onComplete(ended -> side.ready.tryComplete()));
    return side;
  }

  private static String seenBy(Side side) {
    return side != null && side.seen.future().isComplete()
        ? side.seen.future().result()
        : "never ends";
  }
}
