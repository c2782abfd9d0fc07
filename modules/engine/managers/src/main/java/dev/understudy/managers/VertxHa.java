package dev.understudy.managers;

import dev.understudy.distributed.OtherManagers;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.spi.cluster.ClusterManager;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.logging.Level;
import java.util.logging.Logger;

/**
 * Vert.x's own high availability: if a process leaves the cluster without a regular shutdown, its
 * verticles are deployed again on another process of the same group.
 */
public final class VertxHa {
  private static final Logger LOG = Logger.getLogger(VertxHa.class.getName());
  private static final long PATIENCE_SECONDS = 300; // on a busy machine three of them take a minute

  private VertxHa() {}

  /**
   * Joins, and deploys the {@link Counter} when a message asks for it.
   *
   * @param addresses as for {@link Managers#hazelcast}
   * @param quorum with fewer processes than this the verticle is undeployed
   */
  public static void join(List<String> addresses, int quorum) {
    Vertx vertx = start(addresses, new VertxOptions().setHAEnabled(true).setQuorumSize(quorum));
    vertx.eventBus().consumer(orders(ProcessHandle.current().pid()), order -> {
      Future<Void> done = order.body().equals("deploy") ? deploy(vertx) : undeployAll(vertx);
      done.onComplete(is -> order.reply("done"), failed -> order.fail(1, failed.toString()));
    });
  }

  /** Joins as a client, without verticles of its own. */
  public static Vertx joinAsClient(List<String> addresses) {
    return start(addresses, new VertxOptions());
  }

  /** The address at which a process accepts {@code deploy} and {@code undeploy}. */
  public static String orders(long process) {
    return OtherManagers.orders(process);
  }

  /** Deploys it by class name, because another process could not create an object. */
  private static Future<Void> deploy(Vertx vertx) {
    return vertx
        .deployVerticle(Counter.class.getName(), new DeploymentOptions().setHa(true))
        .mapEmpty();
  }

  private static Future<Void> undeployAll(Vertx vertx) {
    return Future.all(vertx.deploymentIDs().stream().map(vertx::undeploy).toList())
        .mapEmpty();
  }

  private static Vertx start(List<String> addresses, VertxOptions options) {
    System.setProperty("vertx.disableDnsResolver", "true"); // it would listen at every address
    ClusterManager manager = Managers.hazelcast(addresses);
    Vertx vertx = Vertx.builder()
        .with(options)
        .withClusterManager(manager)
        .buildClustered()
        .toCompletionStage()
        .toCompletableFuture()
        .orTimeout(PATIENCE_SECONDS, TimeUnit.SECONDS)
        .join()
        .exceptionHandler(VertxHa::onFailure);
    vertx.setPeriodic(Managers.SILENCE.toMillis(), timer -> publishAddress(manager));
    return vertx;
  }

  /**
   * The others delete the address of a process that they took for dead, sometimes after it has
   * rejoined. Nobody could then connect to it any more. After a failure, the next period tries again.
   */
  private static void publishAddress(ClusterManager manager) {
    manager.setNodeInfo(manager.getNodeInfo(), (published, failure) -> {});
  }

  /**
   * When a process dies, the event bus may complete the promise of a write twice. This is only a
   * lost message and no failure.
   */
  private static void onFailure(Throwable failure) {
    if (!"Promise already completed".equals(failure.getMessage())) {
      LOG.log(Level.SEVERE, "an event has failed", failure);
    }
  }
}
