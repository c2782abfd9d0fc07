package dev.understudy.exam;

import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Puppet;
import dev.understudy.display.GridPicture;
import dev.understudy.exam.ExamQuestion.Part;
import dev.understudy.fencing.Fence;
import dev.understudy.fencing.FencedStorage;
import dev.understudy.fencing.Lease;
import dev.understudy.fencing.LeaseMessage.Granted;
import dev.understudy.fencing.PowerSwitch;
import dev.understudy.fencing.StorageMessage;
import dev.understudy.fencing.StorageMessage.Write;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Which fence stops this leader? {@link Lease}, {@link PowerSwitch} and {@link FencedStorage}. */
final class FenceQuestion {
  private static final List<String> FENCES = List.of("lease", "STONITH", "epoch");
  private static final String TEXT = """
      Without a fence, the old leader athens would send the writes A to E, and they would arrive \
      as drawn. N is the first write of the new leader, and the first that the storage hears of \
      the new epoch.
      Lease: athens asked for its last lease at %s ms, and it was granted at %s ms, for %s ms. The \
      clock of athens runs at %s%% of the true speed.
      STONITH: the switch gets its order at %s ms, and takes %s ms to cut the power.
      Epoch: the storage checks it.
      For each write, which fences would stop it? Judge each fence by itself. A write is stopped \
      if it is not sent, or not accepted.""";

  // In ms. Writes are at multiples of 100 and all limits between them, so that there are no ties.
  private final int asked;
  private final int percent;
  private final int length;
  private final int ordered;
  private final int delay;
  private final List<Integer> sent; // A to E
  private final List<Integer> arrives = new ArrayList<>(); // A to E, then N

  private FenceQuestion(Dice dice) {
    asked = dice.pick(List.of(50, 150));
    percent = dice.pick(List.of(50, 80));
    length = percent * dice.between(3, percent == 50 ? 7 : 5);
    ordered = dice.pick(List.of(250, 350));
    delay = 100 * dice.between(1, 3);
    sent = dice.shuffled(Dice.range(3, 8)).stream().limit(5).map(at -> 100 * at).toList();
    sent.forEach(at -> arrives.add(at + 100 * dice.between(0, Math.min(5, 12 - at / 100))));
    arrives.add(100 * dice.between(7, 9));
  }

  static Draft draw(Dice dice) {
    FenceQuestion question = new FenceQuestion(dice);
    return question.isFair() ? question.draft() : Draft.REJECTED;
  }

  /** At least four answers differ, and one write is so late that only the epoch stops it. */
  private boolean isFair() {
    List<List<Boolean>> stops = Dice.range(0, 4).stream()
        .map(at -> List.of(
            sent.get(at) > leaseEnd(),
            sent.get(at) > ordered + delay,
            arrives.get(at) > arrives.get(5)))
        .distinct()
        .toList();
    return arrives.stream().distinct().count() == 6
        && stops.size() >= 4
        && stops.contains(List.of(false, false, true));
  }

  private int leaseEnd() {
    return asked + length * 100 / percent;
  }

  private Draft draft() {
    List<Integer> times = Dice.range(2, 12).stream().map(at -> 100 * at).toList();
    List<List<Integer>> lanes = List.of(sent, arrives, List.of(-1, -1, -1, -1, -1, arrives.get(5)));
    GridPicture picture = Draft.grid(
        "ms",
        times,
        List.of("athens", "storage", "byzantium"),
        (lane, at) -> name(lanes.get(lane).indexOf(times.get(at))));
    for (int write = 0; write < 6; write++) {
      int lane = write < 5 ? 0 : 2;
      picture = picture.arrow(
          lane, times.indexOf(lanes.get(lane).get(write)), 1, times.indexOf(arrives.get(write)));
    }
    return new Draft(
        TEXT.formatted(asked, asked + 60, length, percent, ordered, delay), picture, play());
  }

  private List<Part> play() {
    try (Cluster cluster = Cluster.simulated(1)) {
      cluster.start(() -> new Puppet(StorageMessage.class), "athens");
      cluster.attach(FencedStorage::new, "storage");
      cluster.attach(() -> new PowerSwitch(Duration.ofMillis(delay), cluster::powerOff), "switch");
      cluster.join("network", new Puppet(StorageMessage.class, Fence.class));
      List<Integer> unsent = new ArrayList<>();
      for (int now = 0; now <= 1200; now += 50) {
        if (now == ordered) {
          cluster.tell("network", "switch", new Fence.Stop("athens", 2));
        }
        if (!cluster.isRunning("athens")) {
          unsent.add(sent.indexOf(now));
        }
        int write = arrives.indexOf(now);
        if (write >= 0) {
          cluster.tell("network", "storage", new Write(write < 5 ? 1 : 2, write));
        }
        cluster.runFor(Duration.ofMillis(50));
      }
      List<Write> accepted = cluster.state("storage", FencedStorage.State.class).accepted();
      return Dice.range(0, 4).stream()
          .map(
              write -> part(write, unsent.contains(write), !accepted.contains(new Write(1, write))))
          .toList();
    }
  }

  private Part part(int write, boolean isOff, boolean isRefused) {
    Lease lease = new Lease(1, Duration.ofMillis(length), Duration.ZERO);
    lease.onGranted("controller", new Granted(1, clock(asked)));
    List<Boolean> stops = List.of(!lease.isValid(clock(sent.get(write))), isOff, isRefused);
    return new Part(
        "Write " + name(write),
        Draft.selections(FENCES),
        Draft.words(
            Dice.range(0, 2).stream().filter(stops::get).map(FENCES::get).toList()),
        "It would leave at %s ms: %s the lease ends (%s + %s / %s = %s ms), and %s the power is off (%s ms). It would arrive %s N, so the storage %s it."
            .formatted(
                sent.get(write),
                when(stops.get(0)),
                asked,
                length,
                percent / 100.0,
                leaseEnd(),
                when(isOff),
                ordered + delay,
                when(isRefused),
                isRefused ? "refuses" : "accepts"));
  }

  private Duration clock(int millis) {
    return Duration.ofMillis(millis).multipliedBy(percent).dividedBy(100);
  }

  private static String when(boolean isAfter) {
    return isAfter ? "after" : "before";
  }

  private static String name(int write) {
    return write < 0 ? "" : "ABCDEN".substring(write, write + 1);
  }
}
