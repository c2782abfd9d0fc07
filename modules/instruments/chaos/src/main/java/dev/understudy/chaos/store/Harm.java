package dev.understudy.chaos.store;

import static dev.understudy.chaos.store.StoreLevel.CLOCKS;
import static dev.understudy.chaos.store.StoreLevel.LOSSY_NETWORK;
import static dev.understudy.chaos.store.StoreLevel.ONE_NODE;
import static dev.understudy.chaos.store.StoreLevel.PARTITIONS;

import dev.understudy.cluster.fault.Fault;
import dev.understudy.cluster.fault.Fault.Point;
import dev.understudy.cluster.fault.Fault.Traffic;
import dev.understudy.storage.UnsyncedLoss;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** What can be done to one node, as faults of the engine. Partitions never cut off a client. */
enum Harm {
  CRASH(ONE_NODE, "%s crashes"),
  BLACKOUT(ONE_NODE, "all nodes crash"),
  CRASH_BEFORE_SYNC(ONE_NODE, "%s will crash before its next sync"),
  CRASH_AFTER_SYNC(ONE_NODE, "%s will crash after its next sync"),
  CRASH_LOOP(ONE_NODE, "%s crashes and restarts every 60 ms"),
  LOSS(LOSSY_NETWORK, "a third of all messages are lost"),
  DUPLICATION(LOSSY_NETWORK, "messages are repeated and reordered"),
  DELAY(LOSSY_NETWORK, "messages of %s are late, some by seconds"),
  LOST_ANSWERS(LOSSY_NETWORK, "the answers of %s to clients are lost"),
  ISOLATE(PARTITIONS, "%s is cut off from the other nodes"),
  SPLIT(PARTITIONS, "%s is on the smaller side of a partition"),
  MUTE(PARTITIONS, "no node hears %s"),
  DEAF(PARTITIONS, "%s hears no node"),
  BRIDGE(PARTITIONS, "%s reaches only one node, which reaches all"),
  PAUSE(CLOCKS, "%s is paused"),
  DRIFT(CLOCKS, "the clock of %s runs slow, all others fast"),
  DATE_BACK(CLOCKS, "the date of %s jumps back an hour"),
  DATES_AHEAD(CLOCKS, "the date of every node but %s jumps ahead an hour");

  private static final double MAX_RATE = 1.25;
  private static final Duration JUMP = Duration.ofHours(1);

  /** The first level that has it. */
  final StoreLevel level;

  private final String words;

  Harm(StoreLevel level, String words) {
    this.level = level;
    this.words = words;
  }

  static List<Harm> of(StoreLevel level) {
    return Stream.of(values()).filter(harm -> level.includes(harm.level)).toList();
  }

  /** True if the other nodes have to replace a leader that suffers it. */
  boolean unseats() {
    return this == CRASH || this == ISOLATE || this == SPLIT || this == MUTE || this == PAUSE;
  }

  boolean namesVictim() {
    return this != BLACKOUT && this != LOSS && this != DUPLICATION;
  }

  String words(String victim) {
    return words.replace("%s", victim);
  }

  List<Fault> faults(String victim, List<String> others, List<String> clients) {
    List<String> alone = List.of(victim);
    List<String> all = Stream.concat(alone.stream(), others.stream()).toList();
    Traffic sent = new Traffic(victim, "", "");
    int minority = (all.size() - 1) / 2;
    return switch (this) {
      case CRASH -> List.of(new Fault.Crash(victim, null));
      case BLACKOUT ->
        all.stream().<Fault>map(node -> new Fault.Crash(node, UnsyncedLoss.ALL)).toList();
      case CRASH_BEFORE_SYNC -> List.of(new Fault.Failpoint(victim, Point.BEFORE_FLUSH, 1));
      case CRASH_AFTER_SYNC -> List.of(new Fault.Failpoint(victim, Point.AFTER_FLUSH, 1));
      case CRASH_LOOP ->
        List.of(new Fault.CrashLoop(victim, Duration.ofMillis(59), Duration.ofMillis(1)));
      case LOSS -> List.of(new Fault.Loss(Traffic.ALL, 0.33));
      case DUPLICATION ->
        List.of(new Fault.Duplication(Traffic.ALL, 0.3), new Fault.Reordering(Traffic.ALL));
      case DELAY ->
        List.of(
            new Fault.Delay(sent, Duration.ofMillis(5), Duration.ofMillis(30), 0.3),
            new Fault.Reordering(sent));
      case LOST_ANSWERS -> List.of(new Fault.OneWay(alone, clients));
      case ISOLATE -> List.of(new Fault.Partition(List.of(alone, others)));
      case SPLIT ->
        List.of(new Fault.Partition(
            List.of(all.subList(0, minority), all.subList(minority, all.size()))));
      case MUTE -> List.of(new Fault.OneWay(alone, others));
      case DEAF -> List.of(new Fault.OneWay(others, alone));
      case BRIDGE ->
        List.of(new Fault.Bridge(alone, others.get(0), others.subList(1, others.size())));
      case PAUSE -> List.of(new Fault.Pause(victim));
      case DRIFT ->
        all.stream()
            .<Fault>map(
                node -> new Fault.Drift(node, node.equals(victim) ? 1 / MAX_RATE : MAX_RATE))
            .toList();
      case DATE_BACK -> List.of(new Fault.Skew(victim, JUMP.negated()));
      case DATES_AHEAD ->
        others.stream().<Fault>map(node -> new Fault.Skew(node, JUMP)).toList();
    };
  }
}
