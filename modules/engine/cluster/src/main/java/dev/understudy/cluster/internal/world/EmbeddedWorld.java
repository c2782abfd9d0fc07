package dev.understudy.cluster.internal.world;

import dev.understudy.cluster.Placement;
import dev.understudy.cluster.internal.CallingVerticle;
import dev.understudy.sim.internal.Callbacks;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executors;

/**
 * A distributed world on the Vertx of an application, which stays open. All nodes are children of one
 * verticle, and the world ends when that is undeployed.
 */
public final class EmbeddedWorld extends DistributedWorld {
  private final String parentId;

  private EmbeddedWorld(Placement placement, Vertx vertx, String parentId) {
    super(placement, vertx);
    this.parentId = parentId;
  }

  /** Creates a world that ends with the calling verticle, if there is one. */
  public static Future<EmbeddedWorld> create(Placement placement, Vertx vertx) {
    Parent parent = new Parent(placement);
    return CallingVerticle.deployChild(vertx, parent).map(deployed -> parent.world);
  }

  @Override
  public boolean isEmbedded() {
    return true;
  }

  @Override
  public <T> Promise<T> promiseForCaller(Callbacks callbacks) {
    return CallingVerticle.promise(callbacks);
  }

  @Override
  CompletionStage<Void> leaveVertx() {
    return LocalVertx.undeploy(vertx, parentId).toCompletionStage();
  }

  /** The verticle whose children the nodes are. */
  private static final class Parent extends VerticleBase {
    private final Placement placement;
    private EmbeddedWorld world;

    Parent(Placement placement) {
      this.placement = placement;
    }

    @Override
    public Future<?> start() {
      world = new EmbeddedWorld(placement, vertx, deploymentID());
      return Future.succeededFuture();
    }

    @Override
    public Future<?> stop() {
      world.killAll();
      return vertx.executeBlocking(Executors.callable(world::release));
    }
  }
}
