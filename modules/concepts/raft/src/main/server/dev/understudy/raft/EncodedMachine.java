package dev.understudy.raft;

import dev.understudy.cluster.ClientMessage.Done;
import dev.understudy.cluster.ClientMessage.Request;
import dev.understudy.cluster.RecordCodec;
import dev.understudy.cluster.ValueCodec;
import dev.understudy.cluster.internal.CodecAccess;
import dev.understudy.cluster.internal.control.EngineAccess;
import dev.understudy.forms.internal.Advice;
import dev.understudy.forms.internal.Difference;
import dev.understudy.raft.internal.ReleaseRefusal;
import dev.understudy.storage.Command;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;

/** A {@link StateMachine} as the log sees it: commands, results and state are text. */
final class EncodedMachine<C, R, S> {
  /** This release of the class cannot read a command or a snapshot. The state is unchanged. */
  static final class Unreadable extends IllegalStateException implements ReleaseRefusal {
    private static final long serialVersionUID = 1;
    private static final String ANY_READER = "a release that reads this";
    private static final String REFUSED = "this rollback is refused";

    private final boolean isRollback;

    Unreadable(String what, String why) {
      this(what, why, ANY_READER, false);
    }

    private Unreadable(String what, String why, String release, boolean isRollback) {
      super(what + ": " + why + ". Its journal is intact: start the member with " + release);
      this.isRollback = isRollback;
    }

    static Unreadable doubt(String what, String why) {
      return new Unreadable(what, why, "the release before, or with a corrected one", false);
    }

    /** The rule is for a new release that has an earlier one's types, or empty. */
    static Unreadable rollback(String what, String why, String rule) {
      String otherwise =
          rule.isEmpty() ? "" : ". A new release that undoes the change needs a rule" + rule;
      return new Unreadable(what + ", so " + REFUSED, why, "the newer release" + otherwise, true);
    }

    static Unreadable narrowingRollback(String what, String why) {
      return new Unreadable(what, REFUSED + ", because " + why, ANY_READER, true);
    }

    @Override
    public boolean isRollback() {
      return isRollback;
    }
  }

  /** An error in {@code apply} that another JVM may not have. The state may be half changed. */
  static final class LocalError extends IllegalStateException {
    private static final long serialVersionUID = 1;

    LocalError(String message, Throwable cause) {
      super(message, cause);
    }
  }

  /** A command of a convoy. Run it only once, and check that the answer is {@link #sendable}. */
  interface Decoded {
    boolean isReadOnly();

    Answer apply();

    /** Does not encode the result. Empty unless the machine has thrown. */
    Optional<Answer> applyWithoutResult();

    default Answer query() {
      return asRead(this::apply);
    }
  }

  static final int ALWAYS_FITS = RecordCodec.MOST_BYTES / 8; // characters, even if escaped
  private static final RecordCodec MESSAGES = new RecordCodec();
  private static final int QUOTED = 200; // characters of a command in a message
  private static final int MAX_REASON = 4000; // characters
  private static final String REPAIR =
      ". The member stops. Its journal is intact: correct the class and start the member again";

  final Readings<C, S> readings; // null in a key-value store
  final SortedSet<String> losses = new TreeSet<>(); // stored values that this release ignores
  boolean toleratesLoss; // it has already run here, which 1.6.0 allowed with a warning
  private final StateMachine<C, R, S> machine;
  private final String name;
  private final Encoding<C, R> encoding;
  private final Encoding<C, R> inConvoy;
  private final Encoding<C, R> inOldConvoy;
  private final ValueCodec<S> states;
  private boolean sharesState;

  EncodedMachine(StateMachine<C, R, S> machine) {
    this.machine = machine;
    name = machine.getClass().getName();
    encoding = Encoding.of(machine.getClass());
    inConvoy = Encoding.inConvoy(machine.getClass());
    inOldConvoy = Encoding.inOldConvoy(machine.getClass());
    states = ValueCodec.ofArgument(machine.getClass(), StateMachine.class, 2);
    readings =
        machine instanceof KeyValueMachine ? null : new Readings<>(machine.getClass(), states);
    UsedMachines.claim(machine);
  }

  String stateForm() {
    return states.form();
  }

  /** Lets {@code Cluster.state} find this machine's state at its member. */
  void showStateAt(RaftServer member) {
    EngineAccess.of(member).machineView().showState(this::copyOfState);
  }

  /** The present state, which later commands do not change, and which changes nothing here. */
  S copyOfState() {
    return states.decode(states.encode(machine.snapshot()));
  }

  /** Hashes the present state: at once, or later if it {@link #canFreeze}. */
  Supplier<Long> digest() {
    S state = machine.snapshot();
    return () -> states.digest(state);
  }

  /** Throws if the machine has no such command. */
  boolean isReadOnly(Request request) {
    return machine.isReadOnly(decode(request));
  }

