package dev.understudy.distributed;

import io.vertx.core.spi.cluster.ClusterManager;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * How a process joins a cluster.
 *
 * @param name the name of this process in the list
 * @param cluster the list of processes, the same for all of them
 * @param data the folder with the data of its member, from which this restarts; a client has none
 * @param bind the host on which it listens; by default that of its address in the list
 * @param tls required if any address of the list is not on the loopback interface
 * @param protocol the sealed interfaces or records that only members may send to members. Other
 *     messages that a node handles need not be named
 * @param fromClients the types of these messages that clients may send, too, such as those of an
 *     operator
 * @param manager the cluster manager of the event bus; by default one that uses the fixed list
 */
public record JoinOptions(
    String name,
    ClusterFile cluster,
    Optional<Path> data,
    Optional<String> bind,
    Optional<Tls> tls,
    List<Class<?>> protocol,
    List<Class<?>> fromClients,
    Optional<ClusterManager> manager) {
  private static final String GUEST = "guest."; // no name in a list has a dot

  /** Copies the lists, so that they cannot change. */
  public JoinOptions {
    protocol = List.copyOf(protocol);
    fromClients = List.copyOf(fromClients);
  }

  /** Options for a member whose nodes exchange the messages of this sealed interface. */
  public static JoinOptions member(String name, ClusterFile cluster, Path data, Class<?> protocol) {
    return new JoinOptions(
        name,
        cluster,
        Optional.of(data),
        Optional.empty(),
        Optional.empty(),
        List.of(protocol),
        List.of(),
        Optional.empty());
  }

  /**
   * Options for a client at one of the addresses for clients. It exchanges the messages of these
   * sealed interfaces with members.
   */
  public static JoinOptions client(String name, ClusterFile cluster, Class<?>... protocol) {
    return new JoinOptions(
        name,
        cluster,
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        List.of(protocol),
        List.of(),
        Optional.empty());
  }

  /**
   * Options for a client that needs no address in the list, so there can be any number. It gets a
   * unique name and listens at a free port, to which the members connect.
   */
  public static JoinOptions guest(ClusterFile cluster, Class<?>... protocol) {
    return client(GUEST + UUID.randomUUID(), cluster, protocol);
  }

  /** The same options with mutual TLS on every connection, or without TLS. */
  public JoinOptions with(Optional<Tls> with) {
    return new JoinOptions(name, cluster, data, bind, with, protocol, fromClients, manager);
  }

  /**
   * The same options, but the process listens on this host. Use it if the list has an address that
   * is not one of this machine, such as the name of a service.
   */
  public JoinOptions boundTo(Optional<String> host) {
    return new JoinOptions(name, cluster, data, host, tls, protocol, fromClients, manager);
  }

  /** The same options, but clients may send these messages of the protocol, too. */
  public JoinOptions acceptingFromClients(List<Class<?>> messages) {
    return new JoinOptions(name, cluster, data, bind, tls, protocol, messages, manager);
  }

  /**
   * The same options with one of Vert.x's cluster managers. All processes of the cluster need the
   * same.
   */
  public JoinOptions managedBy(Optional<ClusterManager> by) {
    return new JoinOptions(name, cluster, data, bind, tls, protocol, fromClients, by);
  }

  /**
   * The same options, but members and clients also exchange the messages of this sealed interface.
   */
  JoinOptions and(Class<?> family) {
    List<Class<?>> families =
        Stream.concat(protocol.stream(), Stream.of(family)).toList();
    List<Class<?>> open = Stream.concat(fromClients.stream(), Stream.of(family)).toList();
    return new JoinOptions(name, cluster, data, bind, tls, families, open, manager);
  }

  boolean isGuest() {
    return name.startsWith(GUEST);
  }

  /** Where this process listens; port 0 is any free one. */
  Address listensAt() {
    if (isGuest()) {
      return new Address(bind.orElseGet(this::hostTowardsMembers), 0);
    }
    Address listed = cluster.address(name);
    return new Address(bind.orElse(listed.host()), listed.port());
  }

  private String hostTowardsMembers() {
    return cluster.members().values().stream()
        .flatMap(member -> Address.of(member).source().stream())
        .min(Comparator.comparing(InetAddress::isLoopbackAddress))
        .map(InetAddress::getHostAddress)
        .orElseThrow(() -> new IllegalStateException("this machine has no route to any of "
            + cluster.members() + ": check the host names, and connect it to their network"));
  }

  /** Refuses options that cannot work, or with which anybody on the network could send messages. */
  void check() {
    Address bound = listensAt();
    if (data.isPresent() != cluster.members().containsKey(name)) {
      throw new IllegalArgumentException(
          "a member has a data folder and a client has none: look at '" + name + "'");
    }
    boolean isPrivate = bound.isLoopback()
        && cluster.members().values().stream().allMatch(one -> Address.of(one).isLoopback())
        && cluster.clients().values().stream().allMatch(one -> Address.of(one).isLoopback());
    if (!isPrivate && tls.isEmpty()) {
      throw new IllegalArgumentException("not every address of this cluster is on the loopback"
          + " interface, and any program that reaches one could control the cluster: use "
          + "127.0.0.1, or mutual TLS"
          + " with a folder that has tls.crt, tls.key and ca.crt");
    }
    tls.ifPresent(Tls::check);
    if (!bound.isOfThisMachine()) {
      throw new IllegalArgumentException(name + " cannot listen at " + bound + ", because "
          + bound.host() + " is not an address of this machine: run it on the machine with that"
          + " address, correct the list, or bind it to another address");
    }
  }
}
