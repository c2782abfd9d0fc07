package dev.understudy.editor;

import dev.understudy.launch.internal.Resources;
import io.vertx.core.buffer.Buffer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The page and the files that it loads, all from the class path. The modules of CodeMirror are those
 * that the import map of the page names.
 */
final class Page {
  /** A file as it is served. */
  record File(String type, Buffer content) {}

  private static final String SCRIPT = "text/javascript; charset=utf-8";
  private static final List<String> OWN_FILES = List.of(
      "page.js",
      "page.css",
      "notebook.js",
      "notebook-cell.js",
      "notebook-dock.js",
      "notebook-draft.js",
      "notebook-java.js",
      "notebook-server.js",
      "notebook.css");
  private static final Pattern IMPORT_MAP =
      Pattern.compile("(?s)<script[^>]*importmap.*?</script>");
  private static final Pattern MODULE = Pattern.compile("/webjars/[^\"]+");

  private final String html = read("/dev/understudy/editor/page.html").toString();
  private final Map<String, File> files = new LinkedHashMap<>();

  Page() {
    for (String name : OWN_FILES) {
      String type = name.endsWith(".js") ? SCRIPT : "text/css; charset=utf-8";
      files.put("/" + name, new File(type, read("/dev/understudy/editor/" + name)));
    }
    Matcher module = MODULE.matcher(html);
    while (module.find()) {
      files.put(module.group(), new File(SCRIPT, read("/META-INF/resources" + module.group())));
    }
  }

  /** The page itself. Scripts and styles inside it run only with this nonce. */
  String html(String nonce) {
    return html.replace("{nonce}", nonce);
  }

  /** The import map of the page, for other pages that use CodeMirror. */
  String importMap(String nonce) {
    return IMPORT_MAP.matcher(html(nonce)).results().findFirst().orElseThrow().group();
  }

  /** All scripts and style sheets, by path. */
  Map<String, File> files() {
    return files;
  }

  /** The file at this path, or null. */
  File file(String path) {
    return files.get(path);
  }

  private static Buffer read(String resource) {
    return Resources.find(Page.class, resource)
        .map(Buffer::buffer)
        .orElseThrow(() ->
            new IllegalStateException(resource + " is not on the class path: does the import map"
                + " of page.html name the versions of the pom?"));
  }
}
