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
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.zip.CRC32;

/**
 * Backups as a base and a log. The base is rolled forward in place, so the vault never holds a second
 * full copy.
 *
 * <ol>
 *   <li>A write is one entry on the disk. Clients are served from memory, and never wait for the
 *       vault.
 *   <li><b>Ship.</b> Each entry becomes one object, in order, and before any other work. So the log
 *       in the vault has no gaps.
 *   <li><b>Prune.</b> An entry that is older than a day is applied to the base, which has one object
 *       for each key. Only then is it deleted. A base with half of the entry is as good as any,
 *       because a restore applies the entry again, and nobody may ask for a minute before it.
 *   <li><b>Scrub.</b> Every eight hours each object is compared with the disk, and replaced if it
 *       differs. A round continues after a crash.
 *   <li><b>Restore.</b> A node with an empty disk reads all objects, and saves them as one record.
 *       Until then it is silent. If a checksum is wrong, it stays silent.
 *   <li>One request is in flight, and it is repeated until it is answered. The timeout is longer than
 *       any delay, so an old request never takes effect after a newer one.
 * </ol>
 *
 * <p>The vault holds at most 125 keys of the base and 130 changes of the log, about 260,000 bytes. A
 * restore reads them in less than two minutes.
 */
public class BackedUpStore extends Node {
  /** A day, and a margin for a request that is on its way. */
  private static final Duration RETENTION = Duration.ofHours(24).plusMinutes(1);

  /** A delay of 10 s, and the transfer of the largest object. */
  private static final Duration TIMEOUT = Duration.ofSeconds(15);

  private static final Duration SCRUB_INTERVAL = Duration.ofHours(8);
  private static final String BASE = "base/";
  private static final String LOG = "log/";

  /** One write. */
  record Entry(long index, Instant time, List<Change> changes) {}

  /** What the vault held when this disk was new. The node's own log continues it. */
  record Restored(Map<String, String> base, List<Entry> log) {}

  /** The index of the last entry that has reached the vault, and of the last that has left it. */
  record Progress(long shipped, long pruned) {}

  /** When the current round of scrubbing is due, and the last name that it has checked. */
  record Scrub(Instant due, String checked) {}

  // Volatile, and rebuilt from the disk: the data before the log, and the entries not yet pruned.
  private final NavigableMap<String, String> base = new TreeMap<>();
  private final NavigableMap<Long, Entry> log = new TreeMap<>();

  private long shipped; // durable, in Progress
  private long pruned; // durable, in Progress
  private Scrub scrub = new Scrub(Instant.EPOCH, ""); // durable
  private boolean ready; // volatile: false during a restore
  private boolean idle; // volatile: true while the vault has nothing to do

  @Override
  protected Handlers handlers() {
    return Handlers.of()
        .on(Write.class, (client, write) -> commit(write.id(), write.changes()))
        .on(Read.class, (client, read) -> onRead(read))
        .on(Recall.class, (client, recall) -> onRecall(recall))
        .on(Rewind.class, (client, rewind) -> onRewind(rewind))
        .answers(Stored.class, Fetched.class, Listing.class, Deleted.class);
  }

  @Override
  protected void onStart() {
    load(Restored.class).ifPresentOrElse(this::recover, this::restore);
  }

  private void onRead(Read read) {
    if (ready) {
      reply(new Data(read.id(), dataAt(Instant.MAX)));
    }
  }

  private void onRecall(Recall recall) {
    reply(new Data(recall.id(), dataAt(recall.minute())));
  }

  private void onRewind(Rewind rewind) {
    Map<String, String> current = dataAt(Instant.MAX);
    Map<String, String> wanted = dataAt(rewind.minute());
    List<Change> changes = new ArrayList<>();
    for (String key : current.keySet()) {
      if (!wanted.containsKey(key)) {
        changes.add(new Change(key, null));
      }
    }
    wanted.forEach((key, value) -> {
      if (!value.equals(current.get(key))) {
        changes.add(new Change(key, value));
      }
    });
    commit(rewind.id(), changes);
  }

