package dev.understudy.lab.blueprint;

import dev.understudy.blueprint.Blueprint;
import dev.understudy.blueprint.Guarantee;
import dev.understudy.chaos.Findings;
import dev.understudy.lab.cli.Choice;
import dev.understudy.lab.cli.EnumNames;
import dev.understudy.lab.cli.Judgement;
import dev.understudy.lab.cli.Output;
import dev.understudy.lab.cli.WrongInput;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Option;
import tools.jackson.databind.node.ObjectNode;

/** The options that search a promise of a design, as a mixin. */
final class PromiseSearch {
  private static final int USUAL_RUNS = 20;

  /** What a search has found. */
  record Result(Choice choice, Guarantee guarantee, Integer members, Findings findings) {
    boolean hasFailed() {
      return findings.failures() > 0;
    }

    /** A run on which the checker gave up has failed, but has broken nothing. */
    Judgement judgement() {
      return Judgement.of(findings.failures() > findings.undecided(), findings.undecided() == 0);
    }

    /** A search proves nothing, so it never says "holds". */
    private String verdict() {
      return judgement() == Judgement.HOLDS ? "none found" : judgement().word();
    }

    String text() {
      String remark = "";
      if (!hasFailed()) {
        remark = "\nOther runs may break it. PROMISES.md says which designs promise it.";
      } else if (members != null && members < guarantee.minMembers()) {
        remark =
            "\n\nPROMISES.md promises it only for " + guarantee.minMembers() + " members or more.";
      }
      return findings.report() + remark
          + choice.remark().map(it -> "\n" + it + ".").orElse("") + "\n\n" + verdict() + ": "
          + choice.name() + ": " + guarantee.label() + " " + guarantee.sentence();
    }

    ObjectNode json() {
      ObjectNode object = Output.object("understudy-blueprint-search-1")
          .put("design", choice.name())
          .put("options", choice.options())
          .put("promise", guarantee.label())
          .put("sentence", guarantee.sentence())
          .put("runs", findings.runs())
          .put("failed", findings.failures())
          .put("verdict", verdict().toLowerCase(Locale.ROOT))
          .put("report", findings.report());
      choice.remark().ifPresent(remark -> object.put("remark", remark));
      return object;
    }
  }

  @Option(
      names = "--search",
      paramLabel = "PROMISE",
      description = "try to break a promise with random faults, such as BP2 or durability")
  private String promise;

  @Option(
      names = "--runs",
      paramLabel = "N",
      description = "how many runs a search plays; " + USUAL_RUNS + " unless given")
  private Integer runs;

  @Option(names = "--run", paramLabel = "N", description = "play this run of the search alone")
  private Integer run;

  boolean isAsked() {
    return promise != null;
  }

  /** Plays the runs. Without a number of members, they have three and five in turn. */
  Result play(Choice choice, Blueprint blueprint, Integer members) {
    if (runs != null && run != null) {
      throw new WrongInput("--run plays one run and --runs many: give one of them");
    }
    WrongInput.checkRange("--runs", runs, 1, 100_000);
    WrongInput.checkRange("--run", run, 1, 100_000);
    WrongInput.checkRange("--members", members, 2, 6);
    Guarantee guarantee = guarantee();
    if (!guarantee.appliesTo(blueprint)) {
      throw new WrongInput("active-active has no leader and no storage, so " + guarantee.label()
          + " (" + guarantee.sentence() + ") does not apply: search another promise");
    }
    int count = Objects.requireNonNullElse(runs, USUAL_RUNS);
    Findings findings;
    if (members == null) {
      findings =
          run == null ? guarantee.search(blueprint, count) : guarantee.replay(blueprint, run);
    } else {
      findings = run == null
          ? guarantee.search(blueprint, members, count)
          : guarantee.replay(blueprint, members, run);
    }
    return new Result(choice, guarantee, members, findings);
  }

  private Guarantee guarantee() {
    String word = promise.strip().replace('_', '-');
    return Stream.of(Guarantee.values())
        .filter(
            it -> word.equalsIgnoreCase(it.label()) || word.equalsIgnoreCase(EnumNames.word(it)))
        .findFirst()
        .orElseThrow(() -> new WrongInput("there is no promise '" + promise + "', only "
            + Stream.of(Guarantee.values())
                .map(it -> it.label() + " or " + EnumNames.word(it))
                .collect(Collectors.joining(", "))));
  }
}
