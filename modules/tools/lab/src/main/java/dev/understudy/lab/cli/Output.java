package dev.understudy.lab.cli;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.file.Path;
import java.util.function.Supplier;
import picocli.CommandLine.Option;

/** The option {@code --json}, as a mixin: prints an answer for people or for programs. */
public final class Output {
  @Option(names = "--json", description = "print one JSON object")
  private boolean json;

  private final Console console;
  private boolean isCutShort;

  public Output(Console console) {
    this.console = console;
  }

  /** Begins an answer in JSON, whose first field names its format. */
  public static ObjectNode object(String schema) {
    return JsonNodeFactory.instance.objectNode().put("schema", schema);
  }

  /** True if {@code --json} was given. */
  public boolean isJson() {
    return json;
  }

  /** Prints the form that was asked for. The other is not computed. */
  public void answer(Supplier<ObjectNode> object, Supplier<String> text) {
    console.answer(json ? claimed(object.get()).toString() : claimed(text.get()));
  }

  Console console() {
    return console;
  }

  /** The work has ended early, so the answer must not say that anything holds. */
  void cutShort() {
    isCutShort = true;
  }

  private String claimed(String text) {
    return isCutShort ? text.replaceAll("(?m)^holds: ", "unknown: interrupted; until then ") : text;
  }

  private ObjectNode claimed(ObjectNode object) {
    if (isCutShort) {
      if (object.has("holds")) {
        object.put("holds", false);
      }
      if (object.get("objectives") instanceof ObjectNode objectives) {
        objectives.put("met", false);
      }
      object.put("interrupted", true);
    }
    return object;
  }

  /**
   * Writes the file of an option such as {@code --svg}, and says so. Call {@link
   * FileFormat#check} before the work begins.
   *
   * @param file null if the option was not given
   */
  public void write(Path file, Supplier<String> content) {
    if (file != null) {
      AtomicFile.write(file, content.get());
      console.tell("wrote " + file);
    }
  }
}
