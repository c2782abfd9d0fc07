package dev.understudy.testkit;

import dev.understudy.cluster.ValueCodec;
import dev.understudy.cluster.internal.PromiseText;
import dev.understudy.raft.StateMachine;
import dev.understudy.sim.RandomStream;
import dev.understudy.testkit.MachineChaos.Check;
import io.vertx.core.Future;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * Finds what members in one JVM cannot show, because they share the date, the environment and all hash
 * codes. Two copies of the class get the same commands, and walk hash collections in opposite orders.
 * A copy counts only if it answers as the original does.
 */
final class Determinism<C, R, S> {
  private static final String INPUT =
      PromiseText.message("SM7 a machine uses only its state and its commands", "");
  private static final String ORDER =
      PromiseText.message("SM8 nothing depends on hash codes or hash order", "");
  private static final int COMMANDS = 100; // for each seed
  private static final int RESTORE_EVERY = 10;
  private static final Comparator<Object> ASCENDING = Comparator.comparing(String::valueOf);

  /** How close the machines of a copied supplier come to the user's; the closest is last. */
  private enum Likeness {
    OTHER_CLASS,
    FAILS,
    SAME_CLASS,
    SAME_ANSWERS,
    SAME_FIELDS
  }

  /** One of {@link ProbedClasses#suppliers}, and why it cannot stand for the user's. */
  private record Candidate(int index, Likeness likeness, Optional<String> flaw) {}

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
   * Throws an {@link AssertionError} unless the machine was checked, and is deterministic. A copy may
   * fail or differ for a reason that {@code chaos} explains better, so it runs before that is reported.
   */
  void check(int seeds, Runnable chaos) {
    Optional<String> objection = Optional.empty();
    try {
      if (probed(ASCENDING).isOfApplication(type)) { // or else it is one of ours
        objection = search(seeds);
      }
    } catch (ReflectiveOperationException
        | RuntimeException
        | LinkageError
        | StackOverflowError failed) {
      objection = Optional.of(unchecked(failureOf(failed)));
    }
    chaos.run();
    if (objection.isPresent()) {
      throw new AssertionError(objection.get());
    }
  }

  /** Checks each supplier that cannot be told from the user's. */
  private Optional<String> search(int seeds) throws ReflectiveOperationException {
    List<Candidate> candidates = new ArrayList<>();
    int count = probed(ASCENDING).suppliers().size();
    for (int index = 0; index < count; index++) {
      candidates.add(candidate(index, seeds));
    }
    Likeness best = candidates.stream()
        .map(Candidate::likeness)
        .max(Comparator.naturalOrder())
        .orElse(Likeness.OTHER_CLASS);
    if (best == Likeness.OTHER_CLASS) {
      return Optional.of(unchecked("no copy of its supplier makes a copy of it"));
    }
    candidates.removeIf(candidate -> candidate.likeness() != best);
    if (best == Likeness.FAILS) {
      return candidates.getFirst().flaw().map(this::unchecked);
    }
    for (Candidate candidate : candidates) {
      Optional<String> difference = checkCopies(candidate.index(), seeds, candidates.size() > 1);
      if (difference.isPresent()) {
        return difference;
      }
    }
    return candidates.getFirst().flaw().map(this::unchecked);
  }

  private Candidate candidate(int index, int seeds) {
    ProbedClasses classes = probed(ASCENDING);
    Likeness likeness = Likeness.FAILS;
    String flaw;
    try {
      Supplier<?> copies = classes.suppliers().get(index);
      Object copy = copies.get();
      if (copy.getClass() != classes.loadClass(type.getName())) {
        return new Candidate(index, Likeness.OTHER_CLASS, Optional.empty());
      }
      likeness = Likeness.SAME_CLASS;
      Optional<String> difference = compare(seeds, machines, copies, () -> {});
      if (difference.isEmpty()) {
        boolean isSame = fieldsOf(copy).equals(fieldsOf(machines.get()));
        return new Candidate(
            index, isSame ? Likeness.SAME_FIELDS : Likeness.SAME_ANSWERS, Optional.empty());
      }
      flaw = difference.get() + " in a copy of it";
    } catch (ReflectiveOperationException
        | RuntimeException
        | LinkageError
        | StackOverflowError failed) {
      flaw = failureOf(failed);
    }
    return new Candidate(
        index, likeness, Optional.of(flaw + (classes.gaps.isEmpty() ? "" : " " + classes.gaps)));
  }

