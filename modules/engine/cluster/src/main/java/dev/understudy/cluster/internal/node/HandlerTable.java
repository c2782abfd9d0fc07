package dev.understudy.cluster.internal.node;

import dev.understudy.cluster.Handlers;
import dev.understudy.cluster.internal.codec.MessageTypes;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

/** What a node has declared with {@link Handlers}. */
public final class HandlerTable {
  private final List<Class<?>> families;
  private final List<Class<?>> ofMembers = new ArrayList<>();
  private final Map<Class<?>, BiConsumer<String, Object>> byType = new LinkedHashMap<>();

  private boolean ignoresAll;
  private Guest guest; // null if there is none

  public HandlerTable(List<Class<?>> families) {
    this.families = families;
  }

  /** Accepts every message from now on, and does nothing. */
  public void ignoreAll() {
    ignoresAll = true;
  }

  /** A sealed interface stands for each of its records, so a subclass can still replace one. */
  public <M> void add(Class<M> type, BiConsumer<String, ? super M> handler) {
    for (Class<?> one : MessageTypes.leaves(type).toList()) {
      if (one == Object.class || Modifier.isAbstract(one.getModifiers())) {
        throw new IllegalArgumentException("no message would reach a handler for "
            + one.getSimpleName() + ": name a record, or a sealed interface of records");
      } else if (byType.put(one, (from, message) -> handler.accept(from, type.cast(message)))
          != null) {
        throw new IllegalArgumentException("two handlers for " + one.getSimpleName()
            + ": use replace(...) to change the first one");
      }
    }
  }

  public void remove(Class<?> type) {
    for (Class<?> one : MessageTypes.leaves(type).toList()) {
      if (byType.remove(one) == null) {
        throw new IllegalArgumentException(
            "no handler for " + one.getSimpleName() + " to replace: add one with on(...)");
      }
    }
  }

  public void addMembersOnly(List<Class<?>> types) {
    ofMembers.addAll(types);
  }

  public void addGuest(Guest next) {

    if (guest != null) {
      throw new IllegalStateException("a node has one guest at most, and " + next + " comes after "
          + guest + ": run it as a node of its own, with cluster.attach");
    }
    guest = next;
  }

  Guest guest() {
    return guest;
  }

  /** The types for which both have a handler. */
  List<Class<?>> sharedWith(HandlerTable other) {
    return byType.keySet().stream().filter(other.byType::containsKey).toList();
  }

  /** Tells the world which messages it has to carry to this node. */
  void declare(String node, NodeWorld world) {
    ofMembers.forEach(type -> world.expect(node, type, true));
    byType.keySet().forEach(type -> world.expect(node, type, false));
  }

  /** Throws if a type of message has no handler. */
  void check(String node) {
    List<String> missing = families.stream()
        .flatMap(MessageTypes::leaves)
        .filter(type -> !byType.containsKey(type))
        .map(Class::getSimpleName)
        .toList();
    if (!missing.isEmpty()) {
      throw new IllegalStateException(
          "node '" + node + "' has no handler for " + String.join(", ", missing));
    }
  }

  boolean has(Object message) {
    return ignoresAll || byType.containsKey(message.getClass());
  }

  public void handle(String node, String from, Object message) {
    if (ignoresAll) {
      return;
    }
    BiConsumer<String, Object> handler = byType.get(message.getClass());
    if (handler == null) {
      throw new IllegalStateException("node '"
          + node
          + "' got a "
          + message.getClass().getSimpleName()
          + " from '"
          + from
          + "', which is none of its messages");
    }
    handler.accept(from, message);
  }
}
