package dev.understudy.notebook.jupyter;

import dev.understudy.launch.Program;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** A Jupyter server for this project on the loopback address, protected by a token. */
public final class JupyterServer {
  /** For a server that hangs. On a busy machine, a sound one can need more than a minute. */
  private static final Duration START_LIMIT = Duration.ofMinutes(5);

  private final Process process;
  private final Path log;
  private final URI address;
  private final URI status;

  private JupyterServer(Process process, Path log, URI address, URI status) {
    this.process = process;
    this.log = log;
    this.address = address;
    this.status = status;
  }

  /**
   * Starts the server. Its root is the project folder, so that links from notebooks to other files
   * work.
   *
   * @param privateFolder has the kernelspec in its subfolder {@code jupyter}
   * @param first the notebook to open
   */
  public static JupyterServer start(
      Jupyter jupyter, Path project, Path privateFolder, Path first, int port) throws IOException {
    JupyterFolders folders = new JupyterFolders(privateFolder);
    folders.configure();
    List<String> command = new ArrayList<>(jupyter.command());
    command.addAll(List.of(
        "--ip=127.0.0.1",
        "--port=" + port,
        "--port-retries=0",
        "--no-browser",
        "--notebook-dir=" + project));
    if (System.getProperty("user.name").equals("root")) {
      command.add("--allow-root"); // root is the only user in a container
    }
    String token = token();
    Path log = folders.log(port);
    // The token is no argument, because all users can see those.
    Process process = folders
        .program(command)
        .withVariables(Map.of("JUPYTER_TOKEN", token, JupyterFolders.STARTED_BY_LAB, "1"))
        .in(project)
        .outputTo(log)
        .start();
    String base = "http://127.0.0.1:" + port;
    URI address = URI.create(base + "/" + jupyter.start(first) + "?token=" + token);
    return new JupyterServer(process, log, address, URI.create(base + "/api"));
  }

  /** Waits until the server answers. Returns false if it ends before or takes too long. */
  public boolean awaitReady() throws InterruptedException {
    long end = System.nanoTime() + START_LIMIT.toNanos();
    while (System.nanoTime() < end) {
      if (process.waitFor(100, TimeUnit.MILLISECONDS)) {
        return false;
      }
      if (isAnswering()) {
        return true;
      }
    }
    return false;
  }

  /** The address of the notebooks, with the token. */
  public URI address() {
    return address;
  }

  /**
   * Waits until the server ends, for example by its own menu. Returns true if it ended without an
   * error.
   */
  public boolean awaitEnd() throws InterruptedException {
    boolean isWell = process.waitFor() == 0;
    if (isWell) {
      deleteLog();
    }
    return isWell;
  }

  /** Ends the server with its kernels. */
  public void end() {
    Program.end(process);
    deleteLog();
  }

  /** The last line of the log, and the path of the log. */
  public String lastWords() {
    try {
      List<String> lines =
          Files.readAllLines(log).stream().filter(line -> !line.isBlank()).toList();
      String last = lines.isEmpty() ? "nothing" : lines.get(lines.size() - 1).strip();
      return last + " (more in " + log + ")";
    } catch (IOException unreadable) {
      return "see " + log;
    }
  }

  private boolean isAnswering() {
    try {
      HttpURLConnection connection = (HttpURLConnection) status.toURL().openConnection();
      connection.setConnectTimeout(500);
      connection.setReadTimeout(5_000);
      return connection.getResponseCode() == 200;
    } catch (IOException notYet) {
      return false;
    }
  }

  private void deleteLog() {
    try {
      Files.deleteIfExists(log);
    } catch (IOException inUse) {
      log.toFile().deleteOnExit();
    }
  }

  private static String token() {
    byte[] bytes = new byte[24];
    new SecureRandom().nextBytes(bytes);
    return HexFormat.of().formatHex(bytes);
  }
}
