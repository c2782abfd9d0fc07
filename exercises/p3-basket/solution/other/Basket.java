import dev.understudy.cluster.Handlers;
import dev.understudy.cluster.Log;
import dev.understudy.cluster.Node;
import dev.understudy.projects.basket.BasketMessage;
import dev.understudy.projects.basket.BasketMessage.Add;
import dev.understudy.projects.basket.BasketMessage.Done;
import dev.understudy.projects.basket.BasketMessage.Items;
import dev.understudy.projects.basket.BasketMessage.Look;
import dev.understudy.projects.basket.BasketMessage.Remove;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * A basket as a log of operations with causal delivery, whose stable front becomes a checkpoint.
 *
 * <ol>
 *   <li>Each change is an {@link Operation}. Its id is never used again: the id of the region's disk
 *       and a number. It names the adds of its item that it cancels, which are those that its region
 *       knows. An add replaces them, and a remove leaves none.
 *   <li>A region applies an operation once, and only after all that its origin had applied before.
 *       Concurrent operations commute, so regions with the same operations have the same basket.
 *   <li>A region logs every operation that it applies, wherever it came from. The log is therefore
 *       in causal order, and a {@link Version} says exactly which operations a region has.
 *   <li>A new operation goes to the peers at once. That is only for speed: every second each region
 *       reports its version, and its peers answer with the operations that this report lacks.
 *   <li>An operation is stable when both peers have reported it. The stable front of the log is
 *       folded into the checkpoint, which keeps nothing of a removed item. So is the front of a log
 *       that has grown too long, because a peer is away.
 *   <li>A peer that lacks a part of the checkpoint gets the checkpoint too, and merges it with what
 *       it has. So a wrong belief in stability, as after a lost disk, costs only bandwidth.
 * </ol>
 *
 * <p>A version keeps one entry for each disk that has ever taken a change.
 */
public class Basket extends Node {
  private static final Duration REPORT_INTERVAL = Duration.ofSeconds(1);
  private static final int MIN_FOLDED = 40;
  private static final int MAX_UNSTABLE = 500;

  /** The name of an operation. Each origin numbers its operations from 1. */
  record Id(String origin, long number) {}

  /** An add or a remove, with the earlier adds that it cancels. */
  record Operation(Id id, String item, boolean adds, List<Id> cancels) {}

  /** An add that no operation has cancelled. */
  record Entry(Id id, String item) {}

  /** A set of operations: for each origin, those up to a number. */
  record Version(Map<String, Long> counts) {
    static final Version EMPTY = new Version(Map.of());

    Version {
      counts = Collections.unmodifiableMap(new TreeMap<>(counts));
    }

    Id next(String origin) {
      return new Id(origin, counts.getOrDefault(origin, 0L) + 1);
    }

    boolean has(Id id) {
      return id.number() <= counts.getOrDefault(id.origin(), 0L);
    }

    boolean hasAll(Version other) {
      return union(other).equals(this);
    }

    Version upTo(Id id) {
      return union(new Version(Map.of(id.origin(), id.number())));
    }

    Version union(Version other) {
      Map<String, Long> both = new TreeMap<>(counts);
      other.counts.forEach((origin, count) -> both.merge(origin, count, Math::max));
      return new Version(both);
    }
  }

  /** The result of the operations of a version. */
  record Checkpoint(Version version, List<Entry> entries) {}

  /** Tells a peer which operations the sender has. */
  record Report(Version version) {}

  /** Operations in causal order, for a region that has all those of {@code after}. */
  record Batch(Version after, List<Operation> operations) {}

  /** A checkpoint, and operations in causal order that follow it. */
  record Transfer(Checkpoint checkpoint, Batch rest) {}

  /** A basket, and the operations that have made it. */
  private static final class Contents {
    private final Set<Entry> entries = new LinkedHashSet<>();
    private Version version = Version.EMPTY;

    /** Returns false, with no effect, if the operation was applied before. */
    boolean apply(Operation operation) {
      if (version.has(operation.id())) {
        return false;
      }
      operation.cancels().forEach(id -> entries.remove(new Entry(id, operation.item())));
      if (operation.adds()) {
        entries.add(new Entry(operation.id(), operation.item()));
      }
      version = version.upTo(operation.id());
      return true;
    }

