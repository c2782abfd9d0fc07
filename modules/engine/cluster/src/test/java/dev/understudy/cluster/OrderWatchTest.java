package dev.understudy.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.cluster.internal.diagnostics.OrderWatch;
import dev.understudy.cluster.internal.diagnostics.Warnings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** A field warns once in a JVM, so each test has records of its own. */
@Isolated("it reads the log, which all clusters share")
class OrderWatchTest extends WithCluster {
  private static final List<String> NAMES = List.of("zoe", "anna", "mia", "bob");

  private final List<String> warnings = new ArrayList<>();
  private final Logger log = Logger.getLogger(Cluster.class.getName());

  @BeforeEach
  void listen() {
    log.setFilter(entry -> !warnings.add(entry.getMessage()));
  }

  @AfterEach
  void stopListening() {
    log.setFilter(null);
  }

  private static <M extends Map<String, Integer>> M filled(M map) {
    NAMES.forEach(name -> map.put(name, 1));
    return map;
  }

  private static Map<String, Integer> queue() {
    return filled(new LinkedHashMap<>());
  }

  private static Node startingWith(Consumer<Node> action) {
    return new Node() {
      @Override
      protected Handlers handlers() {
        return new Outsider().handlers();
      }

      @Override
      protected void onStart() {
        action.accept(this);
      }
    };
  }

  private void run(Consumer<Node> action) {
    cluster.start(() -> startingWith(action), "oslo");
    cluster.runFor(Duration.ofSeconds(1));
  }

  private List<String> fields() {
    return warnings.stream().map(text -> text.split(" ", -1)[3]).toList();
  }

  @Test
  @DisplayName("A search warns once of a message that would arrive in another order")
  void once() {
    record Waiters(Map<String, Integer> names) {}
    List<Object> hashes = new ArrayList<>();
    for (long seed : List.of(1L, 2L, 1L)) {
      useSeed(seed);
      run(node -> node.send("lima", new Waiters(queue())));
      hashes.add(cluster.trace().hash());
    }
    assertThat(warnings)
        .singleElement()
        .asString()
        .contains("the map in Waiters.names has another order", "use a List");
    assertThat(hashes.get(2)).as("the run that does not warn").isEqualTo(hashes.get(0));
  }

  @Test
  @DisplayName("Every way to the disk is watched")
  void stored() {
    record Saved(Map<String, Integer> names) {}
    record Entry(Map<String, Integer> names) {}
    record Staged(Map<String, Integer> names) {}
    record Replacing(Map<String, Integer> names) {}
    record Compacting(Map<String, Integer> names) {}
    run(node -> {
      node.save(new Saved(queue()));
      node.stage(new Staged(queue()));
      node.append(new Entry(queue()));
      node.compactLog(1, List.of(new Compacting(queue())));
      node.replaceLog(2, List.of(new Replacing(Map.of()), new Replacing(queue())));
    });
    assertThat(fields())
        .containsExactly(
            "Saved.names", "Staged.names", "Entry.names", "Compacting.names", "Replacing.names");
  }

  sealed interface Change {}

  record Joined(Set<String> names) implements Change {}

  @Test
  @DisplayName("The warning names the innermost field, however deep it is")
  void nested() {
    record Box<T>(T content) {}
    record Outer(
        List<Change> changes,
        Map<String, List<Set<String>>> groups,
        Box<Set<String>> box,
        SortedSet<String> backwards,
        Map<String, Integer> sorted) {}
    SortedSet<String> backwards = new TreeSet<>(Comparator.reverseOrder());
    backwards.addAll(NAMES);
    run(node -> node.save(new Outer(
        List.of(new Joined(new TreeSet<>(NAMES))),
        Map.of("a", List.of(Collections.unmodifiableSet(new LinkedHashSet<>(NAMES)))),
        new Box<>(new TreeSet<>(NAMES)),
        backwards,
        filled(new TreeMap<>()))));
    assertThat(fields())
        .containsExactly("Joined.names", "Outer.groups", "Box.content", "Outer.backwards");
  }

  @Test
  @DisplayName("An order that comes back, or that nobody has asked for, draws no warning")
  void harmless() {
    record Stock(Map<String, Integer> counts, Set<String> names) {}
    run(node -> {
      node.save(new Stock(filled(new HashMap<>()), new HashSet<>(NAMES)));
      node.save(new Stock(Map.copyOf(queue()), Set.copyOf(NAMES)));
      node.save(new Stock(Collections.unmodifiableMap(filled(new HashMap<>())), null));
      node.save(new Stock(filled(new TreeMap<>()), new TreeSet<>(List.of("zoe"))));
      node.save(new Stock(new LinkedHashMap<>(filled(new TreeMap<>())), Set.of()));
      node.send(node.self(), new Stock(queue(), null));
      assertThat(warnings).isEmpty();
      node.save(new Stock(queue(), null));
    });
    assertThat(fields()).as("the field is still watched").containsExactly("Stock.counts");
  }

  @Test
  @DisplayName("A constructor that restores the order draws no warning, and is tried only once")
  void restored() {
    run(node -> {
      Sorting names = new Sorting(new LinkedHashSet<>(NAMES));
      int before = Sorting.calls;
      for (int i = 0; i < 10; i++) {
        node.instance.runtime().safeguards.stores(names);
      }
      assertThat(Sorting.calls).isEqualTo(before + 1);
    });
    assertThat(warnings).isEmpty();
  }

  record Sorting(Set<String> names) {
    static int calls;

    Sorting {
      calls++;
      names = new TreeSet<>(names);
    }
  }

  @Test
  @DisplayName("A long search looks at a sample, and so still finds a mistake that repeats")
  void sampled() {
    record Late(Map<String, Integer> names) {}
    OrderWatch watch = new OrderWatch(new Warnings());
    for (int i = 0; i < OrderWatch.FULLY_CHECKED; i++) {
      watch.check(new Late(Map.of()));
    }
    watch.check(new Late(queue()));
    assertThat(warnings).isEmpty();
    for (int i = 1; i < OrderWatch.SAMPLE; i++) {
      watch.check(new Late(queue()));
    }
    assertThat(fields()).containsExactly("Late.names");
  }

  record Add(String name) {}

  record Shelf(Map<String, Integer> counts, Set<String> names) {}

  /** Goes on with the collections that it loads or receives, which begin without an order. */
  static final class Shop extends Node {
    private Shelf shelf = new Shelf(new HashMap<>(), new HashSet<>());

    @Override
    protected Handlers handlers() {
      return Handlers.of().on(Add.class, this::onAdd).on(Shelf.class, this::onShelf);
    }

    @Override
    protected void onStart() {
      shelf = load(Shelf.class).orElse(shelf);
    }

    private void onAdd(String from, Add add) {
      shelf.counts().put(add.name(), 1);
      shelf.names().add(add.name());
      save(shelf);
      send("lima", shelf);
    }

    private void onShelf(String from, Shelf received) {
      received.names().add("yan");
      received.names().add("ada");
      save(received);
    }
  }

  @Test
  @DisplayName("A HashMap gets no order by being received or loaded")
  void passedOn() {
    cluster.start(Shop::new, "oslo", "lima");
    for (String name : NAMES) {
      cluster.tell("anna", "oslo", new Add(name));
      cluster.runFor(Duration.ofSeconds(1));
      crashAndRestart("oslo");
      cluster.runFor(Duration.ofSeconds(1));
    }
    Shelf last = cluster.read("oslo", Shop.class, shop -> shop.shelf);
    assertThat(last.counts()).hasSize(4);
    assertThat(warnings).isEmpty();
  }
}
