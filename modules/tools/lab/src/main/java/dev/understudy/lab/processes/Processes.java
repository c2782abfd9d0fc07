package dev.understudy.lab.processes;

import dev.understudy.lab.cli.BrokenPromise;
import dev.understudy.lab.cli.PathConverter;
import dev.understudy.lab.cli.WrongInput;
import dev.understudy.launch.Program;
import dev.understudy.service.LocalCluster;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/** The common parts of the commands about clusters of processes. */
final class Processes {
  private static final Duration LIFETIME = Duration.ofHours(12);

  private Processes() {}

  /** The cluster in this folder, whose members outlive the command that starts them. */
  static LocalCluster inBackground(Path data) {
    return new LocalCluster(data, name -> command(data, name, LIFETIME));
  }

  /** The command that runs a member as a child of this process. */
  static List<String> command(Path data, String name, Duration lifetime) {
    return new ArrayList<>(Program.server(NodeCommand.class, "-XX:+DisplayVMOutputToStderr")
        .with(name, "--data", PathConverter.forChild(data))
        .with("--child", "--for", lifetime.toSeconds() + "s")
        .command());
  }

  /**
   * Runs an action, and converts exceptions of the library: refused arguments to {@link
   * WrongInput}, failures to {@link BrokenPromise}.
   */
  static <T> T told(Supplier<T> action) {
    try {
      return action.get();
    } catch (IllegalArgumentException wrong) {
      throw new WrongInput(wrong.getMessage());
    } catch (IllegalStateException | UncheckedIOException impossible) {
      throw new BrokenPromise(impossible.getMessage());
    }
  }
}
