package dev.understudy.notebook.internal.trials;

import dev.understudy.launch.internal.EditedJson;
import dev.understudy.notebook.NotebookException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Iterator;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import tools.jackson.core.type.TypeReference;

/**
 * The answers to the questions of a notebook. A question is a code cell with lines that end in
 * {@value #MARK}: they contain placeholders, which the learner replaces. The correct lines are in
 * the file {@value #FILE} next to the notebook, so that the build can prove that they are accepted.
 * Without this file, questions are not checked. A notebook with a {@code TrialFile} does not use it.
 *
 * @param byCell the correct lines of each question, by the id of its cell
 */
public record Answers(Map<String, String> byCell) {
  public static final String FILE = "answers.json";
  public static final String MARK = "// your answer";

  private static final TypeReference<Map<String, Map<String, String>>> FORM =
      new TypeReference<>() {};

  /**
   * Reads the answers for this notebook; empty if there is no such file, as in a student edition.
   */
  public static Answers of(Path notebook) {
    Path file = notebook.toAbsolutePath().resolveSibling(FILE);
    if (!Files.exists(file)) {
      return new Answers(Map.of());
    }
    String name = notebook.getFileName().toString().replaceFirst("\\.ipynb$", "");
    try {
      return new Answers(new TreeMap<>(
          EditedJson.read(file, NotebookException::new).as(FORM).getOrDefault(name, Map.of())));
    } catch (IOException failure) {
      throw new NotebookException(file + " cannot be read: " + failure.getMessage(), failure);
    }
  }

  /** True if the cell is a question. */
  public static boolean isQuestion(String source) {
    return source.lines().anyMatch(Answers::isPlaceholder);
  }

  /** The cell with its correct answer. */
  public String answered(String source, String id) {
    Iterator<String> answers = Arrays.asList(byCell.get(id).split("\n")).iterator();
    return source
        .lines()
        .map(line -> isPlaceholder(line) && answers.hasNext() ? answers.next() : line)
        .collect(Collectors.joining("\n"));
  }

  private static boolean isPlaceholder(String line) {
    return line.contains(MARK);
  }
}
