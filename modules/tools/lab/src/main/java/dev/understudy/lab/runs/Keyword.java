package dev.understudy.lab.runs;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * A word that a user looks for in a list. It matches whole words, in any case and with the usual
 * endings, so that a mistyped name matches nothing. Several words are joined by hyphens.
 */
record Keyword(String typed) {
  /** Each line has a term, and then the words that our lists have for it. */
  private static final List<String> OTHER_WORDS = List.of(
      "lww, last writer wins, timestamp, hybrid clock, wall clock",
      "last write wins, last writer wins",
      "hlc, hybrid clock",
      "async, asynchronous",
      "asynchronous, async",
      "sync, synchronous",
      "synchronous, sync",
      "isr, in sync",
      "gc, garbage collection, pause",
      "rpo, lost, loses",
      "data loss, lost, loses",
      "rto, outage, standby, failover",
      "dr, recovery, region",
      "pitr, point in time, archive",
      "wal, journal, log",
      "fsync, flush, sync storage",
      "split brain, two coordinators, isolated leader, only leader, fencing",
      "consensus, raft",
      "dynamo, quorum",
      "active active, activeactive",
      "multi leader, activeactive",
      "idempotence, retried, retry",
      "idempotent, retried, retry",
      "ack, acknowledge",
      "db, database",
      "ryw, read your writes");

  /** True if the text has all words of this keyword, or of another term for it. */
  boolean isIn(String text) {
    List<String> words = stems(text);
    List<String> wanted = stems(typed);
    Stream<List<String>> others = OTHER_WORDS.stream()
        .map(line -> Stream.of(line.split(", ")).map(Keyword::stems).toList())
        .filter(terms -> terms.get(0).equals(wanted))
        .flatMap(List::stream);
    return !wanted.isEmpty() && (words.containsAll(wanted) || others.anyMatch(words::containsAll));
  }

  /** True if this is the name of several words itself, but for case and endings. */
  boolean isSameAs(String name) {
    return name.contains("-") && stems(name).equals(stems(typed));
  }

  private static List<String> stems(String text) {
    return Stream.of(text.toLowerCase(Locale.ROOT).split("[^\\p{L}\\p{N}]+"))
        .filter(word -> !word.isEmpty())
        .map(word -> word.replaceFirst("(?<=..[^s])s$", "").replaceFirst("(?<=...)(ing|ed|e)$", ""))
        .toList();
  }
}
