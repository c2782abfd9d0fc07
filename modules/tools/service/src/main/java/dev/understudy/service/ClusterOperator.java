package dev.understudy.service;

import dev.understudy.distributed.ClusterFile;
import dev.understudy.distributed.ClusterFolder;
import dev.understudy.distributed.ClusterIdentity.Seat;
import dev.understudy.distributed.DistributedCluster;
import dev.understudy.distributed.RunningMember;
import dev.understudy.distributed.Tls;
import dev.understudy.replication.Operator;
import dev.understudy.service.MemberOrders.View;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Changes the members and the leader of a cluster of {@link StoreMember}s while it serves, with the
 * credential in the cluster's folder. Each method blocks until its change is done, and can be called
 * again if it was interrupted. It throws {@link IllegalArgumentException} if the change is refused,
 * and {@link IllegalStateException} if the cluster does not carry it out in time.
 */
public final class ClusterOperator {
  private static final Duration TO_CATCH_UP =
      Duration.ofMinutes(5); // a person may start the member

  private final Path data;
  private final ClusterFolder folder;
  private final OperatorSteps steps;
  private final Consumer<String> starter;
  private final Consumer<String> progress;

  /**
   * Creates the operator of the cluster in this folder.
   *
   * @param starter starts the member with this name, if the whole cluster is on this machine
   * @param progress gets a line for each step, and what to do on another machine
   */
  public ClusterOperator(Path data, Consumer<String> starter, Consumer<String> progress) {
    this.data = data;
    this.starter = starter;
    this.progress = progress;
    folder = new ClusterFolder(data);
    steps = new OperatorSteps(data);
  }

  /** Adds a voter on this machine, at a free port. */
  public void add(String name) {
    ClusterFile list = raftList("add a member");
    if (!list.isLocal() && !list.members().containsKey(name)) {
      throw new IllegalArgumentException(
          "say where " + name + " will listen: " + name + "=HOST:PORT");
    }
    add(name, list.members().getOrDefault(name, list.freeAddress()));
  }

  /** Adds a learner at this address, and makes it a voter when it has caught up. */
  public void add(String name, String address) {
    checkAddress(raftList("add a member"), name, address);
    View leader = steps.leader();
    if (leader.voters().contains(name)) {
      throw new IllegalArgumentException(
          name + " is a member already: replace it, or choose another name");
    }
    if (Files.exists(data.resolve(name)) && !leader.identity().seats().containsKey(name)) {
      throw new IllegalArgumentException(
          data.resolve(name) + " exists: move it away, or choose another name");
    }
    joinRaft(name, address);
  }

  /** Removes a member and ends its process. Its folder stays, and is never admitted again. */
  public void remove(String name) {
    raftList("remove a member");
    steps.leader();
    addressOf(name);
    leaveRaft(name);
    steps.order(steps.leader().name(), "/retire", name);
    RunningMember.find(data, name).ifPresent(RunningMember::kill);
  }

  /** Rebuilds a member from the others, in a new folder. The old folder is kept under another name. */
  public void replace(String name) {
    replace(name, addressOf(name));
  }

  /** Like {@link #replace(String)}, for a member that moves to this address. */
  public void replace(String name, String address) {
    ClusterFile list = ClusterFile.read(data);
    addressOf(name);
    checkAddress(list, name, address);
    if (protocolOf(list, "replace a member") == ProcessProtocol.RAFT) {
      joinRaft(name, address);
    } else {
      replaceReplica(list, name, address);
    }
  }

  /** Makes this voter the leader, without waiting for an election timeout. */
  public void transfer(String name) {
    raftList("transfer leadership");
    steps.leader();
    addressOf(name);
    steps.await(name + " has not taken over", () -> tryTransfer(name));
  }

  /** Each attempt holds up writes, so only a voter that is up to date gets another one. */
  private Optional<String> tryTransfer(String name) {
    try {
      steps.repeat("/transfer", name, leader -> leader.name().equals(name));
      return Optional.of(name);
    } catch (IllegalArgumentException refused) {
      View view = steps
          .view(name)
          .orElseThrow(() -> new IllegalStateException(refused.getMessage(), refused));
      if (!view.counts() || !view.voters().contains(name)) {
        throw refused;
      }
      return Optional.empty();
    }
  }

  /** A member whose {@link #add} has not finished, if there is one. */
  public Optional<String> learner() {
    raftList("add a member");
    return steps.leader().learners().stream().findFirst();
  }

  /** A voter that is up to date and does not lead. */
  public String successor() {
    raftList("transfer leadership");
    return steps.leader().voters().stream()
        .filter(name ->
            steps.view(name).filter(view -> view.counts() && !view.leads()).isPresent())
        .findFirst()
        .orElseThrow(
            () -> new IllegalArgumentException("no follower is up to date: start or add one"));
  }

