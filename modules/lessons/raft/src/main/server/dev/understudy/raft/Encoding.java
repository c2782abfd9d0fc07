package dev.understudy.raft;

import dev.understudy.cluster.ValueCodec;
import dev.understudy.storage.Command;
import java.util.Objects;
import java.util.function.Function;

/**
 * Puts the commands and results of a {@link StateMachine} into the requests and answers that all
 * protocols share: a command is JSON in a {@code Put} without a key.
 */
record Encoding<C, R>(
    Function<C, Command> writeCommand,
    Function<Command, C> readCommand,
    Function<R, String> writeResult,
    Function<String, R> readResult) {

  /** The encoding for a class that implements {@code StateMachine<C, R, ?>}. */
  @SuppressWarnings("unchecked") // for a KeyValueMachine, C is Command and R is String
  static <C, R> Encoding<C, R> of(Class<?> machine) {
    if (machine == KeyValueMachine.class) {
      return (Encoding<C, R>)
          new Encoding<Command, String>(same -> same, same -> same, same -> same, same -> same);
    }
    ValueCodec<C> commands = ValueCodec.ofArgument(machine, StateMachine.class, 0);
    ValueCodec<R> results = ValueCodec.ofArgument(machine, StateMachine.class, 1);
    return new Encoding<>(
        command -> pack(commands.encode(command)),
        command -> Objects.requireNonNull(commands.decode(unpack(command)), "the command is null"),
        results::encode,
        results::decode);
  }

  static Command pack(String text) {
    return new Command.Put("", text);
  }

  static String unpack(Command command) {
    if (command instanceof Command.Put put && put.key().isEmpty()) {
      return put.value();
    }
    throw new IllegalArgumentException(
        "this cluster is not a key-value store: send the commands of its state machine with a RaftClient");
  }
}
