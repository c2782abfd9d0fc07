package dev.understudy.lab.exercises;

import dev.understudy.coach.Exercise;
import dev.understudy.coach.Judge;
import dev.understudy.coach.Judge.Question;
import dev.understudy.coach.SuiteVerdict;
import dev.understudy.lab.cli.Jobs;
import dev.understudy.launch.Program;
import dev.understudy.launch.TemporaryFiles;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;

/** What follows when all levels of a project pass: its scorecard, and a run in real time. */
record Finale(ExerciseDesk desk, ExercisesCommand.Tour tour) {
  /** Returns false if the class did not work for real. That costs no points. */
  boolean play(Judge judge, Exercise project, String text) throws InterruptedException {
    Question all = new Question(List.of(), false);
    SuiteVerdict verdict = new Jobs(desk.interruption())
        .run(() -> desk.judge(judge, project.only(Exercise.FINALE), text, all));
    desk.console().answer("\n" + verdict.printed().stripTrailing());
    verdict.problems().forEach(desk.console()::answer);
    for (SuiteVerdict.Test test : verdict.tests()) {
      test.failure()
          .ifPresent(failure -> desk.console()
              .answer("\nThis failed, which costs no points: " + test.moral() + "\n"
                  + (failure.text() + "\n" + failure.place()).strip().indent(2)));
    }
    if (verdict.passed() && project.className().equals("Store")) {
      runAsProcesses(project.learnersFile());
    }
    return verdict.passed();
  }

  private void runAsProcesses(Path source) throws InterruptedException {
    desk.console().answer("\nAs three processes, with real disks and HTTP:");
    Path data = desk.project().privateFolder("tmp").resolve("store-" + UUID.randomUUID());
    try {
      new Jobs(desk.interruption()).run(() -> {
        tour.run(source, data);
        return data;
      });
    } finally {
      TemporaryFiles.delete(data);
    }
    desk.console()
        .answer("They are stopped now. This starts them for you, and prints a line for curl:\n"
            + "  ./lab cluster start --node " + Program.quoted(desk.shown(source))
            + " --data .lab/mine");
  }
}
