package dev.understudy.notebook;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.understudy.launch.Program;
import dev.understudy.launch.TemporaryFiles;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;

/**
 * The results of a JMH benchmark whose source is in a cell. JMH and its annotation processor must
 * be on the class path of this JVM, as they are under {@code ./lab}. The benchmark can use that
 * class path, but nothing that other cells declare: it runs in other JVMs.
 */
public final class JmhRun {
  private static final Pattern COMMENT = Pattern.compile("//.*|(?s:/\\*.*?\\*/)");
  private static final Pattern CLASS = Pattern.compile(
      "(?s)package\\s+([\\w.]+).*?\\bpublic\\s+(?:final\\s+)?class\\s+(\\w+).*@Benchmark\\b");
  private static final Duration LIMIT = Duration.ofDays(1); // a cell has a limit of its own

  private final Map<String, JsonNode> forksByName = new LinkedHashMap<>();
  private final String table;

  private JmhRun(JsonNode results, String output) {
    for (JsonNode result : results) {
      StringBuilder name =
          new StringBuilder(result.path("benchmark").asText().replaceFirst(".*\\.", ""));
      result.path("params").forEach(value -> name.append(' ').append(value.asText()));
      if (forksByName.containsKey(name.toString())) {
        name.append(' ').append(result.path("mode").asText());
      }
      JsonNode metric = result.path("primaryMetric");
      forksByName.put(
          name.toString(), metric.path(metric.has("rawData") ? "rawData" : "rawDataHistogram"));
    }
    table = output.substring(output.lastIndexOf("\nBenchmark  ") + 1).split("\n\n", 2)[0];
  }

  /**
   * Compiles a benchmark, runs JMH and waits for it. An interrupt ends JMH and its forks.
   *
   * @param source a whole Java file with a package and a public class
   * @param options those of JMH's command line, such as {@code "-f", "5"}; they override annotations
   * @throws IllegalArgumentException with the words of the compiler or of JMH, if one of them fails
   */
  public static JmhRun of(String source, String... options)
      throws IOException, InterruptedException {
    Matcher name = CLASS.matcher(COMMENT.matcher(source).replaceAll(" "));
    if (!name.find()) {
      throw new IllegalArgumentException(
          "expected a package, and a public class with a @Benchmark method: give a whole Java file");
    }
    // JMH would also run the benchmarks of every jar on the class path.
    String others = "^(?!" + Pattern.quote(name.group(1) + "." + name.group(2) + ".") + ")";
    Path folder = Files.createTempDirectory("jmh").toAbsolutePath();
    try {
      String classPath = folder + File.pathSeparator + System.getProperty("java.class.path");
      compile(Files.writeString(folder.resolve(name.group(2) + ".java"), source), classPath);
      // Forks inherit these flags, so none of them is for a quick start.
      List<String> flags = List.of(
          "-Djava.io.tmpdir=" + folder, "-Dfile.encoding=UTF-8", "-Dsun.stdout.encoding=UTF-8");
      JavaCommand java = new JavaCommand(Program.javaExecutable(), classPath, flags);
      java.writeArguments(folder.resolve("arguments"));
      Path results = folder.resolve("results.json");
      Process jmh = Program.of(java.line(folder.resolve("arguments"), "org.openjdk.jmh.Main"))
          .with("-e", others, "-foe", "true", "-rf", "json", "-rff", results.toString())
          .with(options)
          .start();
      StringBuffer output = new StringBuffer();
      Program.follow(jmh, LIMIT, line -> output.append(line).append('\n'));
      if (jmh.exitValue() != 0 || !Files.exists(results)) {
        throw new IllegalArgumentException("JMH has no results. It says:\n"
            + output.substring(Math.max(0, output.indexOf("<failure>"))).strip());
      }
      return new JmhRun(new ObjectMapper().readTree(results.toFile()), output.toString());
    } finally {
      TemporaryFiles.delete(folder);
    }
  }

  private static void compile(Path file, String classPath) {
    Path folder = file.getParent();
    List<String> arguments = new ArrayList<>(List.of("-cp", classPath, "-d", folder.toString()));
    arguments.addAll(List.of("-processor", "org.openjdk.jmh.generators.BenchmarkProcessor"));
    arguments.addAll(List.of("-encoding", "UTF-8", file.toString()));
    StringWriter errors = new StringWriter();
    PrintWriter out = new PrintWriter(errors);
    ToolProvider javac = ToolProvider.findFirst("javac").orElseThrow(); // JShell needs it too
    if (javac.run(out, out, arguments.toArray(String[]::new)) != 0) {
      throw new IllegalArgumentException("the benchmark does not compile:\n"
          + errors.toString().replace(folder + File.separator, "").strip());
    }
  }

  /** A name for each result: the method and the values of its parameters, as in "write QUORUM". */
  public List<String> names() {
    return List.copyOf(forksByName.keySet());
  }

  /** For each fork, the samples of all its {@link #iterations}. */
  public List<List<Double>> forks(String name) {
    return measured(name).valueStream().map(JmhRun::samples).toList();
  }

  /**
   * The samples of each measured iteration, fork after fork, in the unit of the table. In the mode
   * {@code SampleTime} a sample is the time of one call; in the others, the iteration's score.
   */
  public List<List<Double>> iterations(String name) {
    return measured(name)
        .valueStream()
        .flatMap(JsonNode::valueStream)
        .map(iteration -> samples(List.of(iteration)))
        .toList();
  }

  private JsonNode measured(String name) {
    if (!forksByName.containsKey(name)) {
      throw new IllegalArgumentException(
          "no result is called '" + name + "': take one of " + names());
    }
    return forksByName.get(name);
  }

  /** JMH writes an iteration as a number, or as pairs of a time and its count. */
  private static List<Double> samples(Iterable<JsonNode> iterations) {
    List<Double> samples = new ArrayList<>();
    for (JsonNode iteration : iterations) {
      if (iteration.isNumber()) {
        samples.add(iteration.asDouble());
      }
      for (JsonNode pair : iteration) {
        samples.addAll(Collections.nCopies(pair.get(1).asInt(), pair.get(0).asDouble()));
      }
    }
    return List.copyOf(samples);
  }

  /** The table with which JMH ends its output. */
  @Override
  public String toString() {
    return table;
  }
}
