package dev.understudy.zoo.activeactive.chaos;

import static dev.understudy.cluster.InvariantBroken.unless;

import dev.understudy.activeactive.ActiveActiveNode.State;
import dev.understudy.activeactive.Dot;
import dev.understudy.activeactive.Version;
import dev.understudy.activeactive.scenario.Shopper;
import dev.understudy.activeactive.scenario.Shopper.Added;
import dev.understudy.activeactive.scenario.Strategy;
import dev.understudy.chaos.Sometimes;
import dev.understudy.chaos.Subject.Play;
import dev.understudy.chaos.Within;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.trace.TraceEvent;
import dev.understudy.cluster.trace.TraceEvent.FaultBegan;
import dev.understudy.cluster.trace.TraceEvent.FaultKind;
import dev.understudy.zoo.activeactive.chaos.ActiveActiveSubject.Act;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** One run: the shoppers add items. In the end, the carts are compared with the added items. */
final class ActiveActivePlay implements Play {
  private static final Duration SOON = Duration.ofSeconds(30);

  private final Cluster cluster;
  private final List<String> nodes;
  private final Strategy strategy;
  private final Sometimes sometimes;
  private final SortedMap<String, Shopper> shoppers = new TreeMap<>();
  private final SortedSet<String> withoutFirstDisk = new TreeSet<>();
  private int items;

  /** Versions seen at other nodes than their own, where a crash may still lose them. */
  private final SortedMap<Dot, Version> history = new TreeMap<>();

  ActiveActivePlay(
      Cluster cluster,
      List<String> nodes,
      List<String> shoppers,
      Strategy strategy,
      Sometimes sometimes) {
    this.cluster = cluster;
    this.nodes = nodes;
    this.strategy = strategy;
    this.sometimes = sometimes;
    shoppers.forEach(name -> this.shoppers.put(name, cluster.join(name, new Shopper())));
    cluster.listen(this::onFault);
  }

  private void onFault(TraceEvent event) {
    if (event instanceof FaultBegan began && began.kind() == FaultKind.DISK) {
      withoutFirstDisk.addAll(began.nodes());
    }
  }

  @Override
  public void act(Record drawn) {
    Act act = (Act) drawn;
    shoppers
        .get(act.shopper())
        .add(node(act.from()), node(act.to()), act.key(), act.shopper() + ++items);
  }

  private String node(int index) {
    return nodes.get(index % nodes.size());
  }

  @Override
  public void check() {
    for (String node : nodes) {
      if (cluster.isRunning(node)) {
        state(node).versions().values().forEach(versions -> {
          sometimes.saw(ActiveActiveSubject.SIBLINGS, versions.size() > 1 ? 1 : 0);
          versions.stream()
              .filter(version -> !version.dot().replica().startsWith(node + "/"))
              .forEach(version -> history.put(version.dot(), version));
        });
      }
    }
  }

  @Override
  public void judge(List<String> core) {
    new Within(cluster, SOON).until(() -> areEqual(core), "C5 the nodes end with equal versions");
    check();
    if (strategy.usesClocks()) {
      history.values().forEach(this::judgeTime);
    }
    shoppers.values().stream()
        .flatMap(shopper -> shopper.state().added().stream())
        .peek(write -> sometimes.saw(ActiveActiveSubject.ACKNOWLEDGED))
        .filter(write -> core.contains(write.node()) && !withoutFirstDisk.contains(write.node()))
        .forEach(write -> judgeWrite(write, versions(core.get(0), write.key())));
    judgeResolution(core);
  }

  private void judgeTime(Version later) {
    for (Version earlier : history.values()) {
      boolean isCause = earlier.key().equals(later.key()) && later.replaces(earlier);
      boolean isBefore = earlier.dot().replica().equals(later.dot().replica())
          && earlier.dot().number() < later.dot().number();
      unless(
          !(isCause || isBefore) || earlier.time().compareTo(later.time()) < 0,
          "C1 a write has a later time than those before it",
          () -> earlier + " and " + later);
    }
  }

  private void judgeWrite(Added write, List<Version> kept) {
    List<String> items = Shopper.items(write.cart());
    for (Version version : kept) {
      boolean isOlder = version.value() != null
          && !version.value().equals(write.cart())
          && items.containsAll(Shopper.items(version.value()));
      unless(
          !isOlder || strategy == Strategy.WALL_CLOCK,
          "C7 no write is dropped for one that its client had seen",
          () -> write + " was dropped for " + version);
    }
    boolean isLost = strategy.rule().read(kept).stream()
        .noneMatch(cart -> Shopper.items(cart).contains(write.item()));
    sometimes.saw(ActiveActiveSubject.LOST, isLost ? 1 : 0);
    unless(!isLost || strategy.usesClocks(), "C8 no acknowledged write is lost", write::toString);
  }

  /** A shopper that has read all siblings leaves one version. */
  private void judgeResolution(List<String> core) {
    Shopper last = cluster.join("dave", new Shopper());
    for (String key : state(core.get(0)).versions().keySet()) {
      last.add(core.get(0), key, "last");
    }
    new Within(cluster, SOON)
        .until(
            () -> core.stream()
                .flatMap(node -> state(node).versions().values().stream())
                .allMatch(versions -> versions.size() == 1),
            "C4 a client that has read all siblings replaces them");
  }

  private boolean areEqual(List<String> core) {
    return core.stream().map(node -> state(node).versions()).distinct().count() == 1;
  }

  private List<Version> versions(String node, String key) {
    return state(node).versions().getOrDefault(key, List.of());
  }

  private State state(String node) {
    return cluster.state(node, State.class);
  }
}
