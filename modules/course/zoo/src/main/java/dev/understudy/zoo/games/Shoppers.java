package dev.understudy.zoo.games;

import dev.understudy.activeactive.ActiveActiveNode;
import dev.understudy.cluster.Client;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.InvariantBroken;
import dev.understudy.cluster.Outcome;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The clients of a {@link CartGame}, one for each member. A read that misses a toy is stale if its
 * member is behind. The toy is lost if no member has it, or if a merge has dropped it.
 */
final class Shoppers {
  private static final String KEY = "cart";
  private static final String AND = " and "; // between concurrent carts
  private static final List<String> NAMES = List.of("alice", "bob", "carol");
  private static final List<String> TOYS = List.of("bear", "kite", "drum", "rabbit", "train");

  private final Cluster cluster;
  private final Ledger ledger;
  private final Map<String, Client> clients = new TreeMap<>(); // by member
  private final Map<String, String> lastReads = new TreeMap<>(); // likewise
  private String staleRead = "";

  Shoppers(Cluster cluster, Ledger ledger) {
    this.cluster = cluster;
    this.ledger = ledger;
    // The page draws a client once it has spoken. In this order, each stands below its member.
    for (int i = NAMES.size() - 1; i >= 0; i--) {
      String member = cluster.members().get(i);
      clients.put(member, cluster.join(NAMES.get(i), new Client(member)));
      var unused = clients.get(member).get(KEY);
    }
  }

  void add(String member) {
    int write = ledger.begin();
    clients.get(member).append(KEY, toy(write) + ",").onSuccess(outcome -> {
      if (outcome.isOk()) {
        ledger.acknowledge(write);
      }
    });
  }

  void read(String member) {
    List<Integer> due = List.copyOf(ledger.acknowledged().keySet());
    String held = held(member);
    clients.get(member).get(KEY).onSuccess(outcome -> {
      if (outcome instanceof Outcome.Ok<String> read) {
        onRead(member, Objects.toString(read.value(), ""), due, held);
      }
    });
  }

  /** When the read began, these writes were acknowledged, and the member held these carts. */
  private void onRead(String member, String cart, List<Integer> due, String held) {
    lastReads.put(member, clients.get(member).self() + " has read \"" + cart + "\"");
    for (int missed : due.stream().filter(write -> !has(cart, write)).toList()) {
      if (has(held, missed)) {
        ledger.lose(missed);
      } else {
        staleRead = lastReads.get(member) + " at " + member + ", after the " + toy(missed)
            + " was acknowledged";
      }
    }
  }

  void check() {
    if (cluster.members().stream().allMatch(cluster::isRunning)) {
      String all = cluster.members().stream().map(this::held).collect(Collectors.joining());
      ledger.acknowledged().keySet().stream()
          .filter(write -> !has(all, write))
          .forEach(ledger::lose);
    }
    InvariantBroken.unless(
        ledger.lost().isEmpty(),
        "the cart loses no acknowledged toy",
        () -> "the " + toy(ledger.lost().get(0)) + " is gone");
    InvariantBroken.unless(
        staleRead.isEmpty(), "a single copy could have given every answer", staleRead);
  }

  /** The page writes what precedes the first semicolon into the member's circle. */
  String describe(String member) {
    String carts = held(member);
    long toys =
        ledger.acknowledged().keySet().stream().filter(it -> has(carts, it)).count();
    return (carts.isEmpty() ? "no cart" : toys + (toys == 1 ? " toy; " : " toys; ") + carts)
        + (carts(member).size() > 1 ? ", which a read resolves" : "")
        + (lastReads.containsKey(member) ? "; " + lastReads.get(member) : "");
  }

  /** A member keeps concurrent carts side by side, and resolves them at each read. */
  private List<String> carts(String member) {
    return cluster
        .state(member, ActiveActiveNode.State.class)
        .versions()
        .getOrDefault(KEY, List.of())
        .stream()
        .map(version -> '"' + version.value() + '"')
        .toList();
  }

  private String held(String member) {
    return String.join(AND, carts(member));
  }

  private static boolean has(String carts, int write) {
    return List.of(carts.split("\\W+")).contains(toy(write));
  }

  /** Each write has a toy of its own: after the train comes bear2. */
  private static String toy(int write) {
    int round = (write - 1) / TOYS.size() + 1;
    return TOYS.get((write - 1) % TOYS.size()) + (round == 1 ? "" : round);
  }
}
