package dev.understudy.lab;

import static dev.understudy.lab.TidyTest.DOCUMENTS;
import static dev.understudy.lab.TidyTest.ROOT;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The links of the documents, and the list of the engine's packages. */
@Tag("checks")
class DocumentsTest {
  @Test
  @DisplayName("Each file and heading that a document points to is there")
  void links() throws IOException {
    assertThat(new DeadLinks(ROOT).in(DOCUMENTS.keySet())).isEmpty();
  }

  @Test
  @DisplayName(
      "The page on the architecture has a row for each package of the engine, and for no other")
  void enginePackages() {
    List<String> packages =
        TidyTest.only("modules/engine/[^/]+/src/main/java/.*\\.java").keySet().stream()
            .map(path -> path.replaceAll(".*/dev/understudy/|/[^/]*$", "").replace('/', '.'))
            .distinct()
            .toList();
    List<String> rows = Pattern.compile("(?m)^\\| `([a-z.]+)` \\|")
        .matcher(DOCUMENTS.get("docs/ARCHITECTURE.md"))
        .results()
        .map(row -> row.group(1))
        .toList();
    assertThat(rows).isNotEmpty().containsExactlyInAnyOrderElementsOf(packages);
  }

  @Test
  @DisplayName("A missing file or heading is found, in Markdown and in a notebook")
  void deadLinks(@TempDir Path folder) throws IOException {
    Files.writeString(folder.resolve("a.md"), """
        # A `toy`?
        ## A toy
        [good](#a-toy-1) [good](<b b.ipynb#bear>) [good](https://example.org/#x) `[code](no.md)`
        [two
        lines](no.md) <img src="no.png"> [outside](..) [comment](#cat) [cell](b%20b.ipynb#cat)
        ```
        # Cat
        ```
        """);
    Files.writeString(folder.resolve("b b.ipynb"), """
        {"nbformat": 4, "metadata": {"kernelspec": {"language": "java"}}, "cells": [{"metadata": {},
         "cell_type": "markdown", "source": "# Bear\\n[good](a.md#a-toy) [bad](a.md#bear)"}]}
        """);
    assertThat(new DeadLinks(folder).inAllPages())
        .containsExactly(
            "a.md: no.md",
            "a.md: no.png",
            "a.md: ..",
            "a.md: #cat",
            "a.md: b%20b.ipynb#cat",
            "b b.ipynb: a.md#bear");
  }
}
