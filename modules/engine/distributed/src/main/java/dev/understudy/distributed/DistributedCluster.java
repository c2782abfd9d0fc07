package dev.understudy.distributed;

import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.StoredJournal;
import dev.understudy.cluster.internal.CallingVerticle;
import dev.understudy.cluster.trace.Recorder;
import dev.understudy.http.Accounts;
import dev.understudy.sim.World;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.logging.Level;
import java.util.logging.Logger;

/**
 * One process of a cluster that runs in several. It has the same nodes and methods as the other
 * worlds, and uses Vert.x's clustered event bus.
 *
 * <pre>{@code
 * Cluster here = DistributedCluster.join(JoinOptions.member("athens", list, data, RaftMessage.class));
 * here.start(() -> new RaftNode(Duration.ofMillis(500)), "athens");
 * }</pre>
 *
 * <p>In a verticle, nothing may wait:
 *
 * <pre>{@code
 * return DistributedCluster.join(vertx, options).compose(here -> here.deploy("athens", node));
 * }</pre>
 */
public final class DistributedCluster {
  private static final Logger LOG = Logger.getLogger(DistributedCluster.class.getName());

  private DistributedCluster() {}

  /**
   * Joins the cluster, and waits until this process can be reached. The name of each of its nodes
   * must be the name of the process, or begin with it and a slash. The caller closes the result.
   *
   * @throws IllegalArgumentException if an address needs TLS, or another process uses the data
   *     folder
   * @throws AddressTakenException if another process listens at the address of this one
   */
  public static Cluster join(JoinOptions options) {
    return open(options).cluster();
  }

  /**
   * Joins without waiting. The nodes become verticles of this Vertx, which may be clustered or not,
   * and may be shared by several clusters. The result shuts down with the calling verticle, or by
   * {@link Cluster#shutdown}; the Vertx stays open. The future fails as {@link #join(JoinOptions)} does.
   */
  public static Future<Cluster> join(Vertx vertx, JoinOptions options) {
    if (World.simulates(vertx)) {
      return Future.failedFuture(
          new UnsupportedOperationException(
              "a cluster of processes needs"
                  + " real ports and threads, which a simulated world does not have: use Cluster.simulated(seed)"));
    } else if (CallingVerticle.hasEnded(Vertx.currentContext(), vertx)) {
      return Future.failedFuture(CallingVerticle.ended()); // its successor needs the folder
    }
    return vertx
        .executeBlocking(() -> new BusPlacement(options, Optional.of(vertx)), false)
        .compose(placement -> Future.succeededFuture()
            .compose(mayThrow -> Cluster.embedded(placement, vertx))
            .onFailure(undeployed -> new Thread(placement::close).start()))
        .map(DistributedCluster::untraced);
  }

  private static Cluster untraced(Cluster cluster) {
    cluster.keep(Recorder.Keep.NOTHING); // it may run for months
    return cluster;
  }

  /** A process that has joined, with access to what is below its nodes. */
  record Joined(Cluster cluster, Vertx vertx, BusPlacement placement) {
    Client asClient() {
      return new Client(placement.process(), cluster);
    }
  }

  static Joined open(JoinOptions options) {
    BusPlacement placement = placement(options);
    Vertx vertx = placement.vertx(options.name());
    return new Joined(untraced(Cluster.placed(placement, vertx)), vertx, placement);
  }

  static BusPlacement placement(JoinOptions options) {
    if (Context.isOnEventLoopThread()) {
      throw new IllegalStateException(
          "joining would block this event loop: call DistributedCluster.join(vertx, options)");
    }
    return new BusPlacement(options, Optional.empty());
  }

  /**
   * Joins the cluster in this folder as a client: at a free address for clients that this machine
   * has, or else as a {@link JoinOptions#guest}.
   *
   * @param protocol as in {@link JoinOptions}
   */
  public static Client joinAsClient(Path data, Class<?>... protocol) {
    return openClient(data, protocol).asClient();
  }

  /**
   * Like {@link #joinAsClient}, and waits until a member answers.
   *
   * @throws IllegalStateException if none does within {@code timeout}; the message has the cause
   *     for each
   */
  public static Client connect(Path data, Duration timeout) {
    Joined joined = openClient(data);
    try {
      joined.placement().awaitMember(timeout);
      return joined.asClient();
    } catch (IllegalStateException silence) {
      joined.cluster().close();
      throw silence;
    } catch (InterruptedException interrupted) {
      joined.cluster().close();
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while waiting for a member", interrupted);
    }
  }

  /**
   * Prefers the listed addresses, because a firewall may let members connect only to those. At such
   * an address it would refuse the answers of another account's members.
   */
  private static Joined openClient(Path data, Class<?>... protocol) {
    ClusterFile cluster = ClusterFile.read(data);
    boolean mayBeListed = Tls.in(data).isPresent() || Accounts.ofThisProcess().includeOwnerOf(data);
    for (String name : cluster.clients().keySet()) {
      try {
        if (mayBeListed && cluster.address(name).isOfThisMachine()) {
          return open(JoinOptions.client(name, cluster, protocol).with(Tls.in(data)));
        }
      } catch (AddressTakenException taken) {
        LOG.log(Level.FINE, "another client is " + name, taken);
      }
    }
    return open(JoinOptions.guest(cluster, protocol).with(Tls.in(data)));
  }

  /** The name and the list that a member's folder remembers; empty if it has no sound identity. */
  public static Optional<JoinOptions> memberIn(Path folder) {
    return Restoration.memberIn(folder);
  }

  /**
   * Reads the journal in the folder of a member that does not run, and changes nothing. This blocks.
   *
   * @throws IllegalArgumentException if the folder is in use, has no journal, or is damaged
   */
  public static StoredJournal journalIn(Path folder) {
    return Restoration.journalIn(folder, StoredJournal::read);
  }

  /** Like {@link #journalIn}, but takes what {@link StoredJournal#salvage} finds in a damaged one. */
  public static StoredJournal salvage(Path folder) {
    return Restoration.journalIn(folder, StoredJournal::salvage);
  }

  /**
   * Makes the folder of a member of a new cluster, as a whole or not at all. This blocks. Members that
   * get the same journal, list and label belong together, and refuse every other folder.
   *
   * @param label any text; a new one tells a second restore from the first
   * @return the list with the new identity
   * @throws IllegalArgumentException if the folder exists and is not empty
   */
  public static ClusterFile restore(JoinOptions member, StoredJournal journal, String label) {
    return Restoration.restore(member, journal, label);
  }

  /** Another process listens at the address of this one. */
  public static final class AddressTakenException extends IllegalStateException {
    private static final long serialVersionUID = 1;

    AddressTakenException(Address address, Throwable cause) {
      super("another process listens at " + address + ": end it, or choose another port", cause);
    }
  }

  /**
   * A client's process.
   *
   * @param name the name of the process
   * @param cluster the cluster that its clients join
   */
  public record Client(String name, Cluster cluster) implements AutoCloseable {
    /** Starts another client in this process. */
    public dev.understudy.cluster.Client next() {
      return cluster.client(newName());
    }

    /** A new, unique name for a node of this process. */
    public String newName() {
      return name + "/" + UUID.randomUUID();
    }

    @Override
    public void close() {
      cluster.close();
    }
  }
}
