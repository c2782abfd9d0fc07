package dev.understudy.cluster.internal.control;

import dev.understudy.cluster.Client;
import dev.understudy.cluster.Envelope;
import dev.understudy.cluster.Node;
import dev.understudy.cluster.internal.CallingVerticle;
import dev.understudy.cluster.internal.ListenerOwner;
import dev.understudy.cluster.internal.diagnostics.MessageLimit;
import dev.understudy.cluster.internal.diagnostics.Warnings;
import dev.understudy.cluster.internal.live.Endings;
import dev.understudy.cluster.internal.node.Leaderships;
import dev.understudy.cluster.internal.node.Life;
import dev.understudy.cluster.internal.node.MessageIds;
import dev.understudy.cluster.internal.node.NodeCore;
import dev.understudy.cluster.internal.node.NodeSetting;
import dev.understudy.cluster.internal.node.Peers;
import dev.understudy.cluster.internal.world.ClusterWorld;
import dev.understudy.cluster.trace.Recorder;
import dev.understudy.cluster.trace.TraceEvent;
import dev.understudy.sim.World;
import dev.understudy.sim.internal.DropReason;
import dev.understudy.storage.CorruptJournalException;
import dev.understudy.storage.DiskFullException;
import dev.understudy.storage.SyncFailedException;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The participants of a cluster by name, and how they start. */
public final class Members {
  private final ClusterWorld world;
  private final Recorder recorder;
  private final MessageIds ids;
  final Leaderships leaderships = new Leaderships();
  final Endings endings = new Endings();
  public final MessageLimit limit;
  private final Map<String, Member> byName = new LinkedHashMap<>();
  private final Warnings warnings = new Warnings();
  private long unnamed;

  Members(ClusterWorld world, Recorder recorder) {
    this.world = world;
    this.recorder = recorder;
    ids = MessageIds.together(world.firstMessageId());
    limit = new MessageLimit(world);
  }

  synchronized Member add(String name, Member.Part part, Supplier<? extends Node> factory) {
    world.checkMayWait();
    if (name.isBlank() || !name.equals(name.strip())) {
      throw new IllegalArgumentException("a node's name must not be blank: '" + name + "'");
    }
    if (byName.containsKey(name)) { // before newJournal, which would open the other disk
      throw new IllegalArgumentException("there is a '" + name + "' already");
    }
    Member member =
        new Member(name, part, factory, world.newJournal(name, part == Member.Part.CLIENT), ids);
    if (member.isMember && world.members().isEmpty()) {
      byName.values().stream()
          .filter(earlier -> earlier.isMember && earlier.isRunning())
          .forEach(earlier -> earlier.node.identity().peers().lack(name));
    }
    byName.put(name, member);
    limit.setNodes(byName.size());
    recorder.add(new TraceEvent.Joined(world.nowNanos(), name, member.client));
    return member;
  }

  /** Returns the participant with this name in this process; throws if there is none. */
  public synchronized Member get(String name) {
    Member member = byName.get(name);
    if (member == null) {
      throw new IllegalArgumentException("there is no '" + name + "' here"
          + (byName.isEmpty()
              ? " yet: start it first"
              : ", only " + String.join(", ", byName.keySet())));
    }
    return member;
  }

  /** Refuses a name that neither a node of this process nor a member elsewhere has. */
  public void checkKnown(String name) {
    if (!world.members().contains(name)) {
      get(name);
    }
  }

  /** Like {@link #get}, but throws unless it has crashed. */
  public Member crashed(String name) {
    Member member = get(name);
    if (!member.hasCrashed()) {
      boolean hasFailed = member.node != null && member.node.life().failure().isComplete();
      if (!hasFailed && member.node != null && member.node.life().end().isComplete()) {
        throw new IllegalStateException("'" + name + "' has not crashed, but has ended for good,"
            + " as all nodes do when their cluster closes: start it in a new cluster");
      }
      throw new IllegalStateException("'" + name
          + (hasFailed ? "' has stopped by itself, and has not crashed" : "' is running")
          + ": crash it first");
    }
    return member;
  }

  /** Returns the participant with this name, or null. */
  public synchronized Member find(String name) {
    return byName.get(name);
  }

  /** The participant with this name, if it is a {@link Client}. */
  public Optional<Client> client(String name) {
    return Optional.ofNullable(find(name))
        .map(Member::node)
        .map(NodeCore::verticle)
        .filter(Client.class::isInstance)
        .map(Client.class::cast);
  }

