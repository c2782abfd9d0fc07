package dev.understudy.text.trace;

import dev.understudy.launch.internal.EditedJson;
import dev.understudy.text.trace.EditingTrace.Patch;
import dev.understudy.text.trace.EditingTrace.Transaction;
import java.io.Reader;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;

/** Reads traces token by token, and refuses what is too long as soon as it is. */
final class TraceReader implements AutoCloseable {
  private final JsonParser parser;
  private int patches;

  TraceReader(Reader json) {
    parser = EditedJson.parser(json);
  }

  @Override
  public void close() {
    parser.close();
  }

  List<EditingTrace> read() {
    List<EditingTrace> traces = new ArrayList<>();
    if (parser.nextToken() == JsonToken.START_ARRAY) {
      while (parser.nextToken() != JsonToken.END_ARRAY) {
        traces.add(new History().read());
      }
      refuseUnless(!traces.isEmpty(), "the list of traces is empty");
    } else {
      traces.add(new History().read());
    }
    refuseUnless(parser.nextToken() == null, "there is something behind the trace");
    return traces;
  }

  /** One history. */
  private final class History {
    private final List<Transaction> transactions = new ArrayList<>();
    private final SortedSet<String> agents = new TreeSet<>();
    private final SortedMap<Integer, Integer> byLastEdit = new TreeMap<>(); // if edits have numbers
    private String startContent = "";
    private String endContent;
    private boolean hasTransactions; // the field, which may be an empty list

    EditingTrace read() {
      expect(JsonToken.START_OBJECT, "a trace");
      while (parser.nextToken() != JsonToken.END_OBJECT) {
        String field = parser.currentName();
        parser.nextToken();
        switch (field) {
          case "startContent" -> startContent = text(field);
          case "endContent" -> endContent = text(field);
          case "txns" -> {
            expect(JsonToken.START_ARRAY, field);
            hasTransactions = true;
            while (parser.nextToken() != JsonToken.END_ARRAY) {
              readTransaction();
            }
          }
          default -> parser.skipChildren();
        }
      }
      refuseUnless(
          endContent != null && hasTransactions,
          "this is no editing trace: expected the fields txns and endContent");
      if (transactions.isEmpty()) {
        transactions.add(new Transaction("0", List.of(), List.of())); // nobody edited anything
      }
      return new EditingTrace(startContent.isEmpty() ? transactions : withStart(), endContent);
    }

    /** The text that is there at first becomes an edit before all others. */
    private List<Transaction> withStart() {
      Transaction first = transactions.get(0);
      refuseUnless(first.parents().isEmpty(), "the first transaction has parents");
      List<Patch> patches = new ArrayList<>(List.of(new Patch(0, 0, startContent)));
      patches.addAll(first.patches());
      transactions.set(0, new Transaction(first.agent(), first.parents(), patches));
      return transactions;
    }

    private void readTransaction() {
      int index = transactions.size();
      expect(JsonToken.START_OBJECT, "transaction " + index);
      refuseUnless(
          index < EditingTrace.MAX_PATCHES,
          "there are more than " + EditingTrace.MAX_PATCHES + " transactions");
      List<Integer> parents = index == 0 ? List.of() : List.of(index - 1); // in a sequential trace
      List<Patch> made = null;
      String agent = "0";
      List<Integer> span = List.of();
      while (parser.nextToken() != JsonToken.END_OBJECT) {
        String field = parser.currentName();
        parser.nextToken();
        switch (field) {
          case "parents" -> parents = numbers(field);
          case "agent" -> {
            refuseUnless(parser.currentToken().isScalarValue(), "an agent is no text or number");
            agent = parser.currentToken() == JsonToken.VALUE_NUMBER_INT
                ? String.format(Locale.ROOT, "%010d", parser.getIntValue()) // sorts 10 after 2
                : parser.getString();
          }
          case "span" -> span = numbers(field);
          case "patches", "ops" -> made = readPatches(field);
          default -> parser.skipChildren();
        }
      }
      refuseUnless(made != null, "transaction " + index + " has no patches");
      if (!span.isEmpty()) {
        parents =
            parents.stream().map(edit -> byLastEdit.getOrDefault(edit, index)).toList();
        byLastEdit.put(span.get(span.size() - 1) - 1, index);
      }
      for (int parent : parents) {
        refuseUnless(
            parent >= 0 && parent < index,
            "transaction " + index + " has a parent that is no transaction before it");
      }
      agents.add(agent);
      refuseUnless(
          agents.size() <= EditingTrace.MAX_AGENTS,
          "there are more than " + EditingTrace.MAX_AGENTS + " agents");
      transactions.add(new Transaction(agent, parents, made));
    }

    private List<Patch> readPatches(String field) {
      expect(JsonToken.START_ARRAY, field);
      List<Patch> made = new ArrayList<>(1);
      while (parser.nextToken() != JsonToken.END_ARRAY) {
        refuseUnless(
            ++patches <= EditingTrace.MAX_PATCHES,
            "there are more than " + EditingTrace.MAX_PATCHES + " patches");
        expect(JsonToken.START_ARRAY, "a patch");
        parser.nextToken();
        int position = number("a position");
        parser.nextToken();
        int deleted = number("a number of deleted characters");
        parser.nextToken();
        made.add(new Patch(position, deleted, text("inserted text")));
        while (parser.nextToken() != JsonToken.END_ARRAY) { // a time may follow
          parser.skipChildren();
        }
      }
      return made;
    }
  }

  private List<Integer> numbers(String what) {
    expect(JsonToken.START_ARRAY, what);
    List<Integer> numbers = new ArrayList<>(1);
    while (parser.nextToken() != JsonToken.END_ARRAY) {
      numbers.add(number(what));
    }
    return numbers;
  }

  private int number(String what) {
    expect(JsonToken.VALUE_NUMBER_INT, what);
    int number = parser.getIntValue();
    refuseUnless(number >= 0, what + " is negative");
    return number;
  }

  private String text(String what) {
    expect(JsonToken.VALUE_STRING, what);
    return parser.getString();
  }

  private void expect(JsonToken token, String what) {
    refuseUnless(
        parser.currentToken() == token,
        "this is no editing trace: expected " + what + " as " + words(token));
  }

  private static String words(JsonToken token) {
    return switch (token) {
      case START_OBJECT -> "an object";
      case START_ARRAY -> "an array";
      case VALUE_STRING -> "a text";
      default -> "a whole number";
    };
  }

  private void refuseUnless(boolean condition, String message) {
    if (!condition) {
      throw new IllegalArgumentException(
          "line " + parser.currentLocation().getLineNr() + ": " + message);
    }
  }
}
