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
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import tools.jackson.databind.JsonNode;

/** Controls the process of a {@link JudgeJvm}, with its folder and its output. */
final class Witness implements AutoCloseable {
  private static final Duration PATIENCE = Duration.ofSeconds(10);
  private static final int MOST_SLOWDOWN = 10; // of a busy machine
  private static final int MAX_JVM_OUTPUT = 8_000; // characters
  private static final String END = "\n"; // of the output: no line contains it
  private static final int MAX_TOLD = 8_000; // characters of one text

  private final Path folder;
  private final Process process;
  private final BlockingQueue<String> output = new LinkedBlockingQueue<>();
  private final Javac javac = new Javac();
  private boolean isFree = true;
  private Consumer<String> audience = text -> {};

  Witness(Path folder, Process process) {
    this.folder = folder;
    this.process = process;
    Program.read(process, output::add, () -> output.add(END));
  }

  static Witness start(List<String> flags) {
    try {
      Path folder = Files.createTempDirectory("judge");
      List<String> all = new ArrayList<>(flags);
      all.addAll(List.of("-Xmx1536m", "-Djava.io.tmpdir=" + folder));
      all = new ArrayList<>(List.of(UserOptions.unlessSet(all.toArray(String[]::new))));
      all.addAll(List.of("-Xlog:all=off", "-Xlog:all=off:stderr")); // not the learner's output
      Process process = Program.java(JudgeJvm.class, all.toArray(String[]::new))
          .in(folder) // so that files of the suite are deleted with it
          .withoutVariables(Seeds.SECRET_VARIABLE::equalsIgnoreCase) // Windows ignores case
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
  SuiteVerdict hear(Order order, Duration limit) throws InterruptedException {
    isFree = false;
    boolean hasOrder = give(order);
    // The JVM ends itself at the time limit. If it cannot, it is killed after some more time.
    Duration most = limit.plus(PATIENCE).multipliedBy(MOST_SLOWDOWN); // its start slows down too
    long untilNanos = System.nanoTime() + most.toNanos();
    List<JsonNode> lines = new ArrayList<>();
    StringBuilder jvmOutput = new StringBuilder();
    while (!isFree) {
      String text = output.poll(untilNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
      if (text == null || text.equals(END)) {
        break;
      }
      if (text.startsWith(order.key())) {
        JsonNode line = Testimony.parse(text.substring(order.key().length()));
        lines.add(line);
        Testimony.toldIn(line).ifPresent(told -> audience.accept(Bounded.text(told, MAX_TOLD)));
        isFree = Testimony.saysReady(line);
      } else if (!text.isEmpty() && jvmOutput.length() < MAX_JVM_OUTPUT) {
        jvmOutput.append(text).append('\n');
      }
    }
    return Testimony.read(
        lines, hasOrder ? ending(most) : "its JVM did not start", jvmOutput.toString());
  }

  /** Returns false if the JVM is gone. */
  private boolean give(Order order) {
    try {
      OutputStream input = process.getOutputStream();
      input.write((order.line() + "\n").getBytes(StandardCharsets.UTF_8));
      input.flush();
      if (order.isLast()) {
        input.close();
      }
      return true;
    } catch (IOException gone) {
      return false;
    }
  }

  /** How the job has ended, in case its report is incomplete. */
  private String ending(Duration most) throws InterruptedException {
    if (isFree) {
      return "the suite reported its end";
    }
    return process.waitFor(PATIENCE.toMillis(), TimeUnit.MILLISECONDS)
        ? "its JVM ended (status " + process.exitValue() + ") before the suite was done"
        : "it still ran after " + most.toSeconds() + " s, and its JVM did not answer";
  }

  @Override
  public void close() {
    Program.kill(process);
    TemporaryFiles.delete(folder);
    javac.close();
  }
}
