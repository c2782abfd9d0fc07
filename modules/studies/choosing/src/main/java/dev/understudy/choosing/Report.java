package dev.understudy.choosing;

import dev.understudy.choosing.LossDrill.Cost;
import dev.understudy.choosing.Review.Finding;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;

/** A review as text for a terminal. */
record Report(Review review, Function<Run, String> command) {
  private static final String INDENT = "\n     ";

  String text() {
    List<String> paragraphs = new ArrayList<>(List.of(headline()));
    paragraphs.add(voting());
    review.findings().forEach(finding -> paragraphs.add(finding(finding)));
    paragraphs.add(review.table().text());
    for (Cost cost : review.costs()) {
      cost.worstRuns().forEach(run -> paragraphs.add(worst(cost, run)));
    }
    paragraphs.add("Assumed"
        + review.assumptions().stream().map(Report::wrapped).collect(Collectors.joining()));
    paragraphs.add(notExpressed());
    paragraphs.add("Left out" + wrapped(Review.LEFT_OUT));
    if (!review.findings().isEmpty()) {
      paragraphs.add("N03 to N17 are notebooks: './lab notebooks' opens them.");
    }
    return String.join("\n\n", paragraphs);
  }

  String text(Run run) {
    List<String> paragraphs = new ArrayList<>(List.of(run.text(), voting()));
    new Layout(review.design()).semiSync().ifPresent(it -> paragraphs.add("Assumed" + wrapped(it)));
    paragraphs.add(notExpressed());
    return String.join("\n\n", paragraphs);
  }

  private String voting() {
    return "Who votes" + wrapped(review.voting());
  }

  private String notExpressed() {
    return "Not expressed"
        + review.notExpressed().stream().map(Report::wrapped).collect(Collectors.joining());
  }

  private String headline() {
    int count = review.findings().size();
    return review.design().name() + ": "
        + (count == 0 ? "nothing found" : count + (count == 1 ? " finding" : " findings"));
  }

  private String finding(Finding finding) {
    String consequence = finding.consequence();
    for (Run run : worstRuns()) {
      consequence =
          consequence.replace(run.words(), run.words().replace(run.reason(), reason(run)));
    }
    return finding.notebook() + "  " + finding.problem()
        + wrapped(consequence)
        + wrapped("To do: " + finding.cure() + ".");
  }

  private String worst(Cost cost, Run run) {
    String figure = run.rto().equals(cost.rto()) ? "RTO" : "RPO";
    return "Worst " + (cost.worstRuns().size() == 1 ? "RTO and RPO" : figure) + " when "
        + run.incident().words() + wrapped(reason(run)) + INDENT + command.apply(run);
  }

  /** A long reason is spelled out only for the first run that has it. */
  private String reason(Run run) {
    Run first = worstRuns().stream()
        .filter(it -> it.reason().equals(run.reason()))
        .findFirst()
        .orElse(run);
    String reference = "as when " + first.incident().words();
    return first.incident().equals(run.incident()) || run.reason().length() < reference.length()
        ? run.reason()
        : reference;
  }

  private List<Run> worstRuns() {
    return review.costs().stream().flatMap(cost -> cost.worstRuns().stream()).toList();
  }

  private static String wrapped(String text) {
    return text.replaceAll("(\\S.{0,89}|\\S+)( |$)", INDENT + "$1");
  }
}
