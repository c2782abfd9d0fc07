package dev.understudy.exam;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.exam.ExamQuestion.Part;
import java.io.ByteArrayInputStream;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;

class ExamTest {
  private static final Exam EXAM = new Exam(
      918273645546372819L,
      List.of("restore", "history", "failover", "quorum", "election", "fence", "versions", "merge"),
      List.of());
  private static final List<String> CLASS = List.of("Zoë <b>&", "../alice");
  private static final Map<String, String> FILES = files(EXAM, CLASS);

  @Test
  @DisplayName("A seed gives the same papers on every JDK and in every locale")
  void stable() {
    assertThat(FILES.get("key.html").hashCode()).isEqualTo(-1559783451);
  }

  @Test
  @DisplayName(
      "Every file of an exam with the first eight kinds is what 1.1.0 wrote, but for the ink")
  void asReleased() {
    String withoutInk = new TreeMap<>(FILES).toString().replaceAll("base64(,|\">)[\\w+/=]+", "");
    assertThat(withoutInk.hashCode()).isEqualTo(657395138);
  }

  @Test
  @DisplayName("A question stays the same when other kinds are left out")
  void independent() {
    assertThat(new Exam(EXAM.seed(), List.of("fence"), List.of()).paper("bob"))
        .hasSize(1)
        .isSubsetOf(EXAM.paper("bob"));
  }

  @Test
  @DisplayName("A paper has neither the seed nor a reason, and all its boxes look alike")
  void noTraceOfTheKey() {
    String paper = FILES.get("papers/002-alice.html");
    assertThat(paper).doesNotContain("" + EXAM.seed(), "<strong>", "<!--", "<span ", "Zoë");
    for (Part part : EXAM.paper("../alice").stream()
        .flatMap(question -> question.parts().stream())
        .toList()) {
      assertThat(paper).contains(part.prompt()).doesNotContain(part.reason());
      assertThat(FILES.get("keys/002-alice.html")).contains(part.reason());
    }
  }

  @Test
  @DisplayName("A name stays text on the page, and is harmless in the name of a file")
  void names() {
    assertThat(FILES.get("papers/001-zoe-b.html"))
        .contains("Zoë &lt;b&gt;&amp;")
        .doesNotContain("<b>");
  }

  @Test
  @DisplayName(
      "Moodle gets a category for each kind, the picture, five graded menus and the reasons")
  void moodle() throws Exception {
    NodeList all = parse(FILES.get("moodle.xml").getBytes(StandardCharsets.UTF_8))
        .getElementsByTagName("question");
    assertThat(all.getLength()).isEqualTo(8 * 3);
    List<ExamQuestion> questions = EXAM.paper(CLASS.get(1));
    for (int kind = 0; kind < 8; kind++) {
      ExamQuestion question = questions.get(kind);
      assertThat(all.item(3 * kind).getTextContent())
          .matches("\\$course\\$/top/Exam \\d+/" + question.kind());
      Element cloze = (Element) all.item(3 * kind + 2);
      String text = cloze.getElementsByTagName("text").item(1).getTextContent();
      assertThat(text).contains("src=\"@@PLUGINFILE@@/picture.svg\"");
      assertThat(parse(Base64.getDecoder().decode(child(cloze, "file"))).getTagName())
          .isEqualTo("svg");
      assertThat(Student.all("[{]", text)).hasSize(5);
      assertThat(Student.all("\\{1:MULTICHOICE:([\\w ,]+~)*=([\\w ,]+)(~[\\w ,]+)*}", text))
          .extracting(menu -> menu.group(2))
          .isEqualTo(question.parts().stream().map(Part::answer).toList());
      assertThat(child(cloze, "generalfeedback"))
          .contains(question.parts().get(4).reason());
    }
  }

  @Test
  @DisplayName("A number has its unit and its tolerance on the paper, in both keys and in Moodle")
  void numbers() {
    Exam exam = new Exam(1, List.of("availability"), List.of());
    Map<String, String> files = files(exam, List.of("1"));
    String answer = exam.paper("1").get(0).parts().get(4).answer();
    assertThat(files.get("paper.html"))
        .contains("or write a number", "_ % (± 0.05)", "_ % (exact)")
        .doesNotContain(answer + " ");
    assertThat(files.get("key.html")).contains("<strong>" + answer + " % (± 0.05).");
    assertThat(files.get("marking.html")).contains(answer + " % (± 0.05)");
    assertThat(files.get("moodle.xml")).contains("{1:NUMERICAL:=" + answer + ":0.05} % (± 0.05)");
  }

  @Test
  @DisplayName("A teacher's text is neither markup nor Moodle's syntax, and Moodle gets it once")
  void own() throws Exception {
    String text = "<i>]]>{1:SA:=x}{#1}";
    List<Part> parts = List.of(
        new Part(text, List.of("=a~b#c}", "<i>&"), "<i>&", text),
        Part.number(text, new BigDecimal("1E+3"), BigDecimal.TEN, text, text));
    Exam exam = new Exam(1, List.of("restore"), List.of(ExamQuestion.own(1, text, text, parts)));
    Map<String, String> files = files(exam, CLASS);
    assertThat(files.values()).noneMatch(file -> file.contains("<i>"));
    assertThat(files.get("paper.html")).contains("7 points");
    NodeList all = parse(files.get("moodle.xml").getBytes(StandardCharsets.UTF_8))
        .getElementsByTagName("question");
    assertThat(all.getLength()).isEqualTo(3 + 2);
    assertThat(Student.all("\\{[^}]*}", child((Element) all.item(4), "questiontext")))
        .extracting(field -> field.group())
        .containsExactly(
            "{1:MULTICHOICE:&#61;a&#126;b&#35;c&#125;~=&#38;lt;i&#38;gt;&#38;amp;}",
            "{1:NUMERICAL:=1000:10}");
  }

  private static String child(Element parent, String name) {
    return parent.getElementsByTagName(name).item(0).getTextContent();
  }

  private static Element parse(byte[] xml) throws Exception {
    return DocumentBuilderFactory.newInstance()
        .newDocumentBuilder()
        .parse(new ByteArrayInputStream(xml))
        .getDocumentElement();
  }

  private static Map<String, String> files(Exam exam, List<String> students) {
    Map<String, String> ids = new LinkedHashMap<>();
    students.forEach(student -> ids.put(student, student));
    Map<String, String> files = new LinkedHashMap<>();
    exam.pieces(ids, done -> {})
        .forEach((path, pieces) -> files.put(path, String.join("", pieces.toList())));
    return files;
  }
}
