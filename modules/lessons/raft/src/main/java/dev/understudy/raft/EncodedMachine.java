package dev.understudy.raft;

import dev.understudy.cluster.ClientMessage.Done;
import dev.understudy.cluster.ClientMessage.Request;
import dev.understudy.cluster.RecordCodec;
import dev.understudy.cluster.ValueCodec;
import dev.understudy.storage.Command;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** A {@link StateMachine} as the log sees it: commands, results and state are text. */
final class EncodedMachine<C, R, S> {
  private static final RecordCodec MESSAGES = new RecordCodec();
  private static final int ALWAYS_FITS = RecordCodec.MOST_BYTES / 8; // characters, even if escaped
  private static final int QUOTED = 200; // characters of a command in a message
  private static final String REPAIR =
      ". The member stops. Its journal is intact: correct the class and start the member again";

  private final StateMachine<C, R, S> machine;
  private final Encoding<C, R> encoding;
  private final ValueCodec<S> states;

  EncodedMachine(StateMachine<C, R, S> machine) {
    this.machine = machine;
    encoding = Encoding.of(machine.getClass());
    states = ValueCodec.ofArgument(machine.getClass(), StateMachine.class, 2);
    UsedMachines.claim(machine);
  }

  /** Throws if the machine has no such command. */
  boolean isReadOnly(Request request) {
    return machine.isReadOnly(encoding.readCommand().apply(request.command()));
  }

  /**
   * An exception of the machine is the same on every member, so it is only an answer. A command that
   * this member cannot read stops it, because the others may have applied it. So does an error that
   * depends on its JVM.
   */
  Answer apply(Request request) {
    C command = read(request);
    R result;
    try {
      result = machine.apply(command);
    } catch (RuntimeException | AssertionError thrown) {
      return Answer.refused(thrown.toString());
    } catch (StackOverflowError | LinkageError thrown) {
      throw failureOf("apply", thrown, " for " + beginningOf(request));
    }
    try {
      String text = encoding.writeResult().apply(result);
      if (text != null && text.length() > ALWAYS_FITS) {
        MESSAGES.encode(new Done(request.sequence(), text)); // throws if it could not be sent
      }
      return Answer.done(text);
    } catch (IllegalArgumentException unwritable) {
      return Answer.forgotten("the command was applied, but: " + unwritable.getMessage());
    }
  }

  private C read(Request request) {
    try {
      return encoding.readCommand().apply(request.command());
    } catch (IllegalArgumentException unreadable) {
      throw new IllegalStateException(
          machine.getClass().getName() + " cannot read the command " + beginningOf(request)
              + " of its log, which is " + unreadable.getMessage()
              + ". Stored records must keep their names and fields" + REPAIR,
          unreadable);
    }
  }

  private static String beginningOf(Request request) {
    String text = request.command() instanceof Command.Put put
        ? put.value()
        : request.command().toString();
    return text.length() <= QUOTED ? text : text.substring(0, QUOTED) + "…";
  }

  List<String> snapshot(int partLength) {
    try {
      return states.encodeInParts(machine.snapshot(), partLength);
    } catch (RuntimeException | AssertionError | StackOverflowError | LinkageError thrown) {
      throw failureOf("snapshot", thrown, "");
    }
  }

  void restore(List<String> parts) {
    try {
      machine.restore(states.decodeParts(parts));
    } catch (RuntimeException | AssertionError | StackOverflowError | LinkageError thrown) {
      throw failureOf("restore", thrown, "");
    }
  }

  private IllegalStateException failureOf(String method, Throwable cause, String occasion) {
    return new IllegalStateException(
        machine.getClass().getName() + "." + method + " failed with " + cause + occasion + REPAIR,
        cause);
  }

  /** The keys of a key-value store; the state of any other machine as JSON under "state". */
  SortedMap<String, String> data() {
    return machine instanceof KeyValueMachine store
        ? store.data()
        : new TreeMap<>(Collections.singletonMap("state", states.encode(machine.snapshot())));
  }
}
