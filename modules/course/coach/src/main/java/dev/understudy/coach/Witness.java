package dev.understudy.coach;

import dev.understudy.launch.Program;
import dev.understudy.launch.TemporaryFiles;
import dev.understudy.launch.internal.UserOptions;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Controls the process of a {@link JudgeJvm}, with its folder and its output. */
final class Witness implements AutoCloseable {
  private static final Duration PATIENCE = Duration.ofSeconds(10);
  private static final int MOST_SLOWDOWN = 10; // of a busy machine
  private static final long POLL_MILLIS = 50;
  private static final int MAX_TOLD = 8_000; // characters of one text

  private final Path folder;
  private final Process process;
  private final Printed printed;
  private final Javac javac = new Javac();
  private boolean isFree = true;
  private Consumer<String> audience; // null if only the verdict matters

  Witness(Path folder, Process process) {
    this.folder = folder;
    this.process = process;
    printed = Printed.by(process);
  }

  static Witness start(List<String> flags) {
    try {
      Path folder = Files.createTempDirectory("judge");
      List<String> all = new ArrayList<>(flags);
      all.addAll(List.of("-Xmx1536m", "-Djava.io.tmpdir=" + folder));
      all = new ArrayList<>(List.of(UserOptions.unlessSet(all.toArray(String[]::new))));
      all.addAll(List.of("-Xlog:all=off", "-Xlog:all=off:stderr")); // not the learner's output
      Process process = Program.java(JudgeJvm.class, all.toArray(String[]::new))
          .in(folder) // so that files of the class are deleted with it
          .start();
      return new Witness(folder, process);
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  /** Its folder, which exists until {@link #close}. */
  Path folder() {
    return folder;
  }

  /** Compiles the classes of its jobs. */
  Javac javac() {
    return javac;
  }

  /** True if it is ready for a job. */
  boolean isFree() {
    return isFree;
  }

  /** Passes on what the tests of its last job publish, while they run. */
  void tellTo(Consumer<String> audience) {
    this.audience = audience;
  }

  /** Runs a job, and returns its verdict. */
  Verdict hear(Order order, Duration limit) throws IOException, InterruptedException {
    isFree = false;
    String ending;
    try {
      give(order);
      ending = awaitEnding(order, limit);
    } catch (IOException gone) {
      ending = "its JVM did not start";
    }
    printed.awaitDone(PATIENCE); // the output of a JVM that has ended may still be in the pipe
    return Testimony.read(Path.of(order.answer()), ending, printed.text());
  }

  private void give(Order order) throws IOException {
    OutputStream input = process.getOutputStream();
    if (!order.isLast()) {
      printed.listen(() -> Files.exists(order.receipt()));
    }
    input.write((order.line() + "\n").getBytes(StandardCharsets.UTF_8));
    input.flush();
    if (order.isLast()) {
      input.close();
    }
  }

  /**
   * Waits until the report is finished, and returns how the run ended, in case the report is
   * incomplete.
   */
  private String awaitEnding(Order order, Duration limit) throws IOException, InterruptedException {
    // The JVM ends itself at the time limit. If it cannot, it is killed after some more time.
    Duration most = limit.plus(PATIENCE).multipliedBy(MOST_SLOWDOWN); // its start slows down too
    isFree = !order.isLast() && printed.awaitDone(most);
    if (isFree) {
      return "the suite reported its end";
    }
    if (!awaitExit(Path.of(order.answer()), most)) {
      return "it still ran after " + most.toSeconds() + " s, and its JVM did not answer";
    }
    return "it ended the JVM (status " + process.exitValue()
        + ") before the suite was done: a node never calls System.exit";
  }

  private boolean awaitExit(Path report, Duration limit) throws IOException, InterruptedException {
    if (audience == null) {
      return process.waitFor(limit.toMillis(), TimeUnit.MILLISECONDS);
    }
    boolean hasEnded = false;
    int heard = 0;
    for (long waited = 0; !hasEnded && waited < limit.toMillis(); waited += POLL_MILLIS) {
      hasEnded = process.waitFor(POLL_MILLIS, TimeUnit.MILLISECONDS);
      List<String> told = Testimony.toldIn(report);
      told.stream().skip(heard).map(text -> Bounded.text(text, MAX_TOLD)).forEach(audience);
      heard = told.size();
    }
    return hasEnded;
  }

  @Override
  public void close() {
    Program.kill(process);
    TemporaryFiles.delete(folder);
    javac.close();
  }
}
