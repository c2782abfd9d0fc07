package dev.understudy.zoo.games;

import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.internal.control.EngineAccess;
import dev.understudy.cluster.trace.TraceEvent;
import dev.understudy.storage.Disk;
import dev.understudy.storage.DiskFile;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/**
 * Every place in which a cluster can still have a write: its running nodes, the disks of the others,
 * and the messages between them. It only reads.
 *
 * @param <S> the state of a member
 */
final class Copies<S extends Record> {
  private final Cluster cluster;
  private final Class<S> type;
  private final BiConsumer<Cluster, String> starter;
  private final Map<String, S> disks = new TreeMap<>(); // of members that are down, once read
  private final Map<Long, TraceEvent.Sent> unhandled = new TreeMap<>(); // by id
  private final Map<String, Object> lastHandled = new TreeMap<>(); // by receiver

  /** The starter starts a member with the given name, alone in the given cluster. */
  Copies(Cluster cluster, Class<S> type, BiConsumer<Cluster, String> starter) {
    this.cluster = cluster;
    this.type = type;
    this.starter = starter;
    EngineAccess.of(cluster).listen(this::onEvent);
  }

  /** The state of each member. */
  List<S> states() {
    return cluster.members().stream().map(this::stateOf).toList();
  }

  /** A node that is down has the state with which it would start. */
  S stateOf(String node) {
    return cluster.isRunning(node)
        ? cluster.state(node, type)
        : disks.computeIfAbsent(node, this::readDisk);
  }

  /** The messages of this type that are in flight, or that wait at a paused member. */
  <M> List<M> messages(Class<M> kind) {
    return unhandled.values().stream()
        .map(TraceEvent.Sent::message)
        .filter(kind::isInstance)
        .map(kind::cast)
        .toList();
  }

  /** True if a member has handled this message, and no other since. */
  boolean hasJustArrived(Record message) {
    return lastHandled.containsValue(message);
  }

  private void onEvent(TraceEvent event) {
    if (event instanceof TraceEvent.Sent sent) {
      unhandled.put(sent.id(), sent);
    } else if (event instanceof TraceEvent.Delivered delivered) {
      unhandled.remove(delivered.id());
      lastHandled.put(delivered.to(), delivered.message());
    } else if (event instanceof TraceEvent.Dropped dropped) {
      unhandled.remove(dropped.id());
    } else if (event instanceof TraceEvent.FaultBegan fault) {
      fault.nodes().forEach(disks::remove);
    }
  }

  /** Only a member can read its journal, so one starts in another cluster with a copy of the files. */
  private S readDisk(String member) {
    try (Cluster reader = Cluster.simulated(1)) {
      starter.accept(reader, member);
      reader.crash(member);
      reader.loseDisk(member);
      Disk disk = EngineAccess.disk(cluster, member);
      for (String name : disk.list()) {
        DiskFile file = disk.open(name);
        EngineAccess.disk(reader, member).open(name).append(file.read(0, (int) file.size()));
      }
      reader.restart(member);
      return reader.state(member, type);
    }
  }
}
