package dev.understudy.lab;

import dev.understudy.cluster.Cluster;
import dev.understudy.drills.EtcdComparison;
import dev.understudy.lab.cli.AtomicFile;
import dev.understudy.lab.cli.Console;
import dev.understudy.lab.cli.Exit;
import dev.understudy.lab.cli.Interruption;
import dev.understudy.lab.cli.NearMisses;
import dev.understudy.lab.cli.NoVerdict;
import dev.understudy.lab.cli.Output;
import dev.understudy.lab.cli.Project;
import dev.understudy.lab.cli.WrongInput;
import dev.understudy.lab.exercises.ExerciseDesk;
import dev.understudy.launch.Program;
import dev.understudy.launch.TemporaryFiles;
import dev.understudy.launch.internal.UserOptions;
import dev.understudy.postgres.Installation;
import dev.understudy.service.OwnNode;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Runs the benchmarks, in separate JVMs. */
@Command(
    name = "bench",
    description = {
      "Measures in real time, next to a floor or a peer in the same run. Run nothing else meanwhile."
          + " The minutes are those of a machine with two cores.",
      "",
      "  modes        a write in each mode of LogReplica (2 min; with --details 4 min)",
      "  load         the same against the rate of writes, up to the knee (3 min)",
      "  replication  writes, against bare loops, bare files and MicroRaft (14 min)",
      "  replication-disk   only its rows on disk with 256 writes in flight (3 min)",
      "  failover     the wait of a client when the leader crashes",
      "  storage      durable records and backups, against plain files",
      "  simulator    the speed of virtual time",
      "  crdt         data types, against Pekko and diamond-types",
      "  checker      the time to check a history",
      "  etcd         real processes, against the etcd on the PATH (10 min)",
      "  postgres     processes, against PostgreSQL, etcd and a floor (30 to 60 min)",
      "  library      EmbeddedMember, against Aeron and SOFAJRaft, which it fetches (30 min)",
      "  endurance    heap, disk and restart time of members in a long run (8 min)",
      "  snapshot     the longest wait while processes snapshot 200 MB (6 min)",
      "",
      "The checker judges the histories in docs/histories, and those of porcupine/verdicts.csv in"
          + " the folder that UNDERSTUDY_DATA names; crdt replays traces/automerge-paper.json.gz"
          + " from there. UNDERSTUDY_SYSTEMS=raft,floor limits postgres to those systems.",
      "",
      "A full run writes its figures and charts into .lab/bench when it is complete; a quick one"
          + " writes only with --out or --node. --out benchmarks/results replaces the published"
          + " figures. Each figure has an interval from its forks or rounds."
    },
    footer = {
      "",
      "Exit code: 0 measured, 1 the class of --node fails its tests, 2 wrong usage, 3 unknown (a"
          + " benchmark could not be completed), 130 interrupted."
    })
final class BenchCommand implements Callable<Integer> {
  private static final Duration LIMIT = Duration.ofHours(2);

  /** JMH needs Unsafe. Netty would then use it too, and run other code than in our members. */
  private static final List<String> NO_WARNINGS = List.of(
      "--enable-native-access=ALL-UNNAMED",
      "--sun-misc-unsafe-memory-access=allow",
      "-Dio.netty.noUnsafe=true");

  /** Classes are started by name, because the script builds the benchmarks on first use. */
  private static final String BENCHMARKS = "dev.understudy.benchmarks.";

  private static final List<String> PARTS = List.of(
      "modes",
      "load",
      "replication",
      "failover",
      "storage",
      "simulator",
      "crdt",
      "checker",
      "etcd",
      "postgres",
      "library",
      "endurance",
      "snapshot",
      "replication-disk");

  /** How long the full runs of the long parts take, as in the help. */
  private static final Map<String, String> MINUTES = Map.of(
      "modes", "4",
      "load", "3",
      "replication", "14",
      "replication-disk", "3",
      "etcd", "10",
      "postgres", "30 to 60",
      "library", "30",
      "endurance", "8",
      "snapshot", "6");

  /** Here the benchmark's JVM is only a client, which shares the processors with the members. */
  private static final List<String> OF_PROCESSES =
      List.of("etcd", "postgres", "library", "endurance", "snapshot");

  @Parameters(
      paramLabel = "PART",
      description =
          "what to measure; all but etcd, postgres, library, endurance, snapshot and replication-disk unless given")
  private List<String> parts = List.of();

  @Option(
      names = "--quick",
      description = "measure less: about six minutes in all, with rough figures")
  private boolean quick;

  @Option(
      names = "--details",
      description = "with modes: all rows, p99 and where the time goes, instead of one screen."
          + " Any other option or part has this effect too")
  private boolean details;

