package dev.understudy.display;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.checker.History;
import dev.understudy.checker.Operation;
import dev.understudy.cluster.Outcome;
import dev.understudy.display.internal.markup.Palette;
import dev.understudy.storage.Command;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;

class HistoryPictureTest {
  private static final Command PUT = new Command.Put("toy", "bear");
  private static final Command GET = new Command.Get("toy");
  private static final Operation<Command, String> WRITE = ok("alice", 1, 6000, PUT, "owl");
  private static final Operation<Command, String> EARLY = ok("bob", 2, 3, GET, null);
  private static final Operation<Command, String> LATE = ok("bob", 4, 5, GET, "bear");

  private static <C> Operation<C, String> operation(
      String client, int from, int to, C command, Outcome<String> outcome) {
    return new Operation<>(
        client, from, command, outcome, Duration.ofMillis(from), Duration.ofMillis(to));
  }

  private static <C> Operation<C, String> ok(
      String client, int from, int to, C command, String result) {
    return operation(client, from, to, command, Outcome.ok(result));
  }

  private static <C> HistoryPicture draw(List<Operation<C, String>> operations) {
    return Display.history(History.of(operations), "Toys");
  }

  private static List<Element> elements(Picture picture, String name) {
    NodeList found = Xml.parse(picture.svg()).getElementsByTagName(name);
    return IntStream.range(0, found.getLength())
        .mapToObj(i -> (Element) found.item(i))
        .toList();
  }

  private static List<Element> bars(Picture picture) {
    return elements(picture, "rect").stream()
        .filter(rect -> number(rect, "height") == 10)
        .toList();
  }

  private static double number(Element element, String attribute) {
    return Double.parseDouble(element.getAttribute(attribute));
  }

  private static double right(Element bar) {
    return number(bar, "x") + number(bar, "width");
  }

  @Test
  @DisplayName("Bars overlap exactly if their operations do, and each client has its row")
  void overlap() {
    HistoryPicture picture = draw(List.of(LATE, WRITE, EARLY));
    List<Element> bars = bars(picture);
    assertThat(List.of(
            number(bars.get(0), "x"),
            number(bars.get(1), "x"),
            right(bars.get(1)),
            number(bars.get(2), "x"),
            right(bars.get(2)),
            right(bars.get(0))))
        .isSorted()
        .doesNotHaveDuplicates();
    assertThat(number(bars.get(1), "y"))
        .isEqualTo(number(bars.get(2), "y"))
        .isGreaterThan(number(bars.get(0), "y"));
    assertThat(picture.text()).isEqualTo("""
            Toys
            A history, whose calls and answers are the moments 1 to 6.
            alice, from 1 to 6: write toy = bear
            bob, from 2 to 3: read toy: nothing
            bob, from 4 to 5: read toy: bear""");
  }

  @Test
  @DisplayName("An unknown outcome has no end, even after its client has given up and gone on")
  void unknown() {
    HistoryPicture picture = draw(List.of(
        operation("alice", 1, 2, PUT, Outcome.unknown("no answer")),
        operation("alice", 3, 4, GET, Outcome.fail("no answer"))));
    assertThat(bars(picture)).hasSize(1);
    assertThat(picture.svg())
        .contains("stroke-dasharray", "write toy = bear (outcome unknown)", "read toy (failed)");
    assertThat(elements(picture, "text"))
        .filteredOn(text -> text.getTextContent().equals("alice"))
        .hasSize(2);
  }

  @Test
  @DisplayName("Linearization points lie within their bars, from left to right")
  void points() {
    HistoryPicture picture = draw(List.of(WRITE, EARLY, LATE)).inOrder(List.of(EARLY, WRITE, LATE));
    List<Double> points =
        elements(picture, "circle").stream().map(dot -> number(dot, "cx")).toList();
    assertThat(points).hasSize(3).isSorted().doesNotHaveDuplicates();
    List<Element> bars = bars(picture);
    List<Element> ordered = List.of(bars.get(1), bars.get(0), bars.get(2));
    for (int i = 0; i < points.size(); i++) {
      assertThat(points.get(i)).isBetween(number(ordered.get(i), "x"), right(ordered.get(i)));
    }
  }

  @Test
  @DisplayName("Histories that differ only in what overlaps differ in words")
  void inWords() {
    Operation<Command, String> quick = ok("alice", 0, 1, PUT, "owl");
    assertThat(draw(List.of(quick, EARLY)).inWords()).contains("from 1 to 2", "from 3 to 4");
    assertThat(draw(List.of(WRITE, EARLY)).highlight(List.of(EARLY)).inWords())
        .contains("from 1 to 4", "from 2 to 3: read toy: nothing (highlighted)");
    assertThat(draw(List.of(operation("alice", 1, 2, PUT, new Outcome.Unknown<>("timeout")), LATE))
            .inWords())
        .contains("alice, from 1 without an end", "bob, from 2 to 3");
  }

  @Test
  @DisplayName("An order against real time is numbered, but has no points")
  void againstRealTime() {
    HistoryPicture picture = draw(List.of(WRITE, EARLY, LATE)).inOrder(List.of(LATE, WRITE, EARLY));
    assertThat(elements(picture, "circle")).isEmpty();
    assertThat(picture.text()).contains("nothing, number 3", "does not keep to real time");
  }

  @Test
  @DisplayName("A long history fits one screen, keeps what is highlighted and says what it shows")
  void tooLong() {
    for (int clients : new int[] {1, 500}) {
      List<Operation<Command, String>> many = IntStream.range(0, 500)
          .mapToObj(i -> ok("c" + i % clients, i * 2, i * 2 + clients, GET, "v" + i))
          .toList();
      HistoryPicture picture = draw(many).highlight(List.of(many.get(300)));
      Element root = elements(picture, "svg").get(0);
      assertThat(number(root, "width")).isLessThanOrEqualTo(900);
      assertThat(number(root, "height")).isLessThanOrEqualTo(700);
      assertThat(picture.svg()).contains("v299", "v300", "v301", " of 500", Palette.VERMILLION);
      assertThat(draw(many).text()).contains("operations 1 to ");
    }
  }

  @Test
  @DisplayName("Commands of any type are drawn, and text stays text")
  void foreign() {
    HistoryPicture picture = Display.history(
        History.of(List.of(ok("<a>", 1, 2, "<b>&\u0000", "\"<i>".repeat(200)))), "<u>");
    assertThat(elements(picture, "text"))
        .extracting(Element::getTextContent)
        .contains("<u>", "<a>")
        .anyMatch(text -> text.startsWith("<b>&") && text.endsWith("…"));
    assertThat(picture.html()).doesNotContain("<u>");
  }

  @Test
  @DisplayName("What cannot be drawn is refused with its reason")
  void refused() {
    assertThatThrownBy(() -> draw(List.of())).hasMessageContaining("has no operations");
    assertThatThrownBy(() -> draw(List.of(ok("bob", 2, 1, GET, null))))
        .hasMessageContaining("ends before it begins");
    assertThatThrownBy(() -> draw(List.of(WRITE)).inOrder(List.of(LATE)))
        .hasMessageContaining("does not have bob [4]");
    assertThatThrownBy(() -> draw(List.of(WRITE)).highlight(List.of(LATE)))
        .isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  @DisplayName("Long names of clients keep the numbers that tell them apart")
  void longNames() {
    var first = ok("customer-in-the-shop-1", 1, 2, GET, null);
    var second = ok("customer-in-the-shop-12", 3, 4, GET, null);
    assertThat(draw(List.of(first, second)).svg()).contains("…1<", "…12<");
  }
}
