package dev.understudy.raft;

import dev.understudy.cluster.Position;
import dev.understudy.cluster.ValueCodec;
import dev.understudy.raft.Snapshots.Header;
import dev.understudy.raft.Snapshots.Piece;
import io.vertx.core.AsyncResult;
import io.vertx.core.Future;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Encodes the state as the pieces of a snapshot. A state that later commands do not change is encoded
 * on another thread while the member continues, one snapshot at a time. Any other is encoded and read
 * back at once, because the application's constructors and codecs need not be thread-safe.
 */
final class Captures {
  /** A snapshot that these members must be able to read, and what to do with it. */
  private record Order(List<String> readers, Consumer<AsyncResult<List<Piece>>> then) {}

  static final ValueCodec<Header> HEADERS = ValueCodec.of(Header.class);
  static final ValueCodec<Sessions.Table> TABLES = ValueCodec.of(Sessions.Table.class);
  private static final String SHARED = "isSnapshotImmutable is true, but snapshot returns the same"
      + " mutable collection twice, so commands wait while it is written: return a copy";

  private final RaftServer raft;

  // Volatile.
  private final Map<String, Order> orders = new LinkedHashMap<>(); // by purpose, oldest first
  private boolean isEncoding; // the oldest one

  Captures(RaftServer raft) {
    this.raft = raft;
  }

  boolean isBusy() {
    return !orders.isEmpty();
  }

  /**
   * Passes on the state at the present commit index or a later one, or an IllegalStateException. Does
   * nothing if a snapshot for this purpose is already on its way.
   */
  void take(String purpose, List<String> readers, Consumer<AsyncResult<List<Piece>>> then) {
    if (!raft.machine.checkImmutability()) {
      raft.monitor.warn("immutable", SHARED);
    }
    if (isBusy() || raft.machine.canFreeze()) {
      orders.putIfAbsent(purpose, new Order(readers, then));
      beginNext();
    } else {
      then.accept(takeNow(readers));
    }
  }

  AsyncResult<List<Piece>> takeNow(List<String> readers) {
    try {
      return Future.succeededFuture(
          capture(readers, () -> raft.machine.snapshot(raft.options.batchBytes()))
              .get());
    } catch (IllegalStateException failure) {
      return Future.failedFuture(failure);
    }
  }

  /** A suspended member may be between an entry and its withdrawal, so its state is of no use. */
  private void beginNext() {
    if (isEncoding || orders.isEmpty() || raft.isSuspended) {
      return;
    }
    String purpose = orders.keySet().iterator().next();
    List<String> readers = orders.get(purpose).readers();
    if (!raft.machine.canFreeze()) { // it could when the one before began
      finish(purpose, takeNow(readers));
      return;
    }
    isEncoding = true;
    raft.host.offload(capture(readers, raft.machine.freeze(raft.options.batchBytes())), encoded -> {
      raft.machine.thaw();
      isEncoding = false;
      if (encoded.cause() instanceof Error fatal) {
        throw fatal;
      }
      finish(purpose, encoded);
    });
  }

  private void finish(String purpose, AsyncResult<List<Piece>> encoded) {
    orders.remove(purpose).then().accept(encoded);
    beginNext();
  }

  /**
   * Copies what belongs to the state at commitIndex, so that the result can run on any thread. Without
   * the sessions, a restored member would apply a retry again.
   */
  private Supplier<List<Piece>> capture(List<String> readers, Supplier<List<String>> machine) {
    Position last = raft.position();
    Configuration members = raft.membership.committed();
    Sessions.Table table = raft.sessions.table();
    List<String> releases = raft.releases.pieces();
    Function<List<String>, Optional<String>> objection = raft.releases.objectionToState(readers);
    Optional<String> loss = raft.retention.objection().or(raft.readBack::objection);
    return () -> {
      try {
        List<String> state = loss.isEmpty() ? machine.get() : List.of();
        loss.or(() -> objection.apply(state)).ifPresent(why -> {
          throw new IllegalStateException("the state is not stored yet, because " + why);
        });
        List<String> sessions = TABLES.encodeInParts(table, raft.options.batchBytes());
        String header = HEADERS.encode(new Header(last, members, sessions.size()));
        return assemble(header, releases, sessions, state);
      } catch (OutOfMemoryError full) {
        throw raft.machine.snapshotFailure(full);
      }
    };
  }

  static List<Piece> assemble(
      String header, List<String> releases, List<String> sessions, List<String> state) {
    return Stream.of(List.of(header), releases, sessions, state)
        .flatMap(List::stream)
        .map(Piece::new)
        .toList();
  }
}
