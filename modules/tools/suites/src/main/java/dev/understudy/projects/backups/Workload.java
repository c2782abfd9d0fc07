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
  private static final String LETTERS = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ";

  /** A write takes effect a little after it was sent. */
  private static final Duration MARGIN = Contract.RESTORE_LIMIT;

  /** True while every other change deletes a key, and new keys have long names that never return. */
  boolean churns;

  private final History history;
  private final List<Duration> changedAt = new ArrayList<>(); // lost changes too
  private int longKeys;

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
    return lastToLeave < 0 ? Duration.ZERO : changedAt.get(lastToLeave).plus(window).plus(MARGIN);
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
      if (keys < Contract.MAX_KEYS && (untouched.isEmpty() || random.nextInt(10) < 8)) {
        changes.add(put(random, newKey(random, before, changes)));
        keys++;
        continue;
      }
      String key = untouched.remove(random.nextInt(untouched.size()));
      // Deleting a value that is new could repeat a recent state, and hide which writes were lost.
      boolean isOld = before.get(key).equals(history.at(now.minus(Contract.HOUR)).state().get(key));
      boolean deletes = isOld && random.nextInt(100) < (churns ? 90 : 8);
      changes.add(deletes ? new Change(key, null) : put(random, key));
      keys -= deletes ? 1 : 0;
    }
    return changes;
  }

  private String newKey(RandomGenerator random, Map<String, String> taken, List<Change> changes) {
    if (churns) {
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