  /** All members, attached nodes and clients, in the order in which they joined. */
  public synchronized List<Member> all() {
    return List.copyOf(byName.values());
  }

  /** The names of the members only, wherever they run. */
  public synchronized List<String> names() {
    if (!world.members().isEmpty()) {
      return world.members();
    }
    return byName.values().stream().filter(m -> m.isMember).map(m -> m.name).toList();
  }

  /** Traces a lost message. A local world takes every absent receiver for a crashed one. */
  void onDropped(Envelope envelope, String reason) {
    String to = world.receiverOf(envelope.to());
    boolean isLocal = !world.isSimulated() && world.placement().isEmpty();
    boolean isEarly = isLocal && DropReason.CRASHED.is(reason) && isYetToStart(to);
    recorder.add(new TraceEvent.Dropped(
        world.nowNanos(),
        envelope.id(),
        envelope.from(),
        to,
        envelope.message(),
        isEarly ? DropReason.NOT_STARTED.text() : reason));
  }

  private boolean isYetToStart(String name) {
    Member member = find(name);
    return member == null || member.node == null || !member.lastStarted().life().hasStarted();
  }

  /** Adds participants that know each other, and waits until each has started. */
  public void launch(Member.Part part, Function<String, ? extends Node> factory, String... names) {
    Function<String, Node> owned = ofCaller(factory);
    world.atomically(() -> launch(addAll(part, owned, names)));
  }

  /** Adds members that know each other, and starts them without waiting. */
  public Future<?> launchLater(Function<String, ? extends Node> factory, String... names) {
    Promise<Object> started = world.promiseOnCallersContext();
    Function<String, Node> owned = ofCaller(factory);
    try {
      Future<?> deployed = world.deployLater(() -> world.change(() ->
          addAll(Member.Part.MEMBER, owned, names).stream().map(this::incarnate).toList()));
      ListenerOwner.current().relay(deployed, started);
    } catch (RuntimeException refused) { // a simulated world creates them at once
      started.fail(refused);
    }
    return started.future();
  }

  /** The listeners that a factory adds are its caller's, whoever starts or restarts the node. */
  private static Function<String, Node> ofCaller(Function<String, ? extends Node> factory) {
    ListenerOwner caller = ListenerOwner.current();
    return name -> caller.actFor(() -> factory.apply(name));
  }

  private List<Member> addAll(
      Member.Part part, Function<String, ? extends Node> factory, String... names) {
    return Stream.of(names)
        .map(name -> add(name, part, () -> factory.apply(name)))
        .toList();
  }

  /** Starts their next incarnations, and waits until each has started or is down again. */
  void launch(List<Member> starting) {
    world.enter();
    List<Future<?>> deployed = new ArrayList<>();
    for (Member member : starting) {
      deployed.add(startedOrDown(member));
    }
    world.awaitStarts(deployed);
  }

  /** In a simulated world, the deployment of a node that dies in its first turn never ends. */
  private Future<?> startedOrDown(Member member) {
    Promise<Void> over = Promise.promise();
    Future<?> deployed = deploy(member);
    Life life = member.node.life();
    deployed.onComplete(started -> over.tryComplete(), cause -> {
      over.tryFail(cause);
      life.announceEnd();
    });
    if (world.isSimulated()) {
      life.end().onComplete(down -> over.tryComplete());
    }
    return over.future();
  }

  /**
   * Starts the next incarnation. If its disk prevents that, the node stays down and the trace says
   * why.
   */
  void relaunch(Member member) {
    Future<?> deployed = deploy(member);
    NodeCore node = member.node;
    world.launched(deployed, reason -> {
      node.life().kill();
      recorder.add(new TraceEvent.Noted(
          world.nowNanos(), member.name, "does not start: " + reason.getMessage()));
      if (!isOfDisk(reason)) {
        throw new IllegalStateException("'" + member.name + "' does not start", reason);
      }
    });
  }

  private static boolean isOfDisk(Throwable reason) {
    return reason instanceof CorruptJournalException
        || reason instanceof DiskFullException
        || reason instanceof SyncFailedException;
  }

  public synchronized String newName() {
    return world.newName(++unnamed);
  }

  /** Adds and starts a client, and waits until it has started. It ends with the calling verticle. */
  public <N extends Node> N join(String name, N node) {
    ListenerOwner owner = ListenerOwner.current();
    joinForGood(name, node);
    endWith(owner, get(name));
    return node;
  }

