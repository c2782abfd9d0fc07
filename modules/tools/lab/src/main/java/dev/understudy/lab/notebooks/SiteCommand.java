package dev.understudy.lab.notebooks;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.understudy.coach.Catalogue;
import dev.understudy.coach.Exercise;
import dev.understudy.exam.Exam;
import dev.understudy.exam.ExamQuestion;
import dev.understudy.lab.cli.Console;
import dev.understudy.lab.cli.Exit;
import dev.understudy.lab.cli.Folders;
import dev.understudy.lab.cli.Interruption;
import dev.understudy.lab.cli.Jobs;
import dev.understudy.lab.cli.Project;
import dev.understudy.lab.cli.SelectionOptions;
import dev.understudy.lab.cli.WrongInput;
import dev.understudy.launch.TemporaryFiles;
import dev.understudy.notebook.site.Site;
import dev.understudy.notebook.site.SiteFolder;
import dev.understudy.notebook.site.SiteJavadoc;
import dev.understudy.playground.RecordedMissions;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Writes the course as pages for a web server. */
@Command(
    name = "site",
    description = {
      "Writes the course as pages: notebooks, slides, exercises, documents, a book and the Javadoc.",
      "",
      "Put the folder on any web server, or open its index.html from the disk. The pages load"
          + " nothing from elsewhere, and can be read without scripts. Solutions, hints and the"
          + " guide for instructors are left out; decks have their speaker's notes."
    },
    footer = {"", "Exit code: 0 written, 2 wrong usage or input, 130 interrupted."})
public final class SiteCommand implements Callable<Integer> {
  private static final String LIST = "understudy-site.sha256";
  private static final int PRACTICE_PER_KIND = 3;

  /** The jars of the library, without those that only make up this program. */
  private static final String LIBRARY = "understudy-(?!lab|benchmarks|coach|drills|editor|exam|http"
      + "|launch|notebook|playground|suites|zoo).*\\.jar";

  @Parameters(
      arity = "0..1",
      paramLabel = "DIR",
      description = "a new or an empty folder, or one that this command has written")
  private Path place;

  @Option(
      names = "--no-javadoc",
      description = "leave out the Javadoc, which takes most of the time")
  private boolean skipsJavadoc;

  @Mixin
  private final SelectionOptions selection = new SelectionOptions();

  private final Project project;
  private final Console console;
  private final Interruption interruption;

  public SiteCommand(Project project, Console console, Interruption interruption) {
    this.project = project;
    this.console = console;
    this.interruption = interruption;
  }

  @Override
  public Integer call() throws InterruptedException {
    if (place == null) {
      throw new WrongInput("where to? ./lab site ../site writes it there");
    }
    Path written = new Jobs(interruption)
        .run(() -> Folders.replace(
            place,
            old -> SiteFolder.refuseFilesOfOthers(old, LIST),
            part -> SiteFolder.write(read(), part, LIST)));
    console.answer("wrote the site; open " + written.resolve("index.html"));
    return Exit.HOLDS;
  }

  private Map<String, byte[]> read() throws IOException {
    if (!selection.isGiven()) {
      return read(project, new Catalogue(project.exercises()).list());
    }
    Path pages = Files.createTempDirectory("understudy-site");
    try {
      SelectionOptions.Chosen chosen = selection.choose(project, console);
      chosen.files().writePages(pages);
      return read(new Project(pages), chosen.exercises());
    } finally {
      TemporaryFiles.delete(pages);
    }
  }

