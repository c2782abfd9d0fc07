package dev.understudy.coach;

import dev.understudy.cluster.Cluster;
import dev.understudy.coach.SuiteVerdict.Failure;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.junit.platform.launcher.Launcher;

/**
 * The program in the child process of a {@link Judge}. It reads {@link Order}s from its standard
 * input until that ends, and reports the progress of each on its standard output.
 */
public final class JudgeJvm {
  /**
   * Warns that several modules on the class path have test settings, which a learner cannot change.
   */
  private static final Logger JUNIT = Logger.getLogger("org.junit.platform");

  private static final String WATCH = "watch";
  private static final long ENDING_MILLIS = 2000;

  private JudgeJvm() {}

  /** Takes no arguments. */
  public static void main(String[] arguments) throws IOException {
    ProcessHandle.current()
        .parent()
        .ifPresent(parent -> parent.onExit().thenRun(() -> Runtime.getRuntime().halt(1)));
    PrintStream pipe = System.out;
    PrintStream errors = System.err;
    Thread.currentThread().setUncaughtExceptionHandler((main, bug) -> bug.printStackTrace(errors));
    Printed printed = new Printed();
    System.setOut(printed);
    System.setErr(printed);
    Logger.getLogger("").setLevel(Level.WARNING); // Vert.x and JUnit log every start
    JUNIT.setLevel(Level.SEVERE);
    Launcher launcher = SuiteRun.launcher();
    warmUp();
    Set<Thread> own = Thread.getAllStackTraces().keySet();
    BufferedReader input =
        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    for (String line = input.readLine(); line != null; line = input.readLine()) {
      Order order = Order.read(line);
      printed.clear(order.stopsAtFirst());
      Testimony testimony = new Testimony(pipe, order.key(), printed);
      run(launcher, order, testimony);
      if (order.isLast() || isDisturbed(own)) {
        break;
      }
      testimony.ready();
    }
    Runtime.getRuntime().halt(0); // threads of the class must not keep this JVM alive
  }

  /** Whether a thread of the last class still runs. It would slow down the next one, or print. */
  private static boolean isDisturbed(Set<Thread> own) {
    return Thread.getAllStackTraces().keySet().stream()
        .filter(thread -> !own.contains(thread) && !thread.getName().equals(WATCH))
        .anyMatch(JudgeJvm::keepsRunning);
  }

  /** A thread that was told to end, such as the timer of a closed Vert.x, still needs a moment. */
  private static boolean keepsRunning(Thread thread) {
    try {
      if (thread.getState() == Thread.State.RUNNABLE) {
        thread.join(ENDING_MILLIS);
      }
    } catch (InterruptedException byTheClass) {
      return true;
    }
    return thread.getState() == Thread.State.RUNNABLE;
  }

  private static void warmUp() {
    try (Cluster cluster = Cluster.simulated(0)) {
      cluster.client("nobody");
    }
  }

  private static void run(Launcher launcher, Order order, Testimony testimony) {
    Search search = Search.open(
        Optional.of(order.replay()).filter(run -> !run.isEmpty()).map(RunName::parse),
        order.origin(),
        order.secretSeeds());
    Thread watch = watch(Thread.currentThread(), order, search, testimony);
    try {
      System.setProperty(Seeds.PROPERTY, Seeds.text(order.seeds()));
      System.setProperty(Shrinkable.GLANCE_PROPERTY, String.valueOf(!order.explains()));
      OwnClasses own = OwnClasses.in(order.classes());
      own.setDefaultAssertionStatus(order.asserts());
      Thread.currentThread().setContextClassLoader(own); // JUnit loads the suite again through it
      Class<?> suite = Class.forName(order.suite(), false, own);
      SuiteRun run = SuiteRun.of(launcher, suite, order.groups());
      testimony.planned(run);
      run.tellTo(testimony::told);
      Set<String> skippedGroups = new TreeSet<>(order.skippedGroups());
      for (int test = 0; test < run.size(); test++) {
        if (skippedGroups.contains(run.group(test))) {
          continue;
        }
        testimony.began(test);
        Optional<Failure> failure =
            run.run(test, order.className(), order.title() + ": " + run.moral(test));
        testimony.ended(test, failure.map(why -> why.hiding(order.secretSeeds())));
        if (failure.isPresent() && order.stopsAtFirst()) {
          break;
        }
        if (failure.isPresent() && order.stopsEachGroup()) {
          skippedGroups.add(run.group(test));
          System.setProperty(Shrinkable.GLANCE_PROPERTY, "true");
        }
      }
      testimony.done(run.published(), run.pictures());
    } catch (Throwable broken) { // anything: without a report it would look as if the JVM had died
      String advice = broken instanceof OutOfMemoryError ? "; look for data that only grow" : "";
      String place = Failures.place(broken, order.className());
      testimony.broke(
          Failure.plain(broken + advice, place, search.running()).hiding(order.secretSeeds()));
    } finally {
      search.close();
      watch.interrupt();
    }
  }

  /**
   * Reports the current line of the class when its time is over, and ends this JVM, because a
   * thread cannot be stopped.
   */
  private static Thread watch(Thread judged, Order order, Search search, Testimony testimony) {
    Thread watch = new Thread(
        () -> {
          try {
            Watchdog watchdog = new Watchdog(judged, order, search, testimony);
            String why = watchdog.awaitLimit();
            String place = Failures.place(judged.getStackTrace(), order.className());
            testimony.broke(
                Failure.plain(why, place, watchdog.culprit()).hiding(order.secretSeeds()));
          } catch (InterruptedException done) {
            return;
          }
          Runtime.getRuntime().halt(1);
        },
        WATCH);
    watch.setDaemon(true);
    watch.start();
    return watch;
  }
}
