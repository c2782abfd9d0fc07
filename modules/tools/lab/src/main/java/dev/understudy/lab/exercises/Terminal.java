package dev.understudy.lab.exercises;

import dev.understudy.lab.cli.Console;
import dev.understudy.launch.Program;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;

/** The screen and the keys of {@code watch}. It does nothing if any stream is redirected. */
final class Terminal implements AutoCloseable {
  private final Console console;
  private Optional<String> usersSettings = Optional.empty();
  private String status = "";

  Terminal(ExerciseDesk desk) throws InterruptedException {
    console = desk.console();
    if (console.isTerminal() && !"dumb".equals(desk.environment().get("TERM"))) {
      desk.interruption().duty(this::close);
      open();
    }
  }

  @SuppressWarnings("SystemConsoleNull") // the property brings that back
  private synchronized void open() throws InterruptedException {
    System.setProperty("jdk.console", "java.base"); // or JDK 22 to 24 take a pipe for a console
    usersSettings = System.console() == null ? Optional.empty() : stty("-g");
    if (isOpen()) {
      stty("-icanon -echo min 1");
    }
  }

  synchronized boolean isOpen() {
    return usersSettings.isPresent();
  }

  /** The next key that was pressed, or -1. Does not wait. */
  int key() throws IOException {
    return isOpen() && System.in.available() > 0 ? System.in.read() : -1;
  }

  void clear() {
    status("");
    print("\033[H\033[2J");
  }

  /** Replaces the last line of the screen. It must be empty before anything else is printed. */
  synchronized void status(String line) {
    if (!line.equals(status)) {
      print("\r\033[K" + line);
      status = line;
    }
  }

  private void print(String text) {
    if (isOpen()) {
      console.out().print(text);
      console.out().flush();
    }
  }

  /** Sets or reads the mode of our standard input, which only Linux has in /proc. */
  private static Optional<String> stty(String settings) throws InterruptedException {
    String script = "stty $1 2>/dev/null </proc/$PPID/fd/0 || stty $1 </dev/tty";
    return Program.of("sh", "-c", script, "sh", settings).answer(Duration.ofSeconds(10));
  }

  @Override
  public synchronized void close() {
    try {
      if (isOpen()) {
        status("");
        stty(usersSettings.orElseThrow());
        usersSettings = Optional.empty();
      }
    } catch (InterruptedException ending) {
      Thread.currentThread().interrupt(); // the interruption closes it again
    }
  }
}
