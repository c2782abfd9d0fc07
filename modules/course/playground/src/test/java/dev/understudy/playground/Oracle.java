package dev.understudy.playground;

import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.ClusterProbe;
import dev.understudy.cluster.NodeView;
import dev.understudy.cluster.RecordCodec;
import dev.understudy.cluster.fault.Fault;
import dev.understudy.cluster.trace.TraceEvent;
import dev.understudy.fencing.StorageMessage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What has happened in a run, from its trace and its disks. It calls no check of a game or a mission.
 * It restarts the nodes that are down, to read their disks, so the run cannot go on afterwards.
 */
final class Oracle {
  private static final Pattern WRITE = Pattern.compile("\"suffix\":\" (\\d+)\"");
  private static final RecordCodec JSON = new RecordCodec();

  final double now;
  final List<TraceEvent> events;
  final ClientHistory history;

  /** The state of each member and of the vault: its memory, or else its disk. */
  final Map<String, Record> states = new TreeMap<>();

  /** Alice's acknowledged writes that an answer has lacked, or that no state and no message has. */
  final SortedSet<Integer> lost = new TreeSet<>();

  Oracle(RandomPlayer player) {
    Cluster cluster = player.cluster();
    now = Millis.of(cluster.now());
    events = List.copyOf(cluster.trace().events());
    history = new ClientHistory(events, now);
    readStates(cluster);
    history.acknowledged.forEach(write -> lost.add(Integer.valueOf(write)));
    Stream.concat(states.values().stream(), unhandledMessages().stream())
        .flatMap(copy -> WRITE.matcher(JSON.encode(copy).toString()).results())
        .forEach(found -> lost.remove(Integer.valueOf(found.group(1))));
    history.missed.forEach(write -> lost.add(Integer.valueOf(write)));
  }

  <E extends TraceEvent> List<E> all(Class<E> kind) {
    return events.stream().filter(kind::isInstance).map(kind::cast).toList();
  }

  /** True if a disk of the storage has taken a checkpoint after one of a later epoch. */
  boolean isOverwritten() {
    long highest = 0;
    for (TraceEvent event : events) {
      if (event instanceof TraceEvent.Saved saved
          && saved.saved() instanceof StorageMessage.Write write) {
        if (write.epoch() < highest) {
          return true;
        }
        highest = write.epoch();
      } else if (event instanceof TraceEvent.FaultBegan fault
          && fault.kind() == TraceEvent.FaultKind.DISK
          && fault.where().equals("storage")) {
        highest = 0;
      }
    }
    return false;
  }

  /** The role of each node that has not crashed since it took that role. */
  Map<String, TraceEvent.RoleChanged> roles() {
    Map<String, TraceEvent.RoleChanged> roles = new TreeMap<>();
    for (TraceEvent event : events) {
      if (event instanceof TraceEvent.RoleChanged change) {
        roles.put(change.node(), change);
      } else if (event instanceof TraceEvent.FaultBegan fault
          && fault.kind() == TraceEvent.FaultKind.CRASH) {
        roles.remove(fault.where());
      }
    }
    return roles;
  }

  List<TraceEvent.RoleChanged> leaders() {
    return roles().values().stream().filter(it -> NodeView.isLeading(it.role())).toList();
  }

  /** When this fault ended; infinity if it lasts. */
  double endOf(TraceEvent.FaultBegan fault) {
    return all(TraceEvent.FaultEnded.class).stream()
        .filter(end -> end.fault() == fault.fault())
        .mapToDouble(Millis::of)
        .findFirst()
        .orElse(Double.POSITIVE_INFINITY);
  }

  private List<Object> unhandledMessages() {
    Map<Long, Object> messages = new TreeMap<>();
    for (TraceEvent event : events) {
      switch (event) {
        case TraceEvent.Sent sent -> messages.put(sent.id(), sent.message());
        case TraceEvent.Delivered delivered -> messages.remove(delivered.id());
        case TraceEvent.Dropped dropped -> messages.remove(dropped.id());
        default -> {}
      }
    }
    return new ArrayList<>(messages.values());
  }

  private void readStates(Cluster cluster) {
    ClusterProbe probe = new ClusterProbe(cluster);
    List<String> keepers = probe.names().stream()
        .filter(name -> cluster.members().contains(name) || name.equals("vault"))
        .toList();
    keepers.stream()
        .filter(cluster::isRunning)
        .forEach(node -> states.put(node, cluster.state(node, Record.class)));
    Map<Long, Fault> faults = probe.faults();
    probe.names().forEach(node -> cluster.begin(new Fault.Isolate(node)));
    probe.inFlight().forEach(flight -> probe.drop(flight.envelope().id()));
    faults.keySet().forEach(cluster::end);
    cluster.runFor(Duration.ofMillis(30));
    keepers.forEach(node -> states.computeIfAbsent(node, _ -> cluster.state(node, Record.class)));
  }
}
