package dev.understudy.cluster.internal.control;

import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Node;
import dev.understudy.cluster.Require;
import dev.understudy.cluster.fault.Fault;
import dev.understudy.cluster.internal.live.Endings;
import dev.understudy.cluster.internal.live.PowerOutlet;
import dev.understudy.cluster.internal.node.HeldMessages;
import dev.understudy.cluster.internal.node.NodeCore;
import dev.understudy.cluster.internal.world.ClusterWorld;
import dev.understudy.cluster.trace.Recorder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The faults that are in effect in a cluster, by their numbers in the trace. Each begins and ends
 * independently, and several faults of one node or message add up.
 *
 * <p>Nodes and timers begin and end faults, too, so each is one {@link ClusterWorld#change}.
 */
public final class Faults {
  private static final Duration UNTIL_HEALED = Duration.ofDays(1);

  private record Running(Fault fault, String text, Runnable undo) {}

  private final ClusterWorld world;
  private final Recorder recorder;
  private final Members members;
  private final Effects effects;
  private final Map<Long, Running> running = new LinkedHashMap<>(); // guarded by itself
  private final Map<String, Long> named = new LinkedHashMap<>(); // of methods of Cluster, by name
  private long lastNumber; // the recorder counts the faults from 1

  Faults(ClusterWorld world, Recorder recorder, Members members) {
    this.world = world;
    this.recorder = recorder;
    this.members = members;
    effects = new Effects(world, members, this);
  }

  /** Begins a fault and returns its number, or 0 if it has no effect. */
  public long begin(Fault fault) {
    return PowerOutlet.serve(powerSwitch -> begin(fault, powerSwitch));
  }

  private long begin(Fault fault, String powerSwitch) {
    boolean isOfNetwork = fault.endsByHealing() && !(fault instanceof Fault.RegionLoss);
    fault.nodes().forEach(isOfNetwork ? members::checkKnown : members::get);
    world.check(fault);
    world.enter();
    return start(fault, powerSwitch);
  }

  /** Ends the fault with this number, if it is in effect. */
  public void end(long number) {
    world.atomically(() -> {
      Running ending = take(number);
      if (ending != null) {
        world.enter();
        ending.undo().run();
      }
    });
  }

  /** Ends all network faults. */
  public void heal() {
    world.atomically(() -> {
      world.network().heal();
      numbers(Fault::endsByHealing).forEach(this::end);
    });
  }

  /** Begins a fault for a method of {@link Cluster}, in place of the one with the same name. */
  public long replace(String name, Fault fault) {
    return world.change(() -> {
      end(name);
      long number = begin(fault);
      named.put(name, number);
      return number;
    });
  }

  /** Begins or ends the fault with this name. */
  public void set(String name, boolean begins, Supplier<Fault> fault) {
    if (begins) {
      replace(name, fault.get());
    } else {
      end(name);
    }
  }

  /** Ends the fault that began under this name. */
  public void end(String name) {
    world.atomically(() -> {
      Long number = named.remove(name);
      if (number != null) {
        end(number);
      }
    });
  }

  public void loseDisk(String name) {
    members.crashed(name);
    replace(name + "'s disk", new Fault.DiskLost(name));
  }

  public void cut(String from, String to) {
    replace(from + " -> " + to, new Fault.OneWay(List.of(from), List.of(to)));
  }

  public void mend(String from, String to) {
    members.checkKnown(from);
    members.checkKnown(to);
    end(from + " -> " + to);
  }

  /** Each group has names that are separated by blanks. */
  public void partition(String... groups) {
    List<List<String>> names =
        Stream.of(groups).map(group -> List.of(group.strip().split("\\s+"))).toList();
    replace("partition", new Fault.Partition(names));
  }

  /** Separates a member from the other members. The cuts of several members add up. */
  public void cutOff(String member) {
    members.checkKnown(member);
    List<String> others =
        new ArrayList<>(world.placement().isPresent() ? world.members() : members.names());
    if (!others.remove(member) || others.isEmpty()) {
      throw new IllegalArgumentException("'" + member + "' is not one of several members, so it"
          + " cannot be cut off from the others: isolate(name) cuts all links of any node");
    }
    replace("cut off " + member, new Fault.Partition(List.of(List.of(member), others)));
  }

  /** Holds messages back. Traces and tools take that for a delay, which ends by healing. */
  public void hold(String sender, String type) {
    HeldMessages held = members.get(sender).held;
    Fault delay =
        new Fault.Delay(new Fault.Traffic(sender, "", type), UNTIL_HEALED, UNTIL_HEALED, 0);
    String text = "every " + type + " from " + sender + " is held";
    world.atomically(() -> {
      if (held.hold(type)) {
        long number = trace(delay, text, null);
        synchronized (running) {
          running.put(number, new Running(delay, text, () -> held.release(world)));
        }
      }
    });
  }

  /** Crashes a node, and ends that crash after this time. */
  public void reboot(String name, Duration down) {
    Require.notNegative("down", down);
    long crash = begin(new Fault.Crash(name, null));
    world.afterDetached(down, () -> end(crash));
  }

  /** Takes a node's power away until {@link #restart}. A second call changes nothing. */
  public void powerOff(String name) {
    PowerOutlet.serve(powerSwitch -> world.change(() -> {
      Member member = members.get(name);
      if (member.client ? !member.hasCrashed() : !isSwitchedOff(member)) {
        member.switchedOff = begin(new Fault.PowerOff(name), powerSwitch);
      }
      return null;
    }));
  }

  private boolean isSwitchedOff(Member member) {
    synchronized (running) {
      return running.containsKey(member.switchedOff);
    }
  }

  /** Ends the crash of a node, whichever fault has caused it, and starts its next incarnation. */
  public void restart(String name) {
    world.atomically(() -> {
      Member member = members.crashed(name);
      if (member.client) {
        throw new IllegalStateException(
            "'" + name + "' is not a member and cannot restart: join a new one");
      }
      if (member.powerOffs > (isSwitchedOff(member) ? 1 : 0)) {
        throw new IllegalStateException("'" + name
            + "' has no power and does not restart: end that fault, with the number that begin"
            + " returned");
      }
      take(member.crash);
      take(member.switchedOff);
      member.powerOffs = 0;
      revive(member, () -> members.launch(List.of(member)));
    });
  }

  /** The faults in effect in words, except crashes and pauses. */
  public List<String> inWords() {
    synchronized (running) {
      return running.values().stream()
          .filter(it -> !(it.fault() instanceof Fault.Crash || it.fault() instanceof Fault.Pause))
          .map(it -> it.fault().kind().words() + ": " + it.text())
          .toList();
    }
  }

  /** The faults that are in effect, by number. */
  public Map<Long, Fault> byNumber() {
    Map<Long, Fault> faults = new LinkedHashMap<>();
    synchronized (running) {
      running.forEach((number, each) -> faults.put(number, each.fault()));
    }
    return faults;
  }

  /** Pauses a node unless it is paused, and returns the number of the pause in effect, or 0. */
  public long pause(String node) {
    List<Long> pauses = pausesOf(node);
    return pauses.isEmpty() ? begin(new Fault.Pause(node)) : pauses.get(0);
  }

  public void pause(String node, Duration duration) {
    long pause = pause(node);
    world.after(duration, () -> end(pause));
  }

  public void resume(String node) {
    members.get(node);
    pausesOf(node).forEach(this::end);
  }

  /** All pauses of this node that are in effect. */
  private List<Long> pausesOf(String node) {
    return numbers(fault -> fault instanceof Fault.Pause pause && pause.node().equals(node));
  }

  /**
   * Begins a fault that was checked, possibly in a task of the world. Returns 0 if it has no
   * effect.
   */
  long start(Fault fault) {
    return start(fault, null);
  }

  /** The power switch is the one that has asked for this fault, or null. */
  long start(Fault fault, String powerSwitch) {
    return world.change(() -> putIntoEffect(fault, powerSwitch));
  }

  private long putIntoEffect(Fault fault, String powerSwitch) {
    if (isInVain(fault)) {
      return 0;
    }
    if (fault instanceof Fault.Crash crash) {
      forgetPace(members.get(crash.node()));
    }
    long number = trace(fault, fault.text(), powerSwitch);
    Runnable undo = effects.of(fault, number, powerSwitch);
    if (undo == null) {
      recorder.end(world.nowNanos(), number);
    } else if (!isForGood(fault)) {
      synchronized (running) {
        running.put(number, new Running(fault, fault.text(), undo));
      }
    }
    return number;
  }

  /** The cause comes first, because a listener may ask for it before the recorder returns. */
  private long trace(Fault fault, String text, String powerSwitch) {
    lastNumber++;
    if (powerSwitch != null && endsNode(fault)) {
      members.endings.addStonith(
          lastNumber, new Endings.Stonith(powerSwitch, fault.nodes().get(0)));
    }
    List<String> lanes = fault.nodes().isEmpty() ? members.names() : fault.nodes();
    return recorder.begin(world.nowNanos(), fault.kind(), lanes, text);
  }

  private static boolean endsNode(Fault fault) {
    return fault instanceof Fault.Crash || fault instanceof Fault.PowerOff;
  }

  /** True for a crash, pause or slowness of a crashed node, and for bit rot on an empty disk. */
  private boolean isInVain(Fault fault) {
    if (fault instanceof Fault.BitRot rot) {
      return world.disk(rot.node()).isEmpty();
    }
    boolean needsLife = fault instanceof Fault.Crash || isOfPace(fault);
    return needsLife && members.get(fault.nodes().get(0)).hasCrashed();
  }

  private static boolean isOfPace(Fault fault) {
    return fault instanceof Fault.Pause
        || fault instanceof Fault.Slow
        || fault instanceof Fault.Overload;
  }

  /** True for a client, which does not restart after a crash. */
  private boolean isForGood(Fault fault) {
    return endsNode(fault) && members.get(fault.nodes().get(0)).client;
  }

  /** The node restarts, so it is no longer crashed, and a loss of its disk has ended, too. */
  void revive(Member member, Runnable launch) {
    member.crash = 0;
    forget(member, fault -> fault instanceof Fault.DiskLost);
    NodeCore crashed = member.node;
    launch.run();
    if (member.node == crashed && !crashed.life().failure().isComplete()) {
      String why = "'" + member.name + "' stays down, because its factory returned the node that"
          + " has crashed: create a new node for each start, as in start(() -> new MyNode(), …)";
      crashed.life().fail(new IllegalStateException(why));
      System.getLogger(Node.class.getName()).log(System.Logger.Level.WARNING, why);
    }
  }

  /** Ends the faults of a disk that was lost. */
  void forgetDisk(Member member) {
    forget(
        member,
        fault -> fault instanceof Fault.DiskFull
            || fault instanceof Fault.SlowDisk
            || fault instanceof Fault.SyncFails);
  }

  /**
   * Ends pauses and slowness of a crashed node, in the trace only: resuming the node would make it
   * handle the events that were waiting for it.
   */
  private void forgetPace(Member member) {
    numbers(member, Faults::isOfPace).forEach(members.endings::addCutShort);
    forget(member, Faults::isOfPace);
    synchronized (member) {
      member.pauses = 0;
      member.nanosPerEvent = 0;
    }
  }

  private void forget(Member member, Predicate<Fault> which) {
    numbers(member, which).forEach(this::take);
  }

  /** Removes a fault, and ends it in the trace. Returns null if it is not in effect. */
  private Running take(long number) {
    Running taken;
    synchronized (running) {
      taken = running.remove(number);
    }
    if (taken != null) {
      recorder.end(world.nowNanos(), number);
    }
    return taken;
  }

  private List<Long> numbers(Member member, Predicate<Fault> which) {
    return numbers(fault -> which.test(fault) && fault.nodes().contains(member.name));
  }

  private List<Long> numbers(Predicate<Fault> which) {
    List<Long> numbers = new ArrayList<>();
    synchronized (running) {
      running.forEach((number, each) -> {
        if (which.test(each.fault())) {
          numbers.add(number);
        }
      });
    }
    return numbers;
  }
}
