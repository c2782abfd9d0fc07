package dev.understudy.cluster.fault;

import dev.understudy.cluster.fault.Fault.Traffic;
import dev.understudy.cluster.internal.FaultText;
import dev.understudy.cluster.trace.TraceEvent.FaultKind;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * How a fault appears in the trace.
 *
 * @param kind the kind of fault
 * @param nodes the nodes that it names; empty if it affects all
 * @param text the fault in words
 * @param ofNetwork whether healing the network ends it
 */
record Description(FaultKind kind, List<String> nodes, String text, boolean ofNetwork) {
  static Description of(Fault fault) {
    return switch (fault) {
      case Fault.Crash f -> crash(f);
      case Fault.CrashLoop f -> crashLoop(f);
      case Fault.Failpoint f -> failpoint(f.node(), " crashes ", f.point(), f.nth());
      case Fault.PauseAt f -> failpoint(f.node(), " stands still ", f.point(), f.nth());
      case Fault.PowerOff f -> node(FaultKind.POWER_OFF, f.node(), f.node());
      case Fault.Pause f -> node(FaultKind.PAUSE, f.node(), f.node());
      case Fault.Slow f ->
        node(FaultKind.SLOW, f.node(), f.node() + " " + words(f.perEvent()) + " an event");
      case Fault.Overload f -> overload(f);
      case Fault.Skew f -> node(FaultKind.SKEW, f.node(), f.node() + " by " + words(f.by()));
      case Fault.Drift f -> node(FaultKind.DRIFT, f.node(), FaultText.drift(f.node(), f.rate()));
      case Fault.Step f -> node(FaultKind.STEP, f.node(), f.node() + " by " + words(f.by()));
      case Fault.DiskLost f -> node(FaultKind.DISK, f.node(), f.node() + "'s disk is lost");
      case Fault.DiskFull f -> diskFull(f);
      case Fault.SlowDisk f -> slowDisk(f);
      case Fault.SyncFails f ->
        node(FaultKind.SYNC_FAILURE, f.node(), f.node() + "'s next sync fails");
      case Fault.BitRot f ->
        node(FaultKind.BIT_ROT, f.node(), "one bit of " + f.node() + "'s disk flips");
      case Fault.Partition f ->
        links(FaultKind.PARTITION, names(f.groups()), FaultText.partition(f.groups()));
      case Fault.Isolate f ->
        links(FaultKind.PARTITION, List.of(f.node()), FaultText.isolation(f.node()));
      case Fault.OneWay f -> groups(FaultKind.CUT, List.of(f.from(), f.to()), " -> ");
      case Fault.Broken f ->
        groups(FaultKind.CUT, List.of(List.of(f.one()), List.of(f.other())), " <-> ");
      case Fault.Bridge f ->
        groups(FaultKind.BRIDGE, List.of(f.left(), List.of(f.bridge()), f.right()), " - ");
      case Fault.MajoritiesRing f ->
        links(FaultKind.RING, f.ring(), String.join(" - ", f.ring()) + " - and round");
      case Fault.RegionLoss f -> regionLoss(f);
      case Fault.Flapping f -> flapping(f);
      case Fault.Loss f ->
        messages(FaultKind.LOSS, f.of(), FaultText.loss(percent(f.probability())));
      case Fault.Duplication f ->
        messages(FaultKind.DUPLICATION, f.of(), percent(f.probability()) + " arrive twice");
      case Fault.Reordering f ->
        messages(FaultKind.REORDERING, f.of(), "messages may overtake each other");
      case Fault.Delay f -> delay(f);
    };
  }

  private static Description crash(Fault.Crash f) {
    String loss = f.unsynced() == null ? "" : ", unsynced: " + word(f.unsynced());
    return node(FaultKind.CRASH, f.node(), f.node() + loss);
  }

  private static Description crashLoop(Fault.CrashLoop f) {
    String rhythm = " down for " + words(f.down()) + ", up for " + words(f.up());
    return node(FaultKind.CRASH_LOOP, f.node(), f.node() + rhythm);
  }

  private static Description failpoint(String node, String effect, Fault.Point point, int nth) {
    return node(FaultKind.FAILPOINT, node, node + effect + word(point) + " number " + nth);
  }

  private static Description overload(Fault.Overload f) {
    String work = " " + f.eventsPerSecond() + " foreign events a second, ";
    return node(FaultKind.OVERLOAD, f.node(), f.node() + work + words(f.perEvent()) + " each");
  }

  private static Description diskFull(Fault.DiskFull f) {
    String room = " has room for " + f.bytesLeft() + " more bytes";
    return node(FaultKind.DISK_FULL, f.node(), f.node() + room);
  }

  private static Description slowDisk(Fault.SlowDisk f) {
    String more = " needs " + words(f.perSync()) + " more for a sync";
    return node(FaultKind.SLOW_DISK, f.node(), f.node() + more);
  }

  private static Description regionLoss(Fault.RegionLoss f) {
    String what = String.join(" ", f.region()) + (f.power() ? " without power" : " cut off");
    return new Description(FaultKind.REGION, f.region(), what, !f.power());
  }

  private static Description flapping(Fault.Flapping f) {
    String rhythm = ", there for " + words(f.there()) + ", away for " + words(f.away());
    return links(
        FaultKind.FLAPPING,
        f.fault().nodes(),
        f.fault().kind().words() + ": " + f.fault().text() + rhythm);
  }

  private static Description delay(Fault.Delay f) {
    String tail = f.heavyTail() == 0 ? "" : ", a hundred times that for " + percent(f.heavyTail());
    String range = FaultText.delay(words(f.least()), words(f.most()));
    return messages(FaultKind.DELAY, f.of(), range + tail);
  }

  private static Description node(FaultKind kind, String node, String text) {
    return new Description(kind, List.of(node), text, false);
  }

  private static Description links(FaultKind kind, List<String> nodes, String text) {
    return new Description(kind, nodes, text, true);
  }

  private static Description groups(FaultKind kind, List<List<String>> groups, String between) {
    List<String> sides = groups.stream().map(group -> String.join(" ", group)).toList();
    return links(kind, names(groups), String.join(between, sides));
  }

  private static Description messages(FaultKind kind, Traffic of, String text) {
    List<String> nodes =
        Stream.of(of.from(), of.to()).filter(name -> !name.isEmpty()).distinct().toList();
    return links(kind, nodes, text + FaultText.traffic(of.type(), of.from(), of.to()));
  }

  private static List<String> names(List<List<String>> groups) {
    return groups.stream().flatMap(List::stream).distinct().toList();
  }

  private static String words(Duration duration) {
    long millis = duration.toMillis();
    return Duration.ofMillis(millis).equals(duration)
        ? millis + " ms"
        : duration.toNanos() / 1000 + " us";
  }

  private static String word(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT).replace('_', ' ');
  }

  private static String percent(double probability) {
    return Math.round(probability * 100) + " %";
  }
}
