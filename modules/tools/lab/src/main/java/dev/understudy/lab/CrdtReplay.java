package dev.understudy.lab;

import dev.understudy.lab.cli.Console;
import dev.understudy.lab.cli.Exit;
import dev.understudy.lab.cli.Output;
import dev.understudy.lab.cli.WrongInput;
import dev.understudy.text.SharedText;
import dev.understudy.text.Text;
import dev.understudy.text.TextCodec;
import dev.understudy.text.trace.EditingTrace;
import dev.understudy.text.trace.Replay;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Replays a recorded editing history, and compares the final text with the recorded one. */
@Command(
    name = "replay",
    description = {
      "Replays a recorded editing history, with a replica for each writer, and compares the final"
          + " text with the recorded one.",
      "",
      "TRACE is a sequential or concurrent history as github.com/josephg/editing-traces describes"
          + " them, or a list of histories, compressed by gzip or not. It may have "
          + (EditingTrace.MAX_BYTES >> 20) + " MiB of JSON, " + EditingTrace.MAX_PATCHES
          + " edits and "
          + EditingTrace.MAX_AGENTS + " writers."
    },
    footer = {
      "",
      "Exit code: 0 it is the recorded text, 1 it is another one, 2 wrong usage or input."
    })
final class CrdtReplay implements Callable<Integer> {
  private static final String SCHEMA = "understudy-crdt-replay-1";
  private static final int EXCERPT = 30; // characters

  @Parameters(paramLabel = "TRACE", description = "the file with the history")
  private Path file;

  @Mixin
  private final Output output;

  CrdtReplay(Console console) {
    this.output = new Output(console);
  }

  /** The results of all histories in the file. */
  private static final class Outcome {
    final List<String> differences = new ArrayList<>(); // a sentence for each wrong text
    int edits;
    int characters;
    long nanos;
    long savedBytes;
  }

  @Override
  public Integer call() {
    Outcome outcome = new Outcome();
    List<EditingTrace> traces;
    try {
      traces = read();
      for (int i = 0; i < traces.size(); i++) {
        replay(traces.get(i), traces.size() == 1 ? "" : "history " + i + ": ", outcome);
      }
    } catch (IllegalArgumentException problem) {
      throw new WrongInput(file + ": " + problem.getMessage());
    }
    output.answer(() -> object(traces.size(), outcome), () -> text(traces.size(), outcome));
    return Exit.of(outcome.differences.isEmpty());
  }

  private List<EditingTrace> read() {
    if (!Files.isRegularFile(file)) {
      throw new WrongInput(file + (Files.exists(file) ? " is no file" : " does not exist"));
    }
    try (InputStream in = Files.newInputStream(file)) {
      return EditingTrace.read(in);
    } catch (IOException problem) {
      throw new WrongInput(file + " cannot be read: " + problem.getMessage());
    }
  }

  private static void replay(EditingTrace trace, String name, Outcome outcome) {
    long begun = System.nanoTime();
    SharedText replica = Replay.of(trace, Text::new);
    outcome.nanos += System.nanoTime() - begun;
    String text = replica.toString();
    if (!text.equals(trace.endContent())) {
      outcome.differences.add(name + difference(text, trace.endContent()));
    }
    outcome.edits += trace.patches();
    outcome.characters += text.length();
    outcome.savedBytes += TextCodec.encode(replica.since(Map.of())).length;
  }

  private static String difference(String text, String recorded) {
    int same = 0;
    while (same < Math.min(text.length(), recorded.length())
        && text.charAt(same) == recorded.charAt(same)) {
      same++;
    }
    return "from character " + same + " on it is " + excerpt(text, same) + ", recorded was "
        + excerpt(recorded, same);
  }

  /** An excerpt, escaped as in JSON, so that it stays on one line. */
  private static String excerpt(String text, int begin) {
    String excerpt = text.substring(begin, Math.min(text.length(), begin + EXCERPT));
    return JsonNodeFactory.instance.stringNode(excerpt).toString();
  }

  private static String text(int histories, Outcome outcome) {
    List<String> lines = new ArrayList<>();
    int different = outcome.differences.size();
    if (histories == 1) {
      lines.add((different == 0 ? "equal to" : "different from") + " the recorded text");
    } else {
      lines.add((histories - different) + " of " + histories + " equal to the recorded texts");
    }
    lines.addAll(outcome.differences);
    lines.add(String.format(
        Locale.ROOT,
        "%,d edits in %.0f ms; %,d characters, saved with their history in %,d bytes",
        outcome.edits,
        outcome.nanos / 1e6,
        outcome.characters,
        outcome.savedBytes));
    return String.join("\n", lines);
  }

  private ObjectNode object(int histories, Outcome outcome) {
    ObjectNode object = Output.object(SCHEMA)
        .put("file", file.toString())
        .put("equal", outcome.differences.isEmpty())
        .put("histories", histories)
        .put("edits", outcome.edits)
        .put("characters", outcome.characters)
        .put("millis", outcome.nanos / 1_000_000)
        .put("savedBytes", outcome.savedBytes);
    outcome.differences.forEach(object.putArray("differences")::add);
    return object;
  }
}
