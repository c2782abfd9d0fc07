package dev.understudy.sim.junit;

import dev.understudy.sim.HttpDiagram;
import dev.understudy.sim.World;
import dev.understudy.sim.internal.StepLog;
import io.vertx.core.eventbus.DeliveryContext;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.AfterTestExecutionCallback;
import org.junit.jupiter.api.extension.Extension;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;
import org.junit.jupiter.api.extension.TestTemplateInvocationContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContextProvider;
import org.opentest4j.TestAbortedException;

/** Gives each run of a {@link WorldTest} its world, and adds the seed to its failure. */
final class WorldExtension implements TestTemplateInvocationContextProvider {
  private static final String PROPERTY = "understudy.seed";
  private static final String DIAGRAMS = "understudy.diagrams";
  private static final int MOST_MESSAGES = 12;

  @Override
  public boolean supportsTestTemplate(ExtensionContext context) {
    return true;
  }

  @Override
  public Stream<TestTemplateInvocationContext> provideTestTemplateInvocationContexts(
      ExtensionContext context) {
    List<Long> seeds = seeds(context.getRequiredTestMethod().getAnnotation(WorldTest.class));
    Fingerprint first = new Fingerprint(seeds.get(0));
    List<TestTemplateInvocationContext> runs = new ArrayList<>();
    seeds.forEach(seed -> runs.add(new Run(seed, "seed " + seed, first)));
    runs.add(1, new Run(seeds.get(0), "seed " + first.repeatedSeed + " again", first));
    return runs.stream();
  }

  private static List<Long> seeds(WorldTest test) {
    String only = System.getProperty(PROPERTY);
    if (only != null) {
      try {
        // A search adds its wake order and its faults.
        return List.of(Long.parseLong(only.replaceFirst("(-seeded)?(_.*)?$", "")));
      } catch (NumberFormatException wrong) {
        throw new ExtensionConfigurationException(
            "-D" + PROPERTY + " must be a whole number but is '" + only
                + "': give a number, or what a failure prints after 'replay:'",
            wrong);
      }
    }
    if (test.seeds() < 1) {
      throw new ExtensionConfigurationException("@WorldTest needs at least one seed");
    }
    return Stream.iterate(test.firstSeed(), seed -> seed + 1)
        .limit(test.seeds())
        .toList();
  }

  /** The fingerprint of the first run, and the first seed with which this test has failed. */
  private static final class Fingerprint {
    private final long repeatedSeed;
    private long value;
    private StepLog steps;
    private Long failedSeed;

    Fingerprint(long repeatedSeed) {
      this.repeatedSeed = repeatedSeed;
    }

    /** Records the steps of a world, if it is one of the two that are compared; else null. */
    StepLog record(World world) {
      return world.seed() == repeatedSeed ? new StepLog(world) : null;
    }

    synchronized void check(World world, StepLog latest) {
      if (steps == null) {
        steps = latest;
        value = world.fingerprint();
      } else if (value != world.fingerprint()) {
        throw new AssertionError(
            "two runs of seed " + repeatedSeed + " differ. " + steps.comparedTo(latest));
      }
    }
  }

  private record Run(long seed, String name, Fingerprint fingerprint)
      implements TestTemplateInvocationContext {
    @Override
    public String getDisplayName(int invocationIndex) {
      return name;
    }

    @Override
    public List<Extension> getAdditionalExtensions() {
      return List.of(new OneWorld(seed, fingerprint));
    }
  }

  private static final class OneWorld
      implements ParameterResolver,
          AfterTestExecutionCallback,
          AfterEachCallback,
          TestExecutionExceptionHandler {
    private final long seed;
    private final Fingerprint fingerprint;
    private final Deque<String> lastMessages = new ArrayDeque<>();
    private World world;
    private StepLog steps; // null unless this run is compared with another
    private boolean hasSockets;

    OneWorld(long seed, Fingerprint fingerprint) {
      this.seed = seed;
      this.fingerprint = fingerprint;
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
      return parameter.getParameter().getType() == World.class;
    }

    @Override
    public World resolveParameter(ParameterContext parameter, ExtensionContext context) {
      if (world == null) {
        world = World.fromSeed(seed);
        steps = fingerprint.record(world);
        hasSockets = enableSockets(world);
        world.vertx().eventBus().addInboundInterceptor(this::remember);
      }
      return world;
    }

    /** From the start, so that the first line of a verticle already sees virtual time. */
    private static boolean enableSockets(World world) {
      try {
        world.withSockets();
        return true;
      } catch (UnsupportedOperationException refused) {
        return false; // the first socket repeats the refusal
      }
    }

    /** The last requests and answers, and the file in which they are drawn. */
    private String http(ExtensionContext context) {
      HttpDiagram diagram = hasSockets ? world.http() : null;
      if (diagram == null || diagram.isEmpty()) {
        return "";
      }
      String name = context.getRequiredTestClass().getSimpleName() + "."
          + context.getRequiredTestMethod().getName() + "-seed-" + seed + ".svg";
      Path file = Path.of(
              context.getConfigurationParameter(DIAGRAMS).orElse("target/diagrams"), name)
          .toAbsolutePath();
      String text = "\n" + diagram.report();
      try {
        Files.createDirectories(file.getParent());
        return text + "\ndiagram: " + Files.writeString(file, diagram.svg()).toUri();
      } catch (IOException failed) {
        return text + "\nno diagram (" + failed + "): name another folder with -D" + DIAGRAMS;
      }
    }

    private void remember(DeliveryContext<Object> delivery) {
      if (lastMessages.size() == MOST_MESSAGES) {
        lastMessages.remove();
      }
      lastMessages.add(String.format(
          Locale.ROOT,
          "  %10.3f ms  to %s: %s",
          world.nowNanos() / 1e6,
          delivery.message().address(),
          delivery.body()));
      delivery.next();
    }

    @Override
    public void handleTestExecutionException(ExtensionContext context, Throwable failure)
        throws Throwable {
      if (failure instanceof TestAbortedException) {
        throw failure; // a failed assumption skips the test
      }
      String replay = "\nreplay: -D" + PROPERTY + "=" + seed;
      if (fingerprint.failedSeed != null && fingerprint.failedSeed == seed) {
        throw new TestAbortedException("the failure of seed " + seed + " is reported already");
      }
      if (fingerprint.failedSeed != null) {
        AssertionError brief = new AssertionError("seed " + seed + " fails too: "
            + String.valueOf(failure.getMessage()).lines().findFirst().orElse("") + replay);
        brief.setStackTrace(new StackTraceElement[0]);
        throw brief;
      }
      fingerprint.failedSeed = seed;
      String last = lastMessages.isEmpty()
          ? ""
          : "\nthe last messages that arrived:\n" + String.join("\n", lastMessages);
      throw new AssertionError(failure.getMessage() + replay + last + http(context), failure);
    }

    @Override
    public void afterTestExecution(ExtensionContext context) {
      if (steps != null && context.getExecutionException().isEmpty()) {
        fingerprint.check(world, steps);
      }
    }

    @Override
    public void afterEach(ExtensionContext context) {
      if (world != null) {
        world.close();
      }
    }
  }
}
