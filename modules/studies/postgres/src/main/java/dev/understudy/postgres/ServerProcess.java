package dev.understudy.postgres;

import dev.understudy.launch.Program;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The processes of one server: the one that was started, and one for each of its connections.
 *
 * <p>The processes of the connections can outlive the first one, and finish their current work. All
 * of them write to one log, so the server has ended when its log has.
 */
final class ServerProcess {
  /**
   * A shell script that runs the server and ends with it. Its input ends at the latest when this
   * JVM ends, even after a crash, and then it kills the server.
   */
  private static final String GUARD = """
      exec 3<&0
      "$@" </dev/null 3<&- &
      server=$!
      exec >/dev/null 2>&1
      { read -r end; kill -KILL $server; } <&3 &
      wait $server""";

  /**
   * A shell script that suspends processes, and resumes them when this JVM ends, so that none is
   * left behind. By then some may be gone, and nobody reads what the shell says about them: it must
   * not die of that before it has resumed the others.
   */
  private static final String PAUSE = """
      kill -STOP "$@" 2>/dev/null
      echo paused
      read -r end
      kill -CONT "$@" 2>/dev/null""";

  private final Process guard;
  private Process pause; // null unless paused
  private final List<String> log = new ArrayList<>(); // guarded by this
  private boolean hasEnded; // guarded by this

  ServerProcess(List<String> command, Map<String, String> environment) {
    try {
      List<String> guarded = new ArrayList<>(List.of("sh", "-c", GUARD, "guard"));
      guarded.addAll(command);
      guard = Installation.isolated(guarded).withVariables(environment).start();
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
    Program.read(guard, this::add, this::end);
  }

  private synchronized void add(String line) {
    log.add(line);
    notifyAll();
  }

  private synchronized void end() {
    hasEnded = true;
    notifyAll();
  }

  /** True if the first process, which accepts connections, is running. */
  boolean isAlive() {
    return guard.isAlive();
  }

  /** Waits until a line of the log contains these words. */
  synchronized void awaitLog(String words) throws InterruptedException {
    while (log.stream().noneMatch(line -> line.contains(words))) {
      if (hasEnded) {
        throw new IllegalStateException("the server has ended: " + String.join("\n", log));
      }
      wait();
    }
  }

  /** Kills the first process only. */
  void crash() {
    all()
        .filter(process -> process.parent().equals(Optional.of(guard.toHandle())))
        .forEach(ProcessHandle::destroyForcibly);
  }

  /** Suspends all processes. */
  synchronized void pause() throws IOException {
    List<String> command = new ArrayList<>(List.of("sh", "-c", PAUSE, "pause"));
    all().forEach(process -> command.add(String.valueOf(process.pid())));
    pause = Program.of(command).start();
    pause.inputReader(StandardCharsets.UTF_8).readLine();
  }

  /** Kills all processes, also suspended ones, and returns when none is left. */
  synchronized void kill() throws InterruptedException {
    all().forEach(ProcessHandle::destroyForcibly);
    while (!hasEnded) {
      wait();
    }
    if (pause != null) {
      pause.destroy();
    }
  }

  private Stream<ProcessHandle> all() {
    return guard
        .descendants()
        .filter(process -> process.info().command().orElse("").endsWith("postgres"));
  }
}