  /** What the machine throws is the same on every member, and only an answer, or a LocalError. */
  Answer apply(Request request) {
    Answer answer = apply(read(request), request, encoding.writeResult());
    return sendable(answer, it -> new Done(Long.MAX_VALUE, it.text()));
  }

  /** Throws like {@link #read}. */
  Decoded decodeInConvoy(Request request) {
    return decoded(request, inConvoy);
  }

  /** The same with the results that {@link OldConvoys} measures. */
  Decoded decodeInOldConvoy(Request request) {
    return decoded(request, inOldConvoy);
  }

  private Decoded decoded(Request request, Encoding<C, R> ofResult) {
    C command = read(request);
    return new Decoded() {
      @Override
      public boolean isReadOnly() {
        return machine.isReadOnly(command);
      }

      @Override
      public Answer apply() {
        return EncodedMachine.this.apply(command, request, ofResult.writeResult());
      }

      @Override
      public Optional<Answer> applyWithoutResult() {
        return Optional.of(EncodedMachine.this.apply(command, request, _ -> ""))
            .filter(answer -> answer.kind() != Answer.Kind.DONE);
      }
    };
  }

  private Answer apply(C command, Request request, Function<R, String> writeResult) {
    R result;
    try {
      result = machine.apply(command);
    } catch (VirtualMachineError | LinkageError thrown) {
      throw new LocalError(
          failureOf("apply", thrown) + " for " + beginningOf(request) + REPAIR, thrown);
    } catch (Throwable thrown) { // also checked exceptions, which other languages throw freely
      return ApplyFailure.answerTo(thrown);
    }
    try {
      return Answer.done(writeResult.apply(result));
    } catch (Throwable unwritable) {
      return appliedBut(unwritable);
    }
  }

  /** This answer, or one that says why it cannot be sent in such a message. */
  static Answer sendable(Answer answer, Function<Answer, Record> message) {
    try {
      if (answer.length() > ALWAYS_FITS) {
        MESSAGES.encode(message.apply(answer));
      }
      return answer;
    } catch (Throwable unwritable) {
      return appliedBut(unwritable);
    }
  }

  private static Answer appliedBut(Throwable unwritable) {
    return Answer.forgotten("the command was applied, but: " + describe(unwritable));
  }

  Answer query(Request request) {
    return asRead(() -> apply(request));
  }

  /** Applies a read. It changes nothing, so even an error of this JVM is only an answer. */
  private static Answer asRead(Supplier<Answer> read) {
    try {
      return read.get();
    } catch (LocalError error) {
      return ApplyFailure.refusal(error.getCause());
    }
  }

  /** The request for {@link #query}. Throws unless this is a read-only command of the machine. */
  @SuppressWarnings("unchecked") // encoding it fails if it is not
  Request asQuery(Object command) {
    Request request = new Request("", 0, encoding.writeCommand().apply((C) command));
    if (!isReadOnly(request)) {
      throw new IllegalArgumentException(command + " cannot be watched, because " + name
          + ".isReadOnly is false for it: watch a command that changes nothing, and say so there");
    }
    return request;
  }

  R resultOf(String text) {
    return encoding.readResult().apply(text);
  }

  /** The answer to a retry, for what its session remembers. */
  Answer repeat(Answer remembered) {
    return ApplyFailure.corrected(remembered, machine.getClass().getClassLoader());
  }

  /** The text of an application's exception, which may be huge or fail itself. */
  static String describe(Throwable thrown) {
    try {
      return shortened(thrown.toString(), MAX_REASON);
    } catch (Throwable speechless) {
      return thrown.getClass().getName();
    }
  }

  C read(Request request) {
    try {
      return decode(request);
    } catch (Throwable unreadable) {
      String form = readings.formOf(request.command());
      boolean isNewer = form != null && readings.commands.isEarlier(readings.own.commands(), form);
      throw unreadable("the command " + beginningOf(request), isNewer, unreadable);
    }
  }

  @SuppressWarnings("unchecked") // for a KeyValueMachine, C is Command
  private C decode(Request request) {
    return readings == null
        ? (C) request.command()
        : readings.read(request.command(), this::onLoss);
  }

  private void onLoss(String loss) {
    if (!toleratesLoss) {
      throw new IllegalArgumentException(Advice.withRule(loss));
    }
    losses.add(loss);
  }

  /** Only a number tells a rollback from a new release that undoes the last change. */
  private Unreadable unreadable(String what, boolean isNewer, Throwable cause) {
    String why = String.valueOf(
        cause instanceof IllegalArgumentException ? cause.getMessage() : describe(cause));
    return isNewer
        ? Unreadable.rollback(
            name + " cannot read " + what + " of the newer release",
            Advice.withoutRule(why),
            readings.number == 0 ? Advice.ruleIn(why) : "")
        : new Unreadable(name + " cannot read " + what, why);
  }

  private String beginningOf(Request request) {
    Command command = request.command();
    return shortened(
        readings != null && Encoding.isPacked(command)
            ? Encoding.jsonIn(command)
            : command.toString(),
        QUOTED);
  }

