package dev.understudy.blueprint;

import dev.understudy.activeactive.ActiveActiveMessage.Sync;
import dev.understudy.activeactive.ActiveActiveMessage.Update;
import dev.understudy.activeactive.ConflictStrategy;
import dev.understudy.activeactive.Version;
import dev.understudy.activeactive.VersionVector;
import dev.understudy.blueprint.BlueprintBackups.Origin;
import dev.understudy.blueprint.internal.SiblingText;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Handlers;
import dev.understudy.cluster.Node;
import dev.understudy.storage.ExactlyOnceStore.Session;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Reads a cluster without a leader for a backup. It asks each member for all versions, as a peer
 * with an empty disk does, and merges them by the members' rule for conflicts.
 *
 * <p>A store has only keys and sessions. So the origin of the backup and the keys with siblings are
 * noted as sessions, under names that no client has. They are checked, copied and pruned with it.
 */
final class BackupJob extends Node {
  private static final Duration FIRST_TIMEOUT = Duration.ofMillis(250);
  private static final Duration LAST_TIMEOUT = Duration.ofSeconds(1);

  // How the names of notes begin. The number of a note is the sequence of its session.
  private static final String MEMBER = "(member) ";
  private static final String MISSING = "(missing member) ";
  private static final String WRITES = "(writes of) ";
  private static final String SIBLINGS = "(siblings of) ";

  private final ConflictStrategy conflicts;

  private BackupJob(ConflictStrategy conflicts) {
    this.conflicts = conflicts;
  }

  /** The job with this name, which joins on the first call; empty if the cluster has a leader. */
  static Optional<BackupJob> in(Cluster cluster, String name) {
    if (cluster.members().isEmpty()) {
      return Optional.empty();
    }
    Map<String, Node> running = cluster.read(Node.class, node -> node);
    if (running.get(name) instanceof BackupJob job) {
      return Optional.of(job);
    }
    return cluster.members().stream()
        .filter(member -> running.containsKey(member) || cluster.placement().isEmpty())
        .map(member -> cluster.read(member, Node.class, node -> node))
        .filter(ActiveReplica.class::isInstance)
        .findFirst()
        .map(member -> cluster.join(name, new BackupJob(((ActiveReplica) member).conflicts())));
  }

  @Override
  protected Handlers handlers() {
    return Handlers.of().on(Update.class, (member, late) -> {});
  }

  /** What each member has, or null for one that does not answer. */
  Future<List<Update>> askAll(List<String> members) {
    return begin(promise -> Future.all(
            members.stream().map(member -> askFor(member, FIRST_TIMEOUT)).toList())
        .onSuccess(all -> promise.complete(all.list())));
  }

  private Future<Update> askFor(String member, Duration timeout) {
    return ask(member, new Sync(VersionVector.EMPTY), timeout, Update.class)
        .recover(silence -> timeout.equals(LAST_TIMEOUT)
            ? Future.succeededFuture()
            : askFor(member, timeout.multipliedBy(2)));
  }

  /** What a member would have after these answers of {@link #askAll}. */
  BackupContent merge(List<String> members, List<Update> answers) {
    SortedMap<String, Session> notes = new TreeMap<>();
    SortedMap<String, List<Version>> versions = new TreeMap<>();
    VersionVector known = VersionVector.EMPTY;
    for (int i = 0; i < members.size(); i++) {
      Update answer = answers.get(i);
      notes.put((answer == null ? MISSING : MEMBER) + members.get(i), note(1));
      if (answer != null) {
        for (Version version : answer.versions()) {
          if (!known.contains(version.dot())) {
            versions.computeIfAbsent(version.key(), _ -> new ArrayList<>()).add(version);
          }
        }
        known = known.merge(answer.known());
      }
    }
    if (noted(notes, MEMBER).isEmpty()) {
      throw new IllegalStateException("no backup was made, because none of " + members
          + " answered: repair the cluster, and try again");
    }
    if (ActiveGuard.lacksValues(known)) {
      throw new IllegalStateException("no backup was made, because the members that answered lack"
          + " values of the backup with which they began: start all members, and try again");
    }
    SortedMap<String, Long> counts = new TreeMap<>();
    known
        .numbers()
        .forEach((replica, count) ->
            counts.merge(ActiveReplica.withoutAlias(replica), count, Long::sum));
    counts.keySet().removeIf(ActiveGuard::isLineage);
    counts.forEach((replica, count) -> notes.put(WRITES + replica, note(count)));
    notes.remove(WRITES + ActiveGuard.RESTORED);
    SortedMap<String, String> data = new TreeMap<>();
    versions.forEach((key, all) -> {
      List<String> values = conflicts.read(conflicts.keep(all));
      if (values.size() > 1) {
        data.put(key, SiblingText.of(values));
        notes.put(SIBLINGS + key, note(values.size()));
      } else if (values.size() == 1) {
        data.put(key, values.getFirst());
      }
    });
    long writes = counts.values().stream().mapToLong(Long::longValue).sum();
    return new BackupContent(
        writes + 1, data, notes); // a store needs one commit, also without writes
  }

  /** True if the backup has a {@link SiblingText} for this key, and not a plain value. */
  static boolean hasSiblings(BackupContent backup, String key) {
    return backup.notes().containsKey(SIBLINGS + key);
  }

  static Optional<Origin> originIn(SortedMap<String, Session> notes) {
    List<String> members = List.copyOf(noted(notes, MEMBER).keySet());
    List<String> missing = List.copyOf(noted(notes, MISSING).keySet());
    return members.isEmpty()
        ? Optional.empty()
        : Optional.of(new Origin(members, missing, noted(notes, WRITES)));
  }

  private static Session note(long number) {
    return new Session(number, null);
  }

  private static SortedMap<String, Long> noted(SortedMap<String, Session> notes, String kind) {
    SortedMap<String, Long> numbers = new TreeMap<>();
    notes.forEach((name, note) -> {
      if (name.startsWith(kind)) {
        numbers.put(name.substring(kind.length()), note.lastSequence());
      }
    });
    return numbers;
  }
}
