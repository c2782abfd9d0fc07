package dev.understudy.projects.basket;

import dev.understudy.cluster.fault.Fault;
import dev.understudy.cluster.fault.Fault.Point;
import dev.understudy.cluster.fault.Fault.Traffic;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** What can be done to one region. Its shopper always reaches it. */
enum Harm {
  CRASH(2, Kind.LIFE, "%s crashes", ""),
  SECOND_WRITE(2, Kind.LIFE, "%s is set to crash after one more write, before the next", ""),
  THIRD_WRITE(2, Kind.LIFE, "%s is set to crash after two more writes, before the next", ""),
  BEFORE_SYNC(2, Kind.LIFE, "%s is set to crash before its next sync", ""),
  AFTER_SYNC(2, Kind.LIFE, "%s is set to crash after its next sync", ""),
  SLOW_DISK(2, Kind.DISK, "each sync of %s takes 21 ms", "the disk of %s is fast again"),
  LOSS(3, Kind.LINKS, "half of the messages from and to %s are lost", "%s loses no more messages"),
  LATE(3, Kind.LINKS, "messages of %s are late, repeated and reordered", "%s is on time again"),
  ISOLATE(4, Kind.LINKS, "%s is cut off", "%s is connected again"),
  MUTE(4, Kind.LINKS, "no region hears %s", "%s is heard again"),
  DEAF(4, Kind.LINKS, "%s hears no region", "%s hears again"),
  BRIDGE(
      4, Kind.LINKS, "the others reach each other only through %s", "the link around %s is back"),
  SLOW_CLOCK(
      5, Kind.RATE, "the clock of %s runs at 0.8 times the rate", "the clock of %s runs true"),
  FAST_CLOCK(
      5, Kind.RATE, "the clock of %s runs at 1.25 times the rate", "the clock of %s runs true"),
  DATE_BEHIND(5, Kind.DATE, "the date of %s jumps back by 3 days", "the date of %s is right"),
  DATE_AHEAD(5, Kind.DATE, "the date of %s jumps ahead by 3 days", "the date of %s is right"),
  WIPE(6, Kind.LIFE, "%s crashes and loses its disk", "");

  /** What it affects. Only a crash and harms of the links can be combined with others of their kind. */
  enum Kind {
    LIFE,
    DISK,
    LINKS,
    RATE,
    DATE
  }

  final int level;
  final Kind kind;
  final String begins;
  final String ends;

  Harm(int level, Kind kind, String begins, String ends) {
    this.level = level;
    this.kind = kind;
    this.begins = begins;
    this.ends = kind == Kind.LIFE ? "%s restarts after its crash" : ends;
  }

  /** True if no message can pass from one region to the other. */
  boolean cuts(String victim, String from, String to) {
    return switch (this) {
      case ISOLATE -> from.equals(victim) || to.equals(victim);
      case MUTE -> from.equals(victim);
      case DEAF -> to.equals(victim);
      case BRIDGE -> !from.equals(victim) && !to.equals(victim);
      default -> false;
    };
  }

  /** True if the two regions are not in touch. */
  boolean separates(String victim, String one, String other) {
    boolean isInvolved = one.equals(victim) || other.equals(victim);
    return this == BRIDGE ? !isInvolved : isInvolved && (kind == Kind.LIFE || kind == Kind.LINKS);
  }

  List<Fault> faults(String victim) {
    List<String> others =
        Shop.REGIONS.stream().filter(name -> !name.equals(victim)).toList();
    List<Traffic> sent = others.stream().map(to -> new Traffic(victim, to, "")).toList();
    List<Traffic> received =
        others.stream().map(from -> new Traffic(from, victim, "")).toList();
    return switch (this) {
      case CRASH -> List.of(new Fault.Crash(victim, null));
      case SECOND_WRITE -> List.of(new Fault.Failpoint(victim, Point.BEFORE_SAVE, 2));
      case THIRD_WRITE -> List.of(new Fault.Failpoint(victim, Point.BEFORE_SAVE, 3));
      case BEFORE_SYNC -> List.of(new Fault.Failpoint(victim, Point.BEFORE_FLUSH, 1));
      case AFTER_SYNC -> List.of(new Fault.Failpoint(victim, Point.AFTER_FLUSH, 1));
      case SLOW_DISK -> List.of(new Fault.SlowDisk(victim, Duration.ofMillis(20)));
      case LOSS ->
        Stream.concat(sent.stream(), received.stream())
            .<Fault>map(way -> new Fault.Loss(way, 0.5))
            .toList();
      case LATE ->
        sent.stream()
            .flatMap(way -> Stream.<Fault>of(
                new Fault.Delay(way, Duration.ZERO, Duration.ofSeconds(2), 0),
                new Fault.Duplication(way, 0.3),
                new Fault.Reordering(way)))
            .toList();
      case ISOLATE -> List.of(new Fault.Partition(List.of(List.of(victim), others)));
      case MUTE -> List.of(new Fault.OneWay(List.of(victim), others));
      case DEAF -> List.of(new Fault.OneWay(others, List.of(victim)));
      case BRIDGE -> List.of(new Fault.Broken(others.get(0), others.get(1)));
      case SLOW_CLOCK -> List.of(new Fault.Drift(victim, 0.8));
      case FAST_CLOCK -> List.of(new Fault.Drift(victim, 1.25));
      case DATE_BEHIND -> List.of(new Fault.Skew(victim, Duration.ofDays(-3)));
      case DATE_AHEAD -> List.of(new Fault.Skew(victim, Duration.ofDays(3)));
      case WIPE -> List.of(new Fault.DiskLost(victim));
    };
  }
}
