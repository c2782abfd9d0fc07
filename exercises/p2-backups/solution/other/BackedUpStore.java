import dev.understudy.cluster.Handlers;
import dev.understudy.cluster.Node;
import dev.understudy.cluster.Outcome;
import dev.understudy.projects.backups.BackupMessage;
import dev.understudy.projects.backups.BackupMessage.Change;
import dev.understudy.projects.backups.BackupMessage.Data;
import dev.understudy.projects.backups.BackupMessage.DeleteObject;
import dev.understudy.projects.backups.BackupMessage.Deleted;
import dev.understudy.projects.backups.BackupMessage.Fetched;
import dev.understudy.projects.backups.BackupMessage.GetObject;
import dev.understudy.projects.backups.BackupMessage.ListObjects;
import dev.understudy.projects.backups.BackupMessage.Listing;
import dev.understudy.projects.backups.BackupMessage.PutObject;
import dev.understudy.projects.backups.BackupMessage.Read;
import dev.understudy.projects.backups.BackupMessage.Recall;
import dev.understudy.projects.backups.BackupMessage.Rewind;
import dev.understudy.projects.backups.BackupMessage.Stored;
import dev.understudy.projects.backups.BackupMessage.Write;
import dev.understudy.projects.backups.BackupMessage.Written;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.zip.CRC32;

/**
 * Backups as a compacted log, like a compacted topic in Kafka. There is no base: a value stays in the
 * object in which it was uploaded, for as long as some minute of the last day shows it.
 *
 * <ol>
 *   <li>A write is one entry on the disk, and one object in the vault. New entries are uploaded in
 *       order, and before any other work.
 *   <li><b>Compact.</b> The <em>horizon</em> is a day ago. Of the changes before it, only the last
 *       of each key is kept, and not even that if it is a delete. No later minute sees a difference.
 *       The horizon moves only while the vault agrees with the disk.
 *   <li><b>Reconcile.</b> An object is read, and replaced or deleted if it differs from its entry.
 *       This carries out a compaction, and it repairs rot. The oldest object comes first, so a
 *       delete leaves the vault only after the values that it hides.
 *   <li>The node keeps no record of what it has uploaded. It reconciles all objects after a crash,
 *       before it serves clients, and then every six hours.
 *   <li><b>Restore.</b> A node whose disk has no horizon copies all objects to the disk, and saves a
 *       horizon last. If a checksum is wrong, it stays silent.
 *   <li>One request is in flight, and it is repeated until it is answered. The timeout is longer than
 *       any delay, so an old request never takes effect after a newer one.
 * </ol>
 *
 * <p>The vault holds at most 100 values from before the horizon and 130 changes after it, about
 * 240,000 bytes. This design uploads less than one with a base, and is back later after a crash.
 */
public class BackedUpStore extends Node {
  /** A day, and a margin for a request that is on its way. */
  private static final Duration RETENTION = Duration.ofHours(24).plusMinutes(1);

  /** A delay of 10 s, and the transfer of the largest object. */
  private static final Duration TIMEOUT = Duration.ofSeconds(15);

  private static final Duration COMPACTION_INTERVAL = Duration.ofMinutes(30);
  private static final Duration AUDIT_INTERVAL = Duration.ofHours(6);

  /** One write, or what compaction has left of it. Its number is the name of its object. */
  record Entry(long number, Instant time, List<Change> changes) {}

  /** The entries before this time are compacted. */
  record Horizon(Instant time) {}

  // Volatile, and rebuilt from the log and the horizon on the disk.
  private final NavigableMap<Long, Entry> entries = new TreeMap<>();
  private long lastNumber;

  // Volatile, because a listing finds them again: objects that are missing, and that may be wrong.
  private final NavigableSet<Long> missing = new TreeSet<>();
  private final NavigableSet<Long> doubtful = new TreeSet<>();

  private boolean compactionDue = true; // volatile: a compaction follows each start
  private boolean serving; // volatile: true once the vault has agreed with the disk
  private boolean waiting; // volatile: true while a request is in flight

  @Override
  protected Handlers handlers() {
    return Handlers.of()
        .on(Write.class, (client, write) -> onWrite(write.id(), write.changes()))
        .on(Read.class, (client, read) -> show(read.id(), Instant.MAX))
        .on(Recall.class, (client, recall) -> show(recall.id(), recall.minute()))
        .on(Rewind.class, (client, rewind) -> onRewind(rewind))
        .answers(Stored.class, Fetched.class, Listing.class, Deleted.class);
  }

  @Override
  protected void onStart() {
    Optional<Horizon> horizon = load(Horizon.class);
    if (horizon.isPresent()) {
      loadLog(Entry.class).forEach(this::remember);
      compact(horizon.get());
      request(new ListObjects(), Listing.class, this::compareWith);
    } else {
      truncateLog(0); // a crash may have left the first part of a restore
      request(new ListObjects(), Listing.class, all -> download(all.names().iterator()));
    }
  }

  private void show(long id, Instant time) {
    if (serving) {
      reply(new Data(id, valuesAt(time)));
    }
  }

  /** Rule 1. */
  private void onWrite(long id, List<Change> changes) {
    if (!changes.isEmpty()) {
      Entry entry = new Entry(lastNumber + 1, wallClock(), List.copyOf(changes));
      append(entry);
      remember(entry);
      missing.add(entry.number());
    }
    reply(new Written(id));
    proceed();
  }

  private void onRewind(Rewind rewind) {
    Map<String, String> from = valuesAt(Instant.MAX);
    Map<String, String> to = valuesAt(rewind.minute());
    Set<String> keys = new TreeSet<>(from.keySet());
    keys.addAll(to.keySet());
    keys.removeIf(key -> Objects.equals(from.get(key), to.get(key)));
    onWrite(rewind.id(), keys.stream().map(key -> new Change(key, to.get(key))).toList());
  }

