package dev.understudy.checker;

import dev.understudy.cluster.Outcome;
import dev.understudy.storage.Command;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** The effect of {@link Command}s on one key. */
public final class KeyValueModel implements Model<KeyValueModel.Value, Command, String> {
  /**
   * The value of a key.
   *
   * @param text its value, or null if it is absent
   */
  public record Value(String text) {
    @Override
    public String toString() {
      return text == null ? "absent" : "\"" + text + "\"";
    }
  }

  @Override
  public Value initial() {
    return new Value(null);
  }

  @Override
  public String key(Command command) {
    return command.key();
  }

  /** Every command returns the value that it found. */
  @Override
  public Optional<Value> step(Value state, Command command, Outcome<String> outcome) {
    if (outcome instanceof Outcome.Ok<String> ok && !Objects.equals(ok.value(), state.text())) {
      return Optional.empty();
    }
    return Optional.of(new Value(after(state.text(), command)));
  }

  /** The result says which value was there, and so which one is there afterwards. */
  @Override
  public Influence influence(Command command, Outcome<String> outcome) {
    boolean isStill = outcome instanceof Outcome.Ok<String> ok
        ? Objects.equals(ok.value(), after(ok.value(), command))
        : command.isReadOnly();
    return isStill ? Influence.NONE : Influence.SOME;
  }

  @Override
  public Optional<Value> needs(Command command, Outcome<String> outcome) {
    return outcome instanceof Outcome.Ok<String> ok
        ? Optional.of(new Value(ok.value()))
        : Optional.empty();
  }

  @Override
  public Model<Value, Command, String> narrowedTo(List<Operation<Command, String>> operations) {
    return UsefulWrites.of(this, Value::text, operations);
  }

  private static String after(String found, Command command) {
    return switch (command) {
      case Command.Put put -> put.value();
      case Command.Append append -> (found == null ? "" : found) + append.suffix();
      case Command.CompareAndSet change ->
        Objects.equals(found, change.expected()) ? change.value() : found;
      case Command.Conditional change -> change.holds(found) ? change.value() : found;
      case Command.Delete _ -> null;
      case Command.Get _ -> found;
    };
  }
}
