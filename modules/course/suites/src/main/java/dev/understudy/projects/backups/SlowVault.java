package dev.understudy.projects.backups;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.understudy.cluster.Handlers;
import dev.understudy.cluster.InvariantBroken;
import dev.understudy.cluster.Node;
import dev.understudy.projects.backups.BackupMessage.DeleteObject;
import dev.understudy.projects.backups.BackupMessage.Deleted;
import dev.understudy.projects.backups.BackupMessage.Fetched;
import dev.understudy.projects.backups.BackupMessage.GetObject;
import dev.understudy.projects.backups.BackupMessage.ListObjects;
import dev.understudy.projects.backups.BackupMessage.Listing;
import dev.understudy.projects.backups.BackupMessage.PutObject;
import dev.understudy.projects.backups.BackupMessage.Stored;
import io.vertx.core.Promise;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The vault. It serves one request at a time, counts what they cost, and never reads an object. */
final class SlowVault extends Node {
  /** What goes wrong with one request. */
  enum Mishap {
    NONE(""),
    LOST_REQUEST("is lost"),
    LOST_ANSWER("is executed, but the answer is lost"),
    LATE_REQUEST("arrives 10 s late"),
    LATE_ANSWER("is executed, but the answer is 10 s late");

    final String words;

    Mishap(String words) {
      this.words = words;
    }
  }

  /** An object, and when it was stored. */
  record Item(String name, String content, int bytes, Duration since) {}

  private record Job(Record request, Mishap mishap, int connection, Promise<Record> answer) {}

  private static final Duration LATENESS = Duration.ofSeconds(10);
  private static final long MILLIS_PER_REQUEST = 200;
  private static final long BYTES_PER_MILLI = 10;

  /** Decides the fate of each request that arrives. */
  Function<Record, Mishap> fate = request -> Mishap.NONE;

  /** Hears of each request when it takes effect, before the answer leaves. */
  Consumer<Record> witness = request -> {};

  long maxBytes = Long.MAX_VALUE;
  boolean countsRequests = true;
  int requestsToday;
  long downloadedBytes; // since the disk was lost

  private final boolean isSlow;
  private final Map<String, Item> items = new TreeMap<>();
  private final Queue<Job> queue = new ArrayDeque<>();
  private final Set<Integer> everStored = new TreeSet<>(); // the fingerprints of all puts
  private volatile int connection; // answers go only to the connection that asked
  private long bytes;
  private long peakBytes;
  private long uploadedBytes;
  private long day;

  /** Creates an empty vault. One that is not slow is for runs in real time. */
  SlowVault(boolean isSlow) {
    this.isSlow = isSlow;
  }

  @Override
  protected Handlers handlers() {
    return Handlers.of()
        .on(PutObject.class, this::onRequest)
        .on(GetObject.class, this::onRequest)
        .on(ListObjects.class, this::onRequest)
        .on(DeleteObject.class, this::onRequest);
  }

  private void onRequest(String store, Record request) {
    count(request);
    Job job = new Job(request, fate.apply(request), connection, Promise.promise());
    replyWhen(job.answer().future());
    if (job.mishap() != Mishap.NONE) {
      trace(request + " " + job.mishap().words);
    }
    if (job.mishap() == Mishap.LATE_REQUEST) {
      setTimer("late request", LATENESS, () -> enqueue(job));
    } else if (job.mishap() != Mishap.LOST_REQUEST) {
      enqueue(job);
    }
  }

  private void count(Record request) {
    if (now().toDays() != day) {
      day = now().toDays();
      requestsToday = 0;
    }
    if (countsRequests && ++requestsToday > Contract.MAX_REQUESTS_PER_DAY) {
      throw overBudget("%s is request %,d of this day", request, requestsToday);
    }
  }

  private void enqueue(Job job) {
    queue.add(job);
    if (queue.size() == 1) {
      serveNext();
    }
  }

  private void serveNext() {
    long millis = MILLIS_PER_REQUEST + moved(queue.element().request()) / BYTES_PER_MILLI;
    setTimer("serve", Duration.ofMillis(isSlow ? millis : 0), () -> {
      finish(queue.remove());
      if (!queue.isEmpty()) {
        serveNext();
      }
    });
  }

  private long moved(Record request) {
    return switch (request) {
      case PutObject put -> (long) size(put.name()) + size(put.content());
      case GetObject get
      when items.containsKey(get.name()) -> items.get(get.name()).bytes();
      case ListObjects _ -> items.keySet().stream().mapToLong(SlowVault::size).sum();
      default -> 0;
    };
  }

