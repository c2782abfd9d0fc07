package dev.understudy.notebook;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The notebooks among the test resources. */
final class Notebooks {
  private Notebooks() {}

  /** Writes a notebook whose cells have the ids c1, c2 and so on. A text cell begins with #. */
  static Path write(Path file, String... sources) throws IOException {
    JsonArray cells = new JsonArray();
    for (String source : sources) {
      JsonObject cell = JsonObject.of(
          "id", "c" + (cells.size() + 1), "source", source, "metadata", JsonObject.of());
      cells.add(
          source.startsWith("#")
              ? cell.put("cell_type", "markdown")
              : cell.put("cell_type", "code")
                  .put("outputs", JsonArray.of())
                  .putNull("execution_count"));
    }
    JsonObject kernel = JsonObject.of("name", "java", "display_name", "Java", "language", "java");
    JsonObject notebook = JsonObject.of("nbformat", 4, "nbformat_minor", 5, "cells", cells);
    return Files.writeString(
        file, notebook.put("metadata", JsonObject.of("kernelspec", kernel)).encode());
  }

  /** A copy in that folder, which a test may change. */
  static Path copy(String name, Path folder) {
    try {
      Path resource = Path.of(Notebooks.class.getResource("/notebooks/" + name).toURI());
      return Files.copy(resource, folder.resolve(name));
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    } catch (URISyntaxException impossible) {
      throw new IllegalStateException(impossible);
    }
  }
}
