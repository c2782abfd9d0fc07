package dev.understudy.notebook.selection;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SitePagesTest {
  private static final List<String> FOR_CONTRIBUTORS =
      List.of("CONTRIBUTING.md", "docs/RELEASING.md", "docs/adr/0001-toys.md");

  @TempDir
  private Path course;

  @Test
  @DisplayName(
      "Only a site with all chapters has the contributors' pages, even if a page links to one")
  void contributors(@TempDir Path whole, @TempDir Path selected) throws IOException {
    write("README.md", "# Toys\n\n[Help us](CONTRIBUTING.md).\n");
    write("docs/LIBRARY.md", "# Library\n");
    write("notebooks/01-bears.ipynb", """
        {"cells": [], "metadata": {"kernelspec": {"language": "java"}}, "nbformat": 4, "nbformat_minor": 5}
        """);
    for (String page : FOR_CONTRIBUTORS) {
      write(page, "# For contributors\n");
    }

    new CourseSelection(course, List.of(), List.of()).writePages(whole);
    new CourseSelection(course, List.of("01-bears.ipynb"), List.of()).writePages(selected);

    assertThat(selected.resolve("docs/LIBRARY.md")).exists();
    assertThat(FOR_CONTRIBUTORS).allSatisfy(page -> {
      assertThat(whole.resolve(page)).exists();
      assertThat(selected.resolve(page)).doesNotExist();
    });
  }

  private void write(String name, String text) throws IOException {
    Files.createDirectories(course.resolve(name).getParent());
    Files.writeString(course.resolve(name), text);
  }
}
