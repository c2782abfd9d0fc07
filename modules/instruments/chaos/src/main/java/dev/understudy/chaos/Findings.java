package dev.understudy.chaos;

import dev.understudy.chaos.internal.Examiner;
import dev.understudy.chaos.internal.Undecided;
import dev.understudy.cluster.internal.ToleratedExceptions;
import dev.understudy.cluster.trace.Trace;
import dev.understudy.display.ClusterPicture;
import dev.understudy.display.Display;
import dev.understudy.display.Rendered;
import dev.understudy.display.SpaceTimeDiagram;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * What a {@link Chaos} search found. It displays itself: how many runs broke a promise, and the steps,
 * diagram and nodes of one of them. That run is shrunk when it is first needed.
 */
public final class Findings implements Rendered {
  private record Played(
      int runs,
      List<String> promises,
      List<String> bounds,
      List<Violation> violations,
      List<String> passedOver,
      Supplier<BrokenRun> shrinker) {}

  private Played played; // under an examiner, null until it is needed
  private Supplier<Findings> unplayed;
  private Runnable examination; // null without an examiner
  private List<String> untested = List.of(); // why runs without a failure prove nothing
  private Supplier<String> events; // null unless the search tells them in words
  private BrokenRun shrunk; // null until it is needed
  private UnaryOperator<SpaceTimeDiagram> highlighting = UnaryOperator.identity();
  private UnaryOperator<SpaceTimeDiagram> drawing = UnaryOperator.identity();
  private UnaryOperator<ClusterPicture> selecting = UnaryOperator.identity();

  Findings(
      int runs,
      List<String> promises,
      List<String> bounds,
      List<Violation> violations,
      Supplier<BrokenRun> shrinker) {
    List<String> passedOver =
        ToleratedExceptions.ofSearch().map(ToleratedExceptions::sentences).orElse(List.of());
    played = new Played(runs, promises, bounds, violations, passedOver, shrinker);
  }

  private Findings(Supplier<Findings> unplayed, Runnable examination) {
    this.unplayed = unplayed;
    this.examination = examination;
  }

  /**
   * Plays a search, unless it is a test of an exercise. There {@link #assertKept} leaves the runs to
   * the examiner, and the search plays its own only for a test that asks something else.
   */
  static Findings examinable(Supplier<Findings> search, Consumer<Examiner> examination) {
    Examiner examiner = Examiner.OF_THREAD.get();
    return examiner != null && examiner.isFree()
        ? new Findings(search, () -> examination.accept(examiner))
        : search.get();
  }

  /**
   * The findings of a search of another module.
   *
   * @param bounds what its runs have tried, in sentences
   * @param violations one for each run that failed
   * @param shrinker gives the run to show; it is called only if a run failed
   */
  public static Findings of(
      int runs,
      List<String> promises,
      List<String> bounds,
      List<Violation> violations,
      Supplier<StorylineRun.Broken> shrinker) {
    return new Findings(runs, promises, bounds, violations, () -> {
      StorylineRun.Broken run = shrinker.get();
      return new BrokenRun(
          String.join("\n", run.story()), run.violation(), run.trace(), run.end(), true);
    });
  }

  /**
   * Like the other {@code of}, for a search that tells the events of the shrunk run in words.
   *
   * @param events is called after the shrinker
   */
  public static Findings of(
      int runs,
      List<String> promises,
      List<String> bounds,
      List<Violation> violations,
      Supplier<StorylineRun.Broken> shrinker,
      Supplier<String> events) {
    Findings findings = of(runs, promises, bounds, violations, shrinker);
    findings.events = events;
    return findings;
  }

  /**
   * Says why runs without a failure have not tested what was asked for. With any such sentence they are
   * no pass. Returns these findings.
   */
  public Findings unknownBecause(List<String> sentences) {
    untested = List.copyOf(sentences);
    return this;
  }

  /** The number of seeds that were played. */
  public int runs() {
    return played().runs();
  }

  /** The number of runs that broke a promise, or that the checker could not judge. */
  public int failures() {
    return violations().size();
  }

  /** How many of the {@link #failures} broke no promise, but could not be judged by the checker. */
  public int undecided() {
    return (int) violations().stream().filter(Undecided::is).count();
  }

  /**
   * One sentence for each promise that was broken, or else what was kept and within which bounds. It
   * also names each exception that failed no run, with its line.
   */
  public String summary() {
    List<String> lines = new ArrayList<>(violations().isEmpty() ? List.of(kept()) : broken());
    lines.addAll(played().passedOver());
    if (violations().isEmpty()) {
      lines.addAll(played().bounds());
    }
    return String.join("\n", lines);
  }

