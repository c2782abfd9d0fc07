package dev.understudy.projects.basket;

import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Envelope;
import dev.understudy.cluster.InvariantBroken;
import dev.understudy.cluster.RecordCodec;
import dev.understudy.sim.Disturbance;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Counts the messages between regions, and keeps some so that they can arrive again. */
final class Wire {
  private static final RecordCodec CODEC = new RecordCodec();
  private static final int HEADER_BYTES = 20;
  private static final int MAX_PER_SECOND = 5_000;
  private static final int MAX_REMEMBERED = 300; // of each type

  record Letter(String from, String to, Record message, Duration sent) {}

  private final Cluster cluster;
  private final Map<Class<?>, Map<List<Object>, Letter>> old = new LinkedHashMap<>();
  private long second;
  private int inThisSecond;
  private boolean isWeighing;
  private long bytes;

  Wire(Cluster cluster) {
    this.cluster = cluster;
    // The first obstacle sees every message. This one stops none.
    cluster
        .network()
        .begin(new Disturbance.Obstacle(
            (from, to, body) -> {
              if (Shop.REGIONS.contains(from)
                  && Shop.REGIONS.contains(to)
                  && body instanceof Envelope sent) {
                count(new Letter(from, to, (Record) sent.message(), cluster.now()));
              }
              return false;
            },
            "counted"));
    cluster.afterEachTurn(() -> InvariantBroken.unless(
        inThisSecond < MAX_PER_SECOND,
        "BA5 messages do not multiply",
        "the regions sent 5,000 in one second. Is every answer answered again?"));
  }

  private void count(Letter letter) {
    long now = cluster.now().toSeconds();
    inThisSecond = now == second ? inThisSecond + 1 : 1;
    second = now;
    if (isWeighing) {
      bytes += HEADER_BYTES + CODEC.encode(letter.message()).length();
    }
    var ofType = old.computeIfAbsent(letter.message().getClass(), _ -> new LinkedHashMap<>());
    if (ofType.size() < MAX_REMEMBERED) { // equal heartbeats count once
      ofType.putIfAbsent(List.of(letter.from(), letter.to(), letter.message()), letter);
    }
  }

  /** The bytes that the regions have sent each other since the first call. */
  long bytes() {
    isWeighing = true;
    return bytes;
  }

  /** The bytes that the regions send each other during an action. */
  long bytesDuring(Runnable action) {
    long before = bytes();
    action.run();
    return bytes - before;
  }

  /** Messages to this region whose senders run, whether they have arrived or not, by type. */
  List<List<Letter>> sentTo(String region) {
    return old.values().stream()
        .map(ofType -> ofType.values().stream()
            .filter(letter -> letter.to().equals(region) && cluster.isRunning(letter.from()))
            .toList())
        .filter(letters -> !letters.isEmpty())
        .toList();
  }
}
