package dev.understudy.zoo.storage;

import dev.understudy.storage.UnsyncedLoss;
import java.util.List;
import java.util.Random;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * One event in a {@link StoreChaos} run. The steps contain all random decisions, so any subset of a
 * list of steps is a valid run.
 */
public sealed interface StoreStep {
  /** The event in words. */
  String words();

  /**
   * A client appends to a value.
   *
   * @param before negative for a new command; 0 retries the client's last command, 1 the one before
   *     it
   */
  record Ask(int client, int key, int before) implements StoreStep {
    @Override
    public String words() {
      return before < 0
          ? "client " + client + " appends to key " + key
          : "client " + client + " asks again what it asked "
              + (before == 0 ? "last" : before + " before its last");
    }
  }

  /** One of the syncs in progress ends. */
  record EndSync(int which) implements StoreStep {
    @Override
    public String words() {
      return "sync " + which + " of those under way ends";
    }
  }

  /** A snapshot begins. */
  record TakeSnapshot() implements StoreStep {
    @Override
    public String words() {
      return "a snapshot is begun";
    }
  }

  /** Ends the hold on the files of the store, or begins one. */
  record ChangeHold() implements StoreStep {
    @Override
    public String words() {
      return "a hold on the store ends, or begins if there was none";
    }
  }

  /** The disk has room for this many more bytes, or without a limit if negative. */
  record Full(int bytesLeft) implements StoreStep {
    @Override
    public String words() {
      return bytesLeft < 0
          ? "the disk has room again"
          : "the disk has room for " + bytesLeft + " more bytes";
    }
  }

  /** The next sync will fail. */
  record FailSync() implements StoreStep {
    @Override
    public String words() {
      return "the next sync will fail";
    }
  }

  /** Everything so far has been backed up. */
  record BackUp() implements StoreStep {
    @Override
    public String words() {
      return "everything so far has been backed up";
    }
  }

  /**
   * The power fails and returns.
   *
   * @param powerCutAfter a second failure comes after this many syncs of the opening; none if
   *     negative
   * @param chance determines what is torn, and the clock afterwards
   */
  record Crash(UnsyncedLoss loss, int powerCutAfter, int chance) implements StoreStep {
    @Override
    public String words() {
      return PowerCut.words(loss, powerCutAfter);
    }
  }

  /** The power fails and returns, and one bit of a snapshot has flipped. */
  record RotSnapshot(int which, int place, int bit) implements StoreStep {
    @Override
    public String words() {
      return "the power goes and comes back, and bit " + bit + " of byte " + place + " of snapshot "
          + which + " has flipped";
    }
  }

  /** The number of steps in a run. */
  int LIFE = 250;

  /** The run of a seed. */
  static List<StoreStep> life(long seed) {
    Random random = new Random(seed);
    return Stream.generate(() -> draw(random)).limit(LIFE).toList();
  }

  /** Draws a step. */
  static StoreStep draw(RandomGenerator random) {
    int dice = random.nextInt(100);
    if (dice < 45) {
      int before = random.nextInt(4) == 0 ? random.nextInt(2) : -1;
      return new Ask(random.nextInt(3), random.nextInt(5), before);
    } else if (dice < 79) {
      return new EndSync(random.nextInt(12));
    } else if (dice < 87) {
      return new TakeSnapshot();
    } else if (dice < 90) {
      return new ChangeHold();
    } else if (dice < 92) {
      return new Full(random.nextBoolean() ? -1 : random.nextInt(300));
    } else if (dice < 94) {
      return new FailSync();
    } else if (dice < 95) {
      return new BackUp();
    } else if (dice < 96) {
      return new RotSnapshot(random.nextInt(4), random.nextInt(1 << 16), random.nextInt(8));
    }
    return crash(random);
  }

  private static Crash crash(RandomGenerator random) {
    UnsyncedLoss[] losses = UnsyncedLoss.values();
    return new Crash(
        losses[random.nextInt(losses.length)],
        random.nextInt(10) == 0 ? random.nextInt(6) : -1,
        random.nextInt(1 << 16));
  }

  /** Simpler steps that may have the same effect. */
  default List<StoreStep> simpler() {
    if (this instanceof Ask && !equals(new Ask(0, 0, -1))) {
      return List.of(new Ask(0, 0, -1));
    }
    if (this instanceof EndSync end && end.which() > 0) {
      return List.of(new EndSync(0));
    }
    Crash plain = new Crash(UnsyncedLoss.ALL, -1, 0);
    return this instanceof Crash && !equals(plain) ? List.of(plain) : List.of();
  }
}
