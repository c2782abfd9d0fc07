package dev.understudy.lab.exercises;

import dev.understudy.coach.Exercise;
import dev.understudy.coach.Judge;
import dev.understudy.coach.Judge.Question;
import dev.understudy.coach.Verdict;
import dev.understudy.lab.cli.Exit;
import dev.understudy.lab.cli.Jobs;
import dev.understudy.lab.cli.WrongInput;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Lets the learner's election run a replicated store. It records no progress. */
@Command(
    name = "failover",
    description =
        "Lets your election run a store on event loops, and crashes its leader. No points.",
    footer = {"", "Exit code: 0 it survived, 1 it did not, 2 wrong usage or input, 130 interrupted."
    })
final class FailoverCommand implements Callable<Integer> {
  /** Longer than a wait of the story, which can say what it has waited for. */
  private static final Duration LIMIT = Duration.ofMinutes(3);

  @Parameters(arity = "0..1", paramLabel = "NN", description = "the exercise: 10 or 11")
  private String name;

  private final ExerciseDesk desk;

  FailoverCommand(ExerciseDesk desk) {
    this.desk = desk;
  }

  @Override
  public Integer call() throws InterruptedException {
    Exercise exercise = election();
    String text = exercise.learnersText();
    String watch = "./lab exercises watch " + exercise.number();
    if (text.equals(exercise.stub())) {
      desk.console()
          .answer(desk.shown(exercise.learnersFile())
              + " is still as you got it, and elects nobody. Complete it first: " + watch);
      return Exit.of(false);
    }
    desk.console()
        .answer("Your " + exercise.className()
            + " runs a store of three members, with quorum replication and an epoch fence.\n");
    Verdict verdict = new Jobs(desk.interruption())
        .run(() -> desk.judge(
            new Judge(LIMIT),
            exercise.only(Exercise.FINALE),
            opened(exercise, text),
            Question.FIRST_FAILURE));
    if (verdict.passed()) {
      desk.console()
          .answer(verdict.printed().indent(2)
              + "\nThe store survived a failover on real event loops. That earns no points.");
    } else {
      explain(verdict);
      desk.console().answer("\nThat costs no points. This tests your class rule by rule: " + watch);
    }
    return Exit.of(verdict.passed());
  }

  private Exercise election() {
    if (name == null || !desk.named(name).hasFinaleSuite()) {
      List<String> numbers = desk.all().stream()
          .filter(Exercise::hasFinaleSuite)
          .map(Exercise::number)
          .toList();
      throw new WrongInput(
          "only an election can run the store: give " + String.join(" or ", numbers));
    }
    return desk.named(name);
  }

  /** A finale may extend the class, and no exercise forbids making it final. */
  private static String opened(Exercise exercise, String text) {
    return text.replaceFirst("\\bfinal (?=(public )?class " + exercise.className() + "\\b)", "");
  }

  private void explain(Verdict verdict) {
    verdict.problems().forEach(desk.console()::answer);
    for (Verdict.Test test : verdict.tests()) {
      test.failure()
          .ifPresent(failure -> desk.console()
              .answer("It failed in " + test.moral()
                  + (failure.place().isEmpty() ? "" : ", at " + failure.place()) + ":\n"
                  + failure.text().indent(2).stripTrailing()));
    }
  }
}
