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
    /** It mostly overwrites, and likes odd keys and values. */
    MIXED(12),
    /** It deletes nothing, and changes one key at a time. This needs the most objects. */
    FULL(0),
    /** It makes the changes of a day in the largest writes, as early as it may. */
    BULK(0),
    /** Keys with long names come and go, and never return. */
    CHURN(90);

    private final int deletePercent;

    Load(int deletePercent) {
      this.deletePercent = deletePercent;
    }
  }

  private static final String CHARACTERS =
      "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789";

  /** Words that look like markers, names of objects, numbers, or each other. */
  private static final List<String> ODD =
      List.of(("null NULL nil none deleted DELETED del DEL D X x"
              + " tombstone TOMBSTONE log base meta manifest index END true 0 007 7 1e3 Aa BB "
              + "9".repeat(100) + " " + "9".repeat(99) + "8")
          .split(" ", -1));

  Load load = Load.MIXED;

  private final History history;
  private final List<Duration> changedAt = new ArrayList<>(); // lost changes too
  private int longKeys;
  private int oddWords;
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
        : changedAt.get(lastToLeave).plus(window).plusMillis(1);
  }

  void count(int changes, Duration now) {
    for (int i = 0; i < changes; i++) {
      changedAt.add(now);
    }
  }

  /** A write that repeats no recent state, because that would hide which writes were lost. */
  List<Change> draw(RandomGenerator random, int count, Duration now) {
    List<Change> changes = draw(random, count);
    Map<String, String> after = apply(history.latest().state(), changes);
    Duration then = now.minus(Contract.HOUR);
    boolean repeats = history.at(then).state().equals(after)
        || history.since(then).stream().anyMatch(version -> version.state().equals(after));
    return repeats ? draw(random, count, now) : changes;
  }

  /** Changes of different keys. They fill the store first, and then keep it almost full. */
  private List<Change> draw(RandomGenerator random, int count) {
    Map<String, String> before = history.latest().state();
    List<String> untouched = new ArrayList<>(before.keySet());
    List<Change> changes = new ArrayList<>();
    int keys = before.size();
    while (changes.size() < count) {
      boolean mustFill = load.deletePercent == 0 && keys < Contract.MAX_KEYS;
      boolean isHot = !mustFill && untouched.contains(hotKey) && random.nextInt(4) == 0;
      if (load == Load.MIXED && random.nextInt(20) == 0) {
        changes.add(new Change(newKey(random, before, changes), null));
        continue;
      } else if (!isHot && keys < Contract.MAX_KEYS) {
        changes.add(put(random, newKey(random, before, changes)));
        keys++;
        continue;
      }
      String key = isHot ? hotKey : untouched.get(random.nextInt(untouched.size()));
      untouched.remove(key);
      boolean deletes = random.nextInt(100) < load.deletePercent;
      changes.add(deletes ? new Change(key, null) : put(random, key));
      keys -= deletes ? 1 : 0;
    }
    hotKey = changes.get(0).key();
    return changes;
  }

  private String newKey(RandomGenerator random, Map<String, String> taken, List<Change> changes) {
    if (load == Load.CHURN) {
      return padded(random, "key" + ++longKeys, Contract.MAX_KEY_BYTES);
    }
    while (true) {
      String key = isOdd(random)
          ? ODD.get(random.nextInt(ODD.size()))
          : "k" + random.nextInt(Contract.MAX_KEYS + Contract.MAX_CHANGES_PER_WRITE);
      if (!taken.containsKey(key) && changes.stream().noneMatch(it -> it.key().equals(key))) {
        return key;
      }
    }
  }

  private Change put(RandomGenerator random, String key) {
    if (!isOdd(random)) {
      return new Change(key, padded(random, "", Contract.ENTRY_BYTES - key.length()));
    }
    Duration then = history.latest().done().minusHours(random.nextInt(30));
    String earlier = random.nextInt(4) == 0 ? history.at(then).state().get(key) : null;
    return new Change(key, earlier != null ? earlier : ODD.get(oddWords++ % ODD.size()));
  }

  private boolean isOdd(RandomGenerator random) {
    return load == Load.MIXED && random.nextInt(3) == 0;
  }

  private static String padded(RandomGenerator random, String start, int length) {
    StringBuilder text = new StringBuilder(start);
    while (text.length() < length) {
      text.append(CHARACTERS.charAt(random.nextInt(CHARACTERS.length())));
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
