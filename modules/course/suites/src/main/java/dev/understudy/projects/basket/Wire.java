package dev.understudy.projects.basket;

import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Envelope;
import dev.understudy.cluster.InvariantBroken;
import dev.understudy.cluster.RecordCodec;
import dev.understudy.sim.Disturbance;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Counts the messages between regions, and keeps some so that they can arrive again. */
final class Wire {
  private static final RecordCodec CODEC = new RecordCodec();
  private static final int HEADER_BYTES = 20;
  private static final int MAX_PER_SECOND = 5_000;
  private static final int MAX_REMEMBERED = 2_000;

  record Letter(String from, String to, Record message) {}

  private final Cluster cluster;
  private final Set<Letter> old = new LinkedHashSet<>(); // so that equal heartbeats count once
  private int seen;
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
                count(new Letter(from, to, (Record) sent.message()));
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
    if (seen++ < MAX_REMEMBERED) {
      old.add(letter);
    }
  }

  /** The bytes that the regions send each other during an action. */
  long bytesDuring(Runnable action) {
    bytes = 0;
    isWeighing = true;
    action.run();
    isWeighing = false;
    return bytes;
  }

  /** Messages that were sent to this region, whether they have arrived or not. */
  List<Letter> sentTo(String region) {
    return old.stream().filter(letter -> letter.to().equals(region)).toList();
  }
}
