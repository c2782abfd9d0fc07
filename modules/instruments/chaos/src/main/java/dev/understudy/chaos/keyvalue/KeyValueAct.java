package dev.understudy.chaos.keyvalue;

import dev.understudy.sim.RandomStream;
import dev.understudy.storage.Command;
import java.time.Duration;
import java.util.List;

/** What clients and helpers do during a run. */
public sealed interface KeyValueAct {
  /** The clients. */
  List<String> CLIENTS = List.of("alice", "bob", "carol");

  /** The keys that they use. */
  List<String> KEYS = List.of("x", "y");

  /** A client sends a command, unless several of its commands are waiting already. */
  record Ask(String client, Command command) implements KeyValueAct {}

  /** A helper, such as an operator that promotes a leader, acts after this delay. */
  record Help(String helper, Duration delay) implements KeyValueAct {}

  /** Draws an action. Each value is written only once. */
  static KeyValueAct draw(RandomStream random, List<String> helpers) {
    if (!helpers.isEmpty() && random.chance(0.1)) {
      return new Help(random.pick(helpers), Duration.ofMillis(random.nextInt(10, 500)));
    }
    String key = random.pick(KEYS);
    String value = "<" + random.nextInt(1_000_000_000) + ">";
    Command command = switch (random.nextInt(10)) {
      case 0 -> new Command.Put(key, value);
      case 1 -> new Command.Delete(key);
      case 2, 3, 4 -> new Command.Get(key);
      default -> new Command.Append(key, value);
    };
    return new Ask(random.pick(CLIENTS), command);
  }

  /** The action in words: "alice appends &lt;7&gt; to x". */
  default String words() {
    return switch (this) {
      case Help help -> help.helper() + " is at work after " + help.delay().toMillis() + " ms";
      case Ask ask -> ask.client() + " " + words(ask.command());
    };
  }

  private static String words(Command command) {
    if (command instanceof Command.Put put) {
      return "puts " + put.value() + " into " + put.key();
    } else if (command instanceof Command.Append append) {
      return "appends " + append.suffix() + " to " + append.key();
    }
    return (command instanceof Command.Delete ? "deletes " : "reads ") + command.key();
  }
}
