package dev.understudy.cluster.internal.journal;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.ToLongFunction;

/**
 * The files of a node that sets data aside again and again. They take a bounded part of its disk: the
 * first and the newest stay, and so do as many before the newest as fit into the limits.
 */
public record AsideSeries(String name) {
  static final int MAX_FILES = 64;
  static final long MAX_BYTES = 32 << 20;

  /** The files sort by their numbers. */
  public String file(long number) {
    return String.format(Locale.ROOT, "%s-%012d%s", name, number, AsideFormat.ENDING);
  }

  /** The files that must go to make room for the newest one. Only files of this series count. */
  List<String> surplus(
      List<String> sorted, String newest, long newestBytes, ToLongFunction<String> bytes) {
    List<String> between = new ArrayList<>(sorted.stream()
        .filter(file -> file.matches(name + "-\\d{12,}\\" + AsideFormat.ENDING))
        .skip(1)
        .filter(file -> !file.equals(newest))
        .toList());
    long total = newestBytes;
    for (int files = 2; files < MAX_FILES && !between.isEmpty(); files++) {
      total += bytes.applyAsLong(between.get(between.size() - 1));
      if (total > MAX_BYTES) {
        break;
      }
      between.remove(between.size() - 1);
    }
    return between;
  }
}
