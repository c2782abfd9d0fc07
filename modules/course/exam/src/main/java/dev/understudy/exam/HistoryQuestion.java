package dev.understudy.exam;

import dev.understudy.checker.History;
import dev.understudy.checker.Linearizability;
import dev.understudy.checker.Operation;
import dev.understudy.checker.RegisterModel;
import dev.understudy.checker.Verdict;
import dev.understudy.cluster.Outcome;
import dev.understudy.display.Display;
import dev.understudy.exam.ExamQuestion.Part;
import dev.understudy.storage.Command;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/** Is this history linearizable? {@link Linearizability} answers. */
final class HistoryQuestion {
  private static final List<String> CLIENTS = List.of("alice", "bob", "carol");
  private static final List<String> VALUES = List.of("nothing", "bear", "rabbit");
  private static final List<String> READS = List.of("X", "Y", "Z");
  private static final String TEXT = """
      Three clients share the key toy, which holds nothing at first. Each bar is one operation, \
      from its call to its answer. The three reads return X, Y and Z. Is the history \
      linearizable with these results?""";

  /** A read, named X, Y or Z, or the write of its value. */
  private record Call(String client, String name, String value, int from, int to) {
    boolean isRead() {
      return READS.contains(name);
    }

    Call returning(String result) {
      return new Call(client, name, result, from, to);
    }

    Operation<Command, String> operation() {
      Command command = isRead() ? new Command.Get("toy") : new Command.Put("toy", value);
      String result = isRead() && !value.equals("nothing") ? value : null;
      return new Operation<>(
          client,
          from,
          command,
          new Outcome.Ok<>(result),
          Duration.ofSeconds(from),
          Duration.ofSeconds(to));
    }
  }

  private HistoryQuestion() {}

  static Draft draw(Dice dice) {
    List<Call> calls = calls(dice);
    List<Call> writes = calls.stream().filter(call -> !call.isRead()).toList();
    if (writes.get(0).to() < writes.get(1).from()) {
      return Draft.REJECTED; // then there is only one order of the writes to try
    }
    List<List<Call>> cases = List.of(writes);
    for (Call read : calls.stream().filter(Call::isRead).toList()) {
      // Only results that are possible by themselves, so that reads have to be compared.
      List<Call> results = VALUES.stream()
          .map(read::returning)
          .filter(result -> isLinearizable(with(writes, result)))
          .toList();
      cases = cases.stream()
          .flatMap(start -> results.stream().map(result -> with(start, result)))
          .toList();
    }
    // Three equal results would give the answer away.
    cases = cases.stream()
        .filter(all -> all.stream().skip(2).map(Call::value).distinct().count() > 1)
        .toList();
    List<Part> parts = dice.balanced(cases, HistoryQuestion::isLinearizable).stream()
        .map(HistoryQuestion::part)
        .toList();
    if (parts.isEmpty()) {
      return Draft.REJECTED;
    }
    String description = calls.stream()
        .map(call ->
            "%s, from %s to %s: %s".formatted(call.client(), call.from(), call.to(), call.name()))
        .collect(Collectors.joining("\n"));
    return new Draft(TEXT, Display.history(history(calls), "").svg(), description, parts);
  }

  private static List<Call> calls(Dice dice) {
    List<Integer> moments = dice.shuffled(List.of(0, 0, 0, 0, 1, 1, 1, 1, 2, 2));
    List<String> clients = dice.shuffled(CLIENTS);
    List<String> values = dice.shuffled(List.of("bear", "rabbit", "", "", ""));
    List<Call> calls = new ArrayList<>();
    int reads = 0;
    for (int from = 0; from < moments.size(); from++) {
      int client = moments.get(from);
      if (client >= 0) {
        moments.set(from, -1);
        int to = moments.indexOf(client);
        moments.set(to, -1);
        String value = values.get(calls.size());
        String name = value.isEmpty() ? READS.get(reads++) : "write " + value;
        calls.add(new Call(clients.get(client), name, value.isEmpty() ? name : value, from, to));
      }
    }
    return calls;
  }

  private static Part part(List<Call> calls) {
    String prompt = calls.stream()
        .filter(Call::isRead)
        .map(read -> read.name() + " = " + read.value())
        .collect(Collectors.joining(", "));
    return Part.yesOrNo(prompt, isLinearizable(calls), reason(calls));
  }

  /** Once the order of the writes is chosen, each read has its place after the write it returns. */
  private static String reason(List<Call> calls) {
    List<String> obstacles = new ArrayList<>();
    for (List<String> values : List.of(VALUES, List.of("nothing", "rabbit", "bear"))) {
      List<Call> order = calls.stream()
          .sorted(Comparator.comparingInt((Call call) -> values.indexOf(call.value()))
              .thenComparing(Call::isRead))
          .toList();
      List<String> found = order.stream()
          .flatMap(early -> order.stream()
              .skip(order.indexOf(early))
              .filter(late -> late.to() < early.from())
              .map(late ->
                  "If %s is written first, %s must come before %s, but is called only after that has ended."
                      .formatted(values.get(1), early.name(), late.name())))
          .toList();
      if (found.isEmpty()) {
        return "This order explains all reads and keeps real time: "
            + String.join(", ", order.stream().map(Call::name).toList()) + ".";
      }
      obstacles.add(found.get(0));
    }
    return String.join(" ", obstacles);
  }

  private static boolean isLinearizable(List<Call> calls) {
    return Linearizability.check(history(calls), new RegisterModel(), Linearizability.MOST_STEPS)
        instanceof Verdict.Linearizable;
  }

  private static History<Command, String> history(List<Call> calls) {
    return History.of(calls.stream().map(Call::operation).toList());
  }

  private static List<Call> with(List<Call> calls, Call added) {
    List<Call> all = new ArrayList<>(calls);
    all.add(added);
    return all;
  }
}
