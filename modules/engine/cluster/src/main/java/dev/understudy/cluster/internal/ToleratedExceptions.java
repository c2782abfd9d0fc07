package dev.understudy.cluster.internal;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The exceptions that failed no run, with one sentence for each class and line. A search collects
 * them from all clusters that its thread creates. They never change a run. Any thread may add one.
 */
public final class ToleratedExceptions {
  private static final int MAX_PLACES = 100;
  private static final ThreadLocal<ToleratedExceptions> OF_SEARCH = new ThreadLocal<>();

  private record Tally(String firstWords, long times) {
    Tally plus(Tally later) {
      return new Tally(firstWords, times + later.times);
    }

    String sentence() {
      return "Passed over " + (times == 1 ? "once" : times + " times") + ": " + firstWords;
    }
  }

  private final Map<String, Tally> byPlace = new LinkedHashMap<>();
  private long elsewhere;

  /** The collection of the search that this thread is running. */
  public static Optional<ToleratedExceptions> ofSearch() {
    return Optional.ofNullable(OF_SEARCH.get());
  }

  /** Runs a search that has no summary, and logs the sentences. A search around it takes over. */
  public static <T> T loggedAfter(Supplier<T> search) {
    if (ofSearch().isPresent()) {
      return search.get();
    }
    ToleratedExceptions passed = new ToleratedExceptions();
    try {
      return passed.during(search);
    } finally {
      System.Logger log = System.getLogger("dev.understudy.cluster.Cluster");
      passed.sentences().forEach(sentence -> log.log(System.Logger.Level.WARNING, sentence));
    }
  }

  /** Like {@link #loggedAfter}, for a search without a result. */
  public static void runAndLog(Runnable search) {
    loggedAfter(() -> {
      search.run();
      return null;
    });
  }

  /** Plays runs again whose exceptions were counted already. */
  public static <T> T ignoredIn(Supplier<T> replays) {
    return new ToleratedExceptions().during(replays);
  }

  /** Runs a search, whose clusters report to this collection instead of the log. */
  public <T> T during(Supplier<T> search) {
    Optional<ToleratedExceptions> outer = ofSearch();
    OF_SEARCH.set(this);
    try {
      return search.get();
    } finally {
      outer.ifPresentOrElse(OF_SEARCH::set, OF_SEARCH::remove);
    }
  }

  /** Counts an exception, and returns true if it has added a sentence. */
  public boolean add(String place, String words) {
    return add(place, new Tally(words, 1));
  }

  private synchronized boolean add(String place, Tally tally) {
    boolean isNew = !byPlace.containsKey(place);
    if (isNew && byPlace.size() == MAX_PLACES) {
      elsewhere += tally.times();
      return false;
    }
    byPlace.merge(place, tally, Tally::plus);
    return isNew;
  }

  /** Adds the exceptions of a search that has ended. */
  public synchronized void addAll(ToleratedExceptions ended) {
    ended.byPlace.forEach(this::add);
    elsewhere += ended.elsewhere;
  }

  /** The sentences, in the order of their first exceptions. */
  public synchronized List<String> sentences() {
    List<String> sentences = new ArrayList<>();
    byPlace.values().forEach(tally -> sentences.add(tally.sentence()));
    if (elsewhere > 0) {
      sentences.add(new Tally("exceptions of other lines", elsewhere).sentence());
    }
    return sentences;
  }
}
