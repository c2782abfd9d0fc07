package dev.understudy.chaos.store;

import dev.understudy.chaos.store.Nemesis.Injury;
import dev.understudy.chaos.store.Round.Extra;
import dev.understudy.chaos.store.Sniffer.Link;
import dev.understudy.cluster.Cluster;
import dev.understudy.sim.RandomStream;
import dev.understudy.storage.Command;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.IntSupplier;
import java.util.stream.Stream;

/**
 * Plays one round. The tactics are written with a leader in mind, but they only guess who it is, and
 * every wait has a limit. For a store of another design they are faults like any others.
 */
final class Tactics {
  private static final Duration MAX_WAIT = Duration.ofSeconds(3);
  private static final int HOP_MILLIS = 4; // for a message and a sync, if both are fast
  private static final int MAX_VOTE_BYTES = 300; // on a disk

  private final StoreLevel level;
  private final Round round;
  private final Cluster cluster;
  private final Workload workload;
  private final Sniffer sniffer;
  private final Nemesis nemesis;
  private final RandomStream random;
  private final int maxLatencyMillis;

  Tactics(
      StoreLevel level,
      Round round,
      Cluster cluster,
      Workload workload,
      Sniffer sniffer,
      Nemesis nemesis) {
    this.level = level;
    this.round = round;
    this.cluster = cluster;
    this.workload = workload;
    this.sniffer = sniffer;
    this.nemesis = nemesis;
    random = new RandomStream(round.seed(), "round");
    int slow = pick(List.of(10, 30));
    maxLatencyMillis = round.has(Extra.SLOW_LINKS) ? slow : 2;
  }

  void play() {
    nemesis.setLatency(1, maxLatencyMillis);
    List<String> slow = random.nextBoolean() || followers().isEmpty() ? nodes() : followers();
    if (round.has(Extra.SLOW_DISKS)) {
      nemesis.slowDownDisks(slow);
    }
    switch (round.tactic()) {
      case STRIKE -> strike();
      case CUT_POWER -> cutPower();
      case DEPOSE -> depose();
      case CHALLENGE -> challenge();
      case SEESAW -> seesaw();
      case TEAR -> tear();
      case DUEL -> duel();
      case CHURN -> churn();
      case HAUNT -> haunt();
      case ROTATE -> rotate();
      case SPLIT -> split();
      case OVERWRITE -> overwrite();
      case ENDURE -> endure();
      case ABANDON -> abandon();
      case ODD_TEXTS -> {}
    }
    nemesis.healAll();
    workload.roam();
  }

  /**
   * Any fault of the level hits the serving node as it acknowledges a write. Without a prelude, that
   * is the first write of the node that took over in the round before.
   */
  private void strike() {
    List<Harm> harms = Harm.of(level);
    List<Harm> blows = hasFailover() ? harms.stream().filter(Harm::unseats).toList() : harms;
    Harm blow = pick(blows);
    if (round.has(Extra.PRELUDE) && random.nextInt(3) == 0) {
      letOneFallBehind(pick(blows));
    } else if (round.has(Extra.PRELUDE)) {
      nemesis.inflict(pick(harms), random.nextBoolean() ? workload.serving() : pick(nodes()));
      run(random.nextInt(400));
      awaitAck();
    } else if (!hasFailover()) {
      awaitAck();
    }
    List<String> heirs = followers();
    Injury injury = nemesis.inflict(blow, workload.serving());
    int takeovers = workload.ledger.takeovers();
    if (round.has(Extra.AFTERSHOCK) && hasFailover() && random.nextBoolean()) {
      sniffer.awaitExchange(heirs, 2 + random.nextInt(5), MAX_WAIT).ifPresent(link -> {
        nemesis.heal(injury);
        nemesis.inflict(pick(blows), random.nextBoolean() ? link.to() : link.from());
      });
    } else if (round.has(Extra.AFTERSHOCK)) {
      run(upToASecond());
      if (random.nextBoolean()) {
        nemesis.restart(random.nextBoolean() ? nodes() : List.of(pick(nodes())));
      } else {
        nemesis.inflict(pick(harms), pick(nodes()));
      }
    }
    if (hasFailover()) {
      cluster.waitFor(() -> workload.ledger.takeovers() > takeovers, MAX_WAIT);
    } else {
      run(30 + upToASecond());
    }
    if (random.nextBoolean()) {
      readEverywhere();
    }
  }

