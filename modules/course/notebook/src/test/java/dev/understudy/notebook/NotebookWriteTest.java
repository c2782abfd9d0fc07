package dev.understudy.notebook;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NotebookWriteTest {
  private static final int WRITES = 2000;

  @Test
  @Tag("thorough")
  @DisplayName("A notebook is never missing while it is replaced, whenever somebody looks")
  void neverMissing(@TempDir Path folder) {
    Path file = Notebooks.copy("careless.ipynb", folder);
    Notebook notebook = Notebook.read(file);
    CompletableFuture<Void> writer = CompletableFuture.runAsync(
        () -> {
          for (int i = 0; i < WRITES; i++) {
            notebook.write(file);
          }
        },
        Thread.ofPlatform().daemon()::start);
    int missing = 0;
    while (!writer.isDone()) {
      missing += Files.exists(file) ? 0 : 1;
    }
    writer.join();
    assertThat(missing).isZero();
  }
}
