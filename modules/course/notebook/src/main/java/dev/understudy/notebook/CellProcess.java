package dev.understudy.notebook;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The program that runs the cells of one page. It reads and writes lines of JSON, and ends with its
 * input.
 *
 * <pre>{@code
 * {"run": SOURCE, "number": 3}       any number of {"output": ..., "html": ...}, then {"done": true}
 * {"inspect": SOURCE, "cursor": 7}   {"done": true, "javadoc": TEXT}
 * {"interrupt": true}                no answer of its own
 * }</pre>
 */
public final class CellProcess {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Duration CELL_LIMIT = Duration.ofDays(1);
  private static final int MOST_PRINTED = 200_000;

  private final PrintStream page = new PrintStream(System.out, true, UTF_8);
  private final CellHtml html = HtmlPage.cellsOf(Path.of("notebook"));
  private final AtomicLong printed = new AtomicLong(); // characters, since the last cell began
  private final CellEngine engine = CellEngine.open(this::onText);
  private CompletableFuture<Void> work = CompletableFuture.completedFuture(null);

  private CellProcess() {}

  /** Answers requests until standard input ends. */
  public static void main(String[] arguments) throws IOException, InterruptedException {
    try (BufferedReader requests = new BufferedReader(new InputStreamReader(System.in, UTF_8))) {
      System.setIn(InputStream.nullInputStream()); // a cell must not read the requests
      CellProcess process = new CellProcess();
      for (String line = requests.readLine(); line != null; line = requests.readLine()) {
        process.onRequest(JSON.readTree(line));
      }
    } finally {
      end();
    }
  }

  private void onRequest(JsonNode request) throws InterruptedException {
    if (request.has("interrupt")) {
      while (!work.isDone()) { // repeatedly, because the cell may not have begun yet
        engine.interrupt();
        Thread.sleep(10);
      }
    } else {
      work = work.thenRunAsync(() -> answer(request)).exceptionally(broken -> end());
    }
  }

  private void answer(JsonNode request) {
    ObjectNode done = JSON.createObjectNode().put("done", true);
    if (request.has("inspect")) {
      List<String> found = engine.inspect(
          request.path("inspect").asText(), request.path("cursor").asInt());
      done.put("javadoc", String.join("\n\n", found));
    } else {
      int number = request.path("number").asInt();
      printed.set(0);
      CellResult result = engine.run(number, request.path("run").asText(), CELL_LIMIT);
      NotebookRunner.outputs(List.of(), result).forEach(output -> show(output, number));
    }
    page.println(done);
  }

  private void onText(OutputListener.Source source, String text) {
    long room = MOST_PRINTED - printed.getAndAdd(text.length());
    if (room >= 0) {
      String kept = text.length() <= room
          ? text
          : text.substring(0, (int) room) + "\n… the cell printed more than " + MOST_PRINTED
              + " characters\n";
      show(new CellOutput.Printed(source.jupyterName(), kept), 0);
    }
  }

  private void show(CellOutput output, int number) {
    ObjectNode message = JSON.createObjectNode().put("html", html.ofOutput(output));
    message.set("output", output.toJson(number));
    page.println(message);
  }

  /** Ends this JVM and the processes of its cells, whatever threads are still running. */
  private static Void end() {
    ProcessHandle.current().descendants().forEach(ProcessHandle::destroyForcibly);
    Runtime.getRuntime().halt(0);
    return null;
  }
}
