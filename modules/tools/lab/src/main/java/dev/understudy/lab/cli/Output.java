package dev.understudy.lab.cli;

import java.nio.file.Path;
import java.util.function.Supplier;
import picocli.CommandLine.Option;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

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
    console.answer(json ? marked(object.get()).toString() : text.get());
  }

  /** The verdict on all the work, given that on the part that was done. */
  public Judgement overall(Judgement soFar) {
    return isCutShort && soFar == Judgement.HOLDS ? Judgement.INTERRUPTED : soFar;
  }

  /** False if the work has ended early. */
  public boolean isComplete() {
    return !isCutShort;
  }

  Console console() {
    return console;
  }

  /** The work has ended early, so the answer must not say that anything holds. */
  void cutShort() {
    isCutShort = true;
  }

  private ObjectNode marked(ObjectNode object) {
    return isCutShort ? object.put("interrupted", true) : object;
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
