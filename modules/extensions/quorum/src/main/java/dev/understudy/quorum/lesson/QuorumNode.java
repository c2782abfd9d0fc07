package dev.understudy.quorum.lesson;

import dev.understudy.cluster.ClientMessage.Done;
import dev.understudy.cluster.ClientMessage.Rejected;
import dev.understudy.cluster.ClientMessage.Request;
import dev.understudy.cluster.Handlers;
import dev.understudy.cluster.Node;
import dev.understudy.cluster.Outcome;
import dev.understudy.cluster.Require;
import dev.understudy.cluster.protocol.RequestFilter;
import dev.understudy.quorum.Version;
import dev.understudy.storage.Command;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * A replicated register without a leader: the node that a client asks coordinates its request.
 *
 * <p>A write is acknowledged once W of the N nodes have stored it, and a read asks R of them for
 * their copies and returns the newest. If R + W &gt; N, each read meets each earlier write in at least
 * one node.
 *
 * <p>That alone is not linearizable: while a write is under way, one read may return it and the next
 * one may not. So a read first makes sure that W nodes have what it returns (Attiya, Bar-Noy and
 * Dolev, 1995).
 *
 * <p>A client must always ask the same node. If it repeats a request, that node recognizes the write
 * and gives it the same version again. {@link dev.understudy.quorum.Keeper} lifts this restriction.
 */
public class QuorumNode extends Node {
  private static final Duration TIMEOUT = Duration.ofSeconds(1);

  /** What nodes send to each other. */
  public sealed interface Message {}

  /** A value of a key, or null if it was deleted or never written. */
  public record Copy(String key, String value, Version version) implements Message {}

  /** Asks for the copy of a key; the answer is a {@link Copy}. */
  public record Read(String key) implements Message {}

  /** Asks a node to store a copy unless it has a newer one. */
  public record Store(Copy copy) implements Message {}

  /** Confirms that this version, or a newer one, is on the sender's disk. */
  public record Stored(Version version) implements Message {}

  /** The state as seen by tests and tools. */
  public record State(SortedMap<String, Copy> copies) {}

  private final int r;
  private final int w;

  // Durable: a log of copies, from which a restarted node rebuilds these maps.
  private final SortedMap<String, Copy> copies = new TreeMap<>(); // the newest of each key
  private final SortedMap<String, Copy> writes = new TreeMap<>(); // the last write of each client

  /** Creates a node that reads from {@code r} nodes and writes to {@code w}. */
  public QuorumNode(int r, int w) {
    this.r = Require.atLeast("r", r, 1);
    this.w = Require.atLeast("w", w, 1);
  }

  @Override
  protected Handlers handlers() {
    return Handlers.of(Message.class)
        .on(Request.class, RequestFilter.keysOnly(this, this::onRequest))
        .on(Read.class, this::onRead)
        .on(Store.class, this::onStore)
        .answers(Copy.class, Stored.class);
  }

  @Override
  protected void onStart() {
    Require.between("r", r, 1, peers().size() + 1);
    Require.between("w", w, 1, peers().size() + 1);
    loadLog(Copy.class).forEach(this::apply);
  }

  // Coordinator

  private void onRequest(String client, Request request) {
    Command command = request.command();
    switch (command) {
      case Command.Get _ -> read(client, request);
      case Command.Put put -> write(client, request, put.value());
      case Command.Delete _ -> write(client, request, null);
      case null, default ->
        reply(new Rejected(request.sequence(), "a quorum can only read, write and delete"));
    }
  }

  private void read(String client, Request request) {
    askAll(new Read(request.command().key()), Copy.class, r, found -> {
      Copy newest = newest(found);
      long holders =
          found.stream().filter(copy -> copy.version().equals(newest.version())).count();
      Done done = new Done(request.sequence(), newest.value());
      if (holders >= w || newest.version().equals(Version.NONE)) {
        send(client, done);
      } else {
        store(newest, client, done);
      }
    });
  }

  private void write(String client, Request request, String value) {
    askAll(new Read(request.command().key()), Copy.class, r, found -> {
      Copy last = writes.get(client);
      long lastSequence = last == null ? 0 : last.version().sequence();
      if (request.sequence() < lastSequence) {
        return; // a late duplicate
      }
      if (request.sequence() > lastSequence) {
        long counter = newest(found).version().counter() + 1;
        Version version = new Version(counter, client, request.sequence());
        last = new Copy(request.command().key(), value, version);
        add(last); // before it is sent, so that a repeated request finds it
      }
      store(last, client, new Done(request.sequence(), null));
    });
  }

  private void store(Copy copy, String client, Done done) {
    askAll(new Store(copy), Stored.class, w, stored -> send(client, done));
  }

  /** Asks all nodes, this one included, and continues once {@code enough} have answered. */
  private <A extends Message> void askAll(
      Record question, Class<A> type, int enough, Consumer<List<A>> then) {
    List<A> answers = new ArrayList<>();
    Stream.concat(Stream.of(self()), peers().stream())
        .forEach(node -> ask(node, question, TIMEOUT, type, outcome -> {
          if (outcome instanceof Outcome.Ok<A> answer) {
            answers.add(answer.value());
            if (answers.size() == enough) {
              then.accept(answers);
            }
          }
        }));
  }

  private static Copy newest(List<Copy> found) {
    return found.stream().max(Comparator.comparing(Copy::version)).orElseThrow();
  }

  // Replica

  private void onRead(String coordinator, Read read) {
    reply(copyOf(read.key()));
  }

  private void onStore(String coordinator, Store store) {
    Copy copy = store.copy();
    if (copy.version().compareTo(copyOf(copy.key()).version()) > 0) {
      add(copy);
    }
    reply(new Stored(copy.version()));
  }

  private Copy copyOf(String key) {
    return copies.getOrDefault(key, new Copy(key, null, Version.NONE));
  }

  private void add(Copy copy) {
    append(copy);
    apply(copy);
  }

  private void apply(Copy copy) {
    copies.merge(copy.key(), copy, (a, b) -> newest(List.of(a, b)));
    writes.merge(
        copy.version().client(),
        copy,
        (a, b) -> b.version().sequence() > a.version().sequence() ? b : a);
  }

  @Override
  public State state() {
    return new State(new TreeMap<>(copies));
  }
}