  private void finish(Job job) {
    witness.accept(job.request());
    downloadedBytes += job.request() instanceof PutObject ? 0 : moved(job.request());
    Record answer = execute(job.request());
    Runnable deliver = () -> {
      if (job.connection() == connection) {
        job.answer().complete(answer);
      }
    };
    if (job.mishap() == Mishap.LATE_ANSWER) {
      setTimer("late answer " + now(), LATENESS, deliver);
    } else if (job.mishap() != Mishap.LOST_ANSWER) {
      deliver.run();
    }
  }

  private Record execute(Record request) {
    return switch (request) {
      case PutObject put -> {
        Item item = store(put.name(), put.content(), now());
        everStored.add(fingerprint(put));
        uploadedBytes += item.bytes();
        checkBudget(item);
        yield new Stored(put.name());
      }
      case GetObject get -> {
        Item item = items.get(get.name());
        yield new Fetched(get.name(), item == null ? null : item.content());
      }
      case DeleteObject delete -> {
        Item gone = items.remove(delete.name());
        bytes -= gone == null ? 0 : gone.bytes();
        yield new Deleted(delete.name());
      }
      default -> new Listing(List.copyOf(items.keySet()));
    };
  }

  /** Replaces the content of an object, and returns the object as it is then. */
  Item rot(Item victim, String content) {
    trace(victim.name() + " rots");
    return store(victim.name(), content, victim.since());
  }

  private Item store(String name, String content, Duration since) {
    Item item = new Item(name, content, size(name) + size(content), since);
    Item replaced = items.put(name, item);
    bytes += item.bytes() - (replaced == null ? 0 : replaced.bytes());
    peakBytes = Math.max(peakBytes, bytes);
    return item;
  }

  private void checkBudget(Item added) {
    if (added.bytes() > Contract.MAX_OBJECT_BYTES) {
      throw overBudget(
              "the object %s has %,d bytes, and %,d are allowed",
              added.name(), added.bytes(), Contract.MAX_OBJECT_BYTES)
          .about(added.name());
    }
    if (bytes > maxBytes) {
      throw overBudget(
              "with %s the vault holds %,d bytes, and %,d are allowed. By name, with # for digits:\n%s",
              added.name(), bytes, maxBytes, inventory())
          .about(added.name());
    }
  }

  /** The largest groups of objects whose names differ only in numbers. */
  private String inventory() {
    Map<String, List<Item>> groups = items.values().stream()
        .collect(Collectors.groupingBy(
            item -> item.name().replaceAll("\\d+", "#"), TreeMap::new, Collectors.toList()));
    return groups.entrySet().stream()
        .sorted(Comparator.comparingInt(group -> -total(group.getValue())))
        .limit(5)
        .map(group -> String.format(
            Locale.ROOT,
            "  %.40s: %,d bytes in %d objects, the oldest stored %d h ago",
            group.getKey(),
            total(group.getValue()),
            group.getValue().size(),
            group.getValue().stream()
                .mapToLong(item -> now().minus(item.since()).toHours())
                .max()
                .orElseThrow()))
        .collect(Collectors.joining("\n"));
  }

  /** No request that has arrived so far is answered. */
  void disconnect() {
    int next = connection + 1;
    connection = next;
  }

  boolean isIdle() {
    return queue.isEmpty();
  }

  List<Item> items() {
    return List.copyOf(items.values());
  }

  Item item(String name) {
    return items.get(name);
  }

  boolean has(String name) {
    return items.containsKey(name);
  }

  /** True for a put that takes an object back to a content that it had before. */
  boolean isRelapse(Record request) {
    return request instanceof PutObject put
        && everStored.contains(fingerprint(put))
        && !(has(put.name()) && items.get(put.name()).content().equals(put.content()));
  }

  private static int fingerprint(PutObject put) {
    return 31 * put.name().hashCode() + put.content().hashCode();
  }

  long bytes() {
    return bytes;
  }

  long peakBytes() {
    return peakBytes;
  }

  long uploadedBytes() {
    return uploadedBytes;
  }

  private static int total(List<Item> group) {
    return group.stream().mapToInt(Item::bytes).sum();
  }

  private static int size(String text) {
    return text.getBytes(UTF_8).length;
  }

  @SuppressWarnings("AnnotateFormatMethod") // the annotation is not on the class path
  private static InvariantBroken overBudget(String format, Object... values) {
    return new InvariantBroken(Contract.BUDGET, String.format(Locale.ROOT, format, values));
  }
}
