package dev.understudy.notebook;

import dev.understudy.launch.Program;
import dev.understudy.launch.TemporaryFiles;
import dev.understudy.launch.internal.PlainJson;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * The results of a JMH benchmark whose source is in a cell. It can use the class path of this JVM,
 * which must have JMH and its annotation processor, but nothing that cells declare.
 */
public final class JmhRun {
  private static final String PROCESSOR = "org.openjdk.jmh.generators.BenchmarkProcessor";
  private static final Pattern COMMENT = Pattern.compile("//.*|(?s:/\\*.*?\\*/)");
  private static final Pattern CLASS = Pattern.compile(
      "(?s)package\\s+([\\w.]+).*?\\bpublic\\s+(?:final\\s+)?class\\s+(\\w+).*@Benchmark\\b");

  private final Map<String, JsonNode> forksByName = new LinkedHashMap<>();
  private final String table;

  private JmhRun(JsonNode results, String output) {
    for (JsonNode result : results) {
      StringJoiner name = new StringJoiner(" ");
      name.add(result.path("benchmark").asString().replaceFirst(".*\\.", ""));
      result.path("params").forEach(value -> name.add(value.asString()));
      if (forksByName.containsKey(name.toString())) {
        name.add(result.path("mode").asString());
      }
      JsonNode metric = result.path("primaryMetric");
      String field = metric.has("rawData") ? "rawData" : "rawDataHistogram";
      forksByName.put(name.toString(), metric.path(field));
    }
    table = output.substring(output.lastIndexOf("\nBenchmark  ") + 1).split("\n\n", 2)[0];
  }

  /**
   * Compiles a whole Java file, runs JMH and waits for it. An interrupt ends JMH and its forks.
   *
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
      Path file = Files.writeString(folder.resolve(name.group(2) + ".java"), source);
      // Forks inherit these flags, so none of them is for a quick start.
      List<String> flags = List.of(
          "-Djava.io.tmpdir=" + folder,
          "-Dfile.encoding=UTF-8",
          "-Dsun.stdout.encoding=UTF-8",
          "-Dsun.stderr.encoding=UTF-8");
      JavaCommand java = new JavaCommand(Program.javaExecutable(), classPath, flags);
      java.writeArguments(folder.resolve("arguments"));
      compile(file, folder, flags);
      Path results = folder.resolve("results.json");
      Process jmh = Program.of(java.line(folder.resolve("arguments"), "org.openjdk.jmh.Main"))
          .with("-e", others, "-foe", "true", "-rf", "json", "-rff", results.toString())
          .with(options)
          .start();
      StringBuffer output = new StringBuffer();
      Program.follow(jmh, Duration.ofDays(1), line -> output.append(line).append('\n'));
      if (jmh.exitValue() != 0 || !Files.exists(results)) {
        output.delete(0, Math.max(0, output.indexOf("<failure>")));
        throw new IllegalArgumentException("JMH has no results. It says:\n" + output);
      }
      return new JmhRun(PlainJson.MAPPER.readTree(results.toFile()), output.toString());
    } finally {
      TemporaryFiles.delete(folder);
    }
  }

  /** In another JVM: javac takes an interrupt for its own crash, and leaves a report file behind. */
  private static void compile(Path file, Path folder, List<String> flags)
      throws IOException, InterruptedException {
    JavaCommand java = new JavaCommand(
        Program.javaExecutable(),
        System.getProperty("java.class.path"), // as in the class-data archive
        Stream.concat(flags.stream(), Program.javaFlags().stream()).toList());
    java.writeArguments(folder.resolve("of-javac"));
    Process javac = Program.of(java.line(folder.resolve("of-javac"), "com.sun.tools.javac.Main"))
        .with("-d", "" + folder, "-processor", PROCESSOR, "-encoding", "UTF-8", "" + file)
        .start();
    StringBuffer errors = new StringBuffer();
    Program.follow(javac, Duration.ofDays(1), line -> errors.append(line).append('\n'));
    if (javac.exitValue() != 0) {
      throw new IllegalArgumentException("the benchmark does not compile:\n"
          + errors.toString().replace(folder + File.separator, "").strip());
    }
  }

  /** A name for each result: the method and the values of its parameters, as in "write QUORUM". */
  public List<String> names() {
    return List.copyOf(forksByName.keySet());
  }

  /** For each fork, the samples of all its {@link #iterations}, in the unit of the table. */
  public List<List<Double>> forks(String name) {
    return measured(name).valueStream().map(JmhRun::samples).toList();
  }

  /** For each fork, the median of its samples: the smallest that half of them do not exceed. */
  public List<Double> medians(String name) {
    return forks(name).stream()
        .map(fork -> fork.stream().sorted().toList().get((fork.size() - 1) / 2))
        .toList();
  }

  /** For each iteration of each fork: the times of calls in {@code SampleTime}, else its score. */
  public List<List<Double>> iterations(String name) {
    List<List<Double>> all = new ArrayList<>();
    measured(name).forEach(fork -> fork.forEach(one -> all.add(samples(List.of(one)))));
    return List.copyOf(all);
  }

  private JsonNode measured(String name) {
    if (!forksByName.containsKey(name)) {
      throw new IllegalArgumentException("no result '" + name + "': take one of " + names());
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
