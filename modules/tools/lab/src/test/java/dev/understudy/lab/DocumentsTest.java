package dev.understudy.lab;

import static dev.understudy.lab.TidyTest.DOCUMENTS;
import static dev.understudy.lab.TidyTest.ROOT;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The links and the length of the documents. */
@Tag("checks")
class DocumentsTest {
  private static final Pattern WORD = Pattern.compile("(?U)\\S+"); // as wc -w counts

  @Test
  @DisplayName("Each file and heading that a document points to is there")
  void links() throws IOException {
    assertThat(new DeadLinks(ROOT).in(DOCUMENTS.keySet())).isEmpty();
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

  @Test
  @DisplayName("The README has at most 900 words")
  void readme() {
    assertThat(wordsIn("README\\.md")).isBetween(1L, 900L);
  }

  @Test
  @Tag("thorough") // verify also runs in a clone that has a learner's notes
  @DisplayName("The documents in the root and in docs itself have at most 50,000 words")
  void manual() {
    assertThat(wordsIn("(docs/)?[^/]+")).as("wc -w *.md docs/*.md").isBetween(1L, 50_000L);
  }

  private static long wordsIn(String path) {
    return DOCUMENTS.entrySet().stream()
        .filter(file -> file.getKey().matches(path))
        .flatMap(file -> WORD.matcher(file.getValue()).results())
        .count();
  }
}
