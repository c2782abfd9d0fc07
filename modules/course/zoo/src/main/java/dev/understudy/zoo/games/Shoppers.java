package dev.understudy.zoo.games;

import dev.understudy.activeactive.ActiveActiveNode;
import dev.understudy.blueprint.Blueprint;
import dev.understudy.blueprint.internal.BlueprintAccess;
import dev.understudy.cluster.Client;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.InvariantBroken;
import dev.understudy.cluster.Outcome;
import dev.understudy.storage.Command;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.IntPredicate;

/**
 * The clients of a {@link CartGame}, one for each member. A read is stale if it misses a toy that is
 * not {@linkplain ReplicatedKey lost}.
 */
final class Shoppers {
  private static final String KEY = "cart";
  private static final String AND = " and "; // between concurrent carts
  private static final List<String> NAMES = List.of("alice", "bob", "carol");
  private static final List<String> TOYS = List.of("bear", "kite", "drum", "rabbit", "train");

  private final Cluster cluster;
  private final Ledger ledger;
  private final ReplicatedKey cart;
  private final Map<String, Client> clients = new TreeMap<>(); // by member
  private final Map<String, String> lastReads = new TreeMap<>(); // likewise
  private String staleRead = "";

  Shoppers(Cluster cluster, Ledger ledger, Blueprint design) {
    this.cluster = cluster;
    this.ledger = ledger;
    this.cart = new ReplicatedKey(
        KEY,
        new Copies<>(cluster, ActiveActiveNode.State.class, design::start),
        BlueprintAccess.conflictsOf(design),
        Shoppers::toysIn);
    // The page draws a client once it has spoken. In this order, each stands below its member.
    for (int i = NAMES.size() - 1; i >= 0; i--) {
      String member = cluster.members().get(i);
      clients.put(member, cluster.join(NAMES.get(i), new Client(member)));
      var _ = clients.get(member).get(KEY);
    }
  }

  void add(String member) {
    int write = ledger.begin();
    ask(member, new Command.Append(KEY, toy(write) + ","), before -> ledger.acknowledge(write));
  }

  void read(String member) {
    List<Integer> due = List.copyOf(ledger.acknowledged().keySet());
    ask(member, new Command.Get(KEY), found -> onRead(member, found, due));
  }

  /** After a failure the client keeps asking, to learn when the outage ends. */
  private void ask(String member, Command command, Consumer<String> onAnswer) {
    ledger.waits().onRequest(member);
    clients.get(member).execute(command).onSuccess(outcome -> {
      ledger.waits().onOutcome(member, outcome.isOk());
      if (outcome instanceof Outcome.Ok<String> answer) {
        onAnswer.accept(Objects.toString(answer.value(), ""));
      } else if (ledger.waits().hasGivenUp(member)) {
        ask(member, new Command.Get(KEY), found -> {});
      }
    });
  }

  /** These writes were acknowledged when the read began. */
  private void onRead(String member, String found, List<Integer> due) {
    lastReads.put(member, clients.get(member).self() + " has read " + quoted(found));
    IntPredicate isFound = toysIn(found);
    for (int write : due) {
      if (!isFound.test(write) && !ledger.lost().contains(write)) {
        staleRead = lastReads.get(member) + " at " + member + ", after the " + toy(write)
            + " was acknowledged";
      }
    }
  }

  /** A toy that one member has dropped comes back if a later write extends another member's cart. */
  void checkToys() {
    ledger.loseOnly(cart.lost(ledger.acknowledged().keySet()));
    InvariantBroken.unless(
        ledger.lost().isEmpty(),
        "the cart loses no acknowledged toy",
        () -> "the " + toy(ledger.lost().get(0)) + " is gone");
  }

  void checkReads() {
    InvariantBroken.unless(
        staleRead.isEmpty(), "a single copy could have given every answer", staleRead);
  }

  /** The page writes what precedes the first semicolon into the member's circle. */
  String describe(String member) {
    List<String> carts =
        cart.versionsIn(cluster.state(member, ActiveActiveNode.State.class)).stream()
            .map(version -> quoted(version.value()))
            .toList();
    String held = String.join(AND, carts);
    long toys =
        ledger.acknowledged().keySet().stream().filter(toysIn(held)::test).count();
    return (carts.isEmpty() ? "no cart" : toys + (toys == 1 ? " toy; " : " toys; ") + held)
        + (carts.size() > 1 ? ", which a read resolves" : "")
        + (lastReads.containsKey(member) ? "; " + lastReads.get(member) : "");
  }

  /** A stored cart has a comma after each toy, and this text only between two. */
  private static String quoted(String toys) {
    return '"' + toys.replaceAll(",(?!\\w)", "").replace(",", ", ") + '"';
  }

  private static IntPredicate toysIn(String text) {
    Set<String> words = new TreeSet<>(List.of(text.split("\\W+")));
    return write -> words.contains(toy(write));
  }

  /** Each write has a toy of its own: after the train comes bear2. */
  private static String toy(int write) {
    int round = (write - 1) / TOYS.size() + 1;
    return TOYS.get((write - 1) % TOYS.size()) + (round == 1 ? "" : round);
  }
}
