package dev.understudy.cluster.internal.node;

import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.stream.Stream;

/**
 * The calls that must be told of a node's end. Behind the newest thousand, a call is forgotten once
 * nobody else holds it: the node can never answer it, and its caller has probably timed out. Its
 * {@link Entrance} guards this class.
 */
final class OpenCalls<C> {
  private static final int ALWAYS_KEPT = 1000;

  private final Set<C> newest = new LinkedHashSet<>();
  private final Map<C, Long> older = new WeakHashMap<>(); // with their places in the order
  private long nextPlace;
  private boolean forgets;

  void allowForgetting() {
    forgets = true;
  }

  /** Holds on to the calls that are left, and to later ones. */
  void keepAll() {
    List<C> all = list();
    older.clear();
    newest.clear();
    newest.addAll(all);
    forgets = false;
  }

  void add(C call) {
    newest.add(call);
    if (forgets && newest.size() > ALWAYS_KEPT) {
      C oldest = newest.iterator().next();
      newest.remove(oldest);
      older.put(oldest, nextPlace++);
    }
  }

  void remove(C call) {
    if (!newest.remove(call)) {
      older.remove(call);
    }
  }

  /** The oldest first. */
  List<C> list() {
    Stream<C> first = older.keySet().stream().sorted(Comparator.comparing(older::get));
    return Stream.concat(first, newest.stream()).toList();
  }
}
