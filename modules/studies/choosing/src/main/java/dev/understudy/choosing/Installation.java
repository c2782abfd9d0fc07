package dev.understudy.choosing;

import dev.understudy.choosing.Design.Decider;
import dev.understudy.choosing.Design.Detection;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.fault.Fault;
import dev.understudy.detection.FixedTimeout;
import dev.understudy.failover.Observer;
import dev.understudy.failover.Orchestrator;
import dev.understudy.failover.drill.Fencing;
import dev.understudy.fencing.LeaseServer;
import dev.understudy.fencing.PowerSwitch;
import dev.understudy.replica.Replica;
import dev.understudy.replication.Mode;
import dev.understudy.replication.Operator;
import dev.understudy.replication.standby.Standby;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A design as a simulated cluster. Each copy is a {@link Database}, and each learner a {@link
 * Standby}. Each voter runs an {@link Observer}, a {@link LeaseServer} if the fence is a lease, and a
 * {@link Voter} if dead copies are dropped. Every node has a {@link Place}.
 */
final class Installation {
  /** The clients in the place that fails. */
  static final String INSIDE = "clients inside";

  /** The clients everywhere else. */
  static final String OUTSIDE = "clients outside";

  static final String ORCHESTRATOR = "orchestrator";
  private static final String COPY = "copy"; // with a number, the name of a node
  private static final Duration POWER_DELAY = Duration.ofMillis(500);
  private static final Duration MIN_SURVEY = Duration.ofMillis(300);

  /** An operator who has stopped the failed part, and therefore needs no majority. */
  private static final class Person extends Operator {
    @Override
    protected int answersNeeded(int members) {
      return 1;
    }
  }

  private final Cluster cluster;
  private final Layout layout;
  private final Incident incident;
  private final Map<String, Place> places = new LinkedHashMap<>(); // by node
  private final Map<String, Database> databases = new LinkedHashMap<>(); // by node
  private final Map<String, Standby> learners = new LinkedHashMap<>(); // by node
  private final List<String> leaseServers;

  /** Starts the databases, and the lease servers that they need. */
  Installation(Cluster cluster, Layout layout, Incident incident) {
    this.cluster = cluster;
    this.layout = layout;
    this.incident = incident;
    Duration lease = Layout.lease(layout.playedDetection());
    leaseServers = placeEach("lease", layout.hasLease() ? layout.voters() : List.of());
    leaseServers.forEach(server -> cluster.attach(() -> new LeaseServer(lease), server));
    cluster.runFor(lease); // a new lease server grants nothing for this long
    boolean asksVoters = layout.dropsDeadCopies() && !layout.isDecidedBy(Decider.PAIR);
    List<String> voters = placeEach("voter", asksVoters ? layout.voters() : List.of());
    voters.forEach(voter -> cluster.attach(Voter::new, voter));
    for (String node : placeEach(COPY, layout.copies())) {
      databases.put(node, new Database(layout, leaseServers, voters));
      if (mustAbstain(places.get(node))) {
        databases.get(node).abstain();
      }
    }
    cluster.startEach(databases::get, databases.keySet().toArray(String[]::new));
    for (String node : placeEach("learner", layout.learners())) {
      learners.put(node, new Standby());
      cluster.attach(() -> learners.get(node), node);
    }
  }

  /**
   * A copy that cannot be elected answers a survey only for a quorum, and only next to a candidate.
   * That one wins, because it has the same log and a lower name.
   */
  private boolean mustAbstain(Place copy) {
    Mode mode = layout.design().replication();
    boolean needsQuorum = mode == Mode.QUORUM || mode == Mode.SEMI_SYNC;
    boolean hasCandidate =
        layout.candidates().stream().anyMatch(it -> incident.hits(it) == incident.hits(copy));
    return !layout.isElectable(copy) && !(needsQuorum && hasCandidate);
  }

  /** Nodes are numbered, with one digit, because the replica with the lowest name leads first. */
  private List<String> placeEach(String kind, List<Place> machines) {
    List<String> nodes = new ArrayList<>();
    machines.forEach(
        machine -> nodes.add(place(kind + " " + Integer.toHexString(nodes.size()), machine)));
    return nodes;
  }

  private String place(String node, Place place) {
    places.forEach((other, there) -> {
      Duration least = layout.leastLatency(place, there);
      Duration most = layout.latency(place, there);
      cluster.network().latency(node, other, least, most);
      cluster.network().latency(other, node, least, most);
    });
    places.put(node, place);
    return node;
  }

  /** Starts the automatic failover. Its observers make their first health check at once. */
  void startFailover() {
    Detection detection = layout.playedDetection();
    List<String> observers = placeEach("observer", watchers());
    cluster.attach(
        () -> new Observer(
            detection.every(), detection.timeout(), () -> new FixedTimeout(detection.silence())),
        observers.toArray(String[]::new));
    List<String> fences = layout.fence() == Fencing.STONITH ? startPowerSwitch() : leaseServers;
    place(ORCHESTRATOR, decidingVoter());
    Orchestrator.Settings failover = new Orchestrator.Settings(
        observers,
        observers.size() / 2 + 1,
        fences,
        fences.isEmpty() ? 0 : fences.size() / 2 + 1,
        Rule.acknowledgesAlone(layout.design()) || layout.design().replication() == Mode.SEMI_SYNC
            ? Long.MAX_VALUE
            : 0,
        isHit(ORCHESTRATOR) ? INSIDE : OUTSIDE,
        Duration.ZERO);
    Duration surveyTimeout = layout.outlastingRoundTrip(MIN_SURVEY);
    cluster.attach(() -> new Orchestrator(failover, surveyTimeout), ORCHESTRATOR);
  }

