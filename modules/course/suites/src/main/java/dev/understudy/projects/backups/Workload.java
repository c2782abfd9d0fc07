package dev.understudy.projects.backups;

import dev.understudy.projects.backups.BackupMessage.Change;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/** Invents the client's changes. They go to the limits of the contract, and never beyond. */
final class Workload {
  /** What the client does. */
  enum Load {
    /** It mostly overwrites. */
    MIXED(12),
    /** It deletes nothing, and writes as early as it may. This needs the most room. */
    FULL(0),
    /** Keys with long names come and go, and never return. */
    CHURN(90);

    private final int deletePercent;

    Load(int deletePercent) {
      this.deletePercent = deletePercent;
    }
  }

  private static final String LETTERS = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ";

  /** A write takes effect a little after it was sent. */
  private static final Duration MARGIN = Contract.RESTORE_LIMIT;

  Load load = Load.MIXED;

  private final History history;
  private final List<Duration> changedAt = new ArrayList<>(); // lost changes too
  private int longKeys;
  private String hotKey = ""; // changed last, and likely to be changed next

  Workload(History history) {
    this.history = history;
  }

  /** The earliest time for this many more changes. */
  Duration roomFor(int changes) {
    Duration day = roomFor(changes, Contract.MAX_CHANGES_PER_DAY, Contract.DAY);
    int perHour = Contract.MAX_CHANGES_PER_HOUR;
    Duration hour = roomFor(Math.min(changes, perHour), perHour, Contract.HOUR);
    return day.compareTo(hour) > 0 ? day : hour;
  }

  private Duration roomFor(int changes, int limit, Duration window) {
    int lastToLeave = changedAt.size() + changes - limit - 1;
    return lastToLeave < 0
        ? Duration.ZERO
        : changedAt.get(lastToLeave).plus(window).plus(MARGIN);
  }

  void count(int changes, Duration now) {
    for (int i = 0; i < changes; i++) {
      changedAt.add(now);
    }
  }

  /** Changes of different keys. They fill the store first, and then keep it almost full. */
  List<Change> draw(RandomGenerator random, int count, Duration now) {
    Map<String, String> before = history.latest().state();
    List<String> untouched = new ArrayList<>(before.keySet());
    List<Change> changes = new ArrayList<>();
    int keys = before.size();
    while (changes.size() < count) {
      boolean isHot = untouched.contains(hotKey) && random.nextInt(4) == 0;
      if (!isHot && keys < Contract.MAX_KEYS) {
        changes.add(put(random, newKey(random, before, changes)));
        keys++;
        continue;
      }
      String key = isHot ? hotKey : untouched.get(random.nextInt(untouched.size()));
      untouched.remove(key);
      boolean deletes = random.nextInt(100) < load.deletePercent && isOld(key, now);
      changes.add(deletes ? new Change(key, null) : put(random, key));
      keys -= deletes ? 1 : 0;
    }
    hotKey = changes.get(0).key();
    return changes;
  }

  /** Deleting a key that is not old could repeat a recent state, and hide which writes were lost. */
  private boolean isOld(String key, Duration now) {
    Duration then = now.minus(Contract.HOUR);
    return history.at(then).state().containsKey(key)
        && history.since(then).stream().allMatch(version -> version.state().containsKey(key));
  }

  private String newKey(RandomGenerator random, Map<String, String> taken, List<Change> changes) {
    if (load == Load.CHURN) {
      return padded(random, "key" + ++longKeys, Contract.MAX_KEY_BYTES);
    }
    while (true) {
      String key = "k" + random.nextInt(Contract.MAX_KEYS + Contract.MAX_CHANGES_PER_WRITE);
      if (!taken.containsKey(key) && changes.stream().noneMatch(it -> it.key().equals(key))) {
        return key;
      }
    }
  }

  private static Change put(RandomGenerator random, String key) {
    String start = "v" + random.nextInt(1000);
    return new Change(key, padded(random, start, Contract.ENTRY_BYTES - key.length()));
  }

  private static String padded(RandomGenerator random, String start, int length) {
    StringBuilder text = new StringBuilder(start);
    while (text.length() < length) {
      text.append(LETTERS.charAt(random.nextInt(LETTERS.length())));
    }
    return text.toString();
  }

  static Map<String, String> apply(Map<String, String> state, List<Change> changes) {
    Map<String, String> next = new TreeMap<>(state);
    changes.forEach(change -> next.compute(change.key(), (key, old) -> change.value()));
    return next;
  }

  /** A key or a value for a reader. */
  static String brief(String text) {
    return text.length() <= 10 ? text : text.substring(0, 7) + "...";
  }
}
