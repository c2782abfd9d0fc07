package dev.understudy.distributed;

import dev.understudy.cluster.Cluster;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Changes which processes and folders belong to a running cluster. Any other member can be asked, and
 * each future has the new list.
 *
 * <p>If the members run {@code RaftServer} or {@code Replica}, a majority decides each change, one at
 * a time. Unless a majority works without the folder in question, the change waits for eight seconds
 * and fails with an {@link IllegalArgumentException}. After an {@link IllegalStateException} it may
 * still take effect, and can be repeated. With any other node the member that you call decides alone,
 * unless you override {@code Node.decidingMembers}.
 *
 * <p>This decides who may connect. Who votes is for the protocol to decide: with Raft, call {@link
 * #remove} and {@link #replace} after {@code RaftAdmin.remove}, and {@code RaftAdmin.add} after
 * {@link #add} and {@link #replace}. The two classes do not coordinate: never change the same member
 * from two places at once, nor retire one voter's folder while you remove another voter.
 */
public final class MemberList {
  private final Gate gate;

  private MemberList(Gate gate) {
    this.gate = gate;
  }

  /** The list of a member that has joined through {@link DistributedCluster}. */
  public static MemberList of(Cluster member) {
    return member
        .placement()
        .flatMap(placement -> placement instanceof BusPlacement bus ? bus.gate() : Optional.empty())
        .map(MemberList::new)
        .orElseThrow(() -> new IllegalArgumentException(
            "this is no member's process: pass a cluster that has joined with JoinOptions.member"));
  }

  /** The members, their addresses and the cluster's identity, as this member knows them now. */
  public ClusterFile current() {
    return gate.list();
  }

  /**
   * Completes when the node of this process may start. An empty folder founds nothing, and waits
   * until {@link #add} or {@link #replace} lets it in. Its list needs only names and addresses.
   */
  public Future<Void> awaitSeat() {
    return gate.awaitSeat();
  }

  /** Lists a new member, which starts empty with the returned list. Repeating it changes nothing. */
  public Future<ClusterFile> add(String name, String address) {
    String listed = current().members().get(name);
    if (listed == null) {
      return replace(name, address);
    }
    return listed.equals(address)
        ? Future.succeededFuture(current())
        : refuse(
            name + " is a member already, at " + listed + ": replace it, or choose another name");
  }

  /** Puts a member's folder out of use for good. It starts empty, with the returned list. */
  public Future<ClusterFile> replace(String name, String address) {
    return propose(
        name,
        known -> admitting(known, name, address)
            .withMembers(
                known.version() + 1,
                Stream.concat(known.members().stream(), Stream.of(name)).toList()));
  }

  /** Takes another member off the list, and puts its folder out of use. */
  public Future<ClusterFile> remove(String name) {
    return propose(
        name,
        known -> retiring(known, name)
            .withMembers(
                known.version() + 1,
                known.members().stream().filter(one -> !one.equals(name)).toList()));
  }

  /**
   * Takes the names from the protocol, unless later ones are known. A program that calls this uses
   * {@link #admit} and {@link #retire} in place of {@code add} and {@code remove}.
   *
   * @param version rises with time, like the commit index at which these were the members
   */
  public Future<ClusterFile> follow(long version, List<String> names) {
    boolean isKnown = Stream.of(gate.identity().cluster(), current().identity()) // the list lags
        .allMatch(now -> now.withMembers(version, names).members().equals(now.members()));
    return names.isEmpty() || isKnown
        ? Future.succeededFuture(current())
        : whenSeated(() -> gate.change(known -> known.withMembers(version, names)));
  }

  /** Lets one empty folder take this name. A process that runs on its earlier folder ends. */
  public Future<ClusterFile> admit(String name, String address) {
    return propose(name, known -> admitting(known, name, address));
  }

  /** Lets no folder have this name. A process that runs under it ends. */
  public Future<ClusterFile> retire(String name) {
    return propose(name, known -> retiring(known, name));
  }

  private ClusterIdentity admitting(ClusterIdentity known, String name, String address) {
    current().following(known).withMember(name, address); // refuses an address that is taken
    return known.vacating(name, address);
  }

  private static ClusterIdentity retiring(ClusterIdentity known, String name) {
    if (!known.seats().containsKey(name)) {
      throw new IllegalArgumentException(
          "there is no member '" + name + "', only " + known.members());
    }
    return known.retiring(name);
  }

  private Future<ClusterFile> propose(String name, UnaryOperator<ClusterIdentity> change) {
    return name.equals(gate.identity().member())
        ? refuse(name + " cannot put its own folder out of use: ask another member")
        : whenSeated(() -> gate.propose(change));
  }

  private Future<ClusterFile> whenSeated(Supplier<Future<Void>> change) {
    return gate.isAdmitted() && gate.identity().isSeated()
        ? change.get().map(stored -> current())
        : refuse(
            gate.identity().member() + " is not part of a running cluster: ask another member");
  }

  private static Future<ClusterFile> refuse(String why) {
    return Future.failedFuture(new IllegalArgumentException(why));
  }
}
