package dev.understudy.exam;

import dev.understudy.cluster.ClientMessage;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Puppet;
import dev.understudy.cluster.trace.Recorder;
import dev.understudy.detection.FixedTimeout;
import dev.understudy.exam.ExamQuestion.Part;
import dev.understudy.failover.Observer;
import dev.understudy.failover.Orchestrator;
import dev.understudy.failover.Orchestrator.Failover;
import dev.understudy.failover.Orchestrator.Phase;
import dev.understudy.failover.Router;
import dev.understudy.fencing.LeaseServer;
import dev.understudy.fencing.PowerSwitch;
import dev.understudy.replication.Mode;
import dev.understudy.replication.lesson.LogReplica;
import dev.understudy.storage.Command;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** When does this failover with fences promote, and whom? The {@link Orchestrator} plays it. */
final class TakeoverQuestion {
  private static final List<String> NODES = Draft.NODES.subList(0, 5);
  private static final List<String> OBSERVERS = List.of("X", "Y", "Z");
  private static final String POWER = "the power switch";
  private static final String LEASE = "the lease server";
  private static final int WRITES = 6;
  private static final Duration LIMIT = Duration.ofSeconds(10); // longer than any failover here
  private static final String TEXT = """
      A write is acknowledged once three of these five replicas have it. At second 0 the leader \
      athens is cut off, and the disks hold these writes. The observer X suspects it from second \
      %s on, Y from second %s, and Z from second %s. The controller follows the rules of a \
      failover. It needs two observers, and knows of the logs only what its survey tells it.
      It has two fences, and orders both at the same time. The power switch confirms %s s after \
      the order. The lease server confirms as soon as it has the order and the last lease of \
      athens has ended, which is at second %s. Nothing else takes time, and what is down stays down.""";

  /** How many fences must confirm, and what is down. */
  private record Case(int confirmations, List<String> down) {
    String prompt(String question) {
      return (confirmations == 1 ? "One fence is enough. " : "Both fences must confirm. ")
          + (down.isEmpty() ? "" : "Down: " + Draft.words(down) + ". ")
          + question;
    }
  }

  /** The new leader, and the time from the cut until the old one was fenced. */
  private record Promotion(String leader, Duration at) {}

  private final List<Integer> lengths = new ArrayList<>(List.of(WRITES)); // by node

  // In seconds.
  private final List<Integer> timeouts; // by observer
  private final int powerDelay;
  private final int leaseEnd;

  private TakeoverQuestion(Dice dice) {
    lengths.addAll(dice.shuffled(Dice.range(1, WRITES)).subList(0, 4));
    timeouts = dice.shuffled(Dice.range(1, 5)).subList(0, 3);
    powerDelay = dice.between(1, 3);
    leaseEnd = dice.between(3, 8);
  }

  static Draft draw(Dice dice) {
    TakeoverQuestion question = new TakeoverQuestion(dice);
    if (question.leaseEnd == question.confirmed(List.of()) + question.powerDelay) {
      return Draft.REJECTED; // one fence and both would take equally long
    }
    List<String> followers = dice.shuffled(NODES.subList(1, 5));
    String best =
        followers.stream().max(Comparator.comparingInt(question::length)).orElseThrow();
    String fence = dice.pick(List.of(POWER, LEASE));
    Case uncertain = dice.pick(List.of(
        new Case(dice.between(1, 2), followers.subList(0, 2)),
        new Case(dice.between(1, 2), List.of(fence)),
        new Case(dice.between(1, 2), List.of(followers.get(0), fence))));
    return new Draft(
        question.text(),
        Draft.grid(
            "write",
            Dice.range(1, WRITES),
            NODES,
            (node, at) -> at < question.lengths.get(node) ? at + 1 : ""),
        dice.shuffled(List.of(
            question.when(new Case(1, List.of())),
            question.when(new Case(2, List.of())),
            question.when(new Case(1, List.of(dice.pick(OBSERVERS), fence))),
            question.who(new Case(dice.between(1, 2), List.of(best))),
            question.who(uncertain))));
  }

  private String text() {
    return TEXT.formatted(timeouts.get(0), timeouts.get(1), timeouts.get(2), powerDelay, leaseEnd);
  }

  private int length(String node) {
    return lengths.get(NODES.indexOf(node));
  }

