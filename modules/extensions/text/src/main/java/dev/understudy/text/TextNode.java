package dev.understudy.text;

import dev.understudy.cluster.Handlers;
import dev.understudy.cluster.Log;
import dev.understudy.cluster.Node;
import dev.understudy.text.SharedText.Operation;
import dev.understudy.text.TextMessage.Delta;
import dev.understudy.text.TextMessage.DeltaRequest;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Replicates a {@link SharedText}. Each edit is sent to all peers as a delta. As messages can get
 * lost, each node also regularly asks a random peer for what it lacks.
 *
 * <p>An edit never waits for a peer, so a node that is cut off can still be edited. The log of
 * deltas is not compacted.
 */
public class TextNode extends Node {
  private static final Duration GOSSIP_INTERVAL = Duration.ofMillis(100);

  /** The state as seen by tests and tools. */
  public record State(String text, SortedMap<String, Integer> version) {}

  private final Consumer<SharedText> observer;

  // Durable, as a log of deltas.
  Log<Delta> log;
  private SharedText text;

  /** Creates a node. */
  public TextNode() {
    this(text -> {});
  }

  /** Creates a node that shows its text to an observer, on its own event loop, at each change. */
  public TextNode(Consumer<SharedText> observer) {
    this.observer = observer;
  }

  @Override
  protected Handlers handlers() {
    return Handlers.of(TextMessage.class)
        .on(Delta.class, this::onDelta)
        .on(DeltaRequest.class, this::onDeltaRequest);
  }

  @Override
  protected void onStart() {
    log = openLog(Delta.class);
    replayLog();
    observer.accept(text);
    gossip();
  }

  private void replayLog() {
    text = new Text(agent());
    log.entries().forEach(delta -> text.merge(delta.operations()));
  }

  /** Changes with the disk: a node that has lost its characters must not reuse their ids. */
  private String agent() {
    return replicaId();
  }

  @Override
  protected boolean mayRejoinEmpty() {
    return true;
  }

  /** Inserts text before the character at this position. */
  public Future<State> insert(int position, String inserted) {
    return edit(current -> current.insert(position, inserted));
  }

  /** Deletes characters from this position on. */
  public Future<State> delete(int position, int length) {
    return edit(current -> current.delete(position, length));
  }

  /**
   * Edits the text. The future completes with the new state once it is durable, and fails if the
   * edit is refused.
   *
   * @param edit changes the text and returns the operations, none if it only reads; if it throws,
   *     the steps that it has made are undone
   */
  public Future<State> edit(Function<SharedText, List<Operation>> edit) {
    return begin(promise -> {
      SortedMap<String, Integer> before = text.version();
      try {
        text.merge(edit.apply(text));
      } catch (RuntimeException refused) {
        if (!text.version().equals(before)) {
          replayLog();
        }
        promise.fail(refused);
        return;
      }
      if (!text.version().equals(before)) {
        Delta delta = new Delta(before, text.since(before)); // also steps that it did not return
        log.append(delta);
        peers().forEach(peer -> send(peer, delta));
        observer.accept(text);
      }
      promise.complete(state());
    });
  }

  private void gossip() {
    if (!peers().isEmpty()) {
      requestDelta(peers().get(random().nextInt(peers().size())));
    }
    setTimer("gossip", GOSSIP_INTERVAL, this::gossip);
  }

  private void requestDelta(String peer) {
    send(peer, new DeltaRequest(text.version()));
  }

  private void onDeltaRequest(String peer, DeltaRequest request) {
    List<Operation> missing = text.since(request.version());
    if (!missing.isEmpty()) {
      send(peer, new Delta(request.version(), missing));
    }
  }

  private void onDelta(String peer, Delta delta) {
    if (!hasReceived(delta.version())) {
      requestDelta(peer); // an earlier delta was lost or is late
      return;
    }
    SortedMap<String, Integer> before = text.version();
    text.merge(delta.operations());
    if (!text.version().equals(before)) {
      log.append(delta);
      observer.accept(text);
    }
  }

  private boolean hasReceived(SortedMap<String, Integer> version) {
    SortedMap<String, Integer> own = text.version();
    return version.entrySet().stream()
        .allMatch(agent -> own.getOrDefault(agent.getKey(), 0) >= agent.getValue());
  }

  @Override
  public State state() {
    return new State(text.toString(), text.version());
  }
}
