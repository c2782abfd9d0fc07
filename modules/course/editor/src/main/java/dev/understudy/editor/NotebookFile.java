package dev.understudy.editor;

import dev.understudy.notebook.CellHtml;
import dev.understudy.notebook.HtmlPage;
import dev.understudy.notebook.Notebook;
import dev.understudy.notebook.NotebookException;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;

/** A notebook that pages open and save. Its version is a hash of its content. */
final class NotebookFile {
  private final Path path;

  NotebookFile(Path path) {
    this.path = path.toAbsolutePath();
  }

  String name() {
    return path.getFileName().toString();
  }

  Path folder() {
    return path.getParent();
  }

  /** The text of the file, its version, and for each cell the HTML of its prose or its outputs. */
  JsonObject open() {
    Notebook notebook = Notebook.read(path);
    CellHtml html = HtmlPage.cellsOf(path);
    List<String> cells = notebook.cells().stream()
        .map(
            cell -> cell.isMarkdown() ? html.markdown().apply(cell.source()) : html.ofOutputs(cell))
        .toList();
    return JsonObject.of("text", notebook.toJson(), "version", versionOf(notebook), "html", cells);
  }

  /**
   * Replaces the file in one step, and returns its new version.
   *
   * @throws NotebookException if the text is no notebook, or the file has another version by now
   */
  synchronized JsonObject save(String text, String version) throws IOException {
    Notebook edited = Notebook.parse(path, text);
    if (!versionOf(Notebook.read(path)).equals(version)) {
      throw new NotebookException(name() + " has changed on disk since this page opened it."
          + " Download your version, then reload the page to see the other one.");
    }
    if (!Files.isWritable(path)) {
      throw new NotebookException(name() + " is read-only.");
    }
    edited.write(path.toRealPath());
    return JsonObject.of("version", versionOf(edited));
  }

  private static String versionOf(Notebook notebook) {
    return UUID.nameUUIDFromBytes(notebook.toJson().getBytes(StandardCharsets.UTF_8))
        .toString();
  }
}
