package dev.understudy.raft;

import dev.understudy.cluster.Client;
import dev.understudy.cluster.ClientMessage.NotLeader;
import dev.understudy.cluster.ClientMessage.Request;
import dev.understudy.cluster.ValueCodec;
import dev.understudy.raft.Snapshots.Piece;
import io.vertx.core.AsyncResult;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * A member's part in a {@link RaftBackup}. A leader takes a snapshot after a linearizable read, and an
 * operator fetches it piece by piece. Every process notes its commit index, in case only its folder is
 * left one day.
 */
final class Exports {
  /** The log is committed up to this index at least. Durable, and never read by a member. */
  record Committed(long index) {}

  /** Asks for a piece of the snapshot with this id, or of a new one if that is "". */
  private record Wanted(String id, int number) {}

  /** That piece, and the number of all; 0 if this leader does not have the snapshot. */
  private record Page(String id, int pieces, String text) {}

  private static final ValueCodec<Wanted> WANTED = ValueCodec.of(Wanted.class);
  private static final ValueCodec<Page> PAGES = ValueCodec.of(Page.class);
  private static final Duration NOTE_INTERVAL = Duration.ofMillis(500);
  private static final int MAX_ATTEMPTS = 3;

  private final RaftServer raft;

  // Volatile.
  private final Map<String, List<Piece>> held = new TreeMap<>(); // by id
  private long notedIndex;
  private boolean isNoteDue;

  Exports(RaftServer raft) {
    this.raft = raft;
  }

  // Members

  /** Raft need not store the commit index, so it is not worth a sync for each commit. */
  void noteCommitLater() {
    if (!isNoteDue && raft.commitIndex > notedIndex) {
      isNoteDue = true;
      raft.host.setTimer("note commit", NOTE_INTERVAL, () -> {
        isNoteDue = false;
        notedIndex = raft.commitIndex;
        raft.host.save(new Committed(notedIndex));
      });
    }
  }

  void onRequest(Request request, String credential) {
    if (raft.options.operator().test(credential)) {
      raft.reads.whenConfirmed(() -> {
        if (raft.isLeader()) {
          onConfirmed(request);
        } else {
          raft.host.send(request.client(), new NotLeader(request.sequence(), ""));
        }
      });
    } else {
      raft.refuse(
          request,
          "only an operator may take a backup, and " + raft.self()
              + " does not accept this credential (see RaftOptions.withOperator)");
    }
  }

  /** A retry has the same id, so it does not cost another snapshot. */
  private void onConfirmed(Request request) {
    try {
      Wanted wanted = WANTED.decode(Encoding.unpack(request.command()));
      String id = wanted.id().isEmpty() ? request.client() + " " + request.sequence() : wanted.id();
      if (!wanted.id().isEmpty() || held.containsKey(id)) {
        sendPage(request, id, wanted.number());
      } else {
        take(id, taken -> {
          if (taken.succeeded()) {
            held.put(id, taken.result());
            sendPage(request, id, 0);
          } else {
            refuse(request, taken.cause());
          }
        });
      }
    } catch (RuntimeException failed) {
      refuse(request, failed);
    }
  }

  /** If a new snapshot fails, the old one and the log have everything. */
  private void take(String id, Consumer<AsyncResult<List<Piece>>> then) {
    raft.captures.take("export " + id, List.of(), taken -> {
      if (taken.succeeded() || !takeWithLog(then)) {
        then.accept(taken);
      }
    });
  }

  /** False if the log lacks its beginning, and no snapshot is kept in its place. */
  private boolean takeWithLog(Consumer<AsyncResult<List<Piece>>> then) {
    List<Piece> old = raft.snapshots.beforeLog().orElse(raft.log.start() == 0 ? List.of() : null);
    if (old != null) {
      long covered = old.isEmpty() ? 0 : Snapshots.header(old).last().index();
      RaftBackup.Tail tail = new RaftBackup.Tail(
          raft.membership.committed().voters(), raft.log.slice(covered + 1, raft.commitIndex));
      raft.host.offload(() -> tail.after(old, raft.options.batchBytes()), then);
    }
    return old != null;
  }

  private void sendPage(Request request, String id, int number) {
    raft.host.setTimer("export " + id, Client.DEADLINE, () -> held.remove(id));
    List<Piece> pieces = held.getOrDefault(id, List.of());
    String text = pieces.isEmpty() ? "" : pieces.get(number).text();
    send(request, Answer.done(PAGES.encode(new Page(id, pieces.size(), text))));
  }

  private void refuse(Request request, Throwable cause) {
    send(request, Answer.refused("no backup was taken: " + cause.getMessage()));
  }

  private void send(Request request, Answer answer) {
    raft.host.send(request.client(), answer.to(request, raft.position()));
  }

  // Operator

  static Future<List<Piece>> fetch(Client client, String credential) {
    Promise<List<Piece>> done = Promise.promise();
    // Derived from a future of the client, so that the exceptions of its callbacks are seen.
    return new Fetch(client, credential, done).next("").transform(_ -> done.future());
  }

  /** Starts over if the leader changes. */
  private static final class Fetch {
    private final Client client;
    private final String credential;
    private final Promise<List<Piece>> done;
    private final List<Piece> pieces = new ArrayList<>();
    private int attempts;

    Fetch(Client client, String credential, Promise<List<Piece>> done) {
      this.client = client;
      this.credential = credential;
      this.done = done;
    }

    Future<Page> next(String id) {
      String wanted = WANTED.encode(new Wanted(id, pieces.size()));
      return client
          .execute(Encoding.pack(wanted), RequestKind.EXPORT.wish + credential)
          .transform(RaftClient::resultOf)
          .map(PAGES::decode)
          .onFailure(done::fail)
          .onSuccess(this::onPage);
    }

    private void onPage(Page page) {
      pieces.add(new Piece(page.text()));
      if (pieces.size() == page.pieces()) {
        done.complete(pieces);
      } else if (page.pieces() > 0) {
        next(page.id());
      } else if (++attempts < MAX_ATTEMPTS) {
        pieces.clear();
        next("");
      } else {
        done.fail(new RefusedException("no backup was taken, because the leader changed "
            + MAX_ATTEMPTS + " times: try again, or raise the election timeout"));
      }
    }
  }
}
