package second;

import dev.understudy.cluster.TypeRules;
import dev.understudy.raft.StateMachine;
import java.util.*;

/** The second release: toys have a price, and one can ask what a shelf is worth. */
public class Stock implements StateMachine<Stock.Command, Integer, Map<String, Stock.Shelf>> {
  public sealed interface Command {}
  public record Change(String toy, int by, Integer price) implements Command {} // null in old ones
  public record Worth(String toy) implements Command {}
  public record Shelf(int count, int price) {}

  static final TypeRules TYPES = TypeRules.defaults()
      .release(2)
      .upgrade(Integer.class, Shelf.class, count -> new Shelf(count, 0));

  private Map<String, Shelf> shelves = new TreeMap<>();

  public Integer apply(Command command) {
    return switch (command) {
      case Worth(String toy) -> shelf(toy).count() * shelf(toy).price();
      case Change change -> add(change);
    };
  }

  private int add(Change change) {
    Shelf old = shelf(change.toy());
    if (old.count() + change.by() < 0) {
      throw new IllegalStateException("not enough of " + change.toy());
    }
    int price = Objects.requireNonNullElse(change.price(), old.price());
    shelves.put(change.toy(), new Shelf(old.count() + change.by(), price));
    return old.count() + change.by();
  }

  private Shelf shelf(String toy) {
    return shelves.getOrDefault(toy, new Shelf(0, 0));
  }

  public boolean isReadOnly(Command command) { return command instanceof Worth; }
  public Map<String, Shelf> snapshot() { return shelves; }
  public void restore(Map<String, Shelf> state) { shelves = new TreeMap<>(state); }
}
