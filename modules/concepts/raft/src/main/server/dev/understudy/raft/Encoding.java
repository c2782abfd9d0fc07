package dev.understudy.raft;

import dev.understudy.cluster.Client;
import dev.understudy.cluster.ValueCodec;
import dev.understudy.cluster.internal.CodecAccess;
import dev.understudy.cluster.internal.TypedKey;
import dev.understudy.cluster.internal.codec.Packed;
import dev.understudy.cluster.internal.control.EngineAccess;
import dev.understudy.cluster.internal.node.MachineView;
import dev.understudy.forms.internal.FormCodec;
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
  private interface Writer {
    <T> String write(FormCodec<T> codec, T value);
  }

  /** The encoding for a class that implements {@code StateMachine<C, R, ?>}. */
  static <C, R> Encoding<C, R> of(Class<?> machine) {
    return of(machine, FormCodec::encode, true);
  }

  /** The same inside a convoy, where commands and results are {@link Packed}. */
  static <C, R> Encoding<C, R> inConvoy(Class<?> machine) {
    return of(machine, Packed::write, false);
  }

  /** The same for {@link OldConvoys}, whose results must keep their lengths. */
  static <C, R> Encoding<C, R> inOldConvoy(Class<?> machine) {
    return of(machine, Packed::writeUnchecked, false);
  }

  /** The encoding in which this client sends. */
  static <C, R> Encoding<C, R> at(Client client, Class<?> machine) {
    Encoding<C, R> encoding =
        EngineAccess.of(client).sendsConvoys() ? inConvoy(machine) : of(machine);
    encoding.nameCommands.accept(EngineAccess.of(client).machineView());
    return encoding;
  }

  @SuppressWarnings("unchecked") // for a KeyValueMachine, C is Command and R is String
  private static <C, R> Encoding<C, R> of(Class<?> machine, Writer writer, boolean namesCommands) {
    if (machine == KeyValueMachine.class) {
      return (Encoding<C, R>)
          new Encoding<Command, String>(_ -> {}, same -> same, same -> same, same -> same);
    }
    ValueCodec<C> commands = ValueCodec.ofArgument(machine, StateMachine.class, 0);
    ValueCodec<R> results = ValueCodec.ofArgument(machine, StateMachine.class, 1);
    String key = TypedKey.of(commands.form());
    return new Encoding<>(
        namesCommands ? view -> view.decodeCommands(key, commands::decode) : _ -> {},
        command -> {
          String text = writer.write(CodecAccess.of(commands), command);
          if (!text.startsWith(Packed.MARK)) { // only the sender has the value
            CodecAccess.of(commands).checkIfAnnotated(command, text);
          }
          return new Command.Put(key, text);
        },
        result -> writer.write(CodecAccess.of(results), result),
        text -> Packed.read(CodecAccess.of(results), text)
            .orElseGet(() -> results.decode(Packed.asJson(text))));
  }

  /** False for a command of a key-value store. Release 1.0.0 of this library left the key empty. */
  static boolean isPacked(Command command) {
    return command instanceof Command.Put
        && (command.key().isEmpty() || TypedKey.isLikeOne(command.key()));
  }

  static Command pack(String text) {
    return new Command.Put("", text);
  }

  /** The JSON of a state machine's command. */
  static String jsonIn(Command command) {
    return Packed.asJson(unpack(command));
  }

  static String unpack(Command command) {
    if (isPacked(command)) {
      return ((Command.Put) command).value();
    }
    throw new IllegalArgumentException(
        "this cluster is not a key-value store: send the commands of its state machine with a RaftClient");
  }
}
