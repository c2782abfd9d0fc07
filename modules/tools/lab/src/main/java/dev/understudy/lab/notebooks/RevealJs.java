package dev.understudy.lab.notebooks;

import dev.understudy.launch.Program;
import dev.understudy.launch.TemporaryFiles;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/** The files of reveal.js for the slides of a site. npm gets them once. */
final class RevealJs {
  static final String PACKAGE = "reveal.js@6.0.2";
  private static final List<String> FILES =
      List.of("dist/reveal.js", "dist/reveal.css", "dist/plugin/notes.js", "LICENSE");

  private RevealJs() {}

  /** By their path in the site. If they cannot be had, there are none, and the user is told. */
  static Map<String, byte[]> files(Path cache, Consumer<String> tell)
      throws InterruptedIOException {
    Path folder = cache.resolve(PACKAGE);
    Map<String, byte[]> files = new TreeMap<>();
    try {
      if (!Files.isDirectory(folder)) {
        tell.accept("getting " + PACKAGE + " with npm, for the slides");
        fetch(cache, folder);
      }
      for (String file : FILES) {
        Path path = folder.resolve(file);
        files.put("slides/reveal/" + path.getFileName(), Files.readAllBytes(path));
      }
      return files;
    } catch (IOException failure) {
      tell.accept(
          "the slides are plain pages, without the speaker view of reveal.js: install Node.js"
              + " and run this again ("
              + failure.getMessage().lines().findFirst().orElse("") + ")");
      return new TreeMap<>();
    } catch (InterruptedException hurry) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException();
    }
  }

  private static void fetch(Path cache, Path folder) throws IOException, InterruptedException {
    Path scratch = Files.createTempDirectory(cache, "npm");
    try {
      Program.of(System.getProperty("os.name").startsWith("Windows") ? "npm.cmd" : "npm")
          .with("install", "--prefix=.", "--cache=cache", "--no-save", "--no-audit", "--no-fund")
          .with("--ignore-scripts", "--fetch-retries=0", PACKAGE)
          .in(scratch)
          .output(Duration.ofMinutes(2));
      TemporaryFiles.rename(scratch.resolve("node_modules/reveal.js"), folder);
    } finally {
      TemporaryFiles.delete(scratch);
    }
  }
}
