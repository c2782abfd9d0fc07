package dev.understudy.lab.notebooks;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.understudy.exam.Exam;
import dev.understudy.lab.cli.Choices;
import dev.understudy.lab.cli.Console;
import dev.understudy.lab.cli.Exit;
import dev.understudy.lab.cli.Folders;
import dev.understudy.lab.cli.Interruption;
import dev.understudy.lab.cli.Jobs;
import dev.understudy.lab.cli.Progress;
import dev.understudy.lab.cli.Project;
import dev.understudy.lab.cli.SeedConverter;
import dev.understudy.lab.cli.WrongInput;
import dev.understudy.launch.PrivateFiles;
import dev.understudy.launch.internal.EditedText;
import dev.understudy.notebook.site.SiteFolder;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Scanner;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Writes exam papers and their keys. */
@Command(
    name = "exam",
    description = {
      "Writes an exam paper for each student, the keys, and the same questions for Moodle.",
      "",
      "The kinds of question, each with its notebook: availability 01, recovery 01, restore 03,"
          + " history 04b, failover 05, quorum 05, detection 07, bully 08, election 09b, takeover 11,"
          + " fence 13, versions 14, merge 15. Only if --kinds or --chapters names them: commit 09c,"
          + " broadcast 14b, blast 16b."
    },
    footer = {"", "Exit code: 0 written, 2 wrong usage or input, 130 interrupted."})
public final class ExamCommand implements Callable<Integer> {
  private static final int MAX_PAPERS = 1000;
  private static final String SEED_FILE = "seed.txt";
  static final String LIST = "understudy-exam.sha256";
  private static final String PAPERS = "paper.html";
  private static final Pattern PAPER = Pattern.compile("(?s)<article>.*?</article>");

  @Option(
      names = "--seed",
      paramLabel = "S",
      converter = SeedConverter.class,
      description = "decides the questions; a random one unless given. Other users can see it")
  private Long seed;

  @Option(
      names = "--seed-file",
      paramLabel = "FILE",
      description = "takes the seed from the seed.txt of an earlier exam, and so keeps it secret")
  private Path seedFile;

  @Option(
      names = "--papers",
      paramLabel = "N",
      description = "how many numbered papers; 1 unless given")
  private Integer papers;

  @Option(
      names = "--class",
      paramLabel = "FILE",
      description =
          "a paper for each student in this file: a name per line, or CSV of Moodle or Canvas")
  private Path classList;

  @Option(
      names = "--kinds",
      paramLabel = "KIND",
      split = ",",
      description = "only these kinds of question")
  private List<String> kinds = List.of();

  @Option(
      names = "--chapters",
      paramLabel = "NN",
      split = ",",
      description =
          "only the kinds that these notebooks teach, such as 01,07,09b; --kinds adds more")
  private List<String> chapters = List.of();

  @Option(
      names = "--questions",
      paramLabel = "FILE",
      description = "adds your own questions from this JSON file to every paper")
  private Path questions;

  @Option(
      names = "--through",
      paramLabel = "NN",
      description = "only what the notebooks up to this one teach, such as 09b")
  private String through = "99";

  @Option(
      names = "--out",
      paramLabel = "DIR",
      description = "a new or an empty folder; one in .lab/exams unless given")
  private Path out;

  private final Project project;
  private final Console console;
  private final Interruption interruption;

  public ExamCommand(Project project, Console console, Interruption interruption) {
    this.project = project;
    this.console = console;
    this.interruption = interruption;
  }

  @Override
  public Integer call() throws InterruptedException {
    Exam exam =
        new Exam(seed(), kinds(), questions == null ? List.of() : QuestionFile.read(questions));
    Map<String, String> students = students();
    Path place = out == null ? project.privateFolder("exams").resolve(folderOf(exam)) : out;
    Progress progress = new Progress(console);
    Map<String, Stream<String>> files = new TreeMap<>(
        exam.pieces(students, done -> progress.count("exam", done, students.size(), "papers")));
    files.put(SEED_FILE, Stream.of(exam.seed() + "\n"));
    Path written = new Jobs(interruption)
        .run(() ->
            Folders.replace(place, old -> SiteFolder.refuseFilesOfOthers(old, LIST), part -> {
              write(files, part);
              refuseLoss(place, exam.seed(), part);
            }));
    console.answer("""
        wrote %s of %s points with seed %s to %s
          paper.html    for the students
          key.html      the answers, explained
          marking.html  the answers alone
          moodle.xml    for Moodle's question bank""".formatted(
            students.size() == 1 ? "a paper" : students.size() + " papers",
            exam.points(),
            exam.seed(),
            written));
    if (Math.abs((double) exam.seed()) < 1e12) {
      console.tell(
          "students can find a short seed by trying, and with it the keys: for a real exam leave out --seed");
    }
    return Exit.HOLDS;
  }

  private long seed() {
    if (seedFile == null) {
      return seed == null ? new SecureRandom().nextLong() >>> 1 : seed;
    }
    if (seed != null) {
      throw new WrongInput("--seed and --seed-file both name the seed: give one of them");
    }
    try {
      return Long.parseLong(EditedText.read(seedFile, WrongInput::new).strip());
    } catch (IOException | NumberFormatException unreadable) {
      throw new WrongInput("cannot read a seed from " + seedFile + ": give an exam's " + SEED_FILE);
    }
  }

