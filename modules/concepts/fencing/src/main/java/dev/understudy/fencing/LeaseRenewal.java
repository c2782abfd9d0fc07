package dev.understudy.fencing;

import dev.understudy.cluster.Node;
import dev.understudy.cluster.live.LeaseNote;
import dev.understudy.cluster.protocol.NodeAccess;
import dev.understudy.fencing.LeaseMessage.Granted;
import dev.understudy.fencing.LeaseMessage.Renew;
import java.time.Duration;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/** Renews the {@link Lease} of a node. The node says when, and passes on the grants that it gets. */
public final class LeaseRenewal {
  private final NodeAccess holder;
  private final List<String> servers;
  private final BiConsumer<String, Granted> onGranted;
  private final Predicate<Duration> isValid;

  /** With another implementation of the two methods of {@link Lease}, such as a student's. */
  public LeaseRenewal(
      Node holder,
      List<String> servers,
      BiConsumer<String, Granted> onGranted,
      Predicate<Duration> isValid) {
    this.holder = NodeAccess.of(holder);
    this.servers = servers;
    this.onGranted = onGranted;
    this.isValid = isValid;
  }

  public static LeaseRenewal of(Node holder, List<String> servers, Lease lease) {
    return new LeaseRenewal(holder, servers, lease::onGranted, lease::isValid);
  }

  /** Also notes each extension in the trace, which diagrams draw as a band. */
  public static LeaseRenewal traced(Node holder, List<String> servers, Lease lease) {
    NodeAccess node = NodeAccess.of(holder);
    return new LeaseRenewal(
        holder, servers, (server, granted) -> extend(node, lease, server, granted), lease::isValid);
  }

  private static void extend(NodeAccess node, Lease lease, String server, Granted granted) {
    Duration now = node.now();
    Duration before = lease.remaining(now);
    lease.onGranted(server, granted);
    if (!lease.remaining(now).equals(before)) {
      node.trace(LeaseNote.of(lease.remaining(now)));
    }
  }

  /** Asks each server for more time. Call it several times in a lease, because messages get lost. */
  public void renew(long epoch) {
    servers.forEach(server -> holder.send(server, new Renew(epoch, holder.now())));
  }

  public void onGranted(String server, Granted granted) {
    onGranted.accept(server, granted);
  }

  /** Whether the node has the lease at this moment. */
  public boolean isValid() {
    return isValid.test(holder.now());
  }
}