  /** The second from which two observers suspect athens. */
  private int confirmed(List<String> down) {
    return OBSERVERS.stream()
        .filter(observer -> !down.contains(observer))
        .map(observer -> timeouts.get(OBSERVERS.indexOf(observer)))
        .sorted()
        .toList()
        .get(1);
  }

  private Part when(Case given) {
    Duration fenced = play(given).orElseThrow().at();
    int ordered = confirmed(given.down());
    Stream<String> fences = Stream.of(POWER, LEASE)
        .filter(fence -> !given.down().contains(fence))
        .map(fence -> fence + " confirms at second "
            + (fence.equals(POWER) ? ordered + powerDelay : Math.max(ordered, leaseEnd)));
    return Part.exactly(
        given.prompt("How long after the cut is a follower promoted?"),
        Math.round(fenced.toMillis() / 1000.0), // the controller polls, ten times a second
        "s",
        "Two observers agree at second %s. Then %s."
            .formatted(ordered, Draft.words(fences.toList())));
  }

  private Part who(Case given) {
    Optional<String> leader = play(given).map(Promotion::leader);
    String obstacle = given.down().contains(POWER) || given.down().contains(LEASE)
        ? "One of the fences never confirms, and no timeout replaces that."
        : "Only two replicas answer. For all the controller knows, the other three hold an acknowledged write that these lack.";
    return new Part(
        given.prompt("Who is promoted?"),
        Stream.concat(NODES.stream().skip(1), Stream.of("nobody")).toList(),
        leader.orElse("nobody"),
        leader
            .map(node ->
                "athens is fenced. At least three replicas answer, so one of them has every acknowledged write. The longest of their logs ends with write %s."
                    .formatted(length(node)))
            .orElse(obstacle));
  }

  private Optional<Promotion> play(Case given) {
    try (Cluster cluster = Cluster.simulated(1)) {
      cluster.keep(Recorder.Keep.NOTHING);
      start(cluster, given.confirmations());
      write(cluster);
      // A new server assumes that it has just granted a lease.
      cluster.attach(() -> new LeaseServer(Duration.ofSeconds(leaseEnd)), id(LEASE));
      Duration cut = cluster.now();
      cluster.isolate("athens");
      given.down().forEach(node -> cluster.crash(id(node)));
      cluster.waitFor(() -> !failovers(cluster).isEmpty(), LIMIT);
      return failovers(cluster).stream()
          .findFirst()
          .map(done ->
              new Promotion(done.leader(), done.began().get(Phase.SURVEY).minus(cut)));
    }
  }

  private void start(Cluster cluster, int confirmations) {
    cluster.start(() -> new LogReplica(Mode.QUORUM), NODES.toArray(String[]::new));
    for (String observer : OBSERVERS) {
      Duration timeout = Duration.ofSeconds(timeouts.get(OBSERVERS.indexOf(observer)));
      cluster.attach(
          () -> new Observer(Duration.ofMillis(200), () -> new FixedTimeout(timeout)), observer);
    }
    cluster.attach(
        () -> new PowerSwitch(Duration.ofSeconds(powerDelay), cluster::powerOff), id(POWER));
    cluster.attach(Router::new, "router");
    Orchestrator.Settings settings = new Orchestrator.Settings(
        OBSERVERS, 2, List.of(id(POWER), id(LEASE)), confirmations, 0, "router", Duration.ZERO);
    cluster.attach(() -> new Orchestrator(settings), "controller");
  }

  /** Cuts each follower off when its log is long enough. */
  private void write(Cluster cluster) {
    Puppet alice = cluster.join("alice", new Puppet(ClientMessage.class));
    for (int write = 1; write <= WRITES; write++) {
      Record request = new ClientMessage.Request("alice", write, new Command.Put("toy", "bear"));
      alice.exchange(cluster, "athens", Duration.ofMillis(30), request);
      if (lengths.lastIndexOf(write) > 0) {
        cluster.cut("athens", NODES.get(lengths.lastIndexOf(write)));
      }
    }
  }

  private static List<Failover> failovers(Cluster cluster) {
    return cluster.state("controller", Orchestrator.State.class).failovers();
  }

  private static String id(String name) {
    return name.replace(' ', '-');
  }
}
