package dev.understudy.zoo.backup;

import dev.understudy.backup.Kind;
import dev.understudy.storage.UnsyncedLoss;
import java.util.List;
import java.util.Random;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * A step of {@link BackupChaos}. It contains everything that is random, so any part of a list of
 * steps is a valid run. A link is chosen by a number, modulo the number of links.
 */
public sealed interface BackupStep {
  /** The step in words. */
  String words();

  record Write(int commands) implements BackupStep {
    @Override
    public String words() {
      return commands + (commands == 1 ? " command is" : " commands are") + " executed";
    }
  }

  record TakeSnapshot() implements BackupStep {
    @Override
    public String words() {
      return "a snapshot is made";
    }
  }

  /**
   * A backup is made.
   *
   * @param meanwhile the number of commands that are executed after each chunk, before a snapshot
   */
  record BackUp(Kind kind, int meanwhile) implements BackupStep {
    @Override
    public String words() {
      return "a backup is made, " + kind.word()
          + (meanwhile == 0
              ? ""
              : "; after each chunk " + meanwhile
                  + " commands are executed and a snapshot is made");
    }
  }

  record RestoreLink(int link) implements BackupStep {
    @Override
    public String words() {
      return "link " + link + " is restored";
    }
  }

  /** The state at the time of a commit is restored. */
  record RestoreTime(int commit) implements BackupStep {
    @Override
    public String words() {
      return "the state at the time of commit " + commit + " is restored";
    }
  }

  record RestoreWithoutParent(int link) implements BackupStep {
    @Override
    public String words() {
      return "link " + link + " is restored while its parent is missing";
    }
  }

  record RestoreOver(int link) implements BackupStep {
    @Override
    public String words() {
      return "link " + link + " is restored to a disk that is not empty";
    }
  }

  record RestoreForged(int link) implements BackupStep {
    @Override
    public String words() {
      return "link " + link + " is restored after a foreign file was added to its manifest";
    }
  }

  /**
   * Old backups are deleted.
   *
   * @param keep the number of full backups to keep
   * @param powerCutAt the change of the target at which its power fails; 0 if it does not
   * @param chance the seed for what is lost then
   */
  record Prune(int keep, int powerCutAt, UnsyncedLoss loss, int chance) implements BackupStep {
    @Override
    public String words() {
      return "old backups are deleted, " + keep + " full kept"
          + (powerCutAt == 0
              ? ""
              : "; the power of the target fails at change " + powerCutAt + ", " + loss.words());
    }
  }

  /** A bit of the store flips before it is backed up and verified. */
  record VerifyRotten(int place, int bit) implements BackupStep {
    @Override
    public String words() {
      return "bit " + bit + " of byte " + place
          + " of the store flips, and the store is backed up and verified";
    }
  }

  /** The steps of a run with this seed. */
  static List<BackupStep> run(long seed) {
    Random random = new Random(seed);
    return Stream.generate(() -> draw(random)).limit(30).toList();
  }

  /** Draws a step. */
  static BackupStep draw(RandomGenerator random) {
    int dice = random.nextInt(100);
    if (dice < 30) {
      return new Write(1 + random.nextInt(12));
    } else if (dice < 36) {
      return new TakeSnapshot();
    } else if (dice < 62) {
      Kind kind =
          random.nextInt(3) == 0 ? Kind.FULL : random.nextBoolean() ? Kind.INCREMENTAL : Kind.LOG;
      return new BackUp(kind, random.nextInt(4) == 0 ? random.nextInt(30) : 0);
    } else if (dice < 94) {
      return restore(random, dice);
    } else if (dice < 97) {
      UnsyncedLoss[] losses = UnsyncedLoss.values();
      return new Prune(
          1 + random.nextInt(2),
          random.nextInt(30),
          losses[random.nextInt(losses.length)],
          random.nextInt(1 << 16));
    }
    return new VerifyRotten(random.nextInt(1 << 16), random.nextInt(8));
  }

  private static BackupStep restore(RandomGenerator random, int dice) {
    int which = random.nextInt(1000);
    if (dice < 70) {
      return new RestoreLink(which);
    } else if (dice < 79) {
      return new RestoreTime(which);
    } else if (dice < 85) {
      return new RestoreWithoutParent(which);
    }
    return dice < 90 ? new RestoreOver(which) : new RestoreForged(which);
  }

  /** Simpler steps that may break the same promise. */
  default List<BackupStep> simpler() {
    if (this instanceof Write write && write.commands() > 1) {
      return List.of(new Write(1), new Write(write.commands() / 2));
    }
    if (this instanceof BackUp made && made.meanwhile() > 0) {
      return List.of(new BackUp(made.kind(), 0), new BackUp(made.kind(), made.meanwhile() / 2));
    }
    if (this instanceof Prune prune && prune.powerCutAt() > 0) {
      return List.of(new Prune(1, 0, UnsyncedLoss.ALL, 0));
    }
    return List.of();
  }
}
