package dev.understudy.display.internal.markup;

import java.util.stream.Collectors;

/**
 * Writes an SVG document, element by element, with presentation attributes only. It uses no {@code
 * style}, {@code class} or {@code id}, because hosting pages remove them, and two pictures on one
 * page would share them.
 */
public final class Svg {
  private final StringBuilder document = new StringBuilder(4096);

  public Svg(double width, double height, String title, Object... attributes) {
    String w = Text.coordinate(width);
    String h = Text.coordinate(height);
    document.append("<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"" + w + "\" height=\"" + h);
    document.append("\" viewBox=\"0 0 " + w + " " + h + "\" role=\"img\"");
    document.append(" font-family=\"sans-serif\" font-size=\"10\" fill=\"" + Palette.INK + "\"");
    attributes(attributes).append(">\n");
    document.append("<title>" + Text.escape(title) + "</title>\n");
    rect(0, 0, width, height, "fill", "#ffffff");
  }

  public Svg rect(double x, double y, double width, double height, Object... attributes) {
    open("rect", "x", x, "y", y, "width", width, "height", height);
    attributes(attributes).append("/>\n");
    return this;
  }

  public Svg line(double x1, double y1, double x2, double y2, Object... attributes) {
    open("line", "x1", x1, "y1", y1, "x2", x2, "y2", y2);
    attributes(attributes).append("/>\n");
    return this;
  }

  public Svg path(String data, Object... attributes) {
    open("path", "d", data);
    attributes(attributes).append("/>\n");
    return this;
  }

  public Svg circle(double x, double y, double radius, Object... attributes) {
    open("circle", "cx", x, "cy", y, "r", radius);
    attributes(attributes).append("/>\n");
    return this;
  }

  public Svg text(double x, double y, String content, Object... attributes) {
    open("text", "x", x, "y", y);
    attributes(attributes).append('>').append(Text.escape(content)).append("</text>\n");
    return this;
  }

  /** Begins a group: everything until {@link #endGroup} inherits these attributes. */
  public Svg group(Object... attributes) {
    open("g", attributes).append(">\n");
    return this;
  }

  public Svg endGroup() {
    document.append("</g>\n");
    return this;
  }

  /** A path through points, given as x, y, x, y, … */
  public static String through(double... points) {
    StringBuilder path = new StringBuilder();
    for (int i = 0; i < points.length; i += 2) {
      path.append(i == 0 ? "M" : " L")
          .append(Text.coordinate(points[i]))
          .append(' ')
          .append(Text.coordinate(points[i + 1]));
    }
    return path.toString();
  }

  /** The whole document, with what it shows in words after its title. */
  public String finish(String words) {
    String lines = words.lines().map(Text::escape).collect(Collectors.joining("\n"));
    return (document + "</svg>\n").replace("</title>\n", "</title>\n<desc>" + lines + "</desc>\n");
  }

  private StringBuilder open(String name, Object... attributes) {
    document.append('<').append(name);
    return attributes(attributes);
  }

  private StringBuilder attributes(Object... attributes) {
    for (int i = 0; i < attributes.length; i += 2) {
      Object value = attributes[i + 1];
      String text = value instanceof Number n ? Text.coordinate(n.doubleValue()) : value.toString();
      document
          .append(' ')
          .append(attributes[i])
          .append("=\"")
          .append(Text.escape(text))
          .append('"');
    }
    return document;
  }
}
