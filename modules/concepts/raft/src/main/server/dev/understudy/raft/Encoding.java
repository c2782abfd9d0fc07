package dev.understudy.raft;

import dev.understudy.cluster.Client;
import dev.understudy.cluster.ValueCodec;
import dev.understudy.cluster.internal.CodecAccess;
import dev.understudy.cluster.internal.TypedKey;
import dev.understudy.cluster.internal.control.EngineAccess;
import dev.understudy.cluster.internal.node.MachineView;
import dev.understudy.storage.Command;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Puts the commands and results of a {@link StateMachine} into the requests and answers that all
 * protocols share: a command is JSON in a {@code Put}, whose key names the form that wrote it.
 *
 * @param nameCommands makes a client's trace show the commands in place of these puts
 */
record Encoding<C, R>(
    Consumer<MachineView> nameCommands,
    Function<C, Command> writeCommand,
    Function<R, String> writeResult,
    Function<String, R> readResult) {
  /** The encoding for a class that implements {@code StateMachine<C, R, ?>}. */
  @SuppressWarnings("unchecked") // for a KeyValueMachine, C is Command and R is String
  static <C, R> Encoding<C, R> of(Class<?> machine) {
    if (machine == KeyValueMachine.class) {
      return (Encoding<C, R>)
          new Encoding<Command, String>(view -> {}, same -> same, same -> same, same -> same);
    }
    ValueCodec<C> commands = ValueCodec.ofArgument(machine, StateMachine.class, 0);
    ValueCodec<R> results = ValueCodec.ofArgument(machine, StateMachine.class, 1);
    String key = TypedKey.of(commands.form());
    return new Encoding<>(
        view -> view.decodeCommands(key, commands::decode),
        command -> {
          String json = commands.encode(command);
          CodecAccess.of(commands).checkIfAnnotated(command, json); // only the sender has the value
          return new Command.Put(key, json);
        },
        results::encode,
        results::decode);
  }

  void nameCommandsAt(Client client) {
    nameCommands.accept(EngineAccess.of(client).machineView());
  }

  /** False for a command of a key-value store. Release 1.0.0 of this library left the key empty. */
  static boolean isPacked(Command command) {
    return command instanceof Command.Put
        && (command.key().isEmpty() || TypedKey.isLikeOne(command.key()));
  }

  static Command pack(String text) {
    return new Command.Put("", text);
  }

  static String unpack(Command command) {
    if (isPacked(command)) {
      return ((Command.Put) command).value();
    }
    throw new IllegalArgumentException(
        "this cluster is not a key-value store: send the commands of its state machine with a RaftClient");
  }
}