  /** The value of each simple field, and the class of each other one. */
  private static List<String> fieldsOf(Object machine) throws IllegalAccessException {
    List<String> fields = new ArrayList<>();
    for (Field field : Counterparts.fieldsOf(machine.getClass())) {
      Object value = field.trySetAccessible() ? field.get(machine) : null;
      boolean isSimple = value == null || field.getType().isPrimitive() || value instanceof Enum<?>;
      fields.add(isSimple ? "" + value : Counterparts.sourceOf(value.getClass()).getName());
    }
    return fields;
  }

  private Optional<String> checkCopies(int index, int seeds, boolean hasLookAlikes)
      throws ReflectiveOperationException {
    String doubt = ". This may come from another supplier in the same class, which cannot be told"
        + " from yours: then move one of them to another class";
    try {
      return checkCopies(index, seeds).map(found -> hasLookAlikes ? found + doubt : found);
    } catch (AssertionError found) {
      throw hasLookAlikes ? new AssertionError(found.getMessage() + doubt, found) : found;
    }
  }

  /** Throws if the cause is certain. */
  private Optional<String> checkCopies(int index, int seeds) throws ReflectiveOperationException {
    ProbedClasses ascending = probed(ASCENDING);
    Optional<String> difference = compareCopies(index, seeds, ascending, ASCENDING.reversed());
    if (difference.isPresent()
        && compareCopies(index, seeds, probed(ASCENDING), ASCENDING).isEmpty()
        && !ascending.walks.isEmpty()) {
      throw new AssertionError(ORDER + difference.get() + " when a hash collection was walked in"
          + " the opposite order. The last walks: "
          + ascending.walks.stream().limit(3).toList()
          + ". Use a TreeMap, TreeSet, EnumMap or List there, or sort first");
    }
    return difference.map(found -> ORDER + found + " in a second copy of the class. The hash code"
        + " of an enum or a plain object differs in each JVM, and so does a HashMap of them");
  }

  private Optional<String> compareCopies(
      int index, int seeds, ProbedClasses classes, Comparator<Object> otherOrder)
      throws ReflectiveOperationException {
    Supplier<?> others = probed(otherOrder).suppliers().get(index);
    return compare(seeds, classes.suppliers().get(index), others, () -> checkReads(classes));
  }

  private Optional<String> compare(
      int seeds, Supplier<?> ones, Supplier<?> others, Runnable afterCommand) {
    for (int seed = 1; seed <= seeds; seed++) {
      RandomStream random = new RandomStream(seed, "commands");
      Instance one = new Instance(ones);
      Instance other = new Instance(others);
      for (int number = 1; number <= COMMANDS; number++) {
        C command = commands.apply(random);
        String json = codecs.commands().encode(command);
        Optional<String> answer = one.apply(json);
        afterCommand.run();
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
      afterCommand.run();
    }
    return Optional.empty();
  }

  private ProbedClasses probed(Comparator<Object> order) {
    return new ProbedClasses(machines, type, order);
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

  private String unchecked(String reason) {
    return "the verdict is unknown: " + type.getName() + " could not be checked for clocks and hash"
        + " order, because " + reason + ". Create the machine and its arguments inside the"
        + " supplier, as in () -> new Stock(3, price -> price * 2), and read no static field"
        + " that other code fills. " + Check.DETERMINISM.advice();
  }

  private static String failureOf(Throwable failed) {
    return "a copy of it failed with "
        + (failed instanceof InvocationTargetException ? failed.getCause() : failed);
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

  /** The values of a copied machine have other types than the original's, so they pass as JSON. */
  private static final class Instance {
    private final StateMachine<Object, Object, Object> machine;
    private final Codecs<Object, Object, Object> json;

    @SuppressWarnings("unchecked") // it gets only what its own codecs have read
    Instance(Supplier<?> machines) {
      machine = (StateMachine<Object, Object, Object>) machines.get();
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
