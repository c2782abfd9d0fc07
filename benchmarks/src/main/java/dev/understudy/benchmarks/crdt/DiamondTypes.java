package dev.understudy.benchmarks.crdt;

import dev.understudy.launch.Program;
import dev.understudy.launch.internal.PlainJson;
import dev.understudy.launch.internal.Resources;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;

/**
 * The library with which replicated texts are compared: diamond-types, written in Rust, as
 * WebAssembly in a Node.js process. Each call replays a trace, so that its rounds alternate with
 * ours.
 */
public final class DiamondTypes implements AutoCloseable {
  /** Its name and version in the npm registry. */
  public static final String PACKAGE = "diamond-types-node@1.0.2";

  private static final String SCRIPT = "diamond-types.cjs";

  private final Process node;
  private final Writer requests;
  private final BufferedReader answers;

  /**
   * Starts the process.
   *
   * @param peers the folder in which npm has installed {@link #PACKAGE}
   * @param trace a compressed trace of a single writer
   * @throws IOException if the package or Node.js is missing; the message says which
   */
  public DiamondTypes(Path peers, Path trace) throws IOException {
    Path modules = peers.resolve("node_modules");
    if (!Files.isDirectory(modules.resolve("diamond-types-node"))) {
      throw new IOException("its package is missing; --fetch gets it");
    }
    node = Program.of("node", "-e", Resources.text(DiamondTypes.class, SCRIPT), trace.toString())
        .withVariables(Map.of("NODE_PATH", modules.toString()))
        .showingErrors()
        .start();
    requests = node.outputWriter(StandardCharsets.UTF_8);
    answers = node.inputReader(StandardCharsets.UTF_8);
  }

  /** Installs the package with npm, in the folder that the argument names. */
  public static void main(String[] folder) throws InterruptedException {
    System.out.println("getting " + PACKAGE);
    try {
      Program.of("npm", "install", "--prefix=" + folder[0], "--cache=" + folder[0] + "/cache")
          .with("--no-save", "--no-audit", "--no-fund", "--ignore-scripts", PACKAGE)
          .output(Duration.ofMinutes(2));
    } catch (IOException failure) {
      System.out.println("going on without " + PACKAGE + ": " + failure.getMessage());
    }
  }

  /** Replays the trace once. */
  public TextCost replay() throws IOException {
    requests.write("\n");
    requests.flush();
    String answer = answers.readLine();
    if (answer == null) {
      throw new IOException("it has ended; what is above says why");
    }
    return PlainJson.MAPPER.readValue(answer, TextCost.class);
  }

  @Override
  public void close() {
    Program.end(node);
  }
}
