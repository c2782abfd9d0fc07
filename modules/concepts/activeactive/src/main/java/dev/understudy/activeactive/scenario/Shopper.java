package dev.understudy.activeactive.scenario;

import dev.understudy.activeactive.ActiveActiveMessage;
import dev.understudy.activeactive.ActiveActiveMessage.Read;
import dev.understudy.activeactive.ActiveActiveMessage.Values;
import dev.understudy.activeactive.ActiveActiveMessage.Write;
import dev.understudy.cluster.Handlers;
import dev.understudy.cluster.Node;
import dev.understudy.cluster.Outcome;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * A client that maintains shopping carts: it reads a cart, changes it, and writes the whole cart. A
 * cart is a text with its items in alphabetical order, separated by spaces.
 */
public final class Shopper extends Node {
  private static final Duration TIMEOUT = Duration.ofSeconds(1);

  /**
   * An acknowledged write that added an item; the cart contains all items that the shopper knew.
   */
  public record Added(String node, String key, String item, String cart) {}

  /** The acknowledged writes that added items, oldest first. */
  public record State(List<Added> added) {}

  private final List<Added> added = new ArrayList<>();

  /** Merges two carts into one with the items of both. */
  public static String union(String one, String other) {
    TreeSet<String> items = new TreeSet<>(items(one));
    items.addAll(items(other));
    return String.join(" ", items);
  }

  /** The items of a cart. */
  public static List<String> items(String cart) {
    return List.of(cart.split(" "));
  }

  /** The write that adds an item to a cart that was read. Several conflicting carts are merged. */
  public static Write write(String item, String key, Values found) {
    return new Write(key, found.values().stream().reduce(item, Shopper::union), found.context());
  }

  /** Adds an item to a cart. The result is true if a node has acknowledged this. */
  public Future<Boolean> add(String node, String key, String item) {
    return add(node, node, key, item);
  }

  /**
   * The same, but reads at one node and writes at another one, which may not know yet what was
   * read.
   */
  public Future<Boolean> add(String from, String to, String key, String item) {
    return begin(promise -> ask(from, new Read(key), promise, found -> {
      Write write = write(item, key, found);
      write(to, write, promise, () -> added.add(new Added(to, key, item, write.value())));
    }));
  }

  /** Removes an item from a cart, and the cart with its last item. */
  public Future<Boolean> remove(String node, String key, String item) {
    return begin(promise -> ask(node, new Read(key), promise, found -> {
      TreeSet<String> items = new TreeSet<>();
      found.values().forEach(cart -> items.addAll(items(cart)));
      items.remove(item);
      String cart = items.isEmpty() ? null : String.join(" ", items);
      write(node, new Write(key, cart, found.context()), promise, () -> {});
    }));
  }

  private void write(String node, Write write, Promise<Boolean> promise, Runnable then) {
    ask(node, write, promise, values -> {
      then.run();
      promise.complete(true);
    });
  }

  /** If the answer has no values, the request was refused or its outcome is unknown. */
  private void ask(String node, Record request, Promise<Boolean> promise, Consumer<Values> then) {
    ask(node, request, TIMEOUT, ActiveActiveMessage.class, answer -> {
      if (answer instanceof Outcome.Ok(Values values)) {
        then.accept(values);
      } else {
        promise.complete(false);
      }
    });
  }

  @Override
  protected Handlers handlers() {
    return Handlers.of().answers(ActiveActiveMessage.class);
  }

  @Override
  public State state() {
    return new State(List.copyOf(added));
  }
}
