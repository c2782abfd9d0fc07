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

/** Controls the process of a {@link JudgeJvm}, with its folder and its output. */
final class Witness implements AutoCloseable {
  private static final Duration PATIENCE = Duration.ofSeconds(10);
  private static final int MOST_SLOWDOWN = 10; // of a busy machine

  private final Path folder;
  private final Process process;
  private final Printed printed;
  private final Javac javac = new Javac();
  private boolean isFree = true;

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
  private String awaitEnding(Order order, Duration limit) throws InterruptedException {
    // The JVM ends itself at the time limit. If it cannot, it is killed after some more time.
    Duration most = limit.plus(PATIENCE).multipliedBy(MOST_SLOWDOWN); // its start slows down too
    isFree = !order.isLast() && printed.awaitDone(most);
    if (isFree) {
      return "the suite reported its end";
    }
    if (!process.waitFor(most.toMillis(), TimeUnit.MILLISECONDS)) {
      return "it still ran after " + most.toSeconds() + " s, and its JVM did not answer";
    }
    return "it ended the JVM (status " + process.exitValue()
        + ") before the suite was done: a node never calls System.exit";
  }

  @Override
  public void close() {
    Program.kill(process);
    TemporaryFiles.delete(folder);
    javac.close();
  }
}