  /** All nodes lose what they have not synced, just after an acknowledgement. */
  private void cutPower() {
    workload.expectService();
    awaitAck();
    String leader = workload.serving();
    nemesis.inflict(Harm.BLACKOUT, leader);
    nemesis.healAll();
    if (hasFailover() && round.has(Extra.AFTERSHOCK)) {
      nemesis.inflict(Harm.CRASH, leader);
    }
    awaitAck();
  }

  /**
   * The leader is cut off, and is asked as soon as its successor has acknowledged a write. It must
   * not be fooled by its clock, by a pause, or by acknowledgements that arrive late.
   */
  private void depose() {
    workload.expectService();
    if (round.sparesOldLeader()) {
      workload.quiesce();
    }
    String leader = workload.serving();
    List<String> followers = followers();
    Harm clock = pick(List.of(Harm.DRIFT, Harm.DRIFT, Harm.DATE_BACK, Harm.PAUSE));
    boolean hasClock = level.includes(StoreLevel.CLOCKS)
        && (round.has(Extra.PRELUDE) || !round.has(Extra.AFTERSHOCK));
    if (hasClock && clock == Harm.DRIFT) {
      nemesis.inflict(clock, leader);
    }
    Optional<Injury> acks = Optional.empty();
    if (round.has(Extra.AFTERSHOCK)) {
      acks = Optional.of(nemesis.hold(followers, List.of(leader)));
      workload.readNow();
      sniffer.awaitMessage(followers, List.of(leader), MAX_WAIT);
      run(HOP_MILLIS);
    }
    nemesis.inflict(Harm.ISOLATE, leader);
    run(HOP_MILLIS);
    Optional<Injury> trick = hasClock && clock != Harm.DRIFT
        ? Optional.of(nemesis.inflict(clock, leader))
        : Optional.empty();
    divideWriters(List.of(leader), followers);
    if (acks.isPresent() && random.nextInt(3) > 0) {
      sniffer.awaitMessage(followers, followers, Duration.ofMillis(50L << random.nextInt(6)));
      nemesis.heal(acks.get());
    }
    awaitTakeover();
    workload.readNow();
    run(HOP_MILLIS);
    acks.ifPresent(nemesis::heal);
    trick.filter(paused -> clock == Harm.PAUSE).ifPresent(nemesis::heal);
    run(8 * HOP_MILLIS);
  }

  /**
   * One follower loses the leader and asks for votes. Its request reaches the others just after they
   * have renewed the leader's lease, and perhaps after a restart has made them forget that.
   */
  private void challenge() {
    workload.expectService();
    workload.quiesce();
    List<String> leader = List.of(workload.serving());
    List<String> challenger = List.of(pick(followers()));
    List<String> voters = workload.nodesBut(join(leader, challenger));
    nemesis.partition(leader, challenger);
    Injury requests = nemesis.hold(challenger, voters);
    sniffer.awaitMessage(challenger, voters, MAX_WAIT);
    sniffer.awaitMessage(voters, leader, Duration.ofMillis(500));
    run(HOP_MILLIS);
    nemesis.partition(leader, voters);
    run(HOP_MILLIS);
    if (round.has(Extra.AFTERSHOCK)) {
      nemesis.restart(voters);
    } else if (level.includes(StoreLevel.CLOCKS)) {
      nemesis.inflict(Harm.DATES_AHEAD, leader.get(0));
    }
    nemesis.heal(requests);
    divideWriters(leader, followers());
    awaitTakeover();
    readEverywhere();
  }

