package dev.understudy.raft;

import dev.understudy.cluster.internal.codec.Convoy;
import dev.understudy.cluster.internal.codec.Convoy.End;
import dev.understudy.cluster.internal.codec.Convoy.Result;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * Collects the results of a convoy, as many as fit into one message and one session. A command without
 * a result counts as skipped.
 */
final class ConvoyAnswer {
  /** Stands for the result of a write that is not in the answer. */
  static final Answer LEFT_OUT = Answer.forgotten(
      "the command was applied, but its result was lost: its convoy had more results than members"
          + " remember. Read the state, and do not submit the command again");

  private final List<Result> results;
  private long length; // of their texts

  private ConvoyAnswer(List<Result> results, long length) {
    this.results = results;
    this.length = length;
  }

  static ConvoyAnswer empty(int commands) {
    return new ConvoyAnswer(new ArrayList<>(Collections.nCopies(commands, Result.SKIPPED)), 0);
  }

  /** Continues an answer that {@link #whole} has given. */
  static ConvoyAnswer of(Answer earlier) {
    return new ConvoyAnswer(Convoy.resultsIn(earlier.text()), earlier.length());
  }

  /** Adds a result, or returns it if there is no room. A reason is short, and always has room. */
  Optional<Answer> add(int place, Answer answer) {
    if (answer.kind() == Answer.Kind.DONE
        && length + answer.length() > EncodedMachine.ALWAYS_FITS) {
      return Optional.of(answer);
    }
    results.set(place, resultOf(answer));
    length += answer.length();
    return Optional.empty();
  }

  /** The same for a command that must not be sent again. Without room, its outcome is unknown here. */
  Optional<Answer> addWrite(int place, Answer given) {
    results.set(place, resultOf(LEFT_OUT));
    return add(place, given);
  }

  Answer whole() {
    return Answer.done(Convoy.answerOf(results));
  }

  static Result resultOf(Answer answer) {
    End end = switch (answer.kind()) {
      case DONE -> End.DONE;
      case REFUSED -> End.REFUSED;
      case FORGOTTEN -> End.UNKNOWN;
    };
    return new Result(end, answer.text());
  }
}
