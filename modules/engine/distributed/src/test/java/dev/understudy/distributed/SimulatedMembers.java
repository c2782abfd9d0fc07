package dev.understudy.distributed;

import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Node;
import dev.understudy.distributed.IdentityMessage.Greeting;
import dev.understudy.raft.RaftServer;
import io.vertx.core.Future;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * Members in virtual time, each with a real node, {@link Admission} and {@link Agreement}. This class
 * takes the place of their gates: it stores identities, and delays, reorders and loses greetings.
 */
final class SimulatedMembers {
  static final List<String> NAMES = List.of("a", "b", "c", "d", "e");
  static final Duration STEP = Duration.ofMillis(20);

  private static final int STEPS_PER_TICK = 10;

  private record Running(Admission admission, Agreement agreement) {}

  private record InFlight(Greeting greeting, String to, long due) {}

  final SortedMap<String, FolderIdentity> folders = new TreeMap<>();
  final SortedMap<String, Node> nodes = new TreeMap<>();
  boolean decideAlone;

  private final Cluster cluster;
  private final RandomGenerator random;
  private final ClusterFile founders;
  private final SortedMap<String, Running> running = new TreeMap<>();
  private final List<String> paused = new ArrayList<>();
  private final List<InFlight> network = new ArrayList<>();
  private final Set<String> ignored = new TreeSet<>(); // "b a": a knows that b's folder is out
  private long steps;

  /** Founds a cluster of the first names. The others can be added later. */
  SimulatedMembers(
      Cluster cluster, RandomGenerator random, int size, int spares, Supplier<Node> node) {
    this.cluster = cluster;
    this.random = random;
    SortedMap<String, String> addresses = new TreeMap<>();
    NAMES.subList(0, size).forEach(name -> addresses.put(name, addressOf(name)));
    founders = new ClusterFile("test", Duration.ofSeconds(1), addresses, new TreeMap<>());
    cluster.startEach(
        name -> nodes.compute(name, (same, old) -> node.get()),
        NAMES.subList(0, size + spares).toArray(String[]::new));
    NAMES.subList(size, size + spares).forEach(cluster::crash);
    ClusterIdentity founded = ClusterIdentity.planned(addresses).founded("cluster", false);
    for (String name : addresses.keySet()) {
      folders.put(name, blank(name, founded).seatedIn(founded));
      start(name);
    }
  }

  static String addressOf(String name) {
    return "127.0.0.1:" + (1 + NAMES.indexOf(name));
  }

  private ClusterFile listOf(String name) {
    return founders.withMember(name, addressOf(name));
  }

  private FolderIdentity blank(String name, ClusterIdentity known) {
    return FolderIdentity.first(name, listOf(name).with(known), FolderIdentity.newId(random));
  }

  /** All that any folder knows. */
  ClusterIdentity known() {
    return folders.values().stream()
        .map(FolderIdentity::cluster)
        .reduce(ClusterIdentity.NONE, ClusterIdentity::merge);
  }

  List<String> awake() {
    return running.keySet().stream().filter(name -> !paused.contains(name)).toList();
  }

  /** Asks this member for a change. The future never completes if it is killed meanwhile. */
  Future<Void> propose(String member, UnaryOperator<ClusterIdentity> change) {
    if (!running.containsKey(member)) {
      return Future.failedFuture(member + " is down");
    }
    CompletableFuture<Void> result = new CompletableFuture<>();
    running.get(member).agreement().propose(change, result);
    return Future.fromCompletionStage(result);
  }

  /** Gives a member an empty folder, if its old one is out of use. */
  void makeRoomFor(String name) {
    ClusterIdentity known = known();
    int disk = folders.containsKey(name) ? folders.get(name).disk() : 1;
    if (known.seat(name).isVacant() && known.seat(name).disk() > disk) {
      kill(name);
      cluster.loseDisk(name);
      NAMES.stream()
          .filter(peer -> ignored.remove(name + " " + peer))
          .forEach(peer -> cluster.mend(name, peer));
      folders.put(name, blank(name, known).seatedIn(known));
    }
  }

