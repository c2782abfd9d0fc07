package dev.understudy.service;

import dev.understudy.cluster.Node;
import dev.understudy.cluster.Position;
import dev.understudy.cluster.ValueCodec;
import dev.understudy.distributed.ClusterFile;
import dev.understudy.distributed.MemberProcess;
import dev.understudy.raft.RaftNode;
import dev.understudy.raft.RaftServer;
import dev.understudy.replica.Replica;
import dev.understudy.storage.Command;
import io.vertx.core.Future;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;

/** Copies all keys, as of one committed log entry, from the leader to the operator. */
final class Export {
  private static final String ORDER = "/export";
  private static final ValueCodec<Page> PAGES = ValueCodec.of(Page.class);
  private static final int PAGE_CHARACTERS = 1 << 20;
  private static final Duration PATIENCE = Duration.ofSeconds(30);
  private static final Duration PATIENCE_PER_MEMBER = Duration.ofSeconds(10);
  private static final Duration SEARCH = Duration.ofSeconds(10); // for a leader
  private static final Duration PING_TIMEOUT = Duration.ofSeconds(2);
  private static final String PING = "ping"; // an unknown cursor, which is answered at once
  private static final long PAUSE_MILLIS = 50;

  /** The keys after the entry at this position, and the members that do not vote. */
  record Content(Position position, SortedMap<String, String> values, List<String> learners) {}

  /** Some of them, and the argument that asks for the next page; "" after the last one. */
  private record Page(
      Position position, List<Command.Put> keys, List<String> learners, String next) {}

  /** The keys that an operator has not fetched yet. */
  private record Cursor(Position position, Iterator<Map.Entry<String, String>> rest) {}

  private final Map<String, Cursor> cursors = new ConcurrentHashMap<>();
  private volatile MemberProcess.Running member;
  private volatile Node node; // null until the member is admitted

  // In the member

  Export(MemberHttp http) {
    http.onOrder(
        ORDER,
        cursor -> (cursor.isEmpty() ? open() : Future.succeededFuture(cursors.remove(cursor)))
            .map(this::nextPage)
            .map(PAGES::encode));
  }

  void serve(MemberProcess.Running running) {
    member = running;
  }

  /** Exports from this node, and returns it. */
  Node from(Node started) {
    node = started;
    return started;
  }

  /**
   * The first read shows that the content has every acknowledged write. The second shows that all of
   * it is committed, because a {@link Replica} applies entries earlier. Null if this is not the leader.
   */
  private Future<Cursor> open() {
    if (node == null || node.resident() == null) {
      return Future.succeededFuture();
    }
    return read()
        .compose(content -> content == null
            ? Future.succeededFuture()
            : read()
                .map(later -> later != null
                        && later.position().epoch() == content.position().epoch()
                    ? new Cursor(content.position(), content.values().entrySet().iterator())
                    : null));
  }

  /** The content after a linearizable read; null if that fails. */
  private Future<Content> read() {
    return node.resident()
        .execute(new Command.Get(""))
        .compose(outcome -> outcome.isOk()
            ? member
                .vertx()
                .executeBlocking(
                    () -> contentOf(member.cluster().state(node.self(), Record.class)), false)
            : Future.succeededFuture());
  }

  private static Content contentOf(Record state) {
    if (state instanceof Replica.State replica) {
      return new Content(
          new Position(replica.epoch(), replica.applied()), replica.content(), List.of());
    }
    RaftNode.State raft = (RaftNode.State) state;
    return new Content(
        new Position(raft.currentTerm(), raft.commitIndex()), raft.data(), List.of());
  }

  private List<String> learners() {
    return node instanceof RaftServer raft ? raft.status().committed().learners() : List.of();
  }

  private Page nextPage(Cursor cursor) {
    if (cursor == null) {
      return null;
    }
    List<Command.Put> keys = new ArrayList<>();
    long length = 0;
    while (length < PAGE_CHARACTERS && cursor.rest().hasNext()) {
      Map.Entry<String, String> key = cursor.rest().next();
      keys.add(new Command.Put(key.getKey(), key.getValue()));
      length += key.getKey().length() + key.getValue().length();
    }
    String next = cursor.rest().hasNext() ? UUID.randomUUID().toString() : "";
    if (!next.isEmpty()) {
      cursors.put(next, cursor);
      member.vertx().setTimer(PATIENCE.toMillis(), gone -> cursors.remove(next));
    }
    return new Page(cursor.position(), keys, learners(), next);
  }

  // At the operator

  /** Asks the members in turn, until one of them leads and delivers everything; empty if none does. */
  static Optional<Content> fetch(Path data, ClusterFile list) throws InterruptedException {
    List<String> members = List.copyOf(list.members().keySet());
    long began = System.nanoTime();
    for (int turn = 0;
        turn < members.size() || System.nanoTime() - began < SEARCH.toNanos();
        turn++) {
      String member = members.get(turn % members.size());
      // A member that is paused or cut off must not use up the time of the others.
      boolean answers =
          OperatorClient.ask(data, member, ORDER, PING, PING_TIMEOUT).isPresent();
      Optional<Content> content = answers ? fetchFrom(data, member) : Optional.empty();
      if (content.isPresent()) {
        return content;
      }
      Thread.sleep(PAUSE_MILLIS);
    }
    return Optional.empty();
  }

  private static Optional<Content> fetchFrom(Path data, String member) {
    SortedMap<String, String> values = new TreeMap<>();
    Optional<Page> page;
    String cursor = "";
    do {
      page =
          OperatorClient.ask(data, member, ORDER, cursor, PATIENCE_PER_MEMBER).map(PAGES::decode);
      page.ifPresent(some -> some.keys().forEach(put -> values.put(put.key(), put.value())));
      cursor = page.map(Page::next).orElse("");
    } while (!cursor.isEmpty());
    return page.map(last -> new Content(last.position(), values, last.learners()));
  }
}
