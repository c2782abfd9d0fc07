package dev.understudy.cluster.internal.control;

import dev.understudy.cluster.fault.Fault;
import dev.understudy.cluster.fault.Fault.Point;
import dev.understudy.cluster.internal.journal.Journal;
import dev.understudy.cluster.internal.node.Failpoints;
import dev.understudy.cluster.internal.world.ClusterWorld;
import dev.understudy.sim.Disturbance;
import java.time.Duration;
import java.util.List;

/**
 * Puts faults into effect on the world, on nodes and on disks. Several faults of one node add up,
 * and each removes only its own part when it ends.
 */
final class Effects {
  private final ClusterWorld world;
  private final Members members;
  private final Faults faults;

  Effects(ClusterWorld world, Members members, Faults faults) {
    this.world = world;
    this.members = members;
    this.faults = faults;
  }

  /** Puts a fault into effect. Returns what ends it, or null if it cannot end. */
  Runnable of(Fault fault, long number, String powerSwitch) {
    return switch (fault) {
      case Fault.Partition _, Fault.Isolate _, Fault.OneWay _, Fault.Broken _ -> disturb(fault);
      case Fault.Bridge _, Fault.MajoritiesRing _ -> disturb(fault);
      case Fault.Loss _, Fault.Duplication _, Fault.Reordering _, Fault.Delay _ -> disturb(fault);
      case Fault.RegionLoss f -> f.power() ? losePower(f, powerSwitch) : disturb(f);
      case Fault.Flapping f -> cycle(new Cycle(world, faults, f.fault(), f.there(), f.away()));
      case Fault.Crash f -> crash(member(f), f, number);
      case Fault.DiskLost f -> loseDisk(member(f));
      case Fault.CrashLoop f ->
        cycle(new Cycle(world, faults, new Fault.Crash(member(f).name, null), f.down(), f.up()));
      case Fault.Failpoint f ->
        arm(member(f).failpoints, f.point(), f.nth(), new Fault.Crash(f.node(), null));
      case Fault.PauseAt f ->
        arm(member(f).pausepoints, f.point(), f.nth(), new Fault.Pause(f.node()));
      case Fault.PowerOff f -> switchOff(member(f));
      case Fault.Pause f -> pause(member(f));
      case Fault.Slow f -> slow(member(f), f.perEvent().toNanos());
      case Fault.Overload f -> world.overload(member(f).name, f.eventsPerSecond(), f.perEvent());
      case Fault.Skew f -> {
        Member member = member(f);
        skew(member, f.by());
        yield () -> skew(member, f.by().negated());
      }
      case Fault.Drift f -> drift(member(f), f.rate());
      case Fault.Step f -> {
        skew(member(f), f.by());
        yield null;
      }
      case Fault.DiskFull f -> untilRevived(member(f), world.disk(f.node()).fill(f.bytesLeft()));
      case Fault.SyncFails f -> untilRevived(member(f), world.disk(f.node()).failNextSync());
      case Fault.SlowDisk f -> world.disk(member(f).name).slowDown(f.perSync().toMillis());
      case Fault.BitRot f -> {
        world.disk(member(f).name).rot();
        yield null;
      }
    };
  }

  private Member member(Fault ofOneNode) {
    return members.get(ofOneNode.nodes().getFirst());
  }

  private Runnable crash(Member member, Fault.Crash fault, long number) {
    member.crash = number;
    world.crash(member.name, member.node);
    Journal journal = member.journal; // it may lose this disk before its last turn ends
    world.afterLastTurn(member.name, () -> journal.crash(fault.unsynced()));
    return () -> {
      member.crash = Member.WITHOUT_POWER;
      startIfPowered(member);
    };
  }

  private Runnable switchOff(Member member) {
    long crash = faults.start(new Fault.Crash(member.name, null));
    member.powerOffs++;
    return () -> {
      faults.end(crash);
      member.powerOffs--;
      startIfPowered(member);
    };
  }

  /** Starts a node whose crash has ended, unless it has no power. */
  private void startIfPowered(Member member) {
    if (member.powerOffs == 0 && member.crash == Member.WITHOUT_POWER) {
      faults.revive(member, () -> members.relaunch(member));
    }
  }

  private Runnable loseDisk(Member member) {
    long crash = faults.start(new Fault.Crash(member.name, null));
    faults.forgetDisk(member);
    member.journal = world.newJournal(member.name, member.client);
    member.disk++;
    return () -> faults.end(crash);
  }

  private Runnable losePower(Fault.RegionLoss loss, String powerSwitch) {
    Runnable cutOff = disturb(loss);
    List<Long> crashes = loss.region().stream()
        .map(name -> faults.start(new Fault.Crash(name, null), powerSwitch))
        .toList();
    return () -> {
      cutOff.run();
      crashes.forEach(faults::end);
    };
  }

  private Runnable cycle(Cycle cycle) {
    cycle.come();
    return cycle::stop;
  }

  private Runnable arm(Failpoints points, Point point, int nth, Fault fault) {
    Failpoints.Armed armed = points.arm(point, nth, () -> faults.start(fault));
    return () -> {
      points.disarm(armed);
      faults.end(armed.fault());
    };
  }

  private Runnable pause(Member member) {
    synchronized (member) {
      if (member.pauses++ == 0) {
        world.pause(member.name, member.node);
      }
    }
    return () -> {
      synchronized (member) {
        if (--member.pauses == 0) {
          world.resume(member.name, member.node);
        }
      }
    };
  }

  private Runnable slow(Member member, long nanosPerEvent) {
    slowDown(member, nanosPerEvent);
    return () -> slowDown(member, -nanosPerEvent);
  }

  private static void slowDown(Member member, long moreNanosPerEvent) {
    synchronized (member) {
      member.nanosPerEvent += moreNanosPerEvent;
      member.node.runtime().slowDown(member.nanosPerEvent);
    }
  }

  private void skew(Member member, Duration more) {
    synchronized (member) {
      member.skew = member.skew.plus(more);
      world.skew(member.name, member.skew);
    }
  }

  private Runnable drift(Member member, Double rate) {
    member.rates.add(rate);
    world.drift(member.name, member.rate());
    return () -> {
      member.rates.remove(rate);
      world.drift(member.name, member.rate());
    };
  }

  /** Repairs a disk, and restarts the node if it has stopped because of it. */
  private Runnable untilRevived(Member member, Runnable healDisk) {
    return () -> {
      healDisk.run();
      if (!member.client && !member.hasCrashed() && member.node.life().isKilled()) {
        faults.end(faults.start(new Fault.Crash(member.name, null)));
      }
    };
  }

  private Runnable disturb(Fault fault) {
    List<Disturbance> disturbances = Disturbances.of(fault);
    disturbances.forEach(world.network()::begin);
    return () -> disturbances.forEach(world.network()::end);
  }
}
