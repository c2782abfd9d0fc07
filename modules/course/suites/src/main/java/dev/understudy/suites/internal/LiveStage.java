package dev.understudy.suites.internal;

import static dev.understudy.cluster.InvariantBroken.unless;

import dev.understudy.cluster.Client;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Node;
import dev.understudy.cluster.Outcome;
import dev.understudy.cluster.SteadyWriter;
import dev.understudy.cluster.SteadyWriter.Receipt;
import dev.understudy.display.Display;
import dev.understudy.display.Live;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** The cluster of a {@link LiveStory}, with its audience and its picture. */
public final class LiveStage {
  static final List<String> CITIES = List.of("athens", "byzantium", "cyrene");
  static final Duration REAL_LIMIT = Duration.ofMinutes(1); // the machine may be busy

  private static final Duration VIRTUAL_LIMIT = Duration.ofSeconds(15);
  private static final Duration GLANCE = Duration.ofMillis(10);
  private static final int WRITES = 10; // enough to be seen in a picture
  private static final int WIDTH = 96;

  /** Something has not happened in time. In real time that proves no mistake. */
  private static final class Overdue extends RuntimeException {
    private static final long serialVersionUID = 1;

    Overdue(String message) {
      super(message);
    }
  }

  final Cluster cluster;
  private final String title;
  private final Consumer<String> audience;
  private Live live; // null until the nodes have started

  /** Creates the stage for a cluster without nodes. The audience hears each step at once. */
  public LiveStage(Cluster cluster, String title, Consumer<String> audience) {
    this.cluster = cluster;
    this.title = title;
    this.audience = audience;
  }

  /** Plays a story to its end, and throws what it or a node throws. */
  public void play(LiveStory story) {
    try {
      story.plot().accept(this);
      cluster.runFor(Duration.ZERO); // a node may have thrown after the last wait
    } catch (Overdue overdue) {
      if (cluster.isSimulated()) {
        throw new AssertionError(overdue.getMessage(), overdue);
      }
      throw new IllegalStateException(
          overdue.getMessage() + "\nNo rule was seen to break. If the machine is busy, try again.",
          overdue);
    }
  }

  /** The last frame; empty if the nodes did not start. */
  Optional<String> picture() {
    return Optional.ofNullable(live).map(drawn -> drawn.frame().svg());
  }

  Live live() {
    if (live == null) {
      live = Display.live(cluster, title);
    }
    return live;
  }

  void start(Supplier<? extends Node> members) {
    cluster.start(members, CITIES.toArray(String[]::new));
  }

  void tell(String sentence) {
    audience.accept(
        sentence.replaceAll("(?=.{" + WIDTH + "})(.{1," + (WIDTH - 2) + "}) ", "$1\n  "));
  }

  /** Lets a fault or a calm last, so that the picture shows it. No verdict may need this time. */
  void linger(long millis) {
    live();
    cluster.runFor(Duration.ofMillis(millis));
  }

  /** Runs until something happens, such as "athens leads". */
  void await(String what, BooleanSupplier hasHappened) {
    await(what, hasHappened, () -> "");
  }

  /** The same, and says what is seen instead if it does not happen. */
  void await(String what, BooleanSupplier hasHappened, Supplier<String> instead) {
    Duration limit = cluster.isSimulated() ? VIRTUAL_LIMIT : REAL_LIMIT;
    Duration end = cluster.now().plus(limit);
    live();
    while (!hasHappened.getAsBoolean()) {
      if (cluster.now().compareTo(end) >= 0) {
        String seen = instead.get();
        throw new Overdue("This did not happen within " + limit.toSeconds() + " s: " + what + "."
            + (seen.isEmpty() ? "" : " Instead, " + seen + "."));
      }
      cluster.runFor(GLANCE);
    }
  }

  /** Repeats a call until its outcome is OK: on a stalled machine, a client gives up first. */
  <T> T served(String what, Supplier<Future<Outcome<T>>> call) {
    List<Future<Outcome<T>>> attempts = new ArrayList<>(List.of(call.get()));
    cluster.waitFor(attempts.get(0)::isComplete, GLANCE); // most answers come at once
    await(what, () -> {
      Future<Outcome<T>> last = attempts.get(0);
      if (last.isComplete() && !(last.succeeded() && last.result().isOk())) {
        attempts.add(0, call.get());
        return false;
      }
      return last.isComplete();
    });
    return ((Outcome.Ok<T>) attempts.get(0).result()).value();
  }

  /**
   * Runs until alice has ten more receipts, and returns her longest wait for one of them.
   *
   * @param when completes "alice gets 10 more receipts"
   */
  String awaitWrites(SteadyWriter alice, String when) {
    Duration last = cluster.now();
    int before = alice.receipts().size();
    await(
        "alice gets " + WRITES + " more receipts " + when,
        () -> alice.receipts().size() >= before + WRITES,
        () -> "she got " + (alice.receipts().size() - before));
    long longest = 0;
    for (Receipt receipt : alice.receipts().subList(before, before + WRITES)) {
      Duration since = receipt.sent().compareTo(last) > 0 ? receipt.sent() : last;
      longest = Math.max(longest, receipt.acknowledged().minus(since).toMillis());
      last = receipt.acknowledged();
    }
    return longest + " ms";
  }

  /** Stops alice, and lets bob read each write for which she has a receipt. */
  void audit(SteadyWriter alice, Client bob) {
    alice.stop();
    List<Receipt> receipts = alice.receipts();
    for (Receipt receipt : receipts) {
      String found = served("bob reads " + receipt.key(), () -> bob.get(receipt.key()));
      unless(
          receipt.value().equals(found),
          "no acknowledged write is lost",
          "alice has a receipt for " + receipt.key() + ", and bob reads " + found);
    }
    tell("Bob reads all " + receipts.size() + " writes for which alice has a receipt.");
  }

  /** A name at the beginning of a sentence. */
  static String capital(String name) {
    return name.substring(0, 1).toUpperCase(Locale.ROOT) + name.substring(1);
  }
}
