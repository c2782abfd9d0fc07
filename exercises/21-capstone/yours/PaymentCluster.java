import dev.understudy.cluster.Client;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.fault.Fault;
import dev.understudy.detection.FixedTimeout;
import dev.understudy.detection.PhiAccrual;
import dev.understudy.failover.Observer;
import dev.understudy.failover.Orchestrator;
import dev.understudy.failover.Orchestrator.Settings;
import dev.understudy.failover.Router;
import dev.understudy.fencing.PowerSwitch;
import dev.understudy.raft.RaftNode;
import dev.understudy.replication.Mode;
import dev.understudy.replication.lesson.LogReplica;
import java.time.Duration;
import java.util.List;

/**
 * The cluster in which three shops store their payments.
 *
 * <p>The name of a node begins with its site: {@code harbour-1}. Harbour and market are both in the
 * town, 1 to 3 ms apart. A message to or from the mountain takes 30 to 40 ms.
 *
 * <p>All parts that the README lists are imported, including {@link RaftNode}, {@link PhiAccrual},
 * and {@link PowerSwitch} with its {@link Fault}. You need only some of them.
 */
public final class PaymentCluster {
  /** The machines that keep the payments. */
  private static final String[] MEMBERS = {"harbour-1"};

  /** Starts all nodes of the cluster. */
  void start(Cluster cluster) {
    // A single machine is simple and fast. What does a season do to it?
    cluster.start(() -> new LogReplica(Mode.ASYNC), MEMBERS);
  }

  /** Creates a client for a shop. It asks these members until one of them answers. */
  Client client() {
    return new Client(MEMBERS);
  }
}
