package dev.understudy.chaos.store;

import dev.understudy.chaos.Shrinker;
import dev.understudy.chaos.StorylineRun;
import dev.understudy.chaos.internal.Undecided;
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
import dev.understudy.cluster.Topic;
import dev.understudy.storage.Command;
import dev.understudy.storage.KeyValueStore;
import io.vertx.core.json.Json;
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

  private record Answer(Operation<Command, String> operation, String result, String node) {}

  private final String key;
  private final boolean isRegister; // then a write has no result
  private final Map<String, Operation<Command, String>> writes =
      new LinkedHashMap<>(); // no outcomes
  private final List<Answer> answers = new ArrayList<>();
  private final Map<String, Duration> repeatedAt = new LinkedHashMap<>(); // the last time
  private String expected; // the value after the operation that was answered last
  private boolean isInAnswerOrder = true; // then that order is a linearization

  KeyHistory(String key, boolean isRegister) {
    this.key = key;
    this.isRegister = isRegister;
  }

  void addWrite(Request request, Duration called) {
    var open = operation(request, Outcome.unknown("no answer"), called, null);
    writes.put(id(open), open);
  }

  void addRepetition(Request request, Duration sent) {
    repeatedAt.put(label(request.client(), request.sequence()), sent);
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

  void checkSame(Request write, String result, String node) {
    String id = label(write.client(), write.sequence());
    for (Answer first : answers) {
      InvariantBroken.unless(
          !id(first.operation()).equals(id) || Objects.equals(first.result(), result),
          StoreLevel.SAFETY,
          () -> "one write got two results:" + line(first) + "\n  now " + node
              + " answers it again, and says it held " + shown(result),
          topics(write));
    }
  }

  void check() {
    check(Linearizability.MOST_STEPS);
  }

  void check(long maxSteps) {
    if (isInAnswerOrder) {
      return;
    }
    Verdict verdict = judge(answers, maxSteps);
    Undecided.requireVerdict(verdict);
    if (verdict instanceof Verdict.NotLinearizable) {
      throw contradiction();
    }
  }

  /** The verdict on these answers, if each other write may or may not have happened. */
  private Verdict judge(List<Answer> some, long maxSteps) {
    Map<String, Operation<Command, String>> operations = new LinkedHashMap<>(writes);
    some.forEach(answer -> operations.put(id(answer.operation()), answer.operation()));
    History<Command, String> history = History.of(List.copyOf(operations.values()));
    Model<?, Command, String> model = isRegister ? new RegisterModel() : new KeyValueModel();
    return Linearizability.check(history, model, maxSteps);
  }

  private InvariantBroken contradiction() {
    List<Answer> few = new Shrinker<Answer>(
            answer -> List.of(),
            some -> judge(some, MAX_SHRINK_STEPS) instanceof Verdict.NotLinearizable,
            MAX_SHRINK_TRIES)
        .shrink(answers);
    List<Answer> told = withTheirWrites(few);
    int omitted = Math.max(0, told.size() - MAX_SHOWN_ANSWERS);
    List<Operation<Command, String>> open = unanswered(few);
    String found = "no order of the writes to " + name(key) + ", each taking effect once, explains "
        + (told.size() == 1 ? "this answer:" : "these answers:")
        + (omitted == 0 ? "" : "\n  (" + omitted + " earlier ones)")
        + open.stream()
            .map(write -> "\n  since " + StorylineRun.time(write.called()) + "  " + request(write)
                + ", and has no answer yet")
            .collect(Collectors.joining())
        + told.stream().skip(omitted).map(this::line).collect(Collectors.joining());
    InvariantBroken broken = new InvariantBroken(StoreLevel.SAFETY, found);
    open.forEach(write -> broken.about(topics(write)));
    told.stream().skip(omitted).forEach(answer -> broken.about(topics(answer.operation())));
    return broken;
  }

  private static List<Object> topics(Operation<Command, String> operation) {
    return topics(new Request(operation.client(), operation.number(), operation.command()));
  }

  /** What to look for in the trace: a store passes on the request, or at least its command. */
  static List<Object> topics(Request request) {
    Topic call = Topic.request(request.client(), request.sequence());
    return request.command().isReadOnly() || request.command() instanceof Command.Delete
        ? List.of(call, request)
        : List.of(call, request.command());
  }

  /** Adds the last write before each, and the writes that came again after their answer. */
  private List<Answer> withTheirWrites(List<Answer> few) {
    List<Answer> told = new ArrayList<>(few);
    Answer lastWrite = null;
    for (Answer answer : answers) {
      Operation<Command, String> operation = answer.operation();
      if (few.contains(answer)) {
        told.add(lastWrite);
      }
      if (!operation.command().isReadOnly()) {
        lastWrite = answer;
        Duration again = repeatedAt.getOrDefault(id(operation), Duration.ZERO);
        if (again.compareTo(operation.returned()) > 0) {
          told.add(answer);
        }
      }
    }
    return answers.stream().filter(told::contains).toList();
  }

  /** The writes without an answer whose values these answers show. */
  private List<Operation<Command, String>> unanswered(List<Answer> shown) {
    Map<String, Operation<Command, String>> open = new LinkedHashMap<>(writes);
    answers.forEach(answer -> open.remove(id(answer.operation())));
    return open.values().stream()
        .filter(write -> shown.stream().anyMatch(answer -> shows(answer, write.command())))
        .toList();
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
        + StorylineRun.time(operation.returned()) + "  " + request(operation) + "; " + answer.node()
        + (hasResult(operation.command())
            ? " says it held " + shown(answer.result())
            : " acknowledges");
  }

  private String request(Operation<Command, String> operation) {
    Duration again = repeatedAt.get(id(operation));
    return id(operation)
        + words(operation.command())
        + (again == null ? "" : " (sent again at " + StorylineRun.time(again) + ")");
  }

  private static String id(Operation<Command, String> operation) {
    return label(operation.client(), operation.number());
  }

  private static String label(String client, long sequence) {
    return client + " [" + sequence + "] ";
  }

  static String words(Command command) {
    return switch (command) {
      case Command.Put put -> "puts " + shown(put.value()) + " into " + name(put.key());
      case Command.Append append ->
        "appends " + shown(append.suffix()) + " to " + name(append.key());
      case Command.CompareAndSet swap ->
        "sets " + name(swap.key()) + " to " + shown(swap.value()) + " if it finds "
            + shown(swap.expected());
      default -> (command.isReadOnly() ? "reads " : "deletes ") + name(command.key());
    };
  }

  private static String name(String key) {
    String article = key.isBlank() ? "the blank key " : "the key ";
    return key.matches("k\\d+") ? key : article + shown(key);
  }

  private static String shown(String value) {
    if (value == null) {
      return "nothing";
    }
    return value.length() <= MAX_SHOWN_LENGTH
        ? Json.encode(value)
        : Json.encode(value.substring(0, 12) + "...") + " (" + value.length() + " characters)";
  }
}
