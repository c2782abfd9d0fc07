package dev.understudy.systems;

import dev.understudy.cluster.Handlers;
import dev.understudy.cluster.Node;
import java.time.Duration;
import java.util.List;

/**
 * Patroni's keys in etcd: the leader key, which expires unless its holder renews it, and the list of
 * members that may take it next. etcd is a cluster that survives the loss of a node; here one node
 * stands for it.
 */
final class LeaderKey extends Node {
  /** The messages between etcd and the members. */
  sealed interface Message {}

  /** Takes or renews the key, and names its heirs; {@code askedAt} is on the sender's clock. */
  record Hold(Duration askedAt, List<String> heirs) implements Message {}

  /** Grants a request. The revision grows each time that the key is taken. */
  record Held(long revision, Hold request) implements Message {}

  /** Tells the members that the key is free. */
  record Expired() implements Message {}

  /** The key, whose holder is "" if it has expired. */
  record Key(String holder, long revision, List<String> heirs) {}

  private final Duration timeToLive;

  private Key key; // durable

  LeaderKey(Duration timeToLive) {
    this.timeToLive = timeToLive;
  }

  @Override
  protected Handlers handlers() {
    return Handlers.of(Message.class)
        .on(Hold.class, this::onHold)
        .answers(Held.class, Expired.class);
  }

  @Override
  protected void onStart() {
    key = load(Key.class).orElse(new Key(Promotable.MEMBERS.get(0), 1, Promotable.MEMBERS));
    awaitExpiry();
  }

  private void onHold(String member, Hold request) {
    boolean inherits = key.holder().isEmpty() && key.heirs().contains(member);
    if (inherits || key.holder().equals(member)) {
      change(new Key(member, key.revision() + (inherits ? 1 : 0), request.heirs()));
      awaitExpiry();
      reply(new Held(key.revision(), request));
    }
  }

  private void awaitExpiry() {
    setTimer("expiry", timeToLive, () -> {
      traceRole("expired", key.revision());
      change(new Key("", key.revision(), key.heirs()));
      Promotable.MEMBERS.forEach(member -> send(member, new Expired()));
    });
  }

  private void change(Key next) {
    key = next;
    save(next);
  }

  @Override
  public Key state() {
    return key;
  }
}