  private String kept() {
    List<String> promises = played().promises();
    if (!untested.isEmpty()) {
      return "The verdict on " + runs() + " runs is unknown: " + String.join("; ", untested) + ".";
    }
    if (promises.isEmpty() && !played().passedOver().isEmpty()) {
      return "All " + runs() + " runs passed, but not without exceptions.";
    }
    return "All " + runs() + " runs kept the " + (promises.size() > 1 ? "promises: " : "promise: ")
        + (promises.isEmpty() ? Violation.NO_EXCEPTION : String.join("; ", promises)) + ".";
  }

  private List<String> broken() {
    Map<String, Integer> counts = new LinkedHashMap<>();
    violations().forEach(broken -> counts.merge(broken.promise(), 1, Integer::sum));
    return counts.entrySet().stream()
        .map(count -> sentence(count.getKey(), count.getValue()))
        .toList();
  }

  private String sentence(String promise, int failed) {
    return Undecided.isPromise(promise)
        ? "The verdict on " + failed + " of " + runs() + " runs is unknown: the checker gave up."
        : failed + " of " + runs() + " runs broke the promise: " + promise + ".";
  }

  /** The {@link #summary} and the steps of the shrunk run, without pictures. */
  public String report() {
    return violations().isEmpty() || events == null ? steps() : steps() + "\n\n" + events.get();
  }

  private String steps() {
    return violations().isEmpty() ? summary() : summary() + "\n" + shrunk().text();
  }

  /** The trace of the shrunk run; it has no events if no run failed. */
  public Trace trace() {
    return violations().isEmpty() ? new Trace(0, List.of(), 0) : shrunk().trace();
  }

  /** Chooses the arrow as {@link SpaceTimeDiagram#highlight} does, and returns these findings. */
  public Findings highlight(String... texts) {
    highlighting = diagram -> diagram.highlight(texts);
    return this;
  }

  /** Changes the diagram, as in {@code drawing(d -> d.without("Ping"))}, and returns these findings. */
  public Findings drawing(UnaryOperator<SpaceTimeDiagram> change) {
    drawing = change;
    return this;
  }

  /** The diagram of the shrunk run alone; it is empty if no run failed. */
  public SpaceTimeDiagram diagram() {
    return violations().isEmpty()
        ? Display.diagram(trace())
        : drawing.apply(highlighting.apply(shrunk().diagram()));
  }

  /** Chooses the fields as {@link ClusterPicture#showing} does, and returns these findings. */
  public Findings showing(String... fields) {
    selecting = nodes -> nodes.showing(fields);
    return this;
  }

  /**
   * For tests: throws an {@link AssertionError} with the shrunk run if there are {@link #failures}, and
   * with the reason if the verdict is unknown.
   */
  public void assertKept() {
    if (examination != null) {
      examination.run();
    } else if (!violations().isEmpty() || !untested.isEmpty()) {
      throw new AssertionError(text());
    }
  }

  private Played played() {
    if (played == null) {
      played = unplayed.get().played();
    }
    return played;
  }

  private List<Violation> violations() {
    return played().violations();
  }

  private BrokenRun shrunk() {
    if (shrunk == null) {
      shrunk = ToleratedExceptions.ignoredIn(played().shrinker());
    }
    return shrunk;
  }

  /** True for a broken run of plain verticles, which has requests to show, but no state of nodes. */
  private boolean isOfSockets() {
    return !violations().isEmpty() && shrunk().end().nodes().isEmpty();
  }

  private Rendered rendered() {
    if (isOfSockets()) {
      return Display.all(steps(), diagram());
    }
    return violations().isEmpty()
        ? Display.all(summary())
        : Display.all(
            report(),
            diagram(),
            selecting.apply(new ClusterPicture("The nodes at the end", shrunk().end())));
  }

  @Override
  public String html() {
    return rendered().html();
  }

  @Override
  public String text() {
    return events == null ? rendered().text() : report();
  }

  @Override
  public Map<String, String> mimeBundle() {
    Map<String, String> bundle = new LinkedHashMap<>(rendered().mimeBundle());
    if (isOfSockets()) {
      bundle.put("text/plain", text());
    }
    return bundle;
  }

  @Override
  public String toString() {
    return text();
  }
}