  @Mixin
  private final Output output;

  @Option(
      names = "--out",
      paramLabel = "FOLDER",
      description = "write results into this existing folder")
  private Path out;

  @Option(
      names = "--node",
      paramLabel = "FILE",
      description =
          "with modes: measure your own store, or your class of E06, next to ours, and write"
              + " into .lab/bench. Give one or more .java files, or a jar. A static method"
              + " start(Cluster) in them starts the members and their helpers")
  private List<Path> files = new ArrayList<>();

  @Option(
      names = "--fetch",
      description = "first get diamond-types from npm into .lab/peers; needs Node.js 26")
  private boolean fetch;

  private final ExerciseDesk desk;
  private final Project project;
  private final Console console;
  private final Interruption interruption;

  BenchCommand(ExerciseDesk desk) {
    this.desk = desk;
    this.project = desk.project();
    this.console = desk.console();
    this.output = new Output(console);
    this.interruption = desk.interruption();
  }

  @Override
  public Integer call() throws InterruptedException, IOException {
    takeFurtherFiles();
    boolean hasOption = details || quick || fetch || output.isJson() || out != null || hasNode();
    boolean isSummary = parts.equals(List.of("modes")) && !hasOption;
    if (parts.isEmpty()) {
      parts = hasNode() ? List.of("modes") : PARTS.subList(0, PARTS.indexOf("etcd"));
    }
    for (String part : parts) {
      if (!PARTS.contains(part)) {
        throw new WrongInput("there is nothing to measure called '" + part + "'; there are "
            + String.join(", ", PARTS) + NearMisses.of(part, PARTS));
      }
    }
    if (isSummary) {
      parts = List.of("modes-summary");
    }
    if (out != null && !Files.isDirectory(out)) {
      throw new WrongInput("--out " + out + ": give a folder that is there");
    }
    if (hasNode()) {
      checkNode();
    }
    if (parts.contains("etcd") && EtcdComparison.version().isEmpty()) {
      throw new WrongInput("there is no etcd on the PATH to compare with: install Debian's"
          + " etcd-server or conda-forge's etcd");
    }
    if (parts.contains("postgres") && Installation.find().isEmpty()) {
      throw new WrongInput(Installation.MISSING);
    }
    if (parts.contains("library")) {
      buildPeer("aeron");
      buildPeer("sofajraft");
    }
    if (fetch) {
      // If this fails, the report says what is missing.
      run(Program.java(BENCHMARKS + "crdt.DiamondTypes").with(peers()));
    }
    Path scratch = Files.createTempDirectory(project.privateFolder("tmp"), "bench");
    scratch.toFile().setExecutable(true, false); // root runs PostgreSQL as another user
    Interruption.Duty duty = interruption.duty(() -> TemporaryFiles.delete(scratch));
    try {
      return measure(scratch);
    } finally {
      TemporaryFiles.delete(scratch);
      duty.done();
    }
  }

  private boolean hasNode() {
    return !files.isEmpty();
  }

  /** The option takes one value, so that a part may follow it. Its further files arrive as parts. */
  private void takeFurtherFiles() {
    Predicate<String> isFile =
        part -> hasNode() && (part.endsWith(".java") || part.endsWith(".jar"));
    parts.stream().filter(isFile).map(Path::of).forEach(files::add);
    parts = parts.stream().filter(isFile.negate()).toList();
  }

  private void buildPeer(String name) throws IOException, InterruptedException {
    Path pom = project.root().resolve("benchmarks").resolve(name).resolve("pom.xml");
    if (!Files.exists(pom)) {
      throw new WrongInput("there is no " + pom + ": measure the library in the full edition");
    }
    console.tell("building the peer " + name + "; the first time fetches it");
    Path wrapper = project.root().resolve(File.separatorChar == '/' ? "mvnw" : "mvnw.cmd");
    Program maven = Program.of(wrapper.toString(), "-B", "-q", "-f", pom.toString())
        .with("-Dpeer.folder=" + Path.of(peers(), name), "compile", "jar:jar")
        .in(project.root());
    if (!run(maven)) {
      throw new NoVerdict(
          name + " could not be fetched and built, see above; nothing was measured");
    }
  }

  private void checkNode() throws IOException {
    if (!parts.stream().allMatch("modes"::equals)) {
      throw new WrongInput(
          "--node measures a store only next to the modes: run bench modes --node");
    }
    if (out != null
        && Files.exists(project.benchmarkResults())
        && Files.isSameFile(out, project.benchmarkResults())) {
      throw new WrongInput(
          "--out " + out + " holds the published results: with --node give another folder");
    }
  }

