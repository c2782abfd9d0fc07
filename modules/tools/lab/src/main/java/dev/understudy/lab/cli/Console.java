package dev.understudy.lab.cli;

import dev.understudy.launch.UserShell;
import java.io.BufferedOutputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;

/**
 * The output of a command. Both streams use UTF-8 and {@code \n} on every system, so the same run
 * prints the same bytes everywhere, except for the commands that it proposes.
 *
 * @param out the answer, for people and for programs
 * @param err progress and errors
 * @param isTerminal whether {@code err} is a terminal, on which a line can be overwritten
 * @param showsProgress false if what is printed must not depend on the speed of the machine
 */
public record Console(PrintStream out, PrintStream err, boolean isTerminal, boolean showsProgress) {
  /** Creates a console that is not a terminal and shows no progress. */
  public Console(PrintStream out, PrintStream err) {
    this(out, err, false, false);
  }

  /** The streams of this process. {@code onGone} is called once when nobody reads them any more. */
  public static Console ofThisProcess(Runnable onGone) {
    boolean isTerminal = Boolean.getBoolean("understudy.terminal"); // set by the script
    Outlet.Audience audience = new Outlet.Audience(onGone);
    return new Console(utf8(Outlet.out(audience)), utf8(Outlet.err(audience)), isTerminal, true);
  }

  /** Prints a line of the answer. Unless it is JSON, its commands are fitted to the user's shell. */
  public void answer(String line) {
    boolean isJson = line.startsWith("{") || line.startsWith("[{");
    verbatim(isJson ? line : UserShell.here().fitted(line));
  }

  /** Prints a line of the answer that is the user's own text, such as a stored value. */
  public void verbatim(String line) {
    out.print(line + "\n");
    out.flush();
  }

  /** Prints a line about the progress. */
  public void tell(String line) {
    err.print(UserShell.here().fitted(line) + "\n");
    err.flush();
  }

  /** A writer of help texts to one of the streams, which fits their commands too. */
  public static PrintWriter helpTo(PrintStream stream) {
    return new PrintWriter(stream, true, StandardCharsets.UTF_8) {
      @Override
      public void write(String text) {
        super.write(UserShell.here().fitted(text));
      }
    };
  }

  /** True if the whole answer was written; false if a disk was full, for example. */
  public boolean isAnswered() {
    return !out.checkError();
  }

  private static PrintStream utf8(Outlet outlet) {
    return new PrintStream(
        new BufferedOutputStream(outlet, 1 << 16), false, StandardCharsets.UTF_8);
  }
}
