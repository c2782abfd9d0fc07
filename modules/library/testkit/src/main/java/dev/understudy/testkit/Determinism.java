package dev.understudy.testkit;

import dev.understudy.cluster.ValueCodec;
import dev.understudy.cluster.internal.PromiseText;
import dev.understudy.raft.StateMachine;
import dev.understudy.sim.RandomStream;
import io.vertx.core.Future;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.logging.Logger;
import java.util.random.RandomGenerator;

/**
 * Finds what members in one JVM cannot show, because they share the date, the environment and all hash
 * codes. Two copies of the class get the same commands, and walk hash collections in opposite orders.
 */
final class Determinism<C, R, S> {
  private static final Logger LOG = Logger.getLogger(MachineChaos.class.getName());
  private static final String INPUT =
      PromiseText.message("SM7 a machine uses only its state and its commands", "");
  private static final String ORDER =
      PromiseText.message("SM8 nothing depends on hash codes or hash order", "");
  private static final int COMMANDS = 100; // for each seed
  private static final int RESTORE_EVERY = 10;
  private static final Comparator<Object> ASCENDING = Comparator.comparing(String::valueOf);

  private final Supplier<? extends StateMachine<C, R, S>> machines;
  private final Function<RandomGenerator, C> commands;
  private final List<String> ignored;
  private final Class<?> type;
  private final Codecs<C, R, S> codecs;

  Determinism(
      Supplier<? extends StateMachine<C, R, S>> machines,
      Function<RandomGenerator, C> commands,
      List<String> ignored) {
    this.machines = machines;
    this.commands = commands;
    this.ignored = ignored;
    type = machines.get().getClass();
    codecs = Codecs.of(type);
  }

  /**
   * Throws an {@link AssertionError} if the cause is certain. Copies may also differ for a reason
   * that {@code chaos} explains better, so it runs before such a difference is reported.
   */
  void check(int seeds, Runnable chaos) {
    ProbedClasses ascending = new ProbedClasses(type, ASCENDING);
    Optional<String> difference;
    try {
      difference = compare(seeds, ascending, ASCENDING.reversed());
      if (difference.isPresent()
          && compare(seeds, new ProbedClasses(type, ASCENDING), ASCENDING).isEmpty()
          && !ascending.walks.isEmpty()) {
        throw new AssertionError(ORDER + difference.get() + " when a hash collection was walked in"
            + " the opposite order. The last walks: "
            + ascending.walks.stream().limit(3).toList()
            + ". Use a TreeMap, TreeSet, EnumMap or List there, or sort first");
      }
    } catch (ReflectiveOperationException
        | RuntimeException
        | LinkageError
        | StackOverflowError failed) {
      chaos.run(); // reports it if it is a bug of the class
      LOG.warning(type.getName() + " was not checked for clocks and hash order, because a copy of"
          + " it failed with " + failed
          + ". Give it a constructor without parameters, or no lambdas");
      return;
    }
    chaos.run();
    if (difference.isPresent()) {
      throw new AssertionError(
          ORDER + difference.get() + " in a second copy of the class. The hash"
              + " code of an enum or a plain object differs in each JVM, and so does a HashMap of them");
    }
  }

  private Optional<String> compare(int seeds, ProbedClasses classes, Comparator<Object> otherOrder)
      throws ReflectiveOperationException {
    ProbedClasses otherClasses = new ProbedClasses(type, otherOrder);
    for (int seed = 1; seed <= seeds; seed++) {
      RandomStream random = new RandomStream(seed, "commands");
      Copy one = new Copy(classes);
      Copy other = new Copy(otherClasses);
      for (int number = 1; number <= COMMANDS; number++) {
        C command = commands.apply(random);
        String json = codecs.commands().encode(command);
        Optional<String> answer = one.apply(json);
        checkReads(classes);
        Optional<String> difference = differenceOf(
                " got ", codecs.results(), answer, other.apply(json))
            .or(() -> differenceOf(" left ", codecs.states(), one.state(), other.state()));
        if (difference.isPresent()) {
          return Optional.of(
              command + " (seed " + seed + ", command " + number + ")" + difference.get());
        }
        if (number % RESTORE_EVERY == 0) {
          one.restore();
          other.restore();
        }
      }
      checkReads(classes);
    }
    return Optional.empty();
  }

  private void checkReads(ProbedClasses classes) {
    classes.reads.forEach((method, what) -> {
      if (!ignored.contains(method)) {
        throw new AssertionError(INPUT + method + " " + what + ", which differs between members and"
            + " after a restart. Put that value into the command. If it only feeds a log or a"
            + " metric, add .ignoring(\"" + method + "\")");
      }
    });
  }

  private static <T> Optional<String> differenceOf(
      String verb, ValueCodec<T> codec, Optional<String> one, Optional<String> other) {
    boolean isSame = one.equals(other)
        || (one.isPresent()
            && other.isPresent()
            && Codecs.isSame(codec, codec.decode(one.get()), codec.decode(other.get())));
    return isSame
        ? Optional.empty()
        : Optional.of(verb + one.orElse("a refusal") + ", and " + other.orElse("a refusal"));
  }

  /** A machine of the copied classes. Its values have other types than ours, so they pass as JSON. */
  private final class Copy {
    private final StateMachine<Object, Object, Object> machine;
    private final Codecs<Object, Object, Object> json;

    @SuppressWarnings("unchecked") // it gets only what its own codecs have read
    Copy(ProbedClasses classes) throws ReflectiveOperationException {
      machine = (StateMachine<Object, Object, Object>) classes.copyOf(machines.get());
      json = Codecs.of(machine.getClass());
    }

    /** The result, or nothing for a refusal. */
    Optional<String> apply(String text) {
      Object command = json.commands().decode(text);
      machine.isReadOnly(command);
      Future<Object> answer = Reference.apply(machine, command);
      return answer.failed()
          ? Optional.empty()
          : Optional.of(json.results().encode(answer.result()));
    }

    Optional<String> state() {
      return Optional.of(json.states().encode(machine.snapshot()));
    }

    void restore() {
      machine.restore(Codecs.copy(json.states(), machine.snapshot()));
    }
  }
}
