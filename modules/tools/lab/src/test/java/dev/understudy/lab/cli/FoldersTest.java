package dev.understudy.lab.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.notebook.site.SiteFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FoldersTest {
  @Test
  @DisplayName("A file that is saved in a folder while its successor is written stays")
  void savedMeanwhile(@TempDir Path parent) throws IOException {
    Path site = Files.createDirectory(parent.resolve("site"));
    Folders.Content slow = part -> {
      SiteFolder.write(Map.of("index.html", new byte[1]), part, "list");
      Files.writeString(site.resolve("notes.txt"), "an hour of work");
    };
    assertThatThrownBy(
            () -> Folders.replace(site, old -> SiteFolder.refuseFilesOfOthers(old, "list"), slow))
        .hasMessageContainingAll("notes.txt", "give a new or an empty folder");
    assertThat(site.resolve("notes.txt")).hasContent("an hour of work");
    assertThat(parent.toFile().list()).containsExactly("site");
  }
}