  /**
   * One node, the pivot, gives the majority to each of two sides in turn, each of which has writes of
   * its own. It changes sides right after a vote, or after a first write.
   * With a restart it asks whether a promise was durable.
   */
  private void seesaw() {
    workload.expectService();
    String lagging = pick(followers());
    if (round.has(Extra.PRELUDE) && random.nextBoolean()) {
      Injury lag = nemesis.inflict(Harm.ISOLATE, lagging);
      workload.expectService();
      nemesis.heal(lag);
    }
    List<String> left = workload.nodesBut(List.of(lagging)).subList(0, minority());
    List<String> rest = workload.nodesBut(left);
    Injury cut = nemesis.strand(left, rest);
    workload.divide(left.subList(0, 1), rest);
    List<String> pivot = List.of(awaitPivot(rest));
    List<String> right = workload.nodesBut(join(left, pivot));
    nemesis.partition(left, right);
    workload.divide(join(left, pivot), join(right, pivot));
    for (List<String> side : List.of(right, left)) {
      Injury next = nemesis.strand(side, pivot);
      if (round.has(Extra.AFTERSHOCK) && side.equals(right)) {
        run(maxLatencyMillis); // or the crash could lose the vote
        nemesis.restart(pivot);
      }
      nemesis.heal(cut);
      cut = next;
      run(maxLatencyMillis);
      if (side.equals(right) && random.nextInt(4) == 0) {
        sniffer.awaitExchange(join(left, pivot), 6 + random.nextInt(6), MAX_WAIT);
      } else {
        awaitAck();
      }
    }
    readEverywhere();
  }

  /** The node that has just voted, or else one that follows the next leader. */
  private String awaitPivot(List<String> group) {
    if (random.nextInt(5) > 0) {
      Optional<Link> vote = sniffer.awaitExchange(group, pick(List.of(2, 2, 3, 4, 4)), MAX_WAIT);
      return vote.map(Link::from).orElse(group.get(0));
    }
    awaitTakeover();
    return pick(group.stream().filter(node -> !node.equals(workload.serving())).toList());
  }

  /**
   * A node crashes between two writes of one turn while it repairs its log: the only follower that
   * has the last write, a follower that lacks it, or the old leader. Then it is needed for a majority.
   */
  private void tear() {
    workload.expectService();
    if (!hasFailover() || (!round.has(Extra.PRELUDE) && !round.has(Extra.AFTERSHOCK))) {
      tearTurns(pick(nodes()));
      awaitAck();
      return;
    }
    Harm away = level.includes(StoreLevel.PARTITIONS) ? Harm.ISOLATE : Harm.CRASH;
    String leader = workload.serving();
    String lagging = pick(followers());
    String current = workload.nodesBut(List.of(leader, lagging)).get(0);
    String victim = pick(List.of(leader, lagging, current));
    Injury lag = nemesis.inflict(away, lagging);
    awaitAck();
    awaitAck();
    Injury cut = nemesis.inflict(away, leader);
    nemesis.heal(lag);
    workload.divide(List.of(leader), workload.nodesBut(List.of(leader)));
    if (victim.equals(leader)) {
      awaitTakeover();
      nemesis.heal(cut);
    }
    tearTurns(victim);
    if (!victim.equals(current)) {
      nemesis.heal(cut);
      nemesis.inflict(away, victim.equals(leader) ? workload.serving() : current);
    }
    workload.roam();
    awaitAck();
  }

  /** Whether a crash keeps the first part of a turn is left to chance, so it may take two. */
  private void tearTurns(String victim) {
    for (int crashes = 1 + random.nextInt(2); crashes > 0; crashes--) {
      nemesis.tearTurn(victim, pick(List.of(1, 1, 2, 2, 2, 3, 3, 4)), MAX_WAIT);
    }
  }

  /**
   * Two candidates with equal logs cannot reach each other. The voter between them gets their
   * requests one after the other, and restarts in between.
   */
  private void duel() {
    workload.expectService();
    workload.quiesce();
    List<String> voter = List.of(workload.serving());
    List<String> first = followers().subList(0, minority());
    List<String> second = workload.nodesBut(join(voter, first));
    boolean isPatient = round.has(Extra.AFTERSHOCK);
    nemesis.partition(first, second);
    Injury fromFirst = nemesis.hold(first, voter);
    Injury fromSecond = nemesis.hold(second, voter);
    Injury down = nemesis.inflict(Harm.CRASH, voter.get(0));
    if (isPatient) {
      nemesis.heal(down);
      down = nemesis.inflict(Harm.MUTE, voter.get(0));
    }
    sniffer.awaitBoth(first, second, voter.get(0), MAX_WAIT);
    nemesis.heal(down);
    nemesis.awaitRunning(voter);
    if (round.has(Extra.PRELUDE)) { // the pre-votes
      fromFirst = nemesis.deliver(fromFirst);
      fromSecond = nemesis.deliver(fromSecond);
      run(3 * HOP_MILLIS);
    }
    fromFirst = nemesis.deliver(fromFirst);
    run(2 * HOP_MILLIS);
    nemesis.restart(voter);
    if (isPatient) { // a voter may refuse all candidates until its own timer expires
      Injury mute = nemesis.inflict(Harm.MUTE, voter.get(0));
      workload.divide(first, second);
      sniffer.awaitMessage(voter, nodes(), MAX_WAIT);
      nemesis.heal(mute);
    }
    nemesis.heal(fromSecond);
    workload.divide(first, second);
    awaitAck();
    nemesis.heal(fromFirst);
    run(8 * HOP_MILLIS);
  }

