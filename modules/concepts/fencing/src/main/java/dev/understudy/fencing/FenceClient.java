package dev.understudy.fencing;

import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Require;
import dev.understudy.fencing.Fence.Stop;
import io.vertx.core.Future;
import java.util.concurrent.TimeoutException;

/**
 * Lets a successor stop the old leader before it begins itself. The fence is a {@link FencedStorage},
 * which then refuses the old leader's writes; a {@link LeaseServer}, which waits until its lease has
 * expired; or a {@link PowerSwitch}, which switches its machine off.
 *
 * <p>Any thread may use it, and no call waits. It is a client of the cluster, and ends with the verticle
 * that has made it, so make one and keep it.
 */
public final class FenceClient {
  private final Caller caller;

  private FenceClient(Caller caller) {
    this.caller = caller;
  }

  /** A client of the fence with this name. */
  public static FenceClient at(Cluster cluster, String fence) {
    return new FenceClient(new Caller(cluster, fence));
  }

  /**
   * Completes when the fence has confirmed that this leader can do no harm. It asks again each second,
   * and fails with a {@link TimeoutException} after a minute. The old leader may then still act.
   *
   * @param token that of the successor
   */
  public Future<Void> stop(String leader, long token) {
    return caller.stop(new Stop(Require.given("leader", leader), token));
  }
}
