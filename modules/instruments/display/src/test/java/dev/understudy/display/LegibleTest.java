package dev.understudy.display;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;

/** How a diagram makes room for large labels. */
class LegibleTest {
  record Ask(int number) {}

  record RequestWithALongName(int number) {}

  private static Element svg(TraceBuilder trace) {
    return Xml.parse(Display.diagram(trace.build()).svg()).getDocumentElement();
  }

  private static double number(Element element, String attribute) {
    return Double.parseDouble(element.getAttribute(attribute));
  }

  /** From top to bottom. */
  private static List<String> texts(Element svg) {
    NodeList all = svg.getElementsByTagName("text");
    List<Element> texts = new ArrayList<>();
    for (int i = 0; i < all.getLength(); i++) {
      texts.add((Element) all.item(i));
    }
    texts.sort(Comparator.comparingDouble(text -> number(text, "y")));
    return texts.stream().map(Element::getTextContent).toList();
  }

  @Test
  @DisplayName("Rows move together so that ten messages fit a slide, each with its label")
  void rows() {
    TraceBuilder trace = new TraceBuilder().nodes("a", "b");
    for (int i = 0; i < 10; i++) {
      trace.message(2 * i + 1, 2 * i + 2, "a", "b", new Ask(i));
    }
    assertThat(number(svg(trace), "height")).isLessThanOrEqualTo(464);
    assertThat(texts(svg(trace))).filteredOn(text -> text.startsWith("Ask(")).hasSize(10);
  }

  @Test
  @DisplayName("Lanes are only as far apart as their labels need")
  void lanes() {
    TraceBuilder trace =
        new TraceBuilder().nodes("a", "b", "c", "d").message(1, 2, "a", "b", new Ask(1));
    assertThat(number(svg(trace), "width")).isLessThan(640);
    trace.message(3, 4, "c", "d", new RequestWithALongName(2));
    assertThat(texts(svg(trace))).contains("RequestWithALongName(number 2)");
  }

  @Test
  @DisplayName("Between close lanes a label keeps its fields, in a second line")
  void secondLine() {
    TraceBuilder trace = new TraceBuilder().nodes("a", "b", "c", "d", "e");
    trace.message(1, 2, "c", "d", new RequestWithALongName(2));
    assertThat(texts(svg(trace))).containsSubsequence("RequestWithALongName", "(number 2)");
  }

  @Test
  @DisplayName("The notes of one instant are read in the order in which they were made")
  void notes() {
    TraceBuilder trace = new TraceBuilder().nodes("a", "b").message(1, 2, "a", "b", new Ask(1));
    List<String> notes = List.of("delivers the question", "delivers the answer", "delivers thanks");
    notes.forEach(note -> trace.note(2, "b", note));
    assertThat(String.join(" ", texts(svg(trace))))
        .containsSubsequence("question", "answer", "thanks");
  }

  @Test
  @DisplayName("The wait between two leases is labelled, and not cut out")
  void waitBetweenLeases() {
    TraceBuilder run = new TraceBuilder()
        .nodes("a", "b")
        .message(0, 1, "a", "b", "One")
        .note(1, "a", "lease for 2 ms")
        .message(53, 54, "a", "b", "Two")
        .note(54, "b", "lease for 2 ms");
    assertThat(Display.diagram(run.build()).svg())
        .contains(">50 ms later<")
        .doesNotContain("time skipped");
  }

  @Test
  @DisplayName("Of the skipped periods only a long one has a label, and the axis tells the others")
  void skipped() {
    TraceBuilder trace = new TraceBuilder().nodes("a", "b");
    List.of(1, 52, 853).forEach(at -> trace.message(at, at + 1, "a", "b", new Ask(at)));
    assertThat(texts(svg(trace))).contains("2", "52", "800 ms idle").doesNotContain("50 ms idle");
  }
}
