package dev.understudy.chaos.store;

import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.fault.Fault;
import dev.understudy.cluster.fault.Fault.Traffic;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Begins and ends faults, and reports each in a line. The name is Jepsen's. */
final class Nemesis {
  /** Faults that begin and end together. */
  record Injury(String words, List<Fault> faults, List<Long> numbers) {}

  private static final Duration MAX_HOLD = Duration.ofSeconds(3);
  private static final Duration SLOW_SYNC = Duration.ofMillis(20);
  private static final Duration MAX_START = Duration.ofSeconds(1);

  private final Cluster cluster;
  private final Workload workload;
  private final Consumer<String> say;
  private final List<Injury> injuries = new ArrayList<>();
  private String latency = "";

  Nemesis(Cluster cluster, Workload workload, Consumer<String> say) {
    this.cluster = cluster;
    this.workload = workload;
    this.say = say;
  }

  Injury inflict(Harm harm, String victim) {
    List<Fault> faults =
        harm.faults(victim, workload.nodesBut(List.of(victim)), workload.clients());
    return inflict(harm.words(victim), harm.namesVictim() ? List.of(victim) : List.of(), faults);
  }

  /** The story also says if one of the nodes that the words name was serving. */
  Injury inflict(String words, List<String> named, List<Fault> faults) {
    if (faults.stream().anyMatch(Fault.Drift.class::isInstance) && isDrifting()) {
      return new Injury(words, List.of(), List.of()); // the rates of two drifts would multiply
    }
    boolean hitsServer = workload.ledger.acks() > 0 && named.contains(workload.serving());
    say.accept(words + (hitsServer ? " (" + workload.serving() + " was serving)" : ""));
    return begin(words, faults);
  }

  Injury partition(List<String> one, List<String> other) {
    return inflict(
        "no message passes between " + names(one) + " and " + names(other),
        both(one, other),
        List.of(new Fault.Partition(List.of(one, other))));
  }

  /** Delays messages until the injury is healed, but no longer than 3 s. */
  Injury hold(List<String> from, List<String> to) {
    return inflict(
        "messages from " + names(from) + " to " + names(to) + " are held",
        both(from, to),
        delays(from, to));
  }

  /** Cuts a side off. What it sends is held, and what is sent to it is lost. */
  Injury strand(List<String> side, List<String> rest) {
    List<Fault> faults = delays(side, rest);
    faults.add(new Fault.OneWay(rest, side));
    return inflict(
        names(side) + " hears nothing from " + names(rest) + ", and its messages there are held",
        both(side, rest),
        faults);
  }

  /** Delivers the messages that were held so far, and holds the following ones. */
  Injury deliver(Injury hold) {
    say.accept("delivered so far: " + hold.words());
    end(hold);
    return begin(hold.words(), hold.faults());
  }

  void setLatency(int minMillis, int maxMillis) {
    String words = "a message takes " + minMillis + " to " + maxMillis + " ms";
    if (!latency.isEmpty() && !latency.equals(words)) {
      say.accept(words);
    }
    latency = words;
    cluster.network().latency(Duration.ofMillis(minMillis), Duration.ofMillis(maxMillis));
  }

  /** Ends all faults, and cuts this node off. */
  void isolateOnly(String node) {
    healAll();
    inflict(Harm.ISOLATE, node);
  }

  void slowDownDisks(List<String> nodes) {
    inflict(
        "a sync takes 21 ms on " + names(nodes),
        nodes,
        nodes.stream().<Fault>map(node -> new Fault.SlowDisk(node, SLOW_SYNC)).toList());
  }

  /** Crashes nodes, starts them at once, and waits until they run. */
  void restart(List<String> nodes) {
    say.accept(names(nodes) + (nodes.size() == 1 ? " crashes and restarts" : " crash and restart"));
    end(begin("", nodes.stream().<Fault>map(node -> new Fault.Crash(node, null)).toList()));
    awaitRunning(nodes);
  }

  /** Crashes a node right after this many more writes to its disk, and restarts it. */
  void tearTurn(String node, int writes, Duration limit) {
    awaitRunning(List.of(node));
    Injury armed = begin("", List.of(new Fault.Failpoint(node, Fault.Point.AFTER_SAVE, writes)));
    if (cluster.waitFor(() -> !cluster.isRunning(node), limit)) {
      say.accept(node + " crashes right after a write to its disk, within a turn, and restarts");
    }
    end(armed);
  }

  void awaitRunning(List<String> nodes) {
    cluster.waitFor(() -> nodes.stream().allMatch(cluster::isRunning), MAX_START);
  }

  void heal(Injury injury) {
    if (injuries.contains(injury)) {
      boolean movesDate = injury.faults().stream().anyMatch(Fault.Skew.class::isInstance);
      say.accept((movesDate ? "undone by the opposite jump: " : "over: ") + injury.words());
      end(injury);
    }
  }

  void healAll() {
    List.copyOf(injuries).forEach(this::heal);
  }

  private Injury begin(String words, List<Fault> faults) {
    Injury injury =
        new Injury(words, faults, faults.stream().map(cluster::begin).toList());
    injuries.add(injury);
    return injury;
  }

  private void end(Injury injury) {
    injuries.remove(injury);
    injury.numbers().forEach(cluster::end);
  }

  private boolean isDrifting() {
    return injuries.stream()
        .flatMap(injury -> injury.faults().stream())
        .anyMatch(Fault.Drift.class::isInstance);
  }

  private static List<Fault> delays(List<String> senders, List<String> receivers) {
    List<Fault> delays = new ArrayList<>();
    for (String from : senders) {
      for (String to : receivers) {
        delays.add(new Fault.Delay(new Traffic(from, to, ""), MAX_HOLD, MAX_HOLD, 0));
      }
    }
    return delays;
  }

  private static List<String> both(List<String> one, List<String> other) {
    return Stream.concat(one.stream(), other.stream()).toList();
  }

  static String names(List<String> nodes) {
    return String.join("+", nodes);
  }
}
