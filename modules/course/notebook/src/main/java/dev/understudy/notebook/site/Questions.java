package dev.understudy.notebook.site;

import dev.understudy.launch.internal.EditedJson;
import dev.understudy.notebook.NotebookException;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.jsoup.nodes.Element;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;

/** Turns the cells that call {@code Quiz.check} into forms, which the script of the site checks. */
final class Questions {
  private static final Pattern CHECK =
      Pattern.compile("Quiz\\.check\\(\\s*\"([^\"]+)\"\\s*,\\s*(\\d+)\\s*,[^\\n]*?\\);?"
          + "(?: *// *(?:your answer( for [^\\n]*))?[^\\n]*)?");

  private Questions() {}

  /** @throws NotebookException if a question is not in its file */
  static void ask(Page notebook, Course course) {
    for (Element source : notebook.body().select(".cell > .source")) {
      Element cell = source.parent();
      List<MatchResult> checks = CHECK.matcher(source.wholeText()).results().toList();
      cell.select(".output:contains(write your answer first)").remove();
      if (!checks.isEmpty() && CHECK.matcher(source.wholeText()).replaceAll("").isBlank()) {
        cell.empty();
      }
      for (MatchResult check : checks) {
        Path file = course.root().resolve("notebooks/questions/" + check.group(1) + ".json");
        String prompt = "Your answer" + (check.group(3) == null ? "" : check.group(3));
        cell.appendChild(form(prompt, read(file, check.group(2), notebook)));
      }
    }
  }

  private static JsonNode read(Path file, String number, Page notebook) {
    String asks = notebook.file() + " asks question " + number + " of " + file.getFileName();
    try {
      EditedJson json = EditedJson.read(file, NotebookException::new);
      JsonNode question = json.tree().path(number);
      if (!question.hasNonNull("right")) {
        throw json.wrong(
            "/" + number, asks + ", which has no \"right\" for it: add the answer there");
      }
      return question;
    } catch (IOException failure) {
      throw new NotebookException(
          asks + ", which cannot be read: put it into notebooks/questions", failure);
    }
  }

  private static Element form(String prompt, JsonNode question) {
    JsonNode right = question.get("right");
    String because = question.path("because").asString("");
    String hint = question.path("hint").asString("");
    if (right.isBoolean()) {
      return choice(
          prompt, List.of("yes", "no"), right.asBoolean(false) ? "yes" : "no", because, hint);
    }
    Element form = new Element("form")
        .attr("data-right", right.toString())
        .attr("data-within", question.path("within").asString("0"));
    form.appendElement("label")
        .text(prompt + " ")
        .appendElement("input")
        .attr("autocomplete", "off")
        .attr("autocapitalize", "none");
    form.appendElement("button").attr("hidden", true).text("Check");
    return withAnswer(form, (right.isArray() ? right.path(0) : right).asString(""), because, hint);
  }

  /** A question that asks for a number. */
  static Element number(
      String prompt, BigDecimal answer, BigDecimal tolerance, String measure, String because) {
    Element form = form(
        prompt,
        JsonNodeFactory.instance
            .objectNode()
            .put("right", answer)
            .put("within", tolerance)
            .put("because", because));
    form.expectFirst("label").appendText(" " + measure + " ");
    form.expectFirst("strong").text(answer.toPlainString() + " " + measure);
    return form;
  }

  /** A question with one right choice. */
  static Element choice(
      String prompt, List<String> choices, String answer, String because, String hint) {
    Element form = new Element("form");
    Element group = form.appendElement("fieldset");
    group.appendElement("legend").text(prompt);
    for (String choice : choices) {
      Element label = group.appendElement("label");
      label
          .appendElement("input")
          .attr("type", "radio")
          .attr("name", "choice")
          .attr("data-is-right", choice.equals(answer));
      label.appendText(" " + choice);
    }
    return withAnswer(form, answer, because, hint);
  }

  private static Element withAnswer(Element form, String answer, String because, String hint) {
    form.addClass("question").attr("data-hint", hint).appendElement("output");
    Element fold = form.appendElement("details");
    fold.appendElement("summary").text("Show the answer");
    fold.appendElement("strong").text(answer);
    fold.appendText(". ").appendElement("span").addClass("because").text(because);
    return form;
  }
}
