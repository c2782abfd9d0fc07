package dev.understudy.projects.backups;

import dev.understudy.projects.backups.BackupMessage.DeleteObject;
import dev.understudy.projects.backups.BackupMessage.GetObject;
import dev.understudy.projects.backups.BackupMessage.ListObjects;
import dev.understudy.projects.backups.BackupMessage.PutObject;
import dev.understudy.projects.backups.SlowVault.Item;
import dev.understudy.projects.backups.SlowVault.Mishap;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/** Aims faults by what the vault sees, which is all that is known about a design. */
final class Aim {
  private static final List<Mishap> MISHAPS = List.of(
      Mishap.LOST_REQUEST,
      Mishap.LOST_REQUEST,
      Mishap.LOST_ANSWER,
      Mishap.LATE_REQUEST,
      Mishap.LATE_ANSWER);

  private final Run run;
  private final Consumer<String> say;
  private Duration lastMishap = Contract.DAY.negated();
  private boolean hasHit;

  Aim(Run run, Consumer<String> say) {
    this.run = run;
    this.say = say;
  }

  /** True if the fault that was aimed last has happened. */
  boolean hasHit() {
    return hasHit;
  }

  /** Withdraws all faults that have not happened. */
  void clear() {
    run.vault.fate = request -> Mishap.NONE;
    run.vault.witness = request -> {};
    run.disarm();
  }

  /** One of the first puts and deletes from now on. */
  static Predicate<Record> atUpload(RandomGenerator random, int among) {
    return nth(1 + random.nextInt(among), Aim::isChange);
  }

  /** A request of a store that restores: a listing, an early or any get, or a change. */
  Predicate<Record> atRestore(RandomGenerator random) {
    int objects = Math.max(1, run.vault.items().size());
    Predicate<Record> get = GetObject.class::isInstance;
    return switch (random.nextInt(6)) {
      case 0, 4 -> nth(1, ListObjects.class::isInstance);
      case 1 -> nth(1 + random.nextInt(3), get);
      case 2 -> nth(objects, get);
      case 3 -> nth(1, Aim::isChange).or(nth(objects, get));
      default -> nth(1 + random.nextInt(objects), get);
    };
  }

  /**
   * A request of a store that prunes. That shows as a delete, as a put that replaces an object, or
   * as any change long after the last write.
   */
  Predicate<Record> atPruning(RandomGenerator random) {
    Predicate<Record> delete = DeleteObject.class::isInstance;
    Predicate<Record> unprompted = request -> isChange(request)
        && run.now().minus(run.history.latest().done()).compareTo(Contract.SAFE_AFTER) > 0;
    Predicate<Record> replaces =
        request -> request instanceof PutObject put && run.vault.has(put.name());
    int nth = 1 + random.nextInt(1 + random.nextInt(6));
    return switch (random.nextInt(4)) {
      case 0 -> nth(nth, delete);
      case 1 -> nth(nth, replaces.or(delete));
      default -> nth(nth, unprompted).or(nth(nth + 4, delete));
    };
  }

  /** A request of a store that checks its objects: the third get in a row. */
  static Predicate<Record> atCheck() {
    int[] gets = {0};
    return request -> {
      gets[0] = request instanceof GetObject ? gets[0] + 1 : 0;
      return gets[0] == 3;
    };
  }

  /** Tells when the vault executes this request. */
  void watch(Predicate<Record> cue, Consumer<Record> action) {
    hasHit = false;
    run.vault.witness = request -> {
      if (cue.test(request)) {
        run.vault.witness = other -> {};
        hasHit = true;
        action.accept(request);
        run.wake();
      }
    };
  }

  /** Crashes the store when the vault executes this request. */
  void blow(Predicate<Record> cue, boolean losesDisk) {
    watch(cue, request -> run.strikeSoon(losesDisk, " as the vault executes " + request));
  }

  /** Lets one request go wrong. */
  void mishap(Predicate<Record> cue, RandomGenerator random) {
    awaitMishap();
    Mishap mishap = MISHAPS.get(random.nextInt(MISHAPS.size()));
    hasHit = false;
    run.vault.fate = request -> {
      if (!cue.test(request)) {
        return Mishap.NONE;
      }
      run.vault.fate = other -> Mishap.NONE;
      say.accept(request + " " + mishap.words);
      hasHit = true;
      run.wake();
      return begin(mishap);
    };
  }

  /** Lets requests go wrong almost as often as the contract allows. */
  void mishaps(RandomGenerator random) {
    run.vault.fate = request -> {
      boolean happens = isMishapAllowed() && random.nextBoolean();
      return happens ? begin(MISHAPS.get(random.nextInt(MISHAPS.size()))) : Mishap.NONE;
    };
  }

  /** Delays every put and delete that the contract allows to be late. */
  void lateRequests() {
    run.vault.fate = request ->
        (isChange(request) && isMishapAllowed()) ? begin(Mishap.LATE_REQUEST) : Mishap.NONE;
  }

