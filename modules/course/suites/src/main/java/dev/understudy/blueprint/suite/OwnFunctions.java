package dev.understudy.blueprint.suite;

import dev.understudy.blueprint.CommitRule;
import dev.understudy.cluster.InvariantBroken;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Checks a commit rule and a merge alone, on all small inputs, and has a substitute for each. */
final class OwnFunctions {
  private static final List<String> FOLLOWERS =
      List.of("byzantium", "cyrene", "delphi", "ephesus", "gortyn", "knossos");

  /** As texts they have another order, and Java boxes equal large ones in different objects. */
  private static final List<Long> INDEXES = List.of(0L, 9L, 130L, 131L);

  /** Some items contain others, differ only in case, or have the same hash code. */
  private static final List<String> CARTS = List.of(
      "bear,",
      "rabbit,",
      "bear,kite,",
      "bear,rabbit,",
      "rabbit,kite,bear,",
      "teddy bear,bears,",
      "Bear,Aa,",
      "BB,12,",
      "2,1,",
      "");

  private OwnFunctions() {}

  static long ourRule(long own, SortedMap<String, Long> followers) {
    return Stream.concat(Stream.of(own), followers.values().stream())
        .filter(entry -> 2 * disksWith(entry, own, followers) > followers.size() + 1)
        .reduce(0L, Math::max);
  }

  static String ourMerge(String one, String other) {
    return new TreeSet<>(items(one + other))
        .stream().map(item -> item + ",").collect(Collectors.joining());
  }

  static void checkRule(CommitRule rule, int members) {
    for (long own : INDEXES) {
      checkRule(rule, own, new TreeMap<>(), members - 1);
    }
  }

  private static void checkRule(
      CommitRule rule, long own, SortedMap<String, Long> followers, int missing) {
    if (missing == 0) {
      checkIndex(rule.committed(own, new TreeMap<>(followers)), own, followers);
      return;
    }
    for (long index : INDEXES.subList(0, INDEXES.indexOf(own) + 1)) {
      SortedMap<String, Long> more = new TreeMap<>(followers);
      more.put(FOLLOWERS.get(followers.size()), index);
      checkRule(rule, own, more, missing - 1);
    }
  }

  private static void checkIndex(long index, long own, SortedMap<String, Long> followers) {
    int members = followers.size() + 1;
    for (long entry : List.of(index, index + 1)) {
      long disks = disksWith(entry, own, followers);
      InvariantBroken.unless(
          (2 * disks > members) == (entry == index),
          entry == index
              ? "an entry is committed only if more than half of all members have it"
              : "an entry is committed as soon as more than half of all members have it",
          () -> "committed(" + own + ", " + followers + ") gives " + index + ", and entry " + entry
              + " is on " + disks + " of " + members + " disks");
    }
  }

  private static long disksWith(long entry, long own, SortedMap<String, Long> followers) {
    return Stream.concat(Stream.of(own), followers.values().stream())
        .filter(last -> last >= entry)
        .count();
  }

  static void checkItems(BinaryOperator<String> merge) {
    for (String one : CARTS) {
      for (String other : CARTS) {
        String merged = merge.apply(one, other);
        String found = call(one, other) + " gives " + quoted(merged);
        InvariantBroken.unless(
            merged != null && merged.matches("([^,]+,)*"),
            "a merge gives a cart, in which each item is followed by one comma",
            found);
        List<String> given = items(one + other);
        List<String> kept = items(merged);
        InvariantBroken.unless(kept.containsAll(given), "a merge loses no item", found);
        InvariantBroken.unless(given.containsAll(kept), "a merge invents no item", found);
        InvariantBroken.unless(
            kept.stream().distinct().count() == kept.size(),
            "a merge is idempotent: an item that both carts have counts once",
            found);
      }
    }
  }

  static void checkLaws(BinaryOperator<String> merge) {
    for (String one : CARTS) {
      for (String other : CARTS) {
        String merged = merge.apply(one, other);
        checkSame(
            "commutative", call(one, other), merged, call(other, one), merge.apply(other, one));
        checkSame(
            "idempotent",
            call(one, other),
            merged,
            call(merged, merged),
            merge.apply(merged, merged));
      }
    }
    for (String one : CARTS) {
      for (String other : CARTS) {
        for (String third : CARTS) {
          checkSame(
              "associative",
              "merge(" + call(one, other) + ", " + quoted(third) + ")",
              merge.apply(merge.apply(one, other), third),
              "merge(" + quoted(one) + ", " + call(other, third) + ")",
              merge.apply(one, merge.apply(other, third)));
        }
      }
    }
  }

  static List<String> items(String cart) {
    return cart.isEmpty() ? List.of() : List.of(cart.split(","));
  }

  private static void checkSame(
      String law, String call, String result, String otherCall, String otherResult) {
    InvariantBroken.unless(
        Objects.equals(result, otherResult),
        "a merge is " + law,
        () -> call + " gives " + quoted(result) + ", and " + otherCall + " gives "
            + quoted(otherResult));
  }

  private static String call(String one, String other) {
    return "merge(" + quoted(one) + ", " + quoted(other) + ")";
  }

  private static String quoted(String cart) {
    return cart == null ? "null" : '"' + cart + '"';
  }
}
