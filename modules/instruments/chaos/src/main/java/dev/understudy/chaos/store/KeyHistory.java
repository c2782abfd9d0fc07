package dev.understudy.chaos.store;

import dev.understudy.chaos.Shrinker;
import dev.understudy.chaos.StorylineRun;
import dev.understudy.checker.History;
import dev.understudy.checker.KeyValueModel;
import dev.understudy.checker.Linearizability;
import dev.understudy.checker.Model;
import dev.understudy.checker.Operation;
import dev.understudy.checker.RegisterModel;
import dev.understudy.checker.Verdict;
import dev.understudy.cluster.ClientMessage.Request;
import dev.understudy.cluster.InvariantBroken;
import dev.understudy.cluster.Outcome;
import dev.understudy.storage.Command;
import dev.understudy.storage.KeyValueStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/** The operations on one key, and the check that they are linearizable. */
final class KeyHistory {
  private static final int MAX_SHRINK_TRIES = 200;
  private static final int MAX_SHRINK_STEPS = 20_000;
  private static final int MAX_SHOWN_ANSWERS = 8;
  private static final int MAX_SHOWN_LENGTH = 48;

  private record Id(String client, long sequence) {}

  private record Answer(Operation<Command, String> operation, String result, String node) {}

  private final String key;
  private final boolean isRegister; // then a write has no result
  private final Map<Id, Operation<Command, String>> writes = new LinkedHashMap<>(); // no outcomes
  private final List<Answer> answers = new ArrayList<>();
  private String expected; // the value after the operation that was answered last
  private boolean isInAnswerOrder = true; // then that order is a linearization

  KeyHistory(String key, boolean isRegister) {
    this.key = key;
    this.isRegister = isRegister;
  }

  void addWrite(Request request, Duration called) {
    writes.put(
        new Id(request.client(), request.sequence()),
        operation(request, Outcome.unknown("no answer"), called, null));
  }

  /** Every command returns the value that it found. Only an unexpected one is worth a search. */
  void addAnswer(Request request, Duration called, Duration returned, String result, String node) {
    answers.add(new Answer(operation(request, Outcome.ok(result), called, returned), result, node));
    if (hasResult(request.command()) && !Objects.equals(result, expected)) {
      isInAnswerOrder = false;
      check();
    }
    expected = valueAfter(request.command(), result);
  }

  void check() {
    if (!isInAnswerOrder && contradict(answers, Linearizability.MOST_STEPS)) {
      throw new InvariantBroken(StoreLevel.SAFETY, evidence());
    }
  }

  /** True if these answers are wrong even if each other write may or may not have happened. */
  private boolean contradict(List<Answer> some, long maxSteps) {
    Map<Id, Operation<Command, String>> operations = new LinkedHashMap<>(writes);
    for (Answer answer : some) {
      Operation<Command, String> operation = answer.operation();
      operations.put(new Id(operation.client(), operation.number()), operation);
    }
    History<Command, String> history = History.of(List.copyOf(operations.values()));
    Model<?, Command, String> model = isRegister ? new RegisterModel() : new KeyValueModel();
    return Linearizability.check(history, model, maxSteps) instanceof Verdict.NotLinearizable;
  }

  private String evidence() {
    List<Answer> few = new Shrinker<Answer>(
            answer -> List.of(), some -> contradict(some, MAX_SHRINK_STEPS), MAX_SHRINK_TRIES)
        .shrink(answers);
    int omitted = Math.max(0, few.size() - MAX_SHOWN_ANSWERS);
    return "no order of the writes to " + key + ", each taking effect once, explains "
        + (few.size() == 1 ? "this answer:" : "these answers:")
        + (omitted == 0 ? "" : "\n  (" + omitted + " earlier ones)")
        + few.stream().skip(omitted).map(this::line).collect(Collectors.joining())
        + unanswered(few);
  }

  /** The writes without an answer whose values these answers show. */
  private String unanswered(List<Answer> shown) {
    Map<Id, Operation<Command, String>> open = new LinkedHashMap<>(writes);
    answers.forEach(answer ->
        open.remove(new Id(answer.operation().client(), answer.operation().number())));
    return open.values().stream()
        .filter(write -> shown.stream().anyMatch(answer -> shows(answer, write.command())))
        .map(write -> "\n  since " + StorylineRun.time(write.called()) + "  " + write.client() + " "
            + words(write.command()) + ", and has no answer yet")
        .collect(Collectors.joining());
  }

  private boolean shows(Answer answer, Command write) {
    String value = valueAfter(write, null);
    return value != null && answer.result() != null && answer.result().contains(value);
  }

  private boolean hasResult(Command command) {
    return !isRegister || command.isReadOnly();
  }

  private String valueAfter(Command command, String found) {
    KeyValueStore store = new KeyValueStore();
    if (found != null) {
      store.apply(new Command.Put(key, found));
    }
    store.apply(command);
    return store.get(key);
  }

  private static Operation<Command, String> operation(
      Request request, Outcome<String> outcome, Duration called, Duration returned) {
    return new Operation<>(
        request.client(), request.sequence(), request.command(), outcome, called, returned);
  }

  private String line(Answer answer) {
    Operation<Command, String> operation = answer.operation();
    return "\n  " + StorylineRun.time(operation.called()) + " to "
        + StorylineRun.time(operation.returned()) + "  " + operation.client() + " "
        + words(operation.command()) + "; " + answer.node()
        + (hasResult(operation.command())
            ? " says it held " + shown(answer.result())
            : " acknowledges");
  }

  static String words(Command command) {
    if (command instanceof Command.Put put) {
      return "puts " + shown(put.value()) + " into " + put.key();
    } else if (command instanceof Command.Append append) {
      return "appends " + shown(append.suffix()) + " to " + append.key();
    } else if (command instanceof Command.CompareAndSet swap) {
      return "sets " + swap.key() + " to " + shown(swap.value()) + " if it finds "
          + shown(swap.expected());
    }
    return (command.isReadOnly() ? "reads " : "deletes ") + command.key();
  }

  private static String shown(String value) {
    if (value == null) {
      return "nothing";
    }
    return value.length() <= MAX_SHOWN_LENGTH
        ? "\"" + value + "\""
        : "\"" + value.substring(0, 12) + "...\" (" + value.length() + " characters)";
  }
}
