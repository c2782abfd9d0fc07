package dev.understudy.activeactive;

import dev.understudy.activeactive.ActiveActiveMessage.Context;
import dev.understudy.activeactive.ActiveActiveMessage.Read;
import dev.understudy.activeactive.ActiveActiveMessage.Refused;
import dev.understudy.activeactive.ActiveActiveMessage.Sync;
import dev.understudy.activeactive.ActiveActiveMessage.Update;
import dev.understudy.activeactive.ActiveActiveMessage.Values;
import dev.understudy.activeactive.ActiveActiveMessage.Write;
import dev.understudy.cluster.Handlers;
import dev.understudy.cluster.Node;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The other way to let all nodes accept writes: the keys are divided among them. Each key has one
 * primary, which orders its writes, so there are no conflicts to resolve.
 *
 * <p>While a primary is down, its keys are unavailable, and with its disk they are lost. Real systems
 * therefore replicate each shard, with a leader and followers; that is left out.
 */
public final class ShardNode extends Node {
  /** The state as seen by tests and tools: the keys of this node. */
  public record State(SortedMap<String, Version> versions) {}

  // Durable: a log of versions, from which a restarted node rebuilds these fields.
  private final SortedMap<String, Version> versions = new TreeMap<>(); // by key
  private long writes;

  /** The node that stores a key. Clients and nodes compute it alike, from the same members. */
  public static String primaryOf(String key, List<String> members) {
    List<String> sorted = members.stream().sorted().toList();
    return sorted.get(Math.floorMod(key.hashCode(), sorted.size()));
  }

  @Override
  protected Handlers handlers() {
    return Handlers.of().on(ActiveActiveMessage.class, (_, message) -> onMessage(message));
  }

  private void onMessage(ActiveActiveMessage message) {
    switch (message) {
      case Read(String key) -> reply(isPrimaryOf(key) ? values(key) : new Refused());
      case Write write -> onWrite(write);
      case Values _, Refused _, Sync _, Update _ -> {} // shards do not talk to each other
    }
  }

  @Override
  protected void onStart() {
    loadLog(Version.class).forEach(this::apply);
  }

  /**
   * Refuses a client that has not seen the current version, because it would overwrite it unread.
   */
  private void onWrite(Write write) {
    VersionVector seen = write.context().seen();
    Version present = versions.get(write.key());
    boolean isStale = present != null && !seen.contains(present.dot());
    if (isStale || !isPrimaryOf(write.key())) {
      reply(new Refused());
      return;
    }
    Dot dot = new Dot(replicaId(), writes + 1);
    Version version = new Version(
        write.key(), write.value(), dot, seen, wallClock().toEpochMilli(), HybridTime.ZERO);
    append(version);
    apply(version);
    reply(values(write.key()));
  }

  private void apply(Version version) {
    versions.put(version.key(), version);
    writes++;
  }

  private Values values(String key) {
    Version present = versions.get(key);
    return present == null
        ? new Values(List.of(), Context.NONE)
        : new Values(
            Stream.of(present).map(Version::value).filter(Objects::nonNull).toList(),
            Context.NONE.with(present));
  }

  private boolean isPrimaryOf(String key) {
    return self()
        .equals(
            primaryOf(key, Stream.concat(peers().stream(), Stream.of(self())).toList()));
  }

  @Override
  public State state() {
    return new State(new TreeMap<>(versions));
  }
}