  /** The same for a client that all callers share, so it ends only with the cluster. */
  public <N extends Node> N joinForGood(String name, N node) {
    launch(Member.Part.CLIENT, unused -> node, name);
    return node;
  }

  /**
   * Adds and starts a member of the fixed list, or else a client, without waiting. It ends with the
   * calling verticle.
   */
  public Future<?> deployLater(String name, NodeCore node) {
    Member.Part part = world.members().contains(name) ? Member.Part.MEMBER : Member.Part.CLIENT;
    ListenerOwner owner = ListenerOwner.current();
    return world.deployLater(() -> {
      if (owner.hasEnded()) {
        throw CallingVerticle.ended();
      }
      Member member = add(name, part, () -> unused(node).verticle());
      incarnate(member);
      endWith(owner, member);
      return List.of(node);
    });
  }

  /** A verticle in real time must not touch a simulation, which runs only while it is called. */
  private void endWith(ListenerOwner owner, Member member) {
    Context verticle = owner.verticle().orElse(null);
    if (verticle == null || World.simulates(verticle.owner()) != world.isSimulated()) {
      return;
    }
    Life life = member.node.life();
    Runnable cancel = CallingVerticle.atEnd(verticle, () -> stop(member));
    life.end().onComplete(ended -> cancel.run());
    if (world.isSimulated()) { // a machine that crashes undeploys nothing
      all().stream()
          .map(Member::node)
          .filter(it ->
              it != null && it.isDeployed() && CallingVerticle.shareLoop(it.context(), verticle))
          .forEach(host -> host.life().end().onComplete(ended -> {
            if (!life.isKilled()) {
              stop(member);
            }
          }));
    }
  }

  private static NodeCore unused(NodeCore node) {
    if (node.isPrepared()) {
      throw new IllegalStateException("'" + node.self() + "' has run before: deploy a new node");
    }
    return node;
  }

  /** Stops a client. Its name is free afterwards if the next start would be a new session. */
  public Future<Void> undeploy(NodeCore node) {
    Member member = !node.isPrepared() ? null : find(node.self());
    if (member == null || member.node != node || !member.client) {
      return Future.failedFuture(new IllegalArgumentException(
          "this node is no client of this cluster: a member stops with shutdown()"));
    }
    return stop(member);
  }

  private Future<Void> stop(Member member) {
    return world.undeploy(member.name, member.node).andThen(stopped -> forget(member));
  }

  private synchronized void forget(Member member) {
    if (member.client && !member.node.sessionName().equals(member.name)) {
      byName.remove(member.name, member);
    }
  }

  private Future<?> deploy(Member member) {
    return world.deploy(member.name, incarnate(member));
  }

  private NodeCore incarnate(Member member) {
    NodeCore node = EngineAccess.of(member.factory.get());
    if (node.asGuest() != null) {
      throw new IllegalArgumentException("'" + member.name + "' was given " + node.asGuest()
          + " of '" + node.self() + "': create a new node for each member and each start");
    }
    Member owner = !node.isPrepared() ? null : find(node.self());
    if (owner != null && !owner.name.equals(member.name) && owner.node == node) {
      throw new IllegalArgumentException("'" + member.name + "' was given the node of '"
          + owner.name + "': create a new node for each member and each start");
    }
    node.succeed(member.lastStarted());
    member.node = node;
    member.incarnation = world.incarnation(member.name, member.incarnation + 1);
    member.node.prepare(setting(member));
    return member.node;
  }

  private NodeSetting setting(Member member) {
    List<String> peers =
        names().stream().filter(name -> !name.equals(member.name)).toList();
    boolean isWithoutMembers = names().isEmpty()
        && !(member.node.verticle()
            instanceof Client); // a Client says so in the outcome of its calls
    String name = member.name;
    int disk = Math.max(member.disk, world.placement().map(it -> it.disk(name)).orElse(1));
    return new NodeSetting(
        new NodeSetting.Identity(
            name,
            member.incarnation,
            disk,
            member.client,
            new Peers(name, peers, isWithoutMembers, warnings)),
        new NodeSetting.Machine(
            world.nanosOf(name),
            world.wallClockOf(name),
            world.randomOf("node " + name + " " + member.incarnation),
            member.journal),
        new NodeSetting.InjectedFaults(member.failpoints, member.pausepoints, member.held),
        new NodeSetting.Monitors(recorder, endings, leaderships, limit, warnings),
        member.ids,
        world);
  }
}
