package dev.understudy.cluster;

import dev.understudy.cluster.internal.codec.RecordWalk;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** A node without behaviour: sends what a test tells it to, and records what it receives. */
public final class Puppet extends Node {
  /** The messages received, oldest first. */
  public record State(List<Object> received) {}

  private final Class<?>[] families;
  private final List<Object> received = new ArrayList<>();

  /** Receives the messages of these sealed interfaces or records. */
  public Puppet(Class<?>... families) {
    this.families = families;
  }

  @Override
  protected Handlers handlers() {
    Handlers handlers = Handlers.of(families);
    for (Class<?> family : families) {
      Class<?>[] types =
          family.isSealed() ? family.getPermittedSubclasses() : new Class<?>[] {family};
      for (Class<?> type : types) {
        handlers.on(type, (from, message) -> received.add(message));
      }
    }
    return handlers;
  }

  /** Sends a message. As between processes, the sender's name is a new string each time. */
  public Future<Void> tell(String to, Record message) {
    return tell(to, List.of(message));
  }

  /** Sends these messages in one turn. */
  public Future<Void> tell(String to, List<? extends Record> messages) {
    List<Object> copies = RecordWalk.copiesOf(messages); // they wait for a turn
    return begin(promise -> {
      copies.forEach(
          copy -> instance.runtime().outbox().post(new String(self()), to, 0, (Record) copy));
      promise.complete();
    });
  }

  /** Sends these messages in one turn, waits so long, and returns what it has received since. */
  public List<Object> exchange(Cluster cluster, String to, Duration wait, Record... messages) {
    int before = received.size();
    cluster.await(tell(to, List.of(messages)));
    cluster.runFor(wait);
    return List.copyOf(received.subList(before, received.size()));
  }

  /** The messages of this type that it has received, oldest first. */
  public <M> List<M> received(Class<M> type) {
    return received.stream().filter(type::isInstance).map(type::cast).toList();
  }

  @Override
  public State state() {
    return new State(List.copyOf(received));
  }
}