  /**
   * Writers compete at different nodes, while one node restarts again and again and the messages of
   * the others are late. A store without a leader has an election for every write.
   */
  private void churn() {
    workload.expectService();
    String restarting = pick(nodes());
    List<String> others = workload.nodesBut(List.of(restarting));
    if (!others.isEmpty()) {
      List<String> first = others.subList(0, minority());
      List<String> second = others.subList(minority(), others.size());
      workload.divide(first, second);
      if (round.has(Extra.PRELUDE)) {
        others.forEach(node -> nemesis.inflict(Harm.DELAY, node));
      }
      if (round.has(Extra.AFTERSHOCK)) {
        nemesis.inflict(Harm.LOSS, restarting);
      } else if (level.includes(StoreLevel.PARTITIONS)) {
        nemesis.partition(first, second);
      }
    }
    nemesis.inflict(Harm.CRASH_LOOP, restarting);
    run(800);
  }

  /** Old answers reach a node when it is asked again after a write, perhaps in its next life. */
  private void haunt() {
    workload.expectService();
    workload.quiesce();
    List<String> node = List.of(pick(followers()));
    List<String> others = workload.nodesBut(node);
    if (round.has(Extra.AFTERSHOCK)) {
      nemesis.restart(node);
    }
    Injury answers = nemesis.hold(others, node);
    workload.divide(others, others);
    awaitAck();
    if (round.has(Extra.AFTERSHOCK)) {
      nemesis.restart(node);
    }
    workload.readNow();
    run(HOP_MILLIS);
    nemesis.heal(answers);
    run(2 * HOP_MILLIS);
  }

  /**
   * Of three nodes, another pair is connected for each step. The second proposer wins with the vote of
   * the first, and writes to a third node that saw no election. Then the first one's write arrives there.
   */
  private void rotate() {
    workload.expectService();
    workload.quiesce();
    List<String> first = List.of(workload.serving());
    List<String> second = List.of(pick(followers()));
    List<String> third = workload.nodesBut(join(first, second));
    Injury apart = nemesis.partition(second, third);
    Injury request = nemesis.strand(second, first);
    workload.divideWithoutReaders(first, second);
    sniffer.awaitExchange(join(first, third), 2, MAX_WAIT);
    Injury write = nemesis.hold(first, third);
    run(HOP_MILLIS);
    nemesis.heal(request);
    sniffer.awaitMessage(first, second, MAX_WAIT);
    nemesis.partition(first, second);
    nemesis.heal(apart);
    awaitAck();
    nemesis.partition(second, third);
    nemesis.heal(write);
    awaitAck();
  }

  /** A minority has clients of its own, and hears its own votes and acknowledgements twice. */
  private void split() {
    workload.expectService();
    boolean hasLeader = random.nextBoolean();
    List<String> minority = (hasLeader ? nodes() : followers()).subList(0, minority());
    List<String> majority = workload.nodesBut(minority);
    if (round.has(Extra.PRELUDE) || round.has(Extra.AFTERSHOCK)) {
      nemesis.inflict(Harm.DUPLICATION, minority.get(0));
    }
    nemesis.partition(minority, majority);
    workload.divide(minority, majority);
    sniffer.awaitExchange(hasLeader ? majority : minority, 5, MAX_WAIT);
    awaitAck();
    readEverywhere();
  }

