package dev.understudy.raft;

import dev.understudy.cluster.ValueCodec;
import dev.understudy.cluster.internal.CodecAccess;
import dev.understudy.cluster.internal.TypedKey;
import dev.understudy.cluster.internal.codec.Packed;
import dev.understudy.forms.internal.Evolution;
import dev.understudy.forms.internal.FormCatalog;
import dev.understudy.raft.Releases.Forms;
import dev.understudy.storage.Command;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;

/** How this release of a {@link StateMachine} reads the commands and states of all releases. */
final class Readings<C, S> {
  final Forms own;
  final String key; // of its own commands
  final int number; // of this release, or 0
  private final ValueCodec<?> resultCodec;
  private final ValueCodec<C> commandCodec;
  private final ValueCodec<S> stateCodec;

  // Volatile, and set from the newest ReleaseTable.
  FormCatalog catalog;
  Evolution<C> commands;
  Evolution<S> states;
  private final Map<String, String> formByKey = new LinkedHashMap<>();

  Readings(Class<?> machine, ValueCodec<S> stateCodec) {
    this.stateCodec = stateCodec;
    commandCodec = ValueCodec.ofArgument(machine, StateMachine.class, 0);
    resultCodec = ValueCodec.ofArgument(machine, StateMachine.class, 1);
    own = new Forms(commandCodec.form(), stateCodec.form());
    key = TypedKey.of(own.commands());
    follow(ReleaseTable.of(new TreeMap<>(), List.of()));
    number = catalog.release();
  }

  void follow(ReleaseTable table) {
    catalog = new FormCatalog(
        List.of(
            CodecAccess.of(commandCodec), CodecAccess.of(stateCodec), CodecAccess.of(resultCodec)),
        table.known().stream().flatMap(forms -> forms.both().stream()).toList());
    commands = evolution(commandCodec, table, Forms::commands, false);
    states = evolution(stateCodec, table, Forms::state, true);
    formByKey.clear();
    formByKey.put(key, own.commands());
    table.known().forEach(it -> formByKey.putIfAbsent(TypedKey.of(it.commands()), it.commands()));
  }

  private <T> Evolution<T> evolution(
      ValueCodec<T> codec, ReleaseTable table, Function<Forms, String> kind, boolean isState) {
    return new Evolution<>(
        CodecAccess.of(codec),
        table.known().stream().map(kind).toList(),
        table.line().stream().map(kind).toList(),
        isState,
        catalog);
  }

  /** The Jackson annotations on the types of the commands and the state. */
  SortedSet<String> annotations() {
    SortedSet<String> all = new TreeSet<>(CodecAccess.of(commandCodec).annotations());
    all.addAll(CodecAccess.of(stateCodec).annotations());
    return all;
  }

  /** The form that wrote a command; null if it names none that a voter has had. */
  String formOf(Command command) {
    return formByKey.get(command.key());
  }

  C read(Command command, Consumer<String> onLoss) {
    Optional<C> packed = key.equals(command.key())
        ? Packed.read(CodecAccess.of(commandCodec), Encoding.unpack(command))
        : Optional.empty();
    return packed.orElseGet(() -> Objects.requireNonNull(
        commands.read(formOf(command), List.of(Encoding.jsonIn(command)), onLoss),
        "the command is null"));
  }

  /** A command that names a known form, so that no later release has to guess. */
  Command named(Command command) {
    String form = formOf(command);
    boolean namesForm = !command.key().isEmpty(); // a client of 1.0.0 of this library does not
    if ((number > 0 || namesForm) && (form == null || commands.isAbandoned(form))) {
      throw new IllegalArgumentException(
          "the client has the types of a release that the voters do not run");
    } else if (form != null) {
      return command;
    }
    C value = read(command, loss -> {
      throw new IllegalArgumentException(loss);
    });
    return new Command.Put(key, commandCodec.encode(value));
  }

  /** The change since that release which needs a rule and has none. */
  Optional<String> missingRule(Forms earlier) {
    return states.missingRule(earlier.state()).or(() -> commands.missingRule(earlier.commands()));
  }

  /** The fields of that release which this one has removed. */
  SortedSet<String> removedSince(Forms other) {
    SortedSet<String> fields = new TreeSet<>();
    if (!states.isEarlier(own.state(), other.state())) {
      fields.addAll(states.lacking(own.state(), other.state()));
    }
    if (!commands.isEarlier(own.commands(), other.commands())) {
      fields.addAll(commands.lacking(own.commands(), other.commands()));
    }
    return fields;
  }
}
