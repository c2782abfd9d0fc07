package dev.understudy.exam;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.exam.ExamQuestion.Part;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;

class ExamTest {
  private static final Exam EXAM =
      new Exam(918273645546372819L, List.copyOf(Exam.notebooks().keySet()));
  private static final List<String> CLASS = List.of("Zoë <b>&", "../alice");
  private static final Map<String, String> FILES = EXAM.files(CLASS, done -> {});

  @Test
  @DisplayName("A seed gives the same papers on every JDK and in every locale")
  void stable() {
    assertThat(FILES.get("key.html").hashCode()).isEqualTo(-1559783451);
  }

  @Test
  @DisplayName("Every file of an exam with the usual kinds is what 1.1.0 wrote, but for the ink")
  void asReleased() {
    String withoutInk = new TreeMap<>(FILES).toString().replaceAll("base64(,|\">)[\\w+/=]+", "");
    assertThat(withoutInk.hashCode()).isEqualTo(657395138);
  }

  @Test
  @DisplayName("A question stays the same when other kinds are left out")
  void independent() {
    assertThat(new Exam(EXAM.seed(), List.of("fence")).paper("bob"))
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

  private static String child(Element parent, String name) {
    return parent.getElementsByTagName(name).item(0).getTextContent();
  }

  private static Element parse(byte[] xml) throws Exception {
    return DocumentBuilderFactory.newInstance()
        .newDocumentBuilder()
        .parse(new ByteArrayInputStream(xml))
        .getDocumentElement();
  }
}
