package dev.understudy.systems.suite;

import dev.understudy.cluster.Client;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.InvariantBroken;
import dev.understudy.cluster.Outcome;
import dev.understudy.cluster.trace.TraceEvent;
import dev.understudy.cluster.trace.TraceEvent.Joined;
import dev.understudy.cluster.trace.TraceEvent.RoleChanged;
import dev.understudy.sim.RandomStream;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** Three shops that take payments, and the three sites in which the cluster on trial may stand. */
final class Town {
  /** Two sites in the town, and one far away. A node's name begins with that of its site. */
  static final List<String> SITES = List.of("harbour", "market", "mountain");

  private static final List<String> SHOPS = List.of("alice", "bob", "carol");
  private static final Duration SECOND = Duration.ofSeconds(1);

  /** When the shops open: until then the cluster may elect a leader. */
  static final Duration OPENING = SECOND.multipliedBy(4);

  /**
   * An acknowledged payment.
   *
   * @param isCalm whether nothing was broken meanwhile, except for a machine that waits for a disk
   */
  record Payment(String shop, int number, Duration called, Duration returned, boolean isCalm) {}

  private final Cluster cluster;
  private final RandomStream random;
  private final List<String> nodes = new ArrayList<>();
  private final Map<String, Client> shops = new LinkedHashMap<>();
  private final Map<String, Future<Outcome<String>>> underWay = new LinkedHashMap<>();
  private final List<Payment> payments = new ArrayList<>();
  private String leader = "";
  private long epoch; // in which it leads
  private int changes; // of the leader
  private int asked;
  private int broken; // changes whenever something breaks or is repaired; odd while it is broken

  Town(Cluster cluster, Consumer<Cluster> design, Supplier<Client> clients) {
    this.cluster = cluster;
    random = new RandomStream(cluster.trace().seed(), "season");
    cluster.listen(this::notice);
    design.accept(cluster);
    SHOPS.forEach(shop -> shops.put(shop, cluster.join(shop, clients.get())));
    nodes.removeAll(SHOPS);
    checkPlaces();
    setDistances();
    cluster.runFor(OPENING.minus(cluster.now()));
  }

  private void checkPlaces() {
    InvariantBroken.unless(
        !cluster.members().isEmpty(),
        "a cluster has members",
        "none was started: cluster.start(factory, names) does that");
    for (String node : nodes) {
      InvariantBroken.unless(
          SITES.stream().anyMatch(site -> node.startsWith(site + "-")),
          "every node stands in a site",
          "'" + node + "' does not: begin its name with harbour-, market- or mountain-");
    }
  }

  private void notice(TraceEvent event) {
    if (event instanceof Joined joined) {
      nodes.add(joined.node());
    } else if (event instanceof RoleChanged change
        && change.role().equals("leader")
        && change.epoch() > epoch) { // an old leader that restarts does not know it yet
      changes += leader.isEmpty() || leader.equals(change.node()) ? 0 : 1;
      leader = change.node();
      epoch = change.epoch();
    }
  }

  private void setDistances() {
    List<String> all = new ArrayList<>(nodes);
    all.addAll(SHOPS);
    for (String from : all) {
      for (String to : all) {
        boolean isFar = from.startsWith("mountain") != to.startsWith("mountain");
        Duration least = Duration.ofMillis(isFar ? 30 : 1);
        cluster.network().latency(from, to, least, least.plusMillis(isFar ? 10 : 2));
      }
    }
  }

  // Places

  String leader() {
    return leader.isEmpty() ? cluster.members().get(0) : leader;
  }

  /** A member at another site in the town, if there is one. */
  String follower() {
    return cluster.members().stream()
        .filter(member -> !siteOf(leader()).contains(member) && !member.startsWith("mountain"))
        .findFirst()
        .orElse(leader());
  }

  List<String> site(String site) {
    return nodes.stream().filter(node -> node.startsWith(site + "-")).toList();
  }

  List<String> siteOf(String node) {
    return site(node.substring(0, node.indexOf('-')));
  }