  /** Compiles the learner's node once for all forks. Returns true if it is a replica of E06. */
  private boolean compileNode(Path folder) {
    try {
      OwnNode own = OwnNode.ofProtocol(files, console::tell);
      boolean hasModes = own.rewritten(unchanged -> unchanged).getName().equals("SemiSyncAndSync");
      if (!hasModes) {
        tryOut(own);
      }
      own.saveIn(folder);
      return hasModes;
    } catch (IllegalArgumentException wrong) {
      throw new WrongInput(wrong.getMessage());
    } catch (LinkageError missing) {
      throw new WrongInput("cannot load the classes of " + files.getFirst() + ": " + missing
          + ". They may use only the JDK and the course's libraries");
    }
  }

  /** Fails before anything is measured. */
  private void tryOut(OwnNode own) {
    if (own.setUp().isEmpty()) {
      String name = own.rewritten(unchanged -> unchanged).getSimpleName();
      console.tell("there is no static method start(Cluster), so the store is three " + name
          + " and no other node");
      own.create(Duration.ofSeconds(1));
      return;
    }
    try (Cluster cluster = Cluster.simulated(1)) {
      own.setUp().orElseThrow().accept(cluster);
      if (cluster.members().isEmpty()) {
        throw new WrongInput("start(Cluster) has started no member: call cluster.start in it");
      }
    }
  }

  private int measure(Path scratch) throws InterruptedException, IOException {
    Path classes = scratch.resolve("node");
    boolean hasModes = hasNode() && compileNode(classes);
    if (hasModes && !desk.passes("06", OwnNode.sources(files.getFirst()))) {
      console.tell("lab: nothing was measured, because " + files.getFirst() + " fails its tests."
          + " Correct it first: a class that does not wait as it must may look fast");
      return Exit.DOES_NOT_HOLD;
    }
    if (!quick && !hasModes) {
      announceDuration();
    }
    Path results = Files.createDirectory(scratch.resolve("results"));
    boolean isLoad = OF_PROCESSES.containsAll(parts);
    // Without the flags for a quick start, which would switch the better compiler off.
    Program benchmarks = Program.of(Program.javaExecutable().toString())
        .with(UserOptions.unlessSet("-XX:+UseSerialGC", "-XX:-UsePerfData"))
        .with(NO_WARNINGS)
        .with(isLoad ? Program.serverFlags() : List.of())
        .with(isLoad ? UserOptions.unlessSet("-Xms256m", "-Xmn64m") : new String[0])
        .with("-Djava.io.tmpdir=" + scratch, "-Djmh.ignoreLock=true")
        .with("-Dunderstudy.starter.flags=" + project.root().resolve("starter/jvm.flags"))
        .with("-Dunderstudy.runs=" + project.privateFolder("bench-runs"))
        .with(hasNode() ? List.of("-Dunderstudy.node=" + classes) : List.of())
        .with("-Dunderstudy.node.has.modes=" + hasModes)
        .with("-cp", System.getProperty("java.class.path"), BENCHMARKS + "reports.BenchMain")
        .with(quick ? "quick" : "full", results.toString(), project.histories().toString(), peers())
        .with(parts.stream().distinct().toList());
    if (!run(benchmarks)) {
      throw new NoVerdict("a benchmark failed, see above; nothing was written");
    }
    if (out != null || hasNode() || !quick) {
      keep(results, out == null ? project.privateFolder("bench") : out);
    }
    console.answer(
        Files.readString(results.resolve(output.isJson() ? "answer/json" : "answer/text")));
    return Exit.HOLDS;
  }

  private void announceDuration() {
    for (String part : parts.stream().distinct().filter(MINUTES::containsKey).toList()) {
      console.tell(part + " takes about " + MINUTES.get(part) + " minutes on two cores");
    }
  }

  private boolean run(Program program) throws IOException, InterruptedException {
    Process process;
    Interruption.Duty duty;
    synchronized (interruption) { // so that no interruption falls between the two
      process = program.start();
      duty = interruption.duty(() -> Program.end(process));
    }
    try {
      boolean hasEnded = Program.follow(process, LIMIT, console::tell);
      interruption.check();
      if (hasEnded && process.exitValue() == Exit.WRONG_INPUT) {
        throw new WrongInput("nothing was written, for the reason above");
      }
      return hasEnded && process.exitValue() == 0;
    } finally {
      duty.done();
    }
  }

  private void keep(Path results, Path folder) throws IOException {
    try (Stream<Path> files = Files.list(results)) {
      for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
        Path kept = folder.resolve(file.getFileName());
        AtomicFile.write(kept, Files.readString(file));
        console.tell("wrote " + kept);
      }
    }
  }

  private String peers() {
    return project.privateFolder("peers").toString();
  }
}
