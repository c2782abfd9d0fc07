package third;

import dev.understudy.cluster.TypeRules;
import dev.understudy.raft.StateMachine;
import java.util.*;

/** The third release: a shelf has its price in cents. Commands still give whole euros. */
public class Stock implements StateMachine<Stock.Command, Integer, Map<String, Stock.Shelf>> {
  public sealed interface Command {}
  public record Change(String toy, int by, Integer price) implements Command {} // null in old ones
  public record Worth(String toy) implements Command {}
  public record Shelf(int count, long cents) {}
  record OldShelf(int count, int price) {} // a copy of the second release's Shelf

  static final TypeRules TYPES = TypeRules.defaults()
      .release(3)
      .upgrade(Integer.class, OldShelf.class, count -> new OldShelf(count, 0))
      .upgrade(OldShelf.class, Shelf.class, old -> new Shelf(old.count(), 100L * old.price()));

  private Map<String, Shelf> shelves = new TreeMap<>();

  public Integer apply(Command command) {
    return switch (command) {
      case Worth(String toy) -> (int) (shelf(toy).count() * shelf(toy).cents() / 100);
      case Change change -> add(change);
    };
  }

  private int add(Change change) {
    Shelf old = shelf(change.toy());
    if (old.count() + change.by() < 0) {
      throw new IllegalStateException("not enough of " + change.toy());
    }
    long cents = change.price() == null ? old.cents() : 100L * change.price();
    shelves.put(change.toy(), new Shelf(old.count() + change.by(), cents));
    return old.count() + change.by();
  }

  private Shelf shelf(String toy) {
    return shelves.getOrDefault(toy, new Shelf(0, 0));
  }

  public boolean isReadOnly(Command command) { return command instanceof Worth; }
  public Map<String, Shelf> snapshot() { return shelves; }
  public void restore(Map<String, Shelf> state) { shelves = new TreeMap<>(state); }
}