  List<String> otherSites() {
    return nodes.stream().filter(node -> !siteOf(leader()).contains(node)).toList();
  }

  List<String> withAlice() {
    List<String> inside = new ArrayList<>(siteOf(leader()));
    inside.add("alice");
    return inside;
  }

  List<String> withoutAlice() {
    List<String> outside = new ArrayList<>(nodes);
    outside.addAll(SHOPS);
    outside.removeAll(withAlice());
    return outside;
  }

  // What happens

  /** Lets a disaster happen, with some calm before and after it, and adds up what it cost. */
  Incident suffer(Disaster disaster) {
    takePayments(SECOND);
    InvariantBroken.unless(
        !payments.isEmpty(),
        "PC0 the shops can pay while nothing is broken",
        "5 s after the start no payment was acknowledged");
    for (int round = 0; round < disaster.rounds(); round++) {
      broken++;
      List<Long> faults =
          disaster.faults(this, round).stream().map(cluster::begin).toList();
      takePayments(random.nextDuration(disaster.least(), disaster.most()));
      boolean waitsForDisk = disaster == Disaster.DISK_THEN_SITE && round == 0;
      if (!waitsForDisk) {
        faults.forEach(cluster::end);
      }
      broken++;
      takePayments(disaster.pause());
      if (waitsForDisk) {
        faults.forEach(cluster::end);
        takePayments(SECOND); // while it is empty, the loss of a site may take a majority of copies
      }
    }
    Duration end = cluster.now();
    List<Duration> outages = outages(disaster);
    int changed = changes;
    return new Incident(
        disaster,
        end,
        lost(),
        outages,
        changed,
        payments.stream()
            .filter(Payment::isCalm)
            .map(payment -> payment.returned().minus(payment.called()))
            .toList());
  }

  private void takePayments(Duration duration) {
    Duration end = cluster.now().plus(duration);
    while (cluster.now().compareTo(end) < 0) {
      SHOPS.stream().filter(this::isFree).forEach(this::pay);
      cluster.runFor(random.nextDuration(Duration.ofMillis(60), Duration.ofMillis(160)));
    }
  }

  private boolean isFree(String shop) {
    return !underWay.containsKey(shop) || underWay.get(shop).isComplete();
  }

  private void pay(String shop) {
    int number = ++asked;
    int before = broken;
    Duration called = cluster.now();
    Future<Outcome<String>> answer = shops.get(shop).append(shop, number + " ");
    underWay.put(shop, answer.onSuccess(outcome -> {
      if (outcome.isOk()) {
        boolean isCalm = broken == before && broken % 2 == 0;
        payments.add(new Payment(shop, number, called, cluster.now(), isCalm));
      }
    }));
  }

  /** Repairs everything, and returns the acknowledged payments that the accounts do not show. */
  private List<Payment> lost() {
    cluster.heal();
    nodes.stream().filter(node -> !cluster.isRunning(node)).forEach(cluster::restart);
    Map<String, List<String>> accounts = new LinkedHashMap<>();
    for (String shop : SHOPS) {
      cluster.await(underWay.get(shop));
      Outcome<String> answer = cluster.await(shops.get(shop).get(shop));
      String account = answer instanceof Outcome.Ok<String> ok ? ok.value() : null;
      accounts.put(shop, account == null ? List.of() : Arrays.asList(account.split(" ")));
    }
    return payments.stream()
        .filter(payment -> !accounts.get(payment.shop()).contains("" + payment.number()))
        .toList();
  }

  private List<Duration> outages(Disaster disaster) {
    List<Duration> served = new ArrayList<>(List.of(OPENING));
    payments.stream()
        .filter(payment -> disaster != Disaster.PARTITION || !payment.shop().equals("alice"))
        .map(Payment::returned)
        .forEach(served::add);
    served.add(cluster.now());
    return IntStream.range(1, served.size())
        .mapToObj(i -> served.get(i).minus(served.get(i - 1)))
        .filter(silence -> silence.compareTo(SECOND) > 0) // nobody notices a shorter one
        .toList();
  }
}