  /** The name of a folder ends up on command lines, so it shows no secret seed. */
  private String folderOf(Exam exam) {
    String text = String.valueOf(exam.seed());
    return seed != null
        ? text
        : UUID.nameUUIDFromBytes(text.getBytes(UTF_8)).toString().substring(0, 8);
  }

  private static void write(Map<String, Stream<String>> files, Path folder) throws IOException {
    for (String name : files.keySet()) {
      PrivateFiles.createFolders(folder.resolve(name).getParent());
      try (Writer file = newWriter(folder.resolve(name))) {
        for (String piece : (Iterable<String>) files.get(name)::iterator) {
          file.write(piece);
        }
      }
    }
    try (Writer list = newWriter(folder.resolve(LIST))) {
      list.write(SiteFolder.list(files.keySet(), folder));
    }
  }

  private static Writer newWriter(Path file) throws IOException {
    return new OutputStreamWriter(PrivateFiles.newOutputStream(file), StandardCharsets.UTF_8);
  }

  /** The keys of an exam that is already printed must not be lost. So papers can only be added. */
  private static void refuseLoss(Path place, long seed, Path next) throws IOException {
    String[] names = place.toFile().list();
    Path file = place.resolve(SEED_FILE);
    if (names != null
        && names.length > 0
        && !(Files.exists(file)
            && EditedText.read(file, WrongInput::new).strip().equals(String.valueOf(seed)))) {
      throw new WrongInput(
          place + " is not empty, and holds no exam of this seed: give a new or an empty folder."
              + " To continue an exam, give its " + SEED_FILE + " as --seed-file");
    }
    long lost =
        papersIn(place).stream().filter(Predicate.not(papersIn(next)::contains)).count();
    if (lost > 0) {
      throw new WrongInput(place + " has papers that this command would remove or change (" + lost
          + "): repeat its students and options and add the new ones, or give another --out");
    }
  }

  /**
   * A hash of each paper, since the text of all would fill the heap. A picture counts by its alternative
   * text, because another version may draw it with other colours.
   */
  private static List<UUID> papersIn(Path folder) throws IOException {
    Path file = folder.resolve(PAPERS);
    try (Scanner page = Files.exists(file) ? new Scanner(file, UTF_8) : new Scanner("")) {
      return page.findAll(PAPER)
          .map(paper -> paper.group().replaceAll("src=\"data:[^\"]*", ""))
          .map(paper -> UUID.nameUUIDFromBytes(paper.getBytes(UTF_8)))
          .toList();
    }
  }

  private List<String> kinds() {
    String last = notebook("--through", through);
    Map<String, String> notebooks = Exam.allNotebooks();
    List<String> named = Stream.concat(kinds.stream(), kindsOfChapters()).toList();
    List<String> wanted = new Choices<>(
            "kind", "./lab exam --help", List.copyOf(notebooks.keySet()), kind -> kind)
        .select(named.isEmpty() ? List.copyOf(Exam.notebooks().keySet()) : named);
    Predicate<String> isTaught = kind -> notebooks.get(kind).compareTo(last) <= 0;
    List<String> taught = wanted.stream().filter(isTaught).toList();
    if (taught.isEmpty() || !taught.containsAll(named)) {
      String kind = wanted.stream().filter(isTaught.negate()).findFirst().orElseThrow();
      throw new WrongInput("--through " + through + " is too early: the kind " + kind + " needs N"
          + notebooks.get(kind));
    }
    return taught;
  }

  /** A teacher may list all the chapters taught, so those without a kind are only mentioned. */
  private Stream<String> kindsOfChapters() {
    Map<String, String> notebooks = Exam.allNotebooks();
    List<String> numbers =
        chapters.stream().map(typed -> notebook("--chapters", typed)).toList();
    List<String> without =
        numbers.stream().filter(number -> !notebooks.containsValue(number)).toList();
    if (!without.isEmpty()) {
      String gap = "no kind of question is about N" + String.join(", N", without);
      if (without.equals(numbers)) {
        throw new WrongInput(gap + ": give some of "
            + String.join(", ", notebooks.values().stream().distinct().toList()));
      }
      console.tell(gap + "; --questions adds your own");
    }
    return notebooks.keySet().stream().filter(kind -> numbers.contains(notebooks.get(kind)));
  }

  private static String notebook(String option, String typed) {
    if (!typed.matches("[Nn]?\\d\\d?[b-d]?")) {
      throw new WrongInput(option + " " + typed + ": give the number of a notebook, such as 09b");
    }
    return typed.replaceFirst("[Nn]", "").replaceFirst("^\\d[b-d]?$", "0$0");
  }

  private Map<String, String> students() {
    WrongInput.checkRange("--papers", papers, 1, MAX_PAPERS);
    if (classList == null) {
      Map<String, String> numbers = new LinkedHashMap<>();
      IntStream.rangeClosed(1, papers == null ? 1 : papers)
          .forEach(number -> numbers.put("" + number, "" + number));
      return numbers;
    }
    if (papers != null) {
      throw new WrongInput("--papers numbers the papers and --class names them: give one of them");
    }
    Map<String, String> students = new ClassList(classList, console).students();
    if (students.isEmpty()) {
      throw new WrongInput(
          classList + " has 0 names: give 1 to " + ClassList.MAX_STUDENTS + ", one per line");
    }
    return students;
  }
}