  /** Replaces the leader of replication with the most recent member, and returns that. */
  public String promote() {
    ProcessProtocol protocol = protocolOf(ClusterFile.read(data), "promote");
    if (protocol != ProcessProtocol.REPLICATION) {
      throw new IllegalArgumentException(
          "raft elects its leaders itself: there is nothing to promote");
    }
    try (var here = DistributedCluster.connect(data, OperatorSteps.TO_OBEY)) {
      Operator operator = here.cluster().join(here.newName(), new Operator());
      return here.cluster().await(operator.promoteAfter(Duration.ZERO));
    }
  }

  /** The removal is committed first, so nothing that the old folder promised counts for the new. */
  private void joinRaft(String name, String address) {
    boolean isCatchingUp = steps.leader().learners().contains(name)
        && address.equals(addressOf(name))
        && steps.view(name).isPresent();
    if (!isCatchingUp) {
      leaveRaft(name);
      vacate(steps.leader().name(), name, address);
      steps.repeat("/learner", name, leader -> leader.has(name));
      start(name);
    }
    steps.repeat("/voter", name, leader -> leader.voters().contains(name), TO_CATCH_UP);
  }

  private void leaveRaft(String name) {
    steps.repeat("/remove", name, leader -> !leader.has(name) && !leader.name().equals(name));
  }

  private void replaceReplica(ClusterFile list, String name, String address) {
    List<View> others = steps.majorityWithout(list, name);
    int disk = vacate(others.get(0).name(), name, address);
    if (others.stream().noneMatch(View::leads)) {
      steps.await(
          name + " still runs on its old folder",
          () -> Optional.of(name)
              .filter(old -> steps.view(old).filter(View::counts).isEmpty()));
      progress.accept(promote() + " leads");
    }
    start(name);
    steps.await(
        name + " has not caught up",
        TO_CATCH_UP,
        () -> steps
            .view(name)
            .filter(view -> view.counts() && view.identity().seats().get(name).disk() == disk));
  }

  /** Makes room for a new folder, and returns the number of its disk. */
  private int vacate(String witness, String name, String address) {
    View view = steps.order(witness, "/admit", name + "=" + address);
    RunningMember.find(data, name).ifPresent(RunningMember::kill);
    folder
        .setAside(name)
        .ifPresent(old -> progress.accept("the old folder of " + name + " is now " + old));
    return view.identity().seats().get(name).disk();
  }

  private void start(String name) {
    ClusterFile list = ClusterFile.read(data);
    if (list.isLocal()) {
      starter.accept(name);
    } else {
      String members =
          list.members().entrySet().stream().map(Object::toString).collect(Collectors.joining(","));
      progress.accept("on the machine of " + name
          + ", with the certificates in DIR/tls and no folder DIR/" + name + ", run: ./lab node "
          + name + " --data DIR --protocol " + list.protocol() + " --members " + members
          + (Files.exists(data.resolve("handout")) ? " --classroom" : ""));
    }
    progress.accept("waiting for " + name + " to catch up");
  }

  /** A member that an interrupted change has taken off the list still has its seat. */
  private String addressOf(String name) {
    ClusterFile list = ClusterFile.read(data);
    return Optional.ofNullable(list.members().get(name))
        .or(() -> Optional.ofNullable(list.identity().seats().get(name))
            .filter(seat -> !seat.isRetired())
            .map(Seat::address))
        .orElseThrow(() -> new IllegalArgumentException("there is no member '" + name + "', only "
            + String.join(", ", list.members().keySet())));
  }

  private void checkAddress(ClusterFile list, String name, String address) {
    ClusterFile next = list.withMember(name, address);
    if (!next.isLocal() && Tls.in(data).isEmpty()) {
      throw new IllegalArgumentException(address + " is not on the loopback interface, and this"
          + " cluster runs without TLS: use 127.0.0.1, or restart it with certificates");
    }
    if (next.isLocal() && !address.equals(list.members().get(name)) && !next.hasFreePort(name)) {
      throw new IllegalArgumentException(
          "another process listens at " + address + ": choose another port");
    }
  }

  private ClusterFile raftList(String verb) {
    ClusterFile list = ClusterFile.read(data);
    if (protocolOf(list, verb) != ProcessProtocol.RAFT) {
      throw new IllegalArgumentException("replication cannot " + verb
          + ": it has replace and promote; add, remove and transfer need --protocol raft");
    }
    return list;
  }

  static ProcessProtocol protocolOf(ClusterFile list, String verb) {
    return Stream.of(ProcessProtocol.values())
        .filter(protocol -> protocol.word().equals(list.protocol()))
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException("a cluster that runs " + list.protocol()
            + " cannot " + verb + ": start a new one in another folder"));
  }
}
