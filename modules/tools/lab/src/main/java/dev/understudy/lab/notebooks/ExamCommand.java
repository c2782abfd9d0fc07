package dev.understudy.lab.notebooks;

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
import dev.understudy.launch.internal.EditedText;
import dev.understudy.notebook.site.SiteFolder;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.text.Normalizer;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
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
      "The kinds of question, each with its notebook: restore 03, history 04b, failover 05,"
          + " quorum 05, election 09b, fence 13, versions 14, merge 15."
    },
    footer = {"", "Exit code: 0 written, 2 wrong usage or input, 130 interrupted."})
public final class ExamCommand implements Callable<Integer> {
  private static final int MAX_PAPERS = 1000;
  private static final String SEED_FILE = "seed.txt";
  private static final String LIST = "understudy-exam.sha256";
  private static final String PAPERS = "paper.html";
  private static final Pattern PAPER = Pattern.compile("(?s)<article>.*?</article>");
  private static final Pattern COLUMN_TITLE =
      Pattern.compile("(?i)(^|[,;\t])[\" ]*((student|first|last|full|sur|user)[ _]?)?"
          + "(names?|id|identifier|students?|e-?mail( address)?)[\" ]*($|[,;\t])");

  @Option(
      names = "--seed",
      paramLabel = "S",
      converter = SeedConverter.class,
      description = "decides the questions, so keep it secret; a random one unless given")
  private Long seed;

  @Option(
      names = "--papers",
      paramLabel = "N",
      description = "how many numbered papers; 1 unless given")
  private Integer papers;

  @Option(
      names = "--class",
      paramLabel = "FILE",
      description = "a paper for each name in this file, one name per line")
  private Path classList;

  @Option(
      names = "--kinds",
      paramLabel = "KIND",
      split = ",",
      description = "only these kinds of question")
  private List<String> kinds = List.of();

  @Option(
      names = "--through",
      paramLabel = "NN",
      description = "only what the notebooks up to this one teach, such as 09b")
  private String through = "99";