  /** Rule 1. */
  private void commit(long id, List<Change> changes) {
    if (!changes.isEmpty()) {
      long last = log.isEmpty() ? pruned : log.lastKey();
      Entry entry = new Entry(last + 1, wallClock(), List.copyOf(changes));
      append(entry); // one record, so that a crash keeps all changes or none
      log.put(entry.index(), entry);
    }
    reply(new Written(id));
    if (idle) {
      work();
    }
  }

  /** Starts the most urgent task. Each task ends by calling this again. */
  private void work() {
    idle = false;
    cancelTimer("work");
    Entry oldest = log.get(pruned + 1);
    Instant pruneDue = oldest == null ? Instant.MAX : oldest.time().plus(RETENTION);
    if (log.containsKey(shipped + 1)) {
      ship(log.get(shipped + 1));
    } else if (!wallClock().isBefore(pruneDue)) {
      prune(oldest, oldest.changes().iterator());
    } else if (!wallClock().isBefore(scrub.due())) {
      scrubNext();
    } else {
      idle = true;
      Instant due = Collections.min(List.of(pruneDue, scrub.due()));
      setTimer("work", Duration.between(wallClock(), due), this::work);
    }
  }

  /** Rule 2. */
  private void ship(Entry entry) {
    put(nameOf(entry), encode(entry), () -> {
      shipped = entry.index();
      save(new Progress(shipped, pruned));
      work();
    });
  }

  /** Rule 3. After a crash it begins again with the first change, which does no harm. */
  private void prune(Entry entry, Iterator<Change> remaining) {
    if (remaining.hasNext()) {
      Change change = remaining.next();
      if (change.value() == null) {
        delete(BASE + change.key(), () -> prune(entry, remaining));
      } else {
        put(BASE + change.key(), change.value(), () -> prune(entry, remaining));
      }
      return;
    }
    delete(nameOf(entry), () -> {
      pruned = entry.index();
      save(new Progress(shipped, pruned));
      forgetPruned();
      work();
    });
  }

  /** Rule 4. It runs only when nothing waits to be shipped or pruned, so disk and vault agree. */
  private void scrubNext() {
    String name = nameAfter(scrub.checked());
    if (name == null) {
      advance(new Scrub(wallClock().plus(SCRUB_INTERVAL), ""));
      return;
    }
    String body = name.startsWith(BASE) ? base.get(keyOf(name)) : encode(log.get(indexOf(name)));
    Runnable next = () -> advance(new Scrub(scrub.due(), name));
    call(new GetObject(name), Fetched.class, fetched -> {
      if (seal(body).equals(fetched.content())) {
        next.run();
      } else {
        put(name, body, next);
      }
    });
  }

  private void advance(Scrub next) {
    scrub = next;
    save(scrub);
    work();
  }

  /** The object after this one: first the base, then the log. Null after the last. */
  private String nameAfter(String name) {
    boolean inLog = name.startsWith(LOG);
    String key = inLog ? null : base.higherKey(name.isEmpty() ? "" : keyOf(name));
    if (key != null) {
      return BASE + key;
    }
    Long index = log.higherKey(inLog ? indexOf(name) : 0);
    return index == null ? null : LOG + index;
  }

  /** Continues after a crash that has left the disk. */
  private void recover(Restored restored) {
    base.putAll(restored.base());
    restored.log().forEach(entry -> log.put(entry.index(), entry));
    loadLog(Entry.class).forEach(entry -> log.put(entry.index(), entry));
    Progress progress = load(Progress.class).orElseThrow();
    shipped = progress.shipped();
    pruned = progress.pruned();
    scrub = load(Scrub.class).orElse(scrub);
    forgetPruned();
    becomeReady();
  }

  /** Rule 5. The very first start is a restore from an empty vault. */
  private void restore() {
    call(new ListObjects(), Listing.class, listing -> fetch(listing.names().iterator()));
  }

