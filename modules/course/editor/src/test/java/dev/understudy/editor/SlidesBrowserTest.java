package dev.understudy.editor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.notebook.site.Site;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.StringJoiner;
import java.util.TreeMap;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import testlog.OurFiles;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** The slides of this course, laid out by their own script. That needs no reveal.js. */
@Tag("browser")
@Timeout(900)
class SlidesBrowserTest {
  private static final Path ROOT = Path.of("../../..").toAbsolutePath().normalize();

  /** A sentence for each slide that is too full or has small labels. */
  private static final String FAULTS = """
      (async () => {
        const faults = [];
        for (const slide of document.querySelectorAll('section')) {
          document.querySelector('.slides').replaceChildren(slide);
          await Promise.all([...slide.querySelectorAll('img')].map(image => image.decode()));
          const { zoom, label } = await layOut(slide), title = slide.querySelector('.title');
          if (zoom < 1) faults.push(title.textContent + ' is too full.');
          if (title.matches('h2') && title.clientHeight > 70) faults.push(title.textContent + ' is too long.');
          if (slide.querySelector('img') && !(label >= 18)) faults.push(title.textContent + ' has labels of ' + label + ' px.');
          if (slide.querySelector('.steps') && !slide.querySelector('.cover')) faults.push(title.textContent + ' has no steps.');
        }
        return faults.join(' ');
      })()
      """;

  /** Lays out the slides for a talk, and then does what a browser does before it prints. */
  private static final String ON_PAPER = """
      (async () => {
        for (const slide of document.querySelectorAll('section')) await layOut(slide);
        dispatchEvent(new Event('beforeprint'));
        for (const rule of document.styleSheets[0].cssRules) {
          if (rule.conditionText === 'print') rule.media.mediaText = 'all';
        }
      })()
      """;

  private static final String CUT_OFF = """
      [...document.querySelectorAll('section :is(pre, img)')]
        .filter(part => part.scrollWidth > part.clientWidth + 1 || part.getBoundingClientRect().right > 700)
        .map(part => part.tagName).join()
      """;

  @TempDir
  private Path folder;

  private Map<String, Object> faults(Path project) throws Exception {
    Map<String, Object> faults = new TreeMap<>();
    try (Chromium browser = new Chromium(folder.resolve("browser"))) {
      browser.show(1280, 720, "light");
      for (Map.Entry<String, byte[]> file : Site.of(project).entrySet()) {
        if (file.getKey().startsWith("slides/")) {
          Path deck = folder.resolve(Path.of(file.getKey()).getFileName());
          browser.evaluate("window.isOld = true");
          browser.open(Files.write(deck, file.getValue()).toUri());
          browser.until("!window.isOld && document.readyState === 'complete'");
          faults.put(file.getKey(), browser.evaluate(FAULTS));
        }
      }
    }
    return faults;
  }

  @Test
  @DisplayName("Every slide fits 1280 x 720 without shrinking, and no label is below 18 pixels")
  void slidesFit() throws Exception {
    assertThat(faults(ROOT))
        .hasSizeGreaterThan(10)
        .allSatisfy((deck, faults) -> assertThat(faults)
            .as(deck + ", measured in Arial or Liberation Sans; install one if both are missing")
            .isEqualTo(""));
  }

  @Test
  @Tag("exhaustive")
  @DisplayName("A stored picture of our notebooks, alone on a slide, has labels of 18 pixels")
  void picturesFit() throws Exception {
    Path slides = course();
    Path questions = ROOT.resolve("notebooks/questions");
    Files.createSymbolicLink(slides.resolveSibling("questions"), questions);
    StringJoiner deck = new StringJoiner("\n\n---\n\n");
    try (DirectoryStream<Path> all = Files.newDirectoryStream(
        ROOT.resolve("notebooks"),
        file -> file.toString().endsWith(".ipynb") && OurFiles.has(file))) {
      for (Path file : all) {
        String name = file.getFileName().toString();
        Files.copy(file, slides.resolveSibling(name));
        for (JsonNode cell : new ObjectMapper().readTree(file.toFile()).path("cells")) {
          String id = cell.path("id").asString();
          int pictures = cell.path("outputs").toString().split("<img ", -1).length - 1;
          for (int i = 1; i <= pictures; i++) {
            deck.add("## " + name.substring(0, 3) + " " + id + "\n\n[x](../" + name + "#" + id
                + "/picture" + i + ")");
          }
        }
      }
    }
    Files.writeString(slides.resolve("a.md"), deck.toString());
    assertThat(faults(folder.resolve("course"))).containsEntry("slides/a.html", "");
  }

  /** Makes a course with the empty notebook "a", and gives the folder of its decks. */
  private Path course() throws IOException {
    Path slides = Files.createDirectories(folder.resolve("course/notebooks/slides"));
    Files.writeString(folder.resolve("course/README.md"), "# Toys\n");
    Files.writeString(slides.resolveSibling("a.ipynb"), """
        {"nbformat": 4, "metadata": {"kernelspec": {"language": "java"}}, "cells": []}""");
    return slides;
  }

  @Test
  @DisplayName(
      "The browser prints whole pictures, whole lines, answers and notes; the talk goes on")
  void print() throws Exception {
    Path slides = course();
    Files.writeString(slides.resolve("tall.svg"), """
        <svg xmlns="http://www.w3.org/2000/svg" width="900" height="900" viewBox="0 0 900 900">
        <rect width="900" height="900"/></svg>""");
    Files.writeString(
        slides.resolve("a.md"),
        "## Wide\n\n    " + "word ".repeat(60) + "\n\nNote: Speak slowly.\n\n---\n\n"
            + "## Tall\n\n![x](tall.svg)\n\n**Predict.** Who wins?\n\nNobody.");
    byte[] deck = Site.of(folder.resolve("course")).get("slides/a.html");
    try (Chromium browser = new Chromium(folder.resolve("browser"))) {
      browser.show(700, 720, "light");
      browser.open(Files.write(folder.resolve("a.html"), deck).toUri());
      browser.evaluate(ON_PAPER);
      assertThat((String) browser.evaluate("document.body.innerText"))
          .containsSubsequence("Wide", "Speak slowly.", "Tall", "Nobody.");
      assertThat(browser.evaluate(CUT_OFF)).isEqualTo("");
      browser.evaluate("dispatchEvent(new Event('afterprint'))");
      assertThat(browser.evaluate("document.querySelectorAll('section').length"))
          .isEqualTo(2);
    }
  }

  @Test
  @DisplayName("Too much text, a line that is too wide and a small label are each noticed")
  void faultsAreFound() throws Exception {
    Path slides = course();
    Files.writeString(slides.resolve("small.svg"), """
        <svg xmlns="http://www.w3.org/2000/svg" width="600" height="600" viewBox="0 0 600 600">
        <rect width="600" height="600"/><text x="9" y="20" font-size="9" fill="white">a</text></svg>""");
    Files.writeString(
        slides.resolve("a.md"),
        String.join(
            "\n\n---\n\n",
            "## Long" + "\n\nText.".repeat(15),
            "## Wide\n\n    " + "x".repeat(90),
            "## Small\n\n![x](small.svg)",
            "## Fine\n\nText."));
    assertThat(faults(folder.resolve("course")).get("slides/a.html"))
        .asString()
        .matches("Long is too full. Wide is too full. Small has labels of [\\d.]+ px.");
  }
}
