package dev.understudy.lab.exercises;

import dev.understudy.lab.cli.Console;
import dev.understudy.launch.Program;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The screen and the keys of {@code watch}. It does nothing if any stream is redirected. */
final class Terminal implements AutoCloseable {
  private static final int MAX_LABEL = 20; // before a command, such as "replay   "
  private static final Pattern COMMAND = Pattern.compile("\\./(lab|mvnw) ");
  private static final Pattern COLUMNS = Pattern.compile("columns [1-9]\\d*|[1-9]\\d* columns");

  private final Console console;
  private Optional<String> usersSettings = Optional.empty();
  private String status = "";
  private int columns = 80;
  private long lookedAt;

  Terminal(ExerciseDesk desk) throws InterruptedException {
    console = desk.console();
    if (console.isTerminal() && !"dumb".equals(desk.environment().get("TERM"))) {
      desk.interruption().duty(this::close);
      open();
    }
  }

  @SuppressWarnings("SystemConsoleNull") // it is null without a terminal; only JDK 22 to 24 differ
  private synchronized void open() throws InterruptedException {
    usersSettings = System.console() == null ? Optional.empty() : stty("-g");
    look();
  }

  /** Reads the width, and takes single keys again if Ctrl-Z let the shell reset the mode. */
  private synchronized void look() throws InterruptedException {
    lookedAt = System.nanoTime();
    String settings = isOpen() ? stty("-a").orElse("") : "";
    Matcher width = COLUMNS.matcher(settings);
    columns = width.find() ? Integer.parseInt(width.group().replaceAll("\\D", "")) : columns;
    if (isOpen() && (!settings.contains("-icanon") || !settings.contains("-echo "))) {
      stty("-icanon -echo min 1");
      print("\r\033[K" + status);
    }
  }

  /** The same console, but in a terminal its answers are wrapped at words. */
  Console wrapping() {
    PrintStream out = new PrintStream(console.out(), true, StandardCharsets.UTF_8) {
      @Override
      public void print(String text) {
        text.lines().forEach(line -> super.print(wrapped(line, columns) + "\n"));
      }
    };
    return isOpen() ? new Console(out, console.err(), true, console.showsProgress()) : console;
  }

  /** Keeps the indentation. It breaks no word, no command, and no line of a label and a command. */
  static String wrapped(String line, int columns) {
    int indent = line.length() - line.stripLeading().length();
    Matcher command = COMMAND.matcher(line);
    int start = command.find() ? command.start() : Integer.MAX_VALUE;
    int gap = line.lastIndexOf(' ', Math.min(columns, start));
    gap = gap > indent ? gap : line.indexOf(' ', indent);
    if (line.length() <= columns || start <= indent + MAX_LABEL || gap < 0) {
      return line;
    }
    return line.substring(0, gap).stripTrailing() + "\n"
        + wrapped(line.substring(0, indent) + line.substring(gap).strip(), columns);
  }

  synchronized boolean isOpen() {
    return usersSettings.isPresent();
  }

  /** The next key that was pressed, or -1. Does not wait. */
  int key() throws IOException, InterruptedException {
    if (System.nanoTime() - lookedAt > 1e9) { // polls, as Java has no public API for signals
      look();
    }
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
    String script = "export LC_ALL=C; stty $1 2>/dev/null </proc/$PPID/fd/0 || stty $1 </dev/tty";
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
