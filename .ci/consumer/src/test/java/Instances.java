import dev.understudy.distributed.ClusterFile;
import dev.understudy.embedded.EmbeddedMember;
import dev.understudy.embedded.MemberBuilder;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/** Three instances of the shop, each in a process of its own. */
final class Instances implements AutoCloseable {
  static final List<String> NAMES = List.of("athens", "byzantium", "cyrene");

  private final Map<String, String> addresses =
      ClusterFile.local("shop", Duration.ofSeconds(1), NAMES, 0).members();
  private final Map<String, Process> processes = new ConcurrentHashMap<>();
  private final Path data;

  Instances(Path data) throws IOException {
    this.data = Files.createDirectories(data);
  }

  /** Runs one instance until its input ends, so that none outlives the test. */
  public static void main(String[] arguments) throws IOException {
    MemberBuilder me = settings(arguments[1], arguments[2], Path.of(arguments[3]));
    int port = Integer.parseInt(arguments[4]);
    Vertx vertx = Vertx.vertx();
    try {
      vertx.deployVerticle(arguments[0].equals("1") ? new Shop(me, port) : new second.Shop(me, port)).await();
      System.in.readAllBytes();
    } finally {
      vertx.close().await();
    }
  }

  /** Snapshots are frequent, so that the second release finds one, and commands after it. */
  private static MemberBuilder settings(String members, String name, Path folder) {
    return EmbeddedMember.inCluster("shop").members(members).name(name).folder(folder)
        .options(raft -> raft.withSnapshotEvery(40));
  }

  MemberBuilder settings(String name) {
    return settings(members(), name, folder(name));
  }

  Path folder(String name) {
    return data.resolve(name);
  }

  /** A local list leaves this port free for HTTP. */
  int port(String name) {
    return Integer.parseInt(addresses.get(name).replaceAll(".*:", "")) + 1000;
  }

  void start(int release, String name) throws IOException {
    processes.put(name, new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Xmx256m",
            "-cp", System.getProperty("java.class.path"),
            "Instances", "" + release, members(), name, folder(name).toString(), "" + port(name))
        .redirectErrorStream(true)
        .redirectOutput(Redirect.appendTo(data.resolve("log").toFile()))
        .start());
  }

  void stop(String name) throws IOException {
    Process process = processes.remove(name);
    process.getOutputStream().close();
    process.onExit().join();
  }

  void kill(List<String> names) {
    List<Process> victims = names.stream().map(processes::remove).toList();
    victims.forEach(Process::destroyForcibly);
    victims.forEach(victim -> victim.onExit().join());
  }

  /** What all instances have printed. */
  String log() throws IOException {
    return Files.readString(data.resolve("log"));
  }

  /** True if no instance has ended by itself. */
  boolean areAlive() {
    return processes.values().stream().allMatch(Process::isAlive);
  }

  @Override
  public void close() {
    kill(List.copyOf(processes.keySet()));
  }

  private String members() {
    return NAMES.stream().map(name -> name + "=" + addresses.get(name)).collect(Collectors.joining(","));
  }
}
