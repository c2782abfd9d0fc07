package dev.understudy.raft;

import dev.understudy.cluster.ClientMessage.Request;
import dev.understudy.raft.EncodedMachine.Unreadable;
import dev.understudy.raft.Releases.Forms;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;

/**
 * Keeps the values of fields that this release does not have. They stay in the old snapshot and in the
 * log, so it is enough that the member takes no snapshot while another release may need them.
 */
final class Retention {
  private static final String TOPIC = "removed fields";

  private final RaftServer raft;

  // Volatile, and read again from the log: the releases in force for commands after the snapshot.
  private final Set<Forms> inForce = new LinkedHashSet<>();
  private String snapshotForm; // null if there is no snapshot, or it names none

  Retention(RaftServer raft) {
    this.raft = raft;
  }

  /** Throws if this release would misread the folder. One that has already run here only warns. */
  void checkStart() {
    Readings<?, ?> readings = raft.machine.readings;
    List<Request> stored = raft.log.slice(raft.commitIndex + 1, raft.log.lastIndex()).stream()
        .map(RaftMessage.Entry::request)
        .filter(request -> RequestKind.isCommand(request) && !Leases.accepts(request.command()))
        .toList();
    Set<String> writers = new LinkedHashSet<>();
    stored.forEach(request -> writers.add(readings.formOf(request.command())));
    raft.releaseCheck.checkTable();
    raft.releaseCheck.checkFolder(writers, snapshotForm);
    stored.stream() // a constructor may refuse a command although its form is the same
        .filter(request -> readings.number > 0 || !request.command().key().equals(readings.key))
        .flatMap(request -> Convoys.commandsIn(request).stream())
        .forEach(raft.machine::read);
    if (!stored.isEmpty() || raft.commitIndex > 0) {
      raft.releases.latest().last().flatMap(readings::missingRule).ifPresent(why -> {
        throw new Unreadable(raft.self() + " cannot take over from the release before", why);
      });
    }
    if (!raft.machine.losses.isEmpty()) {
      raft.monitor.warn(
          TOPIC,
          "this release ignores what is stored for " + raft.machine.losses
              + ", and drops it with its first snapshot. Go back now if that is not meant");
    }
  }

  /**
   * Called before a state is restored. A new member that lacks fields, and whose release no voter has
   * run, is more likely to be outdated than to be the first of a new release.
   */
  void checkSnapshot(String form) {
    snapshotForm = form;
    inForce.clear();
    if (form == null) {
      return;
    }
    Readings<?, ?> readings = raft.machine.readings;
    Optional<String> objection = readings.states.missingRule(form);
    if (raft.log.lastIndex() == 0 && !raft.releases.latest().known().contains(readings.own)) {
      objection =
          objection.or(() -> Optional.of(readings.states.lacking(readings.own.state(), form))
              .filter(fields -> !fields.isEmpty())
              .map(fields -> "it lacks " + fields + ". To remove them, upgrade a voter first"));
    }
    objection.ifPresent(why -> {
      throw new Unreadable(raft.self() + " cannot read a snapshot", why);
    });
  }

  void onCommand() {
    if (!raft.isKeyValueStore) {
      raft.releases.committed().last().ifPresent(inForce::add);
    }
  }

  void onCompacted() {
    inForce.clear();
    raft.monitor.clear(TOPIC);
  }

  /** Why a snapshot would drop values that another release needs. */
  Optional<String> objection() {
    if (raft.isKeyValueStore || raft.commitIndex == 0) {
      return Optional.empty();
    }
    Readings<?, ?> readings = raft.machine.readings;
    for (ReleaseTable table : List.of(raft.releases.committed(), raft.releases.latest())) {
      for (String voter : raft.voters) {
        SortedSet<String> fields = readings.removedSince(raft.releases.formsOf(voter, table));
        if (!fields.isEmpty()) {
          return Optional.of("it would drop " + fields + ", and " + voter
              + " was last seen with a release that has them: upgrade every voter first");
        }
      }
    }
    return inForce.stream()
        .filter(newer -> readings.states.isEarlier(readings.own.state(), newer.state()))
        .map(newer -> readings.states.lacking(readings.own.state(), newer.state()))
        .filter(fields -> !fields.isEmpty())
        .findFirst()
        .map(fields -> "this is a rollback, and the newer release may have values in " + fields
            + ": return to that release, or say with TypeRules.dropping that they are meant to go");
  }
}
