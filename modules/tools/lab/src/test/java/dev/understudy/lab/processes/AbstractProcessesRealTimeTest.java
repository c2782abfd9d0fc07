package dev.understudy.lab.processes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.lab.CommandLineOnTrial.Result;
import dev.understudy.lab.Screen;
import dev.understudy.lab.cli.Complaints;
import dev.understudy.lab.cli.Console;
import dev.understudy.lab.cli.Interruption;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Runs the commands for clusters of processes on one folder, and stops its cluster afterwards. */
abstract class AbstractProcessesRealTimeTest {
  private static final Duration LIMIT = Duration.ofMinutes(4);

  @TempDir
  Path data;

  @AfterEach
  void stop() {
    lab("cluster stop");
  }

  /** Repeats a command until its answer has come true. */
  Matcher await(String command, String pattern) {
    long began = System.nanoTime();
    while (true) {
      Result result = lab(command);
      Matcher found = Pattern.compile(pattern).matcher(result.out() + result.err());
      if (found.find()) {
        return found;
      }
      assertThat(result.out()).as("a write that must not be acknowledged").doesNotStartWith("done");
      assertThat(Duration.ofNanos(System.nanoTime() - began))
          .as("%s should print %s: %s", command, pattern, result)
          .isLessThan(LIMIT);
      LockSupport.parkNanos(200_000_000);
    }
  }

  Result lab(String command) {
    Screen screen = new Screen();
    Console console = screen.console();
    List<String> words = new ArrayList<>(List.of(command.split(" ")));
    words.add("--data=" + data);
    Object family = switch (words.remove(0)) {
      case "cluster" -> new ClusterCommand(console, file -> {});
      case "client" -> new ClientCommand(console);
      case "node" -> new NodeCommand(console, new Interruption(console));
      default -> new ClassroomCommand(console, new Interruption(console));
    };
    int status = new CommandLine(family)
        .setExecutionExceptionHandler(new Complaints(console))
        .execute(words.toArray(String[]::new));
    return new Result(status, screen.out(), screen.err());
  }
}
