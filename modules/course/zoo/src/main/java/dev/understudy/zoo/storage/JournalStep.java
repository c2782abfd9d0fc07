package dev.understudy.zoo.storage;

import dev.understudy.storage.UnsyncedLoss;
import java.util.List;
import java.util.Random;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * One event in a {@link JournalChaos} run. The steps contain all random decisions, so any subset of
 * a list of steps is a valid run.
 */
public sealed interface JournalStep {
  /** The event in words. */
  String words();

  /** A record with this many bytes is written. */
  record Append(int bytes) implements JournalStep {
    @Override
    public String words() {
      return "a record of " + bytes + (bytes == 1 ? " byte" : " bytes") + " is written";
    }
  }

  /** All written records are flushed. */
  record Flush() implements JournalStep {
    @Override
    public String words() {
      return "all written records are flushed";
    }
  }

  /** The oldest sync in progress ends. */
  record EndSync() implements JournalStep {
    @Override
    public String words() {
      return "the oldest sync under way ends";
    }
  }

  /** The next sync will fail. */
  record FailSync() implements JournalStep {
    @Override
    public String words() {
      return "the next sync will fail";
    }
  }

  /**
   * The power fails and returns.
   *
   * @param powerCutAfter a second failure comes after this many syncs of the recovery; none if
   *     negative
   * @param chance determines what is torn
   */
  record Crash(UnsyncedLoss loss, int powerCutAfter, int chance) implements JournalStep {
    @Override
    public String words() {
      return PowerCut.words(loss, powerCutAfter);
    }
  }

  /** The process ends, and another one opens the journal. The page cache survives. */
  record Kill() implements JournalStep {
    @Override
    public String words() {
      return "the process is killed and starts again";
    }
  }

  /** The power fails and returns, and one bit of a durable byte has flipped. */
  record Rot(int place, int bit) implements JournalStep {
    @Override
    public String words() {
      return "the power goes and comes back, and bit " + bit + " of byte " + place + " has flipped";
    }
  }

  /** The number of steps in a run. */
  int LIFE = 150;

  /** The run of a seed. */
  static List<JournalStep> life(long seed) {
    Random random = new Random(seed);
    return Stream.generate(() -> draw(random)).limit(LIFE).toList();
  }

  /** Draws a step. */
  static JournalStep draw(RandomGenerator random) {
    int dice = random.nextInt(100);
    if (dice < 47) {
      return new Append(random.nextInt(64));
    } else if (dice < 66) {
      return new Flush();
    } else if (dice < 90) {
      return new EndSync();
    } else if (dice < 92) {
      return new FailSync();
    } else if (dice < 93) {
      return new Kill();
    } else if (dice < 94) {
      return new Rot(random.nextInt(1 << 16), random.nextInt(8));
    }
    return crash(random);
  }

  private static Crash crash(RandomGenerator random) {
    UnsyncedLoss[] losses = UnsyncedLoss.values();
    return new Crash(
        losses[random.nextInt(losses.length)],
        random.nextInt(10) == 0 ? random.nextInt(4) : -1,
        random.nextInt(1 << 16));
  }

  /** Simpler steps that may have the same effect. */
  default List<JournalStep> simpler() {
    if (this instanceof Append append && append.bytes() > 1) {
      return List.of(new Append(1), new Append(append.bytes() / 2));
    }
    Crash plain = new Crash(UnsyncedLoss.ALL, -1, 0);
    return this instanceof Crash && !equals(plain) ? List.of(plain) : List.of();
  }
}
