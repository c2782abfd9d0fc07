package dev.understudy.blueprint;

import dev.understudy.blueprint.OwnState.MachineTypes;
import dev.understudy.replication.lesson.LogReplica;
import dev.understudy.storage.Command;
import dev.understudy.storage.Commit;
import dev.understudy.storage.ExactlyOnceStore.Session;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What a full backup stores.
 *
 * @param notes the sessions of clients, and facts under names that begin with a parenthesis: see
 *     {@link BackupJob}
 * @param writes how many have led to the data, for a live picture; 0 if that is unknown
 */
record BackupContent(
    long index, SortedMap<String, String> data, SortedMap<String, Session> notes, long writes) {
  private static final String STATE = "state"; // the only key in the backup of a machine
  private static final String MACHINE = "(machine)"; // the note with that machine's class
  private static final String FORMS = "(types)"; // and that with the hash of its types

  BackupContent(long index, SortedMap<String, String> data, SortedMap<String, Session> notes) {
    this(index, data, notes, 0);
  }

  /** Call it on the member's event loop. */
  static BackupContent of(LogReplica member) {
    SortedMap<String, Session> notes = new TreeMap<>();
    if (!(member instanceof ElectedReplica elected)) {
      LogReplica.State state = member.state();
      return new BackupContent(state.commitIndex(), state.data(), notes);
    }
    RecordingStore store = elected.stores.recording();
    Optional<OwnStateStore> own = elected.stores.latest();
    notes.putAll(store.sessions(own.isPresent()));
    if (own.isEmpty()) {
      return new BackupContent(
          elected.backup.commitIndex(), store.snapshot(), notes, store.allWrites());
    }
    MachineTypes types = MachineTypes.of(own.get().machine);
    notes.put(MACHINE, new Session(1, types.name()));
    notes.put(FORMS, new Session(1, types.forms()));
    SortedMap<String, String> data = new TreeMap<>();
    data.put(STATE, own.get().machine.export());
    return new BackupContent(elected.backup.commitIndex(), data, notes);
  }

  /**
   * The commits before the archived commands of a machine. Release 1.6.0 would ignore those. But it
   * takes the machine's types from the end of the journal, so it now finds others, and refuses.
   */
  static List<Commit> refusalOfOldReleases(long millis) {
    String reason = "a machine with an archived log, which needs Understudy 2.0";
    return List.of(
        new Commit(millis, MACHINE, 2, new Command.Put(MACHINE, reason)),
        new Commit(millis, MACHINE, 3, new Command.Get(MACHINE)),
        new Commit(millis, FORMS, 2, new Command.Get(MACHINE)));
  }

  /** False for a commit that only notes something about the archive. */
  static boolean isWrite(Commit commit) {
    return !commit.command().isReadOnly() && !commit.client().equals(MACHINE);
  }

  /** Empty if it has keys and values. */
  Optional<MachineTypes> types() {
    return Optional.ofNullable(notes.get(MACHINE))
        .map(name -> new MachineTypes(name.lastResult(), notes.get(FORMS).lastResult()));
  }

  /** The state of a machine, as JSON. */
  String state() {
    return data.get(STATE);
  }

  SortedMap<String, Session> sessions() {
    SortedMap<String, Session> sessions = new TreeMap<>(notes);
    sessions.keySet().removeIf(name -> name.startsWith("("));
    return sessions;
  }
}