  /**
   * Figure 8 of the Raft paper. Two leaders in turn store writes alone. The first one returns and
   * copies its old entries to the voter, but none of its new term: the clients are silent, and the
   * old entries fill more than one message. The second one returns and overwrites them.
   */
  private void overwrite() {
    if (nodes().size() != 3) {
      return;
    }
    workload.expectService();
    workload.quiesce();
    boolean isLarge = level == StoreLevel.SNAPSHOTS;
    String padding = ".".repeat(isLarge ? Marathon.VALUE_LENGTH - 1 : MAX_VOTE_BYTES);
    int copies = isLarge ? 33 : round.has(Extra.PRELUDE) ? pick(List.of(33, 130)) : 1;
    String key = workload.ledger.lastWritten();
    String first = workload.serving();
    nemesis.isolateOnly(first);
    workload.submit(1, new Command.Put(key, "x" + padding), first, copies);
    workload.submit(2, new Command.Put(key, "y" + padding), first, copies);
    run(HOP_MILLIS);
    // A candidate writes to its disk first, then its voter. A pre-vote writes nothing.
    String second = sniffer.awaitWrite(followers(), 1, MAX_WAIT).orElse(pick(followers()));
    List<String> voter = workload.nodesBut(List.of(first, second));
    sniffer.awaitWrite(voter, 1, MAX_WAIT);
    nemesis.inflict(Harm.MUTE, second);
    run(2 * HOP_MILLIS);
    workload.submit(0, new Command.Put(key, "z"), second, 1);
    run(HOP_MILLIS);
    nemesis.isolateOnly(second);
    sniffer.awaitWrite(voter, MAX_VOTE_BYTES, MAX_WAIT.multipliedBy(2));
    nemesis.inflict(Harm.MUTE, first);
    run(2 * HOP_MILLIS);
    nemesis.isolateOnly(first);
    workload.divideWithoutReaders(List.of(first), List.of(second));
    awaitAck();
    // The first one may have applied its entries and told nobody. So it must lead once more.
    nemesis.isolateOnly(voter.get(0));
    awaitAck();
    awaitAck();
    nemesis.isolateOnly(second);
    workload.expectService();
  }

  /** A bare majority must serve with the slowest links, disks and clocks that are allowed. */
  private void endure() {
    workload.expectService();
    nemesis.setLatency(29, 30);
    nemesis.slowDownDisks(nodes());
    if (level.includes(StoreLevel.CLOCKS)) {
      nemesis.inflict(Harm.DRIFT, pick(nodes()));
    }
    List<String> lost = nodes().subList(0, hasFailover() ? minority() : 0);
    lost.forEach(node -> nemesis.inflict(Harm.CRASH, node));
    if (round.has(Extra.AFTERSHOCK)) {
      nemesis.restart(workload.nodesBut(lost));
    }
    workload.expectService();
  }

  /** Writers give up a read and write at once, so the numbers of their writes have gaps. */
  private void abandon() {
    workload.quiesce();
    workload.submit(0, new Command.Get("unused"), workload.serving(), 1);
    workload.submit(1, new Command.Get("unused"), pick(nodes()), 1);
    run(1);
    workload.expectService();
  }

  private void divideWriters(List<String> oldLeader, List<String> others) {
    workload.divide(round.sparesOldLeader() ? others : oldLeader, others);
  }

  private void letOneFallBehind(Harm harm) {
    Injury lag = nemesis.inflict(harm, nodes().get(nodes().size() - 1));
    run(random.nextInt(600));
    awaitAck();
    nemesis.heal(lag);
  }

  private void readEverywhere() {
    workload.readNow();
    run(4 * maxLatencyMillis + 6 * HOP_MILLIS);
  }

  private void awaitAck() {
    awaitMore(workload.ledger::acks);
  }

  private void awaitTakeover() {
    awaitMore(workload.ledger::takeovers);
  }

  private void awaitMore(IntSupplier counter) {
    int before = counter.getAsInt();
    cluster.waitFor(() -> counter.getAsInt() > before, MAX_WAIT);
  }

  private void run(int millis) {
    cluster.runFor(Duration.ofMillis(millis));
  }

  private boolean hasFailover() {
    return level.includes(StoreLevel.FAILOVER);
  }

  private List<String> nodes() {
    return workload.ledger.ranking();
  }

  private List<String> followers() {
    return workload.nodesBut(List.of(workload.serving()));
  }

  /** The largest number of nodes that the store can do without. */
  private int minority() {
    return (nodes().size() - 1) / 2;
  }

  /** In milliseconds, and each order of magnitude equally often. */
  private int upToASecond() {
    return (int) StrictMath.pow(1000, random.nextDouble()) - 1;
  }

  private <T> T pick(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  private static List<String> join(List<String> one, List<String> other) {
    return Stream.concat(one.stream(), other.stream()).toList();
  }
}
