package dev.understudy.lab;

import dev.understudy.notebook.Notebook;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.commonmark.ext.gfm.tables.TablesExtension;
import org.commonmark.parser.Parser;
import org.commonmark.renderer.html.HtmlRenderer;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.jsoup.nodes.Element;

/**
 * Finds the relative links in Markdown and notebooks whose file or heading is missing. It needs no
 * other test class, so that it runs in an archive: {@code java -cp 'lib/*' DeadLinks.java FOLDER...}
 */
final class DeadLinks {
  private final Path root;
  private final Map<Path, Document> pages = new HashMap<>();

  DeadLinks(Path root) {
    this.root = root.toAbsolutePath().normalize();
  }

  public static void main(String[] folders) throws IOException {
    for (String folder : folders) {
      List<String> dead = new DeadLinks(Path.of(folder)).inAllPages();
      if (!dead.isEmpty()) {
        System.err.println(
            dead.size() + " dead links in " + folder + ":\n" + String.join("\n", dead));
        System.exit(1);
      }
    }
  }

  List<String> inAllPages() throws IOException {
    try (Stream<Path> files = Files.walk(root)) {
      return in(files
          .filter(DeadLinks::isPage)
          .map(file -> root.relativize(file).toString().replace('\\', '/'))
          .filter(name -> !name.contains("/src/test/")) // some are broken on purpose
          .sorted()
          .toList());
    }
  }

  /** A line "page: link" for each dead link of these pages, given by their paths from the root. */
  List<String> in(Collection<String> names) throws IOException {
    if (names.isEmpty()) {
      throw new IllegalArgumentException("no pages in " + root);
    }
    List<String> dead = new ArrayList<>();
    for (String name : names) {
      Path file = root.resolve(name);
      for (Element link : page(file).select("a[href], img[src]")) {
        String address = link.attr(link.is("a") ? "href" : "src");
        if (!address.matches("(?s)\\w+:.*") && !leadsSomewhere(file, URI.create(address))) {
          dead.add(name + ": " + address);
        }
      }
    }
    return dead;
  }

  private boolean leadsSomewhere(Path from, URI link) throws IOException {
    Path file =
        link.getPath().isEmpty() ? from : from.resolveSibling(link.getPath()).normalize();
    if (!file.startsWith(root) || !Files.exists(file)) {
      return false;
    }
    String anchor = link.getFragment();
    if (anchor == null || !isPage(file)) {
      return true;
    }
    return page(file).getElementById(anchor.replaceFirst("/.*", "/")) != null;
  }

  private static boolean isPage(Path file) {
    return file.toString().matches(".*\\.(md|ipynb)");
  }

  private Document page(Path file) throws IOException {
    if (!pages.containsKey(file)) {
      pages.put(file, render(markdown(file)));
    }
    return pages.get(file);
  }

  /** A code cell becomes the anchor "ID/", because a deck links to "#ID/picture" and the like. */
  private static String markdown(Path file) throws IOException {
    return file.toString().endsWith(".md")
        ? Files.readString(file)
        : Notebook.read(file).cells().stream()
            .map(cell -> cell.isCode() ? "<a id='" + cell.id() + "/'></a>" : cell.source())
            .collect(Collectors.joining("\n\n"));
  }

  /** Headings get the anchors that code-hosting sites give them. */
  private static Document render(String markdown) {
    var tables = List.of(TablesExtension.create());
    Document page = Jsoup.parse(HtmlRenderer.builder()
        .extensions(tables)
        .percentEncodeUrls(true)
        .build()
        .render(Parser.builder().extensions(tables).build().parse(markdown)));
    Map<String, Integer> uses = new HashMap<>();
    for (Element heading : page.select("h1, h2, h3, h4, h5, h6")) {
      String words = heading.text().toLowerCase(Locale.ROOT);
      String name = words.replaceAll("[^\\p{L}\\p{N} _-]", "").replace(' ', '-');
      int earlier = uses.merge(name, 1, Integer::sum) - 1;
      heading.id(earlier == 0 ? name : name + "-" + earlier);
    }
    return page;
  }
}
