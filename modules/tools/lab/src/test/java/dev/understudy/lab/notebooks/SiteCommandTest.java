package dev.understudy.lab.notebooks;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.lab.CommandLineOnTrial;
import dev.understudy.lab.cli.Exit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

@Execution(ExecutionMode.CONCURRENT)
class SiteCommandTest {
  @TempDir
  private Path folder;

  private Path project;
  private Path site;
  private CommandLineOnTrial lab;

  @BeforeEach
  void writeProject() throws IOException {
    project = Files.createDirectory(folder.resolve("project"));
    site = folder.resolve("site");
    lab = new CommandLineOnTrial(project);
    lab.notebook("00-toy", "1 + 1");
    Files.writeString(project.resolve("README.md"), "# Toys\n\nA course.\n");
  }

  private CommandLineOnTrial.Result write(Path place) {
    return lab.call("site", place.toString());
  }

  private static List<String> filesIn(Path folder) throws IOException {
    try (Stream<Path> files = Files.walk(folder)) {
      return files
          .filter(Files::isRegularFile)
          .map(file -> folder.relativize(file).toString().replace('\\', '/'))
          .sorted()
          .toList();
    }
  }

  @Test
  @DisplayName("The next run gives the same bytes, and what has gone from the course goes")
  void again() throws IOException {
    var result = write(site);
    assertThat(result.out()).contains("open " + site.resolve("index.html"));
    assertThat(result.status()).isEqualTo(Exit.HOLDS);
    assertThat(filesIn(site))
        .containsExactly(
            "book.html",
            "index.html",
            "notebooks/00-toy.html",
            "search.html",
            "understudy-site.sha256");
    String hashes = Files.readString(site.resolve("understudy-site.sha256"));
    assertThat(write(site).status()).isEqualTo(Exit.HOLDS);
    assertThat(site.resolve("understudy-site.sha256")).hasContent(hashes);
    Files.delete(project.resolve("notebooks/00-toy.ipynb"));
    assertThat(write(site).status()).isEqualTo(Exit.HOLDS);
    assertThat(filesIn(site))
        .containsExactly("index.html", "search.html", "understudy-site.sha256");
    assertThat(folder).isDirectoryNotContaining("glob:**/.*");
  }