  private List<String> startPowerSwitch() {
    for (String copy : cluster.members()) {
      place(powerSwitch(copy), Place.inSite(layout.design(), places.get(copy).site()));
      cluster.attach(() -> new PowerSwitch(POWER_DELAY, this::stop), powerSwitch(copy));
    }
    return List.of(powerSwitch(primary()));
  }

  static String powerSwitch(String copy) {
    return "power switch of " + copy;
  }

  /** The machines of which a majority has to suspect the primary. In a pair that is the standby. */
  private List<Place> watchers() {
    return layout.isDecidedBy(Decider.PAIR) ? layout.copies().subList(1, 2) : layout.voters();
  }

  /** Any voter may run a failover, but only one that loses sight of the primary will try. */
  private Place decidingVoter() {
    return watchers().stream()
        .filter(voter -> incident.hits(voter) != incident.hits(layout.primary()))
        .findFirst()
        .orElse(watchers().get(0));
  }

  /** Cuts the failed part off, with its clients. */
  void cutOff() {
    List<String> inside = new ArrayList<>(List.of(INSIDE));
    List<String> outside = new ArrayList<>(List.of(OUTSIDE));
    places.keySet().forEach(node -> (isHit(node) ? inside : outside).add(node));
    cluster.begin(new Fault.Partition(List.of(inside, outside)));
  }

  /**
   * Destroys the failed part. A crash loses some messages in flight, so that logs differ. If a standby
   * cannot be elected it must not be ahead, and the part freezes instead.
   */
  void destroyFailedPart() {
    if (layout.canElectAll()) {
      stopFailedPart();
    } else {
      places.keySet().stream().filter(this::isHit).map(Fault.Pause::new).forEach(cluster::begin);
    }
  }

  /** Stops every node of the failed part. */
  void stopFailedPart() {
    places.keySet().stream().filter(this::isHit).forEach(this::stop);
  }

  private void stop(String node) {
    cluster.begin(new Fault.Crash(node, null));
  }

  /** A person reduces the cluster to the surviving copies and promotes the best. Returns that one. */
  String promoteByHand() {
    if (places.containsKey(ORCHESTRATOR)) {
      stop(ORCHESTRATOR);
      if (!layout.canElectAll() || layout.hasDelays()) {
        cluster.runFor(
            layout.outlastingRoundTrip(MIN_SURVEY)); // a late survey would depose the new primary
      }
    }
    List<String> copies = survivors().stream().filter(databases::containsKey).toList();
    if (copies.isEmpty()) {
      String best = Collections.max(
          survivors(),
          Comparator.comparingLong(
              node -> cluster.state(node, Standby.State.class).lastIndex()));
      cluster.await(learners.get(best).promote());
      return best;
    }
    databases.values().forEach(database -> database.overrule(copies.size()));
    String person = place("person", places.get(copies.get(0)));
    return cluster.await(cluster.join(person, new Person()).promoteAfter(Duration.ZERO));
  }

  /** Why the clients outside are not served, from the state of the nodes. */
  String diagnosis() {
    String fewCopies = "too few copies are left to acknowledge a write";
    if (survivors().isEmpty()) {
      return "no copy is left";
    }
    long copies = survivors().stream().filter(databases::containsKey).count();
    if (copies == 0) {
      return "only a learner is left";
    }
    String noFence = "the fence is out of reach and confirms nothing";
    if (!isHit(primary())) {
      if (!databases.get(primary()).mayLead()) {
        return "the primary cannot renew its lease";
      }
      if (!layout.dropsDeadCopies() || copies < layout.design().minCopies()) {
        return fewCopies;
      }
      return layout.isDecidedBy(Decider.PAIR) ? noFence : "too few votes are left to drop a copy";
    }
    if (!places.containsKey(ORCHESTRATOR)) {
      return "there is no automatic failover";
    }
    if (layout.candidates().stream().allMatch(incident::hits)) {
      return "no standby that is left can be elected";
    }
    if (isHit(ORCHESTRATOR)) {
      return layout.hasSingleObserver()
          ? "the observer is gone with the primary"
          : "every voter is gone with the primary";
    }
    return switch (orchestrator().phase()) {
      case CONFIRM -> "too few votes are left for a failover";
      case FENCE -> noFence;
      default -> fewCopies;
    };
  }

  Orchestrator.State orchestrator() {
    return cluster.state(ORCHESTRATOR, Orchestrator.State.class);
  }

  /** The node of the first primary. */
  String primary() {
    return cluster.members().get(0);
  }

  /** The nodes of the copies and learners outside the failed part. */
  List<String> survivors() {
    return Stream.concat(cluster.members().stream(), learners.keySet().stream())
        .filter(node -> !isHit(node))
        .toList();
  }

  /** The epoch of a copy or a learner. */
  long epoch(String node) {
    return learners.containsKey(node)
        ? cluster.state(node, Standby.State.class).label().epoch()
        : cluster.state(node, Replica.State.class).epoch();
  }

  /** The data of a copy or a learner. */
  Map<String, String> content(String node) {
    return learners.containsKey(node)
        ? cluster.state(node, Standby.State.class).content()
        : cluster.state(node, Replica.State.class).content();
  }

  /** A remark of a node, with the names of machines in place of those of copies. */
  String translated(String remark) {
    return Pattern.compile(COPY + " \\p{XDigit}\\b")
        .matcher(remark)
        .replaceAll(node -> Matcher.quoteReplacement(machine(node.group())));
  }

  /** The name that the design gives to this node's machine. */
  String machine(String node) {
    return places.get(node).machine();
  }

  private boolean isHit(String node) {
    return incident.hits(places.get(node));
  }
}