    /** An add that one side has applied and no longer lists was cancelled there. */
    void merge(Checkpoint other) {
      Set<Entry> theirs = new LinkedHashSet<>(other.entries());
      entries.removeIf(entry -> other.version().has(entry.id()) && !theirs.contains(entry));
      theirs.stream().filter(entry -> !version.has(entry.id())).forEach(entries::add);
      version = version.union(other.version());
    }

    List<Id> addsOf(String item) {
      return entries.stream()
          .filter(entry -> entry.item().equals(item))
          .map(Entry::id)
          .toList();
    }

    List<String> items() {
      return entries.stream().map(Entry::item).distinct().toList();
    }

    Checkpoint checkpoint() {
      return new Checkpoint(version, List.copyOf(entries));
    }
  }

  private final Contents stable = new Contents(); // durable, as a Checkpoint
  private Log<Operation> log; // durable: all operations that are not in the checkpoint
  private final Contents current = new Contents(); // volatile: the checkpoint and the log
  private final Map<String, Version> reported = new TreeMap<>(); // volatile: peers repeat it

  @Override
  protected Handlers handlers() {
    return Handlers.of()
        .on(BasketMessage.class, (_, message) -> onRequest(message))
        .on(Report.class, this::onReport)
        .on(Batch.class, (_, batch) -> onBatch(batch))
        .on(Transfer.class, (_, transfer) -> onTransfer(transfer));
  }

  private void onRequest(BasketMessage message) {
    switch (message) {
      case Add(long request, String item) -> onChange(request, item, true);
      case Remove(long request, String item) -> onChange(request, item, false);
      case Look(long request) -> reply(new Items(request, current.items()));
      case Done _, Items _ -> {} // answers, which only shoppers get
    }
  }

  @Override
  protected boolean mayRejoinEmpty() {
    return true;
  }

  @Override
  protected void onStart() {
    load(Checkpoint.class).ifPresent(stable::merge);
    current.merge(stable.checkpoint());
    log = openLogAfterSnapshot(Operation.class);
    log.entries().forEach(current::apply);
    report();
  }

  private void onChange(long request, String item, boolean adds) {
    Version before = current.version;
    Operation operation = new Operation(before.next(replicaId()), item, adds, current.addsOf(item));
    deliver(operation);
    peers().forEach(peer -> send(peer, new Batch(before, List.of(operation))));
    reply(new Done(request));
  }

  private void report() {
    peers().forEach(peer -> send(peer, new Report(current.version)));
    foldStableFront();
    setTimer("report", REPORT_INTERVAL, this::report);
  }

  /** Answers this report and not an earlier one: a peer that has lost its disk has less now. */
  private void onReport(String peer, Report report) {
    Version theirs = report.version();
    reported.put(peer, theirs);
    List<Operation> missing =
        log.entries().stream().filter(operation -> !theirs.has(operation.id())).toList();
    Batch batch = new Batch(theirs, missing);
    if (!theirs.hasAll(stable.version)) {
      send(peer, new Transfer(stable.checkpoint(), batch));
    } else if (!missing.isEmpty()) {
      send(peer, batch);
    }
  }

  /** Ignores a batch that would leave a gap. The next report asks for its operations again. */
  private void onBatch(Batch batch) {
    if (current.version.hasAll(batch.after())) {
      batch.operations().forEach(this::deliver);
    }
  }

  private void onTransfer(Transfer transfer) {
    if (!current.version.hasAll(transfer.checkpoint().version())) {
      current.merge(transfer.checkpoint());
      stable.merge(transfer.checkpoint());
      save(stable.checkpoint()); // first, since a crash may keep only the beginning of this turn
    }
    onBatch(transfer.rest());
  }

  private void deliver(Operation operation) {
    if (current.apply(operation)) {
      log.append(operation);
    }
  }

  private void foldStableFront() {
    long last = Math.max(log.start(), log.lastIndex() - MAX_UNSTABLE);
    while (last < log.lastIndex() && isStable(log.get(last + 1).id())) {
      last++;
    }
    if (last - log.start() >= MIN_FOLDED && !log.isCompacting()) {
      log.slice(log.start() + 1, last).forEach(stable::apply);
      save(stable.checkpoint());
      log.compact(last, List.of()); // the saved checkpoint replaces these entries
    }
  }

  private boolean isStable(Id id) {
    return peers().stream()
        .allMatch(peer -> reported.getOrDefault(peer, Version.EMPTY).has(id));
  }
}
