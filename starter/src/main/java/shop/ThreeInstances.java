package shop;

import dev.understudy.raft.RaftBackup;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.h2.tools.Server;

/**
 * Runs three instances as processes on this machine, and an H2 database for them. Like a supervisor, it
 * starts an instance again when it has been killed.
 */
public final class ThreeInstances implements AutoCloseable {
  static final List<String> NAMES = List.of("athens", "byzantium", "cyrene");
  private static final int TO_MEMBER_PORT = 1000;
  private static final Duration RESTART_DELAY = Duration.ofSeconds(10);

  private final Path data;
  private final int firstPort;
  private final String secret = UUID.randomUUID().toString();
  private final Server h2;
  private final Database database;
  private final Map<String, Process> processes = new ConcurrentHashMap<>();
  private volatile boolean isClosed;

  /** Starts the database. The instances answer HTTP at this port and the next two. */
  ThreeInstances(Path data, int firstPort) throws SQLException {
    this.data = data.toAbsolutePath();
    this.firstPort = firstPort;
    System.setProperty("h2.bindAddress", "127.0.0.1");
    String inMemory = "mem:shop" + firstPort + ";USER=shop;PASSWORD=" + secret;
    new Database("jdbc:h2:" + inMemory + ";DB_CLOSE_DELAY=-1").create();
    h2 = Server.createTcpServer("-tcpPort", "0").start();
    database = new Database("jdbc:h2:tcp://127.0.0.1:" + h2.getPort() + "/" + inMemory);
  }

  /** Takes the folder of the data, the first port, and a backup to begin with or "none". */
  static void main(String[] arguments) throws SQLException {
    try (var shop = new ThreeInstances(Path.of(arguments[0]), Integer.parseInt(arguments[1]))) {
      Runtime.getRuntime().addShutdownHook(new Thread(shop::close));
      if (!arguments[2].equals("none")) {
        shop.restore(Path.of(arguments[2]));
      }
      var refusal = new CompletableFuture<String>();
      NAMES.forEach(name -> Thread.startVirtualThread(() -> shop.supervise(name, refusal)));
      System.err.println(refusal.join() + " cannot run, for the reason above");
    } catch (IllegalArgumentException refused) {
      System.err.println(refused.getMessage());
    }
    System.exit(1);
  }

  private void supervise(String name, CompletableFuture<String> refusal) {
    try {
      while (start(name).waitFor() != Main.CANNOT_RUN && !isClosed) {
        IO.println(name + " has ended, and restarts in " + RESTART_DELAY.toSeconds() + " s");
        Thread.sleep(RESTART_DELAY);
      }
    } catch (InterruptedException | RuntimeException ended) {
      System.err.println(ended.getMessage());
    }
    if (!isClosed) {
      refusal.complete(name);
    }
  }

  /** Fills the empty folders of all instances with a backup. */
  void restore(Path file) {
    RaftBackup backup = RaftBackup.read(file);
    String label = UUID.randomUUID().toString();
    NAMES.forEach(name -> Settings.of(variables(name)).member().restore(backup, label));
  }

  synchronized Process start(String name) {
    if (isClosed) {
      throw new IllegalStateException("the shop has closed");
    }
    ProcessBuilder java = new ProcessBuilder(
        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
        "@jvm.flags", // in the project's folder
        "-Xmx256m",
        "-Djava.util.logging.SimpleFormatter.format=%5$s%6$s%n",
        "-classpath",
        System.getProperty("java.class.path"),
        Main.class.getName());
    java.environment().putAll(variables(name));
    try {
      Process process = java.redirectErrorStream(true).start();
      Thread.startVirtualThread(
          () -> process.inputReader().lines().forEach(line -> IO.println("[" + name + "] " + line)));
      processes.put(name, process);
      IO.println(name + " starts as process " + process.pid() + ", at http://127.0.0.1:" + port(name));
      return process;
    } catch (IOException cause) {
      throw new UncheckedIOException(cause);
    }
  }

  /** As {@code kill -9} does. */
  void kill(String name) {
    processes.get(name).destroyForcibly().onExit().join();
  }

  int port(String name) {
    return firstPort + NAMES.indexOf(name);
  }

  Map<String, String> variables(String name) {
    String members = NAMES.stream()
        .map(each -> each + "=127.0.0.1:" + (port(each) + TO_MEMBER_PORT))
        .collect(Collectors.joining(","));
    return Map.of(
        "SHOP_NAME", name,
        "SHOP_MEMBERS", members,
        "SHOP_DATA", data.toString(),
        "SHOP_HTTP_PORT", String.valueOf(port(name)),
        "SHOP_DATABASE", database.url(),
        "SHOP_SECRET", secret);
  }

  @Override
  public synchronized void close() {
    isClosed = true;
    processes.keySet().forEach(this::kill);
    h2.stop();
  }
}