  private void fetch(Iterator<String> remaining) {
    if (!remaining.hasNext()) {
      finishRestore();
      return;
    }
    String name = remaining.next();
    call(new GetObject(name), Fetched.class, fetched -> {
      Optional<String> body = unseal(fetched.content());
      if (body.isEmpty()) {
        trace("cannot restore, because " + name + " is rotten");
        return;
      }
      if (name.startsWith(BASE)) {
        base.put(keyOf(name), body.get());
      } else {
        log.put(indexOf(name), decode(indexOf(name), body.get()));
      }
      fetch(remaining);
    });
  }

  private void finishRestore() {
    pruned = log.isEmpty() ? 0 : log.firstKey() - 1;
    shipped = pruned + log.size();
    save(new Progress(shipped, pruned));
    // Last, because it says that the restore is complete.
    save(new Restored(new TreeMap<>(base), List.copyOf(log.values())));
    becomeReady();
  }

  private void becomeReady() {
    ready = true;
    work();
  }

  /** Moves the entries that have left the vault into the base in memory. */
  private void forgetPruned() {
    while (!log.isEmpty() && log.firstKey() <= pruned) {
      apply(log.pollFirstEntry().getValue(), base);
    }
  }

  private Map<String, String> dataAt(Instant time) {
    Map<String, String> data = new TreeMap<>(base);
    for (Entry entry : log.values()) {
      if (!entry.time().isAfter(time)) {
        apply(entry, data);
      }
    }
    return data;
  }

  private static void apply(Entry entry, Map<String, String> data) {
    for (Change change : entry.changes()) {
      if (change.value() == null) {
        data.remove(change.key());
      } else {
        data.put(change.key(), change.value());
      }
    }
  }

  private void put(String name, String body, Runnable then) {
    call(new PutObject(name, seal(body)), Stored.class, stored -> then.run());
  }

  private void delete(String name, Runnable then) {
    call(new DeleteObject(name), Deleted.class, deleted -> then.run());
  }

  /** Rule 6. */
  private <A> void call(Record request, Class<A> answer, Consumer<A> then) {
    ask(BackupMessage.VAULT, request, TIMEOUT, answer, outcome -> {
      if (outcome instanceof Outcome.Ok<A> ok) {
        then.accept(ok.value());
      } else {
        call(request, answer, then);
      }
    });
  }

  private static String nameOf(Entry entry) {
    return LOG + entry.index();
  }

  private static long indexOf(String name) {
    return Long.parseLong(name.substring(LOG.length()));
  }

  private static String keyOf(String name) {
    return name.substring(BASE.length());
  }

  /** The time, then {@code key=value} for each new value and {@code key} for each delete. */
  private static String encode(Entry entry) {
    StringJoiner words = new StringJoiner(" ").add(entry.time().toString());
    for (Change change : entry.changes()) {
      words.add(change.value() == null ? change.key() : change.key() + "=" + change.value());
    }
    return words.toString();
  }

  private static Entry decode(long index, String body) {
    List<String> words = List.of(body.split(" ", -1));
    List<Change> changes = new ArrayList<>();
    for (String word : words.subList(1, words.size())) {
      String[] parts = word.split("=", 2);
      changes.add(new Change(parts[0], parts.length == 2 ? parts[1] : null));
    }
    return new Entry(index, Instant.parse(words.get(0)), List.copyOf(changes));
  }

  /** Puts a checksum in front. */
  private static String seal(String body) {
    CRC32 checksum = new CRC32();
    checksum.update(body.getBytes(StandardCharsets.UTF_8));
    return Long.toHexString(checksum.getValue()) + " " + body;
  }

  /** The body, unless the checksum is wrong. */
  private static Optional<String> unseal(String content) {
    String body = content.substring(content.indexOf(' ') + 1);
    return seal(body).equals(content) ? Optional.of(body) : Optional.empty();
  }
}