  /** Starts or resumes a member, unless its folder knows that it is out of use. */
  void start(String name) {
    if (paused.remove(name)) {
      cluster.resume(name);
    }
    FolderIdentity folder = folders.get(name);
    if (folder != null
        && !running.containsKey(name)
        && folder.cluster().seat(name).disk() == folder.disk()) {
      Admission admission = new Admission(name, folder, listOf(name), random);
      running.put(name, new Running(admission, new Agreement(random)));
      if (!cluster.isRunning(name)) {
        cluster.restart(name);
      }
      handle(name, () -> admission.onOpened(0, false));
    }
  }

  void pause(String name) {
    if (awake().contains(name)) {
      paused.add(name);
      cluster.pause(name);
    }
  }

  void kill(String name) {
    if (running.remove(name) != null) {
      if (paused.remove(name)) {
        cluster.resume(name);
      }
      cluster.crash(name);
    }
  }

  void step() {
    steps++;
    cluster.runFor(STEP);
    List<InFlight> due = network.stream()
        .filter(one -> one.due() <= steps && !paused.contains(one.to()))
        .toList();
    network.removeIf(one -> one.due() <= steps && !paused.contains(one.to()));
    for (InFlight one : due) {
      handle(one.to(), () -> running.get(one.to()).admission().onGreeting(one.greeting()));
    }
    for (String name : awake()) {
      boolean isTick = (steps + NAMES.indexOf(name)) % STEPS_PER_TICK == 0;
      handle(name, () -> {
        if (isTick) {
          tick(name);
        }
      });
    }
  }

  private void tick(String name) {
    Running process = running.get(name);
    process.admission().onTick();
    process.agreement().onTick(folders.get(name).vote());
    if (nodes.get(name) instanceof RaftServer raft) {
      List<String> members = raft.status().committed().members();
      if (!members.isEmpty()) {
        process
            .admission()
            .onChange(known -> known.withMembers(raft.status().commitIndex(), members));
      }
    }
    if (process.admission().isGreetingDue(votersOf(name))) {
      greet(name);
    }
  }

  private void handle(String name, Runnable event) {
    Running process = running.get(name);
    if (process == null) {
      return;
    }
    try {
      event.run();
      Runnable report = process.agreement().advance(process.admission(), votersOf(name));
      FolderIdentity after = process.admission().folder();
      FolderIdentity before = folders.put(name, after);
      if (!after.vote().equals(before.vote())
          || !after.cluster().seats().equals(before.cluster().seats())) {
        greet(name);
      }
      folders.forEach((peer, folder) -> {
        boolean isOut = after.cluster().seat(peer).disk() > folder.disk();
        if (isOut && !peer.equals(name) && ignored.add(peer + " " + name)) {
          cluster.cut(peer, name);
        }
      });
      report.run();
    } catch (Admission.Unfit unfit) {
      kill(name);
    }
  }

  private void greet(String name) {
    Greeting greeting = new Greeting(
        folders.get(name), running.get(name).admission().isAdmitted(), "", votersOf(name));
    running.keySet().stream()
        .filter(peer -> !peer.equals(name) && random.nextInt(5) > 0)
        .forEach(peer -> network.add(new InFlight(greeting, peer, steps + random.nextInt(1, 6))));
  }

  /** What {@code PlacedNode} asks of a node, which only a process can get. */
  List<String> votersOf(String name) {
    try {
      Method method = Node.class.getDeclaredMethod("decidingMembers");
      method.setAccessible(true);
      return decideAlone
          ? List.of(name)
          : Stream.of(((List<?>) method.invoke(nodes.get(name))).toArray())
              .map(String::valueOf)
              .toList();
    } catch (ReflectiveOperationException missing) {
      throw new LinkageError("Node has changed", missing);
    }
  }
}
