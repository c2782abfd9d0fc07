package dev.understudy.lab.notebooks;

import dev.understudy.exam.ExamQuestion;
import dev.understudy.exam.ExamQuestion.Part;
import dev.understudy.lab.cli.WrongInput;
import dev.understudy.launch.internal.EditedJson;
import dev.understudy.launch.internal.EditedText;
import java.io.IOException;
import java.io.InputStream;
import java.math.BigDecimal;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/** Reads a teacher's own exam questions. Answers have the fields of a notebook's questions. */
final class QuestionFile {
  private static final int MAX_BYTES = 1 << 20;
  private static final int MAX_QUESTIONS = 100;
  private static final int MAX_PARTS = 26; // a to z
  private static final int MAX_DIGITS = 15; // Moodle calculates with doubles
  private static final Pattern NOT_IN_XML =
      Pattern.compile("[\\p{Cc}\\p{Cs}\\uFFFE\\uFFFF&&[^\\t\\n\\r]]");

  private QuestionFile() {}

  /** @throws WrongInput with the question, the part and the field that is wrong */
  static List<ExamQuestion> read(Path file) {
    EditedJson json = open(file);
    JsonNode all = json.tree();
    if (!all.isArray() || all.isEmpty() || all.size() > MAX_QUESTIONS) {
      throw json.wrong(
          "",
          "it must be a list of 1 to " + MAX_QUESTIONS
              + " questions in [ ]: docs/INSTRUCTOR.md has an example");
    }
    List<ExamQuestion> questions = new ArrayList<>();
    for (JsonNode question : all) {
      int number = questions.size() + 1;
      questions.add(question(
          number, new Fields(json, "/" + questions.size(), question, "question " + number)));
    }
    return questions;
  }

  private static EditedJson open(Path file) {
    try (InputStream in = Files.newInputStream(file)) {
      byte[] bytes = in.readNBytes(MAX_BYTES + 1);
      if (bytes.length > MAX_BYTES) {
        throw new WrongInput(file + " is larger than 1 MB: give a JSON file of questions");
      }
      return EditedJson.of(file, EditedText.decode(bytes), WrongInput::new);
    } catch (CharacterCodingException other) {
      throw new WrongInput(file + " " + EditedText.NOT_UTF_8);
    } catch (IOException unreadable) {
      throw new WrongInput("cannot read " + file + ": give a JSON file of questions");
    }
  }

  private static ExamQuestion question(int number, Fields question) {
    question.allow("title", "text", "parts");
    JsonNode all = question.json().path("parts");
    question.require(
        "parts",
        all.isArray() && !all.isEmpty() && all.size() <= MAX_PARTS,
        "\"parts\" must be a list of 1 to " + MAX_PARTS + " parts");
    List<Part> parts = new ArrayList<>();
    for (JsonNode part : all) {
      parts.add(part(question.part(parts.size(), part)));
    }
    return ExamQuestion.own(number, question.text("title"), question.optional("text"), parts);
  }

  private static Part part(Fields part) {
    JsonNode right = part.json().path("right");
    if (part.json().has("choices")) {
      part.allow("prompt", "choices", "right", "because");
      return choice(part);
    }
    if (right.isBoolean()) {
      part.allow("prompt", "right", "because");
      return Part.yesOrNo(part.text("prompt"), right.asBoolean(false), part.optional("because"));
    }
    part.allow("prompt", "right", "within", "unit", "because", "choices");
    part.require(
        "right",
        right.isNumber(),
        "\"right\" must be a number without quotes, true or false, or one of the part's \"choices\"");
    BigDecimal within = part.json().has("within") ? part.number("within") : BigDecimal.ZERO;
    part.require("within", within.signum() >= 0, "\"within\" must be 0 or more");
    return Part.number(
        part.text("prompt"),
        part.number("right"),
        within,
        part.optional("unit"),
        part.optional("because"));
  }

  private static Part choice(Fields part) {
    JsonNode all = part.json().path("choices");
    List<String> choices = new ArrayList<>();
    all.forEach(choice -> choices.add(part.text("choices", "each choice", choice)));
    part.require(
        "choices",
        all.isArray()
            && choices.size() > 1
            && choices.stream().distinct().count() == choices.size(),
        "\"choices\" must be a list of at least two texts, all different");
    String right = part.text("right");
    part.require(
        "right", choices.contains(right), "\"right\" must be exactly one of the \"choices\"");
    return new Part(part.text("prompt"), choices, right, part.optional("because"));
  }

  /** An object of the file, and the words that tell a teacher where it is. */
  private record Fields(EditedJson file, String pointer, JsonNode json, String place) {
    Fields part(int index, JsonNode part) {
      return new Fields(
          file, pointer + "/parts/" + index, part, place + ", part " + (char) ('a' + index));
    }

    void require(String field, boolean holds, String expected) {
      if (!holds) {
        throw file.wrong(pointer + "/" + field, place + ": " + expected);
      }
    }

    void allow(String... names) {
      String known = String.join(", ", names);
      require("", json.isObject(), "expected { } with the fields " + known);
      json.propertyNames()
          .forEach(name -> require(
              name,
              List.of(names).contains(name),
              "\"" + name + "\" is none of its fields: " + known));
    }

    String optional(String name) {
      return json.has(name) && !"".equals(json.get(name).stringValue(null)) ? text(name) : "";
    }

    String text(String name) {
      return text(name, "\"" + name + "\"", json.path(name));
    }

    String text(String name, String what, JsonNode value) {
      require(
          name,
          value.isString() && !value.asString("").isBlank(),
          what + " must be a text in quotes");
      require(
          name,
          !NOT_IN_XML.matcher(value.asString("")).find(),
          what + " has a control character: remove it, and write a backslash as \\\\");
      return value.asString("").strip();
    }

    BigDecimal number(String name) {
      BigDecimal number = json.path(name).decimalValue(BigDecimal.ZERO).stripTrailingZeros();
      require(
          name,
          json.path(name).isNumber()
              && number.precision() <= MAX_DIGITS
              && Math.abs((long) number.scale()) <= MAX_DIGITS,
          "\"" + name + "\" must be a number of at most " + MAX_DIGITS + " digits, without quotes");
      return number;
    }
  }
}
