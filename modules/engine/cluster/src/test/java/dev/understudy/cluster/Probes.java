package dev.understudy.cluster;

import dev.understudy.cluster.Probe.Message;
import io.vertx.core.Future;
import java.time.Duration;

/** What tests let a {@link Probe} do. */
final class Probes {
  private Probes() {}

  /** One round trip to another probe. */
  static Future<Outcome<Message.Pong>> ping(Probe probe, String other, long number) {
    return ping(probe, other, number, Probe.PATIENCE);
  }

  /** The same with another timeout. */
  static Future<Outcome<Message.Pong>> ping(
      Probe probe, String other, long number, Duration timeout) {
    return probe.begin(promise ->
        probe.ask(other, new Message.Ping(number), timeout, Message.Pong.class, promise::complete));
  }

  /** Sends without waiting for anything. */
  static Future<Void> tell(Probe probe, String other, long from, long to) {
    return probe.begin(promise -> {
      for (long n = from; n <= to; n++) {
        probe.send(other, new Message.Keep(n));
      }
      promise.complete();
    });
  }

  /** Sets a timer, sets it again, sets and cancels another; the diary tells what fired. */
  static Future<Void> timers(Probe probe) {
    return probe.begin(promise -> {
      probe.setTimer("again", Duration.ofMillis(5), () -> probe.heard.add("first"));
      probe.setTimer("again", Duration.ofMillis(15), () -> probe.heard.add("second"));
      probe.setTimer("cancelled", Duration.ofMillis(5), () -> probe.heard.add("cancelled"));
      probe.setTimer("end", Duration.ofMillis(40), promise::complete);
      probe.cancelTimer("cancelled");
    });
  }

  /** A timer that would fire after this delay. */
  static Future<Void> timer(Probe probe, Duration delay) {
    return probe.begin(promise -> {
      probe.setTimer("late", delay, () -> probe.heard.add("late"));
      promise.complete();
    });
  }
}
