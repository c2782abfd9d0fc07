package dev.understudy.cluster;

import io.vertx.core.Future;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** A node that does what it is told, so that tests can watch how it is done. */
public class Probe extends Node {
  /** To an answer that comes, also on a busy machine. */
  static final Duration LONG = Duration.ofSeconds(50);

  /** To an answer that does not come. */
  static final Duration SHORT = Duration.ofMillis(200);

  static final Duration PATIENCE = Duration.ofMillis(500);

  /** What probes say to each other. */
  public sealed interface Message {
    /** A number to be kept. */
    record Keep(long number) implements Message {}

    /** The answer: it is kept. */
    record Kept(long number) implements Message {}

    /** To be answered at once. */
    record Ping(long number) implements Message {}

    /** The answer. */
    record Pong(long number) implements Message {}
  }

  /** The last number that was kept. */
  record Number(long number) {}

  /** What a probe has seen. */
  public record State(long kept, List<Long> log, List<String> heard) {}

  long kept; // durable, because it was promised
  List<Long> log = new ArrayList<>(); // durable
  final List<String> heard = new ArrayList<>(); // volatile: a diary
  int turns; // volatile

  @Override
  protected Handlers handlers() {
    return Handlers.of(Message.class)
        .on(Message.Keep.class, this::onKeep)
        .on(Message.Kept.class, (from, kept) -> heard.add("kept " + kept.number()))
        .on(Message.Ping.class, (from, ping) -> reply(new Message.Pong(ping.number())))
        .on(Message.Pong.class, (from, pong) -> heard.add("pong " + pong.number()));
  }

  @Override
  protected void onStart() {
    kept = load(Number.class).map(Number::number).orElse(0L);
    loadLog(Number.class).forEach(entry -> log.add(entry.number()));
  }

  void onKeep(String from, Message.Keep keep) {
    reply(new Message.Kept(keep.number())); // asked first, and yet it leaves last
    kept = keep.number();
    save(new Number(keep.number()));
    append(new Number(keep.number()));
    log.add(keep.number());
  }

  @Override
  protected void endOfTurn() {
    turns++;
  }

  @Override
  public State state() {
    return new State(kept, List.copyOf(log), List.copyOf(heard));
  }

  /** Asks another probe to keep a number; the future completes with what is known of it. */
  public Future<Outcome<Message.Kept>> keepAt(String other, long number) {
    return keepAt(other, number, PATIENCE);
  }

  /** The same with other patience. */
  Future<Outcome<Message.Kept>> keepAt(String other, long number, Duration patience) {
    return begin(promise ->
        ask(other, new Message.Keep(number), patience, Message.Kept.class, promise::complete));
  }
}