  /** Loses such requests as often as the contract allows, and tells of each. */
  void lose(Predicate<Record> cue, Runnable then) {
    run.vault.fate = request -> {
      if (!isMishapAllowed() || !cue.test(request)) {
        return Mishap.NONE;
      }
      say.accept(request + " " + Mishap.LOST_REQUEST.words);
      then.run();
      return begin(Mishap.LOST_REQUEST);
    };
  }

  /** Loses such requests with a crash, but not within an hour of another or of the 12 hours' end. */
  void crashesAt(Predicate<Record> cue) {
    Duration last = run.now().plus(Contract.REPAIR_LIMIT).minus(Contract.HOUR);
    lose(
        cue.and(request ->
            run.now().minus(run.crashedAt()).toHours() > 0 && run.now().compareTo(last) < 0),
        () -> run.strikeSoon(false, ""));
  }

  static Predicate<Record> changeOf(String name) {
    return request -> request.equals(new DeleteObject(name))
        || (request instanceof PutObject put && put.name().equals(name));
  }

  /** Loses the next put, and then the disk, at the last moment before the nth later one is sent. */
  void lossBeforeARetry(int nth) {
    awaitMishap();
    Predicate<Record> first = nth(1, PutObject.class::isInstance);
    Predicate<Record> last = nth(1 + nth, PutObject.class::isInstance);
    hasHit = false;
    run.vault.fate = request -> {
      if (last.test(request)) {
        hasHit = true;
        run.strikeSoon(true, " just before it sends " + request);
        return Mishap.LOST_REQUEST;
      } else if (first.test(request)) {
        say.accept(request + " " + Mishap.LOST_REQUEST.words);
        return begin(Mishap.LOST_REQUEST);
      }
      boolean wasNeverSent = hasHit && run.now().minus(run.crashedAt()).toSeconds() == 0;
      return wasNeverSent ? Mishap.LOST_REQUEST : Mishap.NONE;
    };
  }

  private void awaitMishap() {
    run.vault.fate = request -> Mishap.NONE;
    run.idleUntil(lastMishap.plus(Contract.MISHAP_GAP), () -> false);
  }

  private boolean isMishapAllowed() {
    return run.now().minus(lastMishap).compareTo(Contract.MISHAP_GAP) >= 0;
  }

  private Mishap begin(Mishap mishap) {
    lastMishap = run.now().plusSeconds(mishap == Mishap.LOST_REQUEST ? 0 : 15); // when it is over
    return mishap;
  }

  /** An object that can rot; null if there is none. */
  Item victim(RandomGenerator random) {
    List<Item> items =
        run.vault.items().stream().filter(item -> !item.content().isEmpty()).toList();
    if (items.isEmpty()) {
      return null;
    }
    return switch (random.nextInt(8)) {
      case 0 -> Collections.max(items, Comparator.comparing(Item::since));
      case 1 -> Collections.min(items, Comparator.comparingInt(Item::bytes));
      case 2 -> Collections.max(items, Comparator.comparingInt(Item::bytes));
      case 3 -> items.get(0);
      case 4 -> items.get(items.size() - 1);
      default -> items.get(random.nextInt(items.size()));
    };
  }

  /** Damages an object, and returns it as it is then. */
  Item rot(Item victim, RandomGenerator random) {
    String text = victim.content();
    int edge = random.nextInt(Math.min(random.nextBoolean() ? 1 : 40, text.length()));
    int at = List.of(edge, text.length() - 1 - edge, random.nextInt(text.length()))
        .get(random.nextInt(3));
    if (random.nextInt(3) == 0) {
      int kept = random.nextBoolean() ? at : text.lastIndexOf('\n', at - 1) + 1;
      say.accept(victim.name() + " rots: " + kept + " of " + text.length() + " characters remain");
      return run.vault.rot(victim, text.substring(0, kept));
    }
    char old = text.charAt(at);
    int bit = (Character.isLetter(old) && random.nextBoolean()) ? 'a' - 'A' : 1;
    char changed = (old >= '0' && old <= 'z' && random.nextInt(4) > 0)
        ? (char) (old ^ bit)
        : old == 'z' ? 'y' : 'z';
    say.accept(victim.name() + " rots: character " + (at + 1) + " changes from "
        + (old < ' ' ? "a control character" : old) + " to " + changed);
    String rotten = text.substring(0, at) + changed + text.substring(at + 1);
    return run.vault.rot(victim, rotten);
  }

  private static boolean isChange(Record request) {
    return request instanceof PutObject || request instanceof DeleteObject;
  }

  private static Predicate<Record> nth(int nth, Predicate<Record> kind) {
    int[] seen = {0};
    return request -> kind.test(request) && ++seen[0] == nth;
  }
}
