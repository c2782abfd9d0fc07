package dev.understudy.exam;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.stream.Stream;

/**
 * An exam, with one question of each of these kinds on every paper. A question depends only on the
 * seed, its kind and the student's name. Anyone who knows the seed can compute the keys.
 *
 * @param own the teacher's questions, which end every paper
 */
public record Exam(long seed, List<String> kinds, List<ExamQuestion> own) {
  private static final int PARTS = 5;
  private static final int MAX_DRAFTS = 20_000; // a kind that rejects them all has a bug

  private record Kind(String name, String notebook, String title, Function<Dice, Draft> draw) {
    ExamQuestion question(String source) {
      Dice dice = new Dice(name + "\n" + source);
      Draft draft = Stream.generate(() -> draw.apply(dice))
          .limit(MAX_DRAFTS)
          .filter(one -> one.parts().size() == PARTS)
          .findFirst()
          .orElseThrow();
      String html = Pages.paragraph(draft.text())
          + "<p><img style=\"max-width:100%%\" alt=\"%s\" src=\"data:image/svg+xml;base64,%s\"></p>\n"
              .formatted(
                  Pages.escape(draft.description().replace("\n", "; ")),
                  Base64.getEncoder().encodeToString(draft.svg().getBytes(StandardCharsets.UTF_8)));
      return new ExamQuestion(name, notebook, title, html, draft.parts());
    }
  }

  private static final List<Kind> KINDS = List.of(
      new Kind("availability", "01", "How available is the service?", AvailabilityQuestion::draw),
      new Kind("recovery", "01", "What are the RPO and the RTO?", RecoveryQuestion::draw),
      new Kind("restore", "03", "What can be restored?", RestoreQuestion::draw),
      new Kind("history", "04b", "Is this history linearizable?", HistoryQuestion::draw),
      new Kind("failover", "05", "Which writes does the failover lose?", FailoverQuestion::draw),
      new Kind("quorum", "05", "Which R and W are safe?", QuorumQuestion::draw),
      new Kind("detection", "07", "When is the process suspected?", DetectionQuestion::draw),
      new Kind("bully", "08", "How does the bully election go?", BullyQuestion::draw),
      new Kind("election", "09b", "Who can win the election?", ElectionQuestion::draw),
      new Kind("commit", "09c", "Who commits, and who must wait?", CommitQuestion::draw),
      new Kind("takeover", "11", "Who takes over, and when?", TakeoverQuestion::draw),
      new Kind("fence", "13", "Which fence stops this leader?", FenceQuestion::draw),
      new Kind("versions", "14", "Which versions are concurrent?", VersionsQuestion::draw),
      new Kind("broadcast", "14b", "Which posts are held back?", BroadcastQuestion::draw),
      new Kind("merge", "15", "What do the replicas merge to?", MergeQuestion::draw),
      new Kind("blast", "16b", "How far does one fault reach?", BlastQuestion::draw));

  /** Refuses kinds that {@link #allNotebooks} does not have, and an exam without any. */
  public Exam {
    kinds = List.copyOf(kinds);
    own = List.copyOf(own);
    if (kinds.isEmpty() || !allNotebooks().keySet().containsAll(kinds)) {
      throw new IllegalArgumentException(
          "the kinds are " + kinds + ": give some of " + allNotebooks().keySet());
    }
  }

  /** The points of a paper. */
  public int points() {
    return PARTS * kinds.size()
        + own.stream().mapToInt(question -> question.parts().size()).sum();
  }

  /** Those of {@link #allNotebooks} that are on a paper unless the teacher names the kinds. */
  public static Map<String, String> notebooks() {
    Map<String, String> usual = allNotebooks();
    List.of("commit", "broadcast", "blast").forEach(usual::remove);
    return usual;
  }

  /** All kinds in the order of the course, each with the number of the notebook that teaches it. */
  public static Map<String, String> allNotebooks() {
    Map<String, String> notebooks = new LinkedHashMap<>();
    KINDS.forEach(kind -> notebooks.put(kind.name(), kind.notebook()));
    return notebooks;
  }

  /** This many questions of each kind, always the same. They are drawn apart from all seeds. */
  public static List<ExamQuestion> practice(int perKind) {
    return KINDS.stream()
        .flatMap(kind -> Dice.range(1, perKind).stream().map(n -> kind.question("practice " + n)))
        .toList();
  }

  /** The questions for a student. */
  public List<ExamQuestion> paper(String student) {
    Stream<ExamQuestion> drawn = KINDS.stream()
        .filter(kind -> kinds.contains(kind.name()))
        .map(kind -> kind.question("seed " + seed + "\n" + student));
    return Stream.concat(drawn, own.stream()).toList();
  }

  /**
   * The papers, the keys and the questions for Moodle, by the paths of their files. A class may be
   * large, so the pieces of a file are made only while its stream is read.
   *
   * @param students for each name to print, the id that is given to {@link #paper}
   * @param progress hears how many papers are done
   */
  public Map<String, Stream<String>> pieces(Map<String, String> students, IntConsumer progress) {
    Map<String, List<ExamQuestion>> papers = new LinkedHashMap<>();
    students.forEach((name, id) -> {
      papers.put(name, paper(id));
      progress.accept(papers.size());
    });
    // Tells the papers and keys of two exams apart, without showing the seed.
    String name = "Exam " + new Dice("name " + seed).between(1000, 9999);
    Map<String, Stream<String>> files = Pages.files(name, papers);
    files.put("moodle.xml", Moodle.xml(name, List.copyOf(papers.values())));
    return files;
  }
}