  @Test
  @DisplayName("The Javadoc is made from the jars of an archive, and links to sources lead to it")
  void javadoc() throws IOException {
    Path jar = Files.createDirectory(project.resolve("lib")).resolve("understudy-toy-1.jar");
    try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(jar))) {
      zip.putNextEntry(new ZipEntry("META-INF/sources/dev/toy/Bear.java"));
      zip.write("package dev.toy; /** Keeps secrets. */ public class Bear {}".getBytes(UTF_8));
      zip.putNextEntry(new ZipEntry("dev/toy/Bear.class"));
      // An earlier build has left this source of a class that is gone.
      add(
          zip,
          "sources/dev/toy/Gone.java",
          "package dev.toy; public class Gone extends Missing {}");
    }
    Files.writeString(project.resolve("README.md"), """
        # Toys

        A [bear](toy/src/main/java/dev/toy/Bear.java),
        and its [first line](toy/src/main/java/dev/toy/Bear.java#line=0).
        """);
    assertThat(write(site).status()).isEqualTo(Exit.HOLDS);
    assertThat(site.resolve("javadoc/dev/toy/Bear.html")).content(UTF_8).contains("Keeps secrets.");
    assertThat(site.resolve("index.html"))
        .content(UTF_8)
        .contains("javadoc/index.html", "javadoc/dev/toy/Bear.html")
        .contains("javadoc/src-html/dev/toy/Bear.html#line-1");
    assertThat(site.resolve("javadoc/src-html/dev/toy/Bear.html"))
        .content(UTF_8)
        .contains("id=\"line-1\"");
    assertThat(lab.call("site", site.toString(), "--no-javadoc").status()).isEqualTo(Exit.HOLDS);
    assertThat(site.resolve("javadoc")).doesNotExist();
    assertThat(site.resolve("index.html")).content(UTF_8).doesNotContain("javadoc/");
  }

  @Test
  @Tag("thorough")
  @DisplayName("The Javadoc begins with the API, has protected methods, and nothing internal")
  void api() throws IOException {
    Path jar = Files.createDirectory(project.resolve("lib")).resolve("understudy-toy-1.jar");
    try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(jar))) {
      add(zip, "MANIFEST.MF", "Manifest-Version: 1.0\nUnderstudy-Folder: library\n");
      add(
          zip,
          "sources/toy/Bear.java",
          "package toy; public class Bear { protected void hug() {} }");
      add(zip, "sources/toy/box/Box.java", "package toy.box; public class Box {}");
      add(zip, "sources/toy/internal/Seam.java", "package toy.internal; public class Seam {}");
      for (String name : List.of("toy/Bear", "toy/box/Box", "toy/internal/Seam")) {
        zip.putNextEntry(new ZipEntry(name + ".class"));
      }
    }
    Files.writeString(Files.createDirectory(project.resolve("docs")).resolve("API.md"), """
        # The API

        @Toys: [Bär](../toy/src/main/server/toy/Bear.java), [guide](TOYS.md#care), [top](#the-api)
        """);
    assertThat(write(site).status()).isEqualTo(Exit.HOLDS);
    assertThat(site.resolve("javadoc/index.html"))
        .content(UTF_8)
        .contains("Toys: <a href=\"../javadoc/toy/Bear.html\">Bär</a>")
        .contains("\"../docs/TOYS.html#care\"", "\"#the-api\"", ">library</")
        .doesNotContain("internal");
    assertThat(site.resolve("javadoc/toy/Bear.html")).content(UTF_8).contains("id=\"hug()\"");
    assertThat(site.resolve("javadoc/toy/internal")).doesNotExist();
  }

  private static void add(ZipOutputStream zip, String name, String text) throws IOException {
    zip.putNextEntry(new ZipEntry("META-INF/" + name));
    zip.write(text.getBytes(UTF_8));
  }

  @Test
  @DisplayName("A question without an answer in its file is refused")
  void questionWithoutAnswer() throws IOException {
    lab.notebook("01-quiz", "Quiz.check(\\\"01\\\", 2, 0)");
    assertThat(write(site).err())
        .contains("01-quiz.ipynb asks question 2 of 01.json")
        .hasLineCount(1);
    Path questions = Files.createDirectory(project.resolve("notebooks/questions"));
    Files.writeString(questions.resolve("01.json"), "{\"1\": {\"right\": 3}}");
    assertThat(write(site).err()).contains("add the answer there").hasLineCount(1);
  }

  @Test
  @DisplayName("Files of others, and pages that somebody has changed, are not overwritten")
  void others() throws IOException {
    write(site);
    Files.writeString(site.resolve("index.html"), "my own");
    assertThat(write(site).err()).contains("changed since: index.html").hasLineCount(1);
    assertThat(site.resolve("index.html")).hasContent("my own");
    assertThat(write(project).err()).contains("not from an earlier run").hasLineCount(1);
    Path link = Files.createSymbolicLink(folder.resolve("link"), project);
    assertThat(write(link).err()).contains("not from an earlier run");
    assertThat(link).isSymbolicLink();
    assertThat(write(project.resolve("README.md")).err()).contains("is a file");
    assertThat(write(project.resolve("README.md/deeper")).status()).isEqualTo(Exit.WRONG_INPUT);
    assertThat(lab.call("site").status()).isEqualTo(Exit.WRONG_INPUT);
  }

  @Test
  @DisplayName("A run that fails leaves the site as it was")
  void failure() throws IOException {
    write(site);
    List<String> before = filesIn(folder);
    Files.writeString(project.resolve("notebooks/00-toy.ipynb"), "no notebook");
    var result = write(site);
    assertThat(result.err()).contains("00-toy.ipynb, line 1: not JSON").hasLineCount(1);
    assertThat(result.status()).isEqualTo(Exit.WRONG_INPUT);
    assertThat(filesIn(folder)).isEqualTo(before);
    Files.delete(project.resolve("README.md"));
    assertThat(write(site).err()).contains("cannot read the course").hasLineCount(1);
  }

  @Test
  @DisplayName("A deck or a stub that the site would lack stops it")
  void nothingIsLeftOut() throws IOException {
    Path slides = Files.createDirectory(project.resolve("notebooks/slides"));
    Files.createDirectories(
        project.resolve(".lab/slides").resolve(RevealJs.PACKAGE)); // so npm does not run
    Path deck = Files.writeString(slides.resolve("00.markdown"), "## A toy");
    var result = write(site);
    assertThat(result.err()).contains("00.markdown is left out", "the site was not written");
    assertThat(result.status()).isEqualTo(Exit.WRONG_INPUT);
    Files.delete(deck);
    Files.delete(slides);
    Files.createDirectories(project.resolve("exercises/24-draft"));
    write(site).assertRefused("exercise.json: every exercise has one");
    assertThat(site).doesNotExist();
  }
}