  static String shortened(String text, int length) {
    return text.length() <= length
        ? text
        : text.substring(0, text.offsetByCodePoints(length, -1)) + "…";
  }

  /** True if the state is encoded on another thread. That does not pay for a small store. */
  boolean canFreeze() {
    return machine instanceof KeyValueMachine store
        ? store.isLarge()
        : machine.isSnapshotImmutable() && !sharesState;
  }

  /** Notices a snapshot that is said to be immutable, and is the machine's own collection. */
  boolean checkImmutability() {
    try {
      sharesState |=
          canFreeze() && readings != null && isShared(machine.snapshot(), machine.snapshot());
    } catch (Throwable failed) {
      return true; // the next snapshot reports it
    }
    return !sharesState;
  }

  @SuppressWarnings("ReferenceEquality") // the same object is meant
  private static boolean isShared(Object one, Object other) throws ReflectiveOperationException {
    if (one instanceof Record && other != null && one.getClass() == other.getClass()) {
      for (RecordComponent field : one.getClass().getRecordComponents()) {
        Method accessor = field.getAccessor();
        if (accessor.trySetAccessible() && isShared(accessor.invoke(one), accessor.invoke(other))) {
          return true;
        }
      }
    }
    return one == other // the JDK's immutable collections are nested classes
        && (one instanceof Map || one instanceof Collection)
        && one.getClass().getName().matches("java\\.util\\.[^$]+");
  }

  /** Encodes the present state. Throws an {@link IllegalStateException} if it cannot be stored. */
  List<String> snapshot(int partLength) {
    return encode(machine::snapshot, partLength);
  }

  /** The same on any thread, whatever is applied until {@link #thaw}. Needs {@link #canFreeze}. */
  @SuppressWarnings("unchecked") // S is the type of a KeyValueMachine's state
  Supplier<List<String>> freeze(int partLength) {
    try {
      S state = machine instanceof KeyValueMachine store ? (S) store.freeze() : machine.snapshot();
      return () -> encode(() -> state, partLength);
    } catch (Throwable thrown) {
      return () -> {
        throw snapshotFailure(thrown);
      };
    }
  }

  void thaw() {
    if (machine instanceof KeyValueMachine store) {
      store.thaw();
    }
  }

  /** The text will replace the log, so an application's state must read back from it as it is. */
  private List<String> encode(Supplier<S> source, int partLength) {
    List<String> parts;
    List<Difference> differences;
    try {
      S state = source.get();
      parts = states.encodeInParts(state, partLength);
      if (readings == null) {
        return parts;
      }
      differences = CodecAccess.of(states).differences(state, parts);
    } catch (Throwable thrown) {
      throw snapshotFailure(thrown);
    }
    List<String> advice = differences.stream()
        .filter(difference -> !mayDiffer(difference))
        .map(Difference::advice)
        .toList();
    if (!advice.isEmpty()) {
      throw new IllegalStateException(
          "in the state of " + name + ", " + String.join(". And: ", advice));
    }
    return parts;
  }

  /** True if this release reads a state's text as a value that it would write in the same way. */
  boolean readsUnchanged(List<String> parts) {
    try {
      return states.encode(states.decodeParts(parts)).equals(String.join("", parts));
    } catch (RuntimeException ofAnotherForm) {
      return false;
    }
  }

  boolean mayDiffer(Difference difference) {
    return CodecAccess.of(states).mayDiffer(difference.place());
  }

  IllegalStateException snapshotFailure(Throwable cause) {
    return new IllegalStateException(failureOf("snapshot", cause), cause);
  }

  void restore(String form, List<String> parts) {
    S state;
    try {
      state = readings == null
          ? states.decodeParts(parts)
          : readings.states.read(form, parts, this::onLoss);
    } catch (RuntimeException | AssertionError | LinkageError thrown) {
      throw unreadable(
          "a snapshot", form != null && readings.states.isEarlier(stateForm(), form), thrown);
    }
    try {
      machine.restore(state);
    } catch (Throwable thrown) {
      throw new IllegalStateException(failureOf("restore", thrown) + REPAIR, thrown);
    }
  }

  private String failureOf(String method, Throwable cause) {
    if (cause instanceof OutOfMemoryError full && machine instanceof KeyValueMachine) {
      throw full; // the store has outgrown the heap, and its process reports that
    }
    return name + "." + method + " failed with " + describe(cause);
  }

  /** The keys of a key-value store; the state of any other machine as JSON under "state". */
  SortedMap<String, String> data() {
    if (machine instanceof KeyValueMachine store) {
      return store.data();
    }
    String state;
    try {
      state = states.encode(machine.snapshot());
    } catch (Throwable unwritable) {
      state = failureOf("snapshot", unwritable);
    }
    return new TreeMap<>(Collections.singletonMap("state", state));
  }
}