  /** Rule 4. */
  private void compareWith(Listing listing) {
    listing.names().forEach(name -> doubtful.add(Long.parseLong(name)));
    missing.addAll(entries.keySet());
    missing.removeAll(doubtful);
    proceed();
  }

  /** Rule 5. The very first start is a restore from an empty vault. */
  private void download(Iterator<String> names) {
    if (!names.hasNext()) {
      entries.values().forEach(this::append);
      save(new Horizon(Instant.EPOCH));
      proceed();
      return;
    }
    String name = names.next();
    request(new GetObject(name), Fetched.class, fetched -> {
      if (isIntact(fetched.content())) {
        remember(parse(Long.parseLong(name), fetched.content()));
        download(names);
      } else {
        trace("cannot restore, because object " + name + " is rotten");
      }
    });
  }

  /** Sends the most urgent request, unless one is in flight. */
  private void proceed() {
    if (waiting) {
      return;
    }
    if (!missing.isEmpty()) {
      upload(missing.pollFirst());
    } else if (!doubtful.isEmpty()) {
      reconcile(doubtful.pollFirst());
    } else if (!serving) {
      becomeServing();
    } else if (compactionDue) {
      moveHorizon();
    }
  }

  private void becomeServing() {
    serving = true;
    every("compaction", COMPACTION_INTERVAL, () -> compactionDue = true);
    every("audit", AUDIT_INTERVAL, () -> doubtful.addAll(entries.keySet()));
    proceed();
  }

  private void moveHorizon() {
    compactionDue = false;
    Horizon horizon = new Horizon(wallClock().minus(RETENTION));
    save(horizon); // or a restart would upload again what the compaction has deleted
    compact(horizon);
    proceed();
  }

  /** Rule 2. It goes from the horizon into the past, so it meets the last change of a key first. */
  private void compact(Horizon horizon) {
    Set<String> seen = new TreeSet<>();
    for (Entry entry : List.copyOf(entries.descendingMap().values())) {
      if (entry.time().isBefore(horizon.time())) {
        List<Change> kept = new ArrayList<>();
        for (int i = entry.changes().size() - 1; i >= 0; i--) {
          Change change = entry.changes().get(i);
          if (seen.add(change.key()) && change.value() != null) {
            kept.add(0, change);
          }
        }
        shrink(entry, kept);
      }
    }
  }

  private void shrink(Entry entry, List<Change> kept) {
    if (kept.size() == entry.changes().size()) {
      return;
    }
    if (kept.isEmpty()) {
      entries.remove(entry.number());
    } else {
      remember(new Entry(entry.number(), entry.time(), List.copyOf(kept)));
    }
    if (serving) { // during a start, the listing says which objects are left
      doubtful.add(entry.number());
    }
  }

  /** Rule 3. */
  private void reconcile(long number) {
    String name = Long.toString(number);
    if (!entries.containsKey(number)) {
      request(new DeleteObject(name), Deleted.class, deleted -> proceed());
      return;
    }
    request(new GetObject(name), Fetched.class, fetched -> {
      if (format(entries.get(number)).equals(fetched.content())) {
        proceed();
      } else {
        upload(number);
      }
    });
  }

  private void upload(long number) {
    PutObject put = new PutObject(Long.toString(number), format(entries.get(number)));
    request(put, Stored.class, stored -> proceed());
  }

  /** Rule 6. */
  private <A> void request(Record message, Class<A> answer, Consumer<A> then) {
    waiting = true;
    ask(BackupMessage.VAULT, message, TIMEOUT, answer, outcome -> {
      if (outcome instanceof Outcome.Ok(A value)) {
        waiting = false;
        then.accept(value);
      } else {
        request(message, answer, then);
      }
    });
  }

  private void every(String timer, Duration interval, Runnable action) {
    setTimer(timer, interval, () -> {
      every(timer, interval, action);
      action.run();
      proceed();
    });
  }

  private void remember(Entry entry) {
    entries.put(entry.number(), entry);
    lastNumber = Math.max(lastNumber, entry.number());
  }

  private Map<String, String> valuesAt(Instant time) {
    Map<String, String> values = new TreeMap<>();
    entries.values().stream()
        .filter(entry -> !entry.time().isAfter(time))
        .flatMap(entry -> entry.changes().stream())
        .forEach(change -> values.compute(change.key(), (_, _) -> change.value()));
    return values;
  }

  /** Lines: the time, {@code key=value} or a deleted {@code key} for each change, and a checksum. */
  private static String format(Entry entry) {
    StringJoiner lines = new StringJoiner("\n", "", "\n").add(entry.time().toString());
    for (Change change : entry.changes()) {
      lines.add(change.key() + (change.value() == null ? "" : "=" + change.value()));
    }
    return lines + checksum(lines.toString());
  }

  private static Entry parse(long number, String content) {
    List<String> lines = content.lines().toList();
    List<Change> changes = lines.subList(1, lines.size() - 1).stream()
        .map(line -> line.split("=", 2))
        .map(parts -> new Change(parts[0], parts.length == 2 ? parts[1] : null))
        .toList();
    return new Entry(number, Instant.parse(lines.getFirst()), changes);
  }

  private static boolean isIntact(String content) {
    int end = content.lastIndexOf('\n') + 1;
    return content.substring(end).equals(checksum(content.substring(0, end)));
  }

  private static String checksum(String text) {
    CRC32 crc = new CRC32();
    crc.update(text.getBytes(StandardCharsets.UTF_8));
    return "#" + Long.toHexString(crc.getValue());
  }
}
