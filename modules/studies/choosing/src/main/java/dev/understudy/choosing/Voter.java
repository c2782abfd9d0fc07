package dev.understudy.choosing;

import dev.understudy.cluster.Handlers;
import dev.understudy.cluster.Node;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Remembers which copies are no longer in sync. A primary needs the consent of a majority of the
 * voters to drop a copy, and a copy needs it to stand for promotion. The two majorities share a
 * voter, which allows only what it is asked first. So a dropped copy is never promoted.
 *
 * <p>A dropped copy stays dropped, because nothing that fails in a review comes back.
 */
final class Voter extends Node {
  /** The primary of this epoch asks to go on without a copy. */
  record Drop(long epoch, String copy) {}

  /** Consents to {@link Drop}. */
  record Dropped(String copy) {}

  /** A copy asks whether it may lead this epoch. */
  record Stand(long epoch) {}

  /** Consents to {@link Stand}. */
  record Eligible(long epoch) {}

  /** For each copy, the latest epoch that it may lead, or {@link #DROPPED}. */
  record Register(SortedMap<String, Long> epochs) {}

  private static final long DROPPED = -1;

  private final SortedMap<String, Long> epochs = new TreeMap<>(); // durable, as its Register

  @Override
  protected Handlers handlers() {
    return Handlers.of().on(Drop.class, this::onDrop).on(Stand.class, this::onStand);
  }

  @Override
  protected void onStart() {
    load(Register.class).ifPresent(saved -> epochs.putAll(saved.epochs()));
  }

  private void onDrop(String primary, Drop drop) {
    if (drop.epoch() >= epochs.getOrDefault(drop.copy(), 0L)) {
      enter(drop.copy(), DROPPED);
      reply(new Dropped(drop.copy()));
    }
  }

  private void onStand(String copy, Stand stand) {
    long latest = epochs.getOrDefault(copy, 0L);
    if (latest != DROPPED) {
      enter(copy, Math.max(latest, stand.epoch()));
      reply(new Eligible(stand.epoch()));
    }
  }

  private void enter(String copy, long epoch) {
    epochs.put(copy, epoch);
    save(new Register(new TreeMap<>(epochs)));
  }
}
