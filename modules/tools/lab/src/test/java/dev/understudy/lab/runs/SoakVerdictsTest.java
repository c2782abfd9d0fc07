package dev.understudy.lab.runs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.chaos.Budget;
import dev.understudy.chaos.ScheduleFile;
import dev.understudy.chaos.Sometimes;
import dev.understudy.chaos.Subject;
import dev.understudy.chaos.Swarm;
import dev.understudy.chaos.internal.Undecided;
import dev.understudy.checker.Verdict;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Handlers;
import dev.understudy.cluster.InvariantBroken;
import dev.understudy.cluster.Node;
import dev.understudy.lab.CommandLineOnTrial.Result;
import dev.understudy.lab.Screen;
import dev.understudy.lab.cli.Exit;
import dev.understudy.lab.cli.Interruption;
import dev.understudy.lab.cli.Project;
import dev.understudy.sim.RandomStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Each verdict of a soak, with subjects that do nothing but end in a given way. */
class SoakVerdictsTest {
  private static final String NO_TIME = "0.000001"; // minutes, less than a millisecond
  private static final Subject SOUND = new Idle("sound", List.of(), () -> {});
  private static final Subject BROKEN =
      new Idle("broken", List.of(), () -> InvariantBroken.unless(false, "T1 it works", "it fails"));
  private static final Subject UNDECIDED = new Idle(
      "undecided",
      List.of(),
      () -> Undecided.requireLinearizable(new Verdict.Unknown("too long"), "T2 linearizable"));

  private final Screen screen = new Screen();
  private final Interruption interruption = new Interruption(screen.console());

  @TempDir
  private Path folder;

  private static final class Silent extends Node {
    @Override
    protected Handlers handlers() {
      return Handlers.of();
    }
  }

  private record Idle(String name, List<String> hopes, Runnable end)
      implements Subject, Subject.Play {
    record Nothing() {}

    @Override
    public List<Integer> sizes() {
      return List.of(1);
    }

    @Override
    public Budget budget() {
      return Budget.all();
    }

    @Override
    public Class<?> acts() {
      return Nothing.class;
    }

    @Override
    public Record drawAct(RandomStream random) {
      return new Nothing();
    }

    @Override
    public Play start(Cluster cluster, List<String> nodes, Sometimes sometimes) {
      cluster.start(Silent::new, nodes.toArray(String[]::new));
      return this;
    }

    @Override
    public void act(Record act) {}

    @Override
    public void judge(List<String> core) {
      end.run();
    }
  }

  private Result call(Object command, String... arguments) {
    screen.clear();
    int status = new CommandLine(command).execute(arguments);
    return new Result(status, screen.out(), screen.err());
  }

  private Result soak(String options, Subject... subjects) {
    SoakCommand command = new SoakCommand(
        new Project(folder), screen.console(), interruption, List.of(subjects), List.of());
    return call(command, ("--seed 1 " + options).split(" "));
  }

  private static void assertEnds(Result result, int exit, String line) {
    assertThat(result.lastLine()).as(result.err()).isEqualTo(line);
    assertThat(result.status()).isEqualTo(exit);
  }

  @Test
  @DisplayName("A soak for a time holds only after a run of every subject")
  void runsEach() {
    Subject other = new Idle("other", List.of(), () -> {});
    assertEnds(
        soak("--minutes " + NO_TIME, SOUND, other), Exit.HOLDS, "holds: 2 worlds broke no promise");
    assertEnds(
        soak("--minutes " + NO_TIME, SOUND, BROKEN),
        Exit.DOES_NOT_HOLD,
        "DOES NOT HOLD: 1 of 2 worlds broke a promise");
  }

  @Test
  @DisplayName("If the time ends before the seeds, the verdict is unknown unless a promise broke")
  void outOfTime() throws IOException {
    String options = "--seeds 9 --minutes " + NO_TIME;
    assertEnds(
        soak(options, SOUND),
        Exit.UNKNOWN,
        "unknown: --minutes ended after 1 of 9 seeds; until then 1 worlds broke no promise");
    assertThat(soak(options + " --json", SOUND).json().toString())
        .contains("\"holds\":false", "\"verdict\":\"unknown\"");
    assertThat(soak(options, BROKEN).status()).isEqualTo(Exit.DOES_NOT_HOLD);
    assertThat(soak("--seeds 2 --minutes 99", SOUND).status()).isEqualTo(Exit.HOLDS);
  }

  @Test
  @Timeout(600)
  @DisplayName("An interrupted soak has no verdict")
  void interrupted() throws InterruptedException {
    Thread user = new Thread(interruption::interrupt, "user");
    AtomicBoolean isFirst = new AtomicBoolean(true);
    Subject watched = new Idle("watched", List.of(), () -> {
      if (isFirst.getAndSet(false)) {
        user.start();
      }
    });
    Result result = soak("--minutes 99", watched);
    user.join();
    assertThat(result.lastLine()).startsWith("unknown: interrupted; until then ");
    assertThat(result.status()).isEqualTo(Exit.INTERRUPTED);
  }

  @Test
  @DisplayName("An event that never happens makes the verdict unknown, and blames no code")
  void neverSeen() {
    Result result = soak("--seeds 100", new Idle("hopeful", List.of("it snows"), () -> {}));
    assertThat(result.out()).contains("NEVER SEEN hopeful: it snows");
    assertEnds(
        result,
        Exit.UNKNOWN,
        "unknown: 100 worlds broke no promise, but an event that they should test never happened:"
            + " give more --seeds");
  }

  @Test
  @DisplayName("A run that the checker gave up on is unknown, in a soak and in its replay")
  void checkerGivesUp() throws IOException {
    assertEnds(
        soak("--seeds 4", UNDECIDED),
        Exit.UNKNOWN,
        "unknown: the checker gave up on 4 of 4 worlds");
    assertEnds(
        soak("--seeds 1", UNDECIDED, BROKEN),
        Exit.DOES_NOT_HOLD,
        "DOES NOT HOLD: 1 of 2 worlds broke a promise");

    String schedule = new ScheduleFile().write(UNDECIDED, Swarm.draw(UNDECIDED, 1));
    Path file = Files.writeString(folder.resolve("run.jsonl"), schedule);
    Result replayed =
        call(new ReplayCommand(screen.console(), name -> Optional.of(UNDECIDED)), file.toString());
    assertThat(replayed.out()).contains("too long");
    assertEnds(replayed, Exit.UNKNOWN, "unknown: the checker gave up on this run");
  }
}