  private Map<String, byte[]> read(Project course, List<Exercise> exercises) throws IOException {
    try {
      Site.of(course.root()); // a draft, to report a mistake in a deck before the slow parts
      Map<String, String> stubs = stubs(exercises);
      Map<String, byte[]> attached = new TreeMap<>();
      if (!skipsJavadoc) {
        attached.putAll(javadoc());
      }
      List<Path> notebooks = filesIn(course.notebooks(), ".*\\.ipynb");
      if (Files.isDirectory(course.notebooks().resolve("slides")) || hasSlideTypes(notebooks)) {
        attached.putAll(RevealJs.files(project.privateFolder("slides"), console::tell));
      }
      if (hasMission(notebooks)) {
        RecordedMissions.files()
            .forEach((name, text) -> attached.put("play/" + name, text.getBytes(UTF_8)));
      }
      List<String> slips = new ArrayList<>();
      Map<String, byte[]> site =
          Site.of(course.root(), attached, practice(notebooks), stubs, slips::add);
      if (!slips.isEmpty()) {
        slips.forEach(console::tell);
        throw new WrongInput("the site was not written: correct the decks as the lines above say");
      }
      return site;
    } catch (UncheckedIOException failure) {
      throw new WrongInput("cannot read the course: " + failure.getMessage());
    }
  }

  /** By the paths of the learner's files. */
  private static Map<String, String> stubs(List<Exercise> exercises) {
    Map<String, String> stubs = new TreeMap<>();
    for (Exercise exercise : exercises) {
      String file = "exercises/" + exercise.id() + "/yours/" + exercise.className() + ".java";
      stubs.put(file, exercise.stub());
    }
    return stubs;
  }

  private Map<String, byte[]> javadoc() throws IOException {
    Path archived = project.root().resolve("lib");
    Path folder =
        Files.isDirectory(archived) ? archived : project.privateFolder().resolve("lib");
    List<Path> jars = filesIn(folder, LIBRARY);
    if (jars.isEmpty()) {
      return new TreeMap<>();
    }
    console.tell("writing the Javadoc of " + jars.size() + " modules; --no-javadoc skips it");
    return SiteJavadoc.of(jars, project.root());
  }

  /** The practice page; "" for a course without the notebooks that the exam asks about. */
  private static String practice(List<Path> notebooks) {
    List<String> taught = notebooks.stream()
        .map(file -> file.getFileName().toString().replaceFirst("-.*", ""))
        .toList();
    if (taught.stream().noneMatch(Exam.allNotebooks()::containsValue)) {
      return "";
    }
    StringBuilder html = new StringBuilder("<h1>Practice</h1><p>An exam asks questions of these"
        + " kinds, about other runs. Answer one to see whether it is right, and why.</p>");
    int number = 0;
    for (ExamQuestion question : Exam.practice(PRACTICE_PER_KIND)) {
      if (!taught.contains(question.notebook())) {
        continue;
      }
      int example = (number++ % PRACTICE_PER_KIND) + 1;
      if (example == 1) {
        html.append("<h2>N" + question.notebook() + " · " + question.title() + "</h2>");
      }
      html.append("<h3>Example " + example + "</h3>").append(question.html());
      for (ExamQuestion.Part part : question.parts()) {
        html.append(
            part.isNumber()
                ? Site.question(
                    part.prompt(),
                    new BigDecimal(part.answer()),
                    part.tolerance(),
                    part.measure(),
                    part.reason())
                : Site.question(part.prompt(), part.choices(), part.answer(), part.reason()));
      }
    }
    return html.toString();
  }

  private static boolean hasSlideTypes(List<Path> notebooks) throws IOException {
    for (Path notebook : notebooks) {
      if (new String(Files.readAllBytes(notebook), UTF_8).contains("\"slide_type\"")) {
        return true;
      }
    }
    return false;
  }

  private static boolean hasMission(List<Path> notebooks) throws IOException {
    for (Path notebook : notebooks) {
      String text = new String(Files.readAllBytes(notebook), UTF_8);
      if (!RecordedMissions.namedIn(text).isEmpty()) {
        return true;
      }
    }
    return false;
  }

  private static List<Path> filesIn(Path folder, String name) throws IOException {
    try (Stream<Path> files = Files.isDirectory(folder) ? Files.list(folder) : Stream.of()) {
      return files
          .filter(file -> file.getFileName().toString().matches(name))
          .sorted()
          .toList();
    }
  }
}