  @Option(
      names = "--out",
      paramLabel = "DIR",
      description = "a new or an empty folder; .lab/exams/SEED unless given")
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
    Exam exam = new Exam(seed == null ? new SecureRandom().nextLong() >>> 1 : seed, kinds());
    List<String> students = students();
    Path place = out == null ? project.privateFolder("exams").resolve("" + exam.seed()) : out;
    Progress progress = new Progress(console);
    Map<String, byte[]> files = new TreeMap<>();
    exam.files(students, done -> progress.count("exam", done, students.size(), "papers"))
        .forEach((name, text) -> files.put(name, text.getBytes(StandardCharsets.UTF_8)));
    files.put(SEED_FILE, (exam.seed() + "\n").getBytes(StandardCharsets.UTF_8));
    Path written = new Jobs(interruption)
        .run(() -> Folders.replace(place, part -> {
          SiteFolder.refuseFilesOfOthers(Files.exists(place) ? place.toRealPath() : place, LIST);
          refuseLoss(place, exam.seed(), new String(files.get(PAPERS), StandardCharsets.UTF_8));
          SiteFolder.write(files, part, LIST);
        }));
    console.answer("""
        wrote %s of %s points with seed %s to %s
          paper.html    for the students
          key.html      the answers, explained
          marking.html  the answers alone
          moodle.xml    for Moodle's question bank""".formatted(
            students.size() == 1 ? "a paper" : students.size() + " papers",
            5 * exam.kinds().size(),
            exam.seed(),
            written));
    if (Math.abs((double) exam.seed()) < 1e12) {
      console.tell(
          "students can find a short seed by trying, and with it the keys: for a real exam leave out --seed");
    }
    return Exit.HOLDS;
  }

  /** The keys of an exam that is already printed must not be lost. So papers can only be added. */
  private static void refuseLoss(Path place, long seed, String papers) throws IOException {
    String[] names = place.toFile().list();
    Path file = place.resolve(SEED_FILE);
    if (names != null
        && names.length > 0
        && !(Files.exists(file) && Files.readString(file).equals(seed + "\n"))) {
      throw new WrongInput(
          place + " is not empty, and holds no exam of this seed: give a new or an empty folder");
    }
    Path earlier = place.resolve(PAPERS);
    long lost = articles(Files.exists(earlier) ? Files.readString(earlier) : "").stream()
        .filter(Predicate.not(Set.copyOf(articles(papers))::contains))
        .count();
    if (lost > 0) {
      throw new WrongInput(place + " has papers that this command would remove or change (" + lost
          + "): repeat its students and options and add the new ones, or give another --out");
    }
  }

  private static List<String> articles(String page) {
    return PAPER.matcher(page).results().map(MatchResult::group).toList();
  }

  private List<String> kinds() {
    if (!through.matches("[Nn]?\\d\\d?b?")) {
      throw new WrongInput("--through " + through + ": give the number of a notebook, such as 09b");
    }
    String last = through.replaceFirst("[Nn]", "").replaceFirst("^\\db?$", "0$0");
    Map<String, String> notebooks = Exam.notebooks();
    List<String> wanted = new Choices<>(
            "kind", "./lab exam --help", List.copyOf(notebooks.keySet()), kind -> kind)
        .select(kinds);
    Predicate<String> isTaught = kind -> notebooks.get(kind).compareTo(last) <= 0;
    List<String> taught = wanted.stream().filter(isTaught).toList();
    if (taught.isEmpty() || !taught.containsAll(kinds)) {
      String kind = wanted.stream().filter(isTaught.negate()).findFirst().orElseThrow();
      throw new WrongInput("--through " + through + " is too early: the kind " + kind + " needs N"
          + notebooks.get(kind));
    }
    return taught;
  }

  private List<String> students() {
    WrongInput.checkRange("--papers", papers, 1, MAX_PAPERS);
    if (classList == null) {
      return IntStream.rangeClosed(1, papers == null ? 1 : papers)
          .mapToObj(String::valueOf)
          .toList();
    }
    if (papers != null) {
      throw new WrongInput("--papers numbers the papers and --class names them: give one of them");
    }
    List<String> names = withoutHeader(Normalizer.normalize(readClassList(), Normalizer.Form.NFC))
        .map(line -> line.replaceAll("[\\p{Cntrl}\\p{Z}\\uFEFF]+", " ").strip())
        .filter(name -> !name.isEmpty())
        .toList();
    if (names.isEmpty() || names.size() > MAX_PAPERS) {
      throw new WrongInput(classList + " has " + names.size() + " names: give 1 to " + MAX_PAPERS
          + ", one per line");
    }
    for (String name : names) {
      if (names.indexOf(name) != names.lastIndexOf(name)) {
        throw new WrongInput(classList + " has '" + name + "' twice: add a student number to each");
      }
    }
    return names;
  }

  private Stream<String> withoutHeader(String list) {
    String first = list.lines().findFirst().orElse("");
    if (COLUMN_TITLE.matcher(first).find()) {
      console.tell("the first line is a header, and gets no paper: " + first);
      return list.lines().skip(1);
    } else if (first.matches(".*[,;\t].*")) {
      console.tell("the first line gets a paper too; remove it if it is a header: " + first);
    }
    return list.lines();
  }

  private String readClassList() {
    try {
      byte[] bytes = Files.readAllBytes(classList);
      String text = EditedText.decode(bytes);
      if (text.contains("\0")) {
        throw new WrongInput(classList + " is not text: save it as text or CSV, one name per line");
      } else if (!text.equals(new String(bytes, StandardCharsets.UTF_8))) {
        console.tell(classList + " is not in UTF-8: check the spelling of the names on the papers");
      }
      return text.replace("\uFEFF", "").strip();
    } catch (IOException failure) {
      throw new WrongInput("cannot read " + classList + ": give a text file, one name per line");
    }
  }
}
