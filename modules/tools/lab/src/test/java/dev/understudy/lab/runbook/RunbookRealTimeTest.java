package dev.understudy.lab.runbook;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.understudy.cluster.Client;
import dev.understudy.cluster.Outcome;
import dev.understudy.distributed.ClusterFile;
import dev.understudy.distributed.DistributedCluster;
import dev.understudy.lab.CommandLineOnTrial.Result;
import dev.understudy.lab.InEmptyProject;
import dev.understudy.lab.LabProcess;
import dev.understudy.lab.Stalls;
import dev.understudy.lab.cli.Exit;
import dev.understudy.service.Certificates;
import dev.understudy.service.ClusterOperator;
import dev.understudy.service.Curl;
import java.io.IOException;
import java.lang.reflect.Method;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Produces each symptom of the runbook in a cluster of processes, and runs the commands of the page. */
@Tag("real-time")
@Tag("thorough")
@DisabledOnOs(OS.WINDOWS)
@Execution(ExecutionMode.CONCURRENT)
@Timeout(1200)
class RunbookRealTimeTest extends InEmptyProject {
  private static final String DOWN = "A member is down";
  private static final String NO_MAJORITY = "No leader, or no majority";
  private static final String NO_LEADER = "The leader of replication is gone";
  private static final String UPGRADE = "Upgrading the library";
  private static final String FULL = "A full disk";
  private static final String LOST = "A lost disk";
  private static final String UNFIT = "An old or foreign folder";
  private static final String DAMAGED = "A damaged snapshot or journal";
  private static final String INTERRUPTED = "A change of members was interrupted";
  private static final String DISASTER = "A majority is lost for good";
  private static final String LAST = "The last folder is damaged";
  private static final String BAD_DATA = "Bad data: back to a backup";
  private static final String MACHINES = "A restore onto several machines";
  private static final String EXPIRED = "Certificates expire";
  private static final String UNNAMED = "A certificate lacks an address";

  @RegisterExtension
  final Runbook page = new Runbook();

  private final List<Process> nodes = new ArrayList<>();
  private final List<Path> clusters = new ArrayList<>();
  private Path data;

  @AfterEach
  void stop() {
    nodes.forEach(node -> node.destroyForcibly().onExit().join());
    clusters.forEach(cluster -> lab.call("cluster", "stop", "--data", cluster.toString()));
  }

  @Test
  @Follows({DOWN, NO_MAJORITY, FULL, UPGRADE})
  @DisplayName("Members that are down, paused or out of space come back on their folders")
  void outages() throws Exception {
    start("--nodes 3");
    kill("athens");
    page.assertShows(DOWN, said("cluster status"));
    repair(DOWN);

    kill("byzantium");
    page.let("PAUSED", "cyrene");
    must("cluster pause PAUSED");
    page.assertShows(NO_MAJORITY, said("client put toy fox"));
    repair(NO_MAJORITY);

    must("client put large " + "x".repeat(30_000));
    kill("cyrene");
    Process cramped = node(List.of("sh", "-c", "ulimit -f 16; exec \"$@\"", "sh"));
    must("client put large " + "y".repeat(30_000));
    assertThat(cramped.waitFor()).isEqualTo(Exit.DOES_NOT_HOLD);
    page.assertShows(FULL, complaints());
    repair(FULL);

    page.let("OTHER", "athens");
    repair(UPGRADE); // RollingUpgradeRealTimeTest has members of the last release
    assertThat(said("cluster status")).containsPattern("cyrene .* version \\d");
  }

  @Test
  @Follows({LOST, UNFIT, DAMAGED, INTERRUPTED})
  @Tag("exhaustive")
  @DisplayName("Each folder in turn is spoiled and rebuilt, and the data outlive all of them")
  void folders() throws Exception {
    start("--nodes 3");
    Path old = folder.resolve("old");
    kill("athens");
    copy(data.resolve("athens"), old);
    repair(DOWN);
    writeUntilSnapshots("athens", "byzantium");
    kill("athens");
    Files.move(data.resolve("athens"), folder.resolve("lost"));
    page.assertShows(LOST, refusal());
    copy(old, data.resolve("athens"));
    page.assertShows(UNFIT, refusal());
    Files.move(data.resolve("athens"), folder.resolve("unfit"));
    repair(LOST);

    kill("byzantium");
    List<Path> snapshots = files("byzantium", "snap");
    invert(snapshots.subList(snapshots.size() - 1, snapshots.size()));
    // Now the records between two snapshots are needed. Damage after the last may pass for a torn
    // tail.
    invert(files("byzantium", "wal"));
    page.assertShows(DAMAGED, refusal());
    invert(files("byzantium", "wal"));
    node(List.of());
    assertServed();
    page.assertShows(DAMAGED, complaints());
    kill("byzantium");
    repair(DAMAGED);

    kill("cyrene");
    Files.move(data.resolve("cyrene"), folder.resolve("gone"));
    copy(old, data.resolve("cyrene"));
    page.assertShows(UNFIT, refusal());
    repair(UNFIT);

    page.let("NAME", "athens");
    ClusterOperator interrupted = new ClusterOperator(
        data,
        name -> {
          throw new CancellationException();
        },
        progress -> {});
    assertThat(Stalls.repeat(
            "replace athens", () -> catchThrowable(() -> interrupted.replace("athens"))))
        .isInstanceOf(CancellationException.class);
    page.assertShows(INTERRUPTED, said("cluster status"));
    repair(INTERRUPTED);
  }

  @Test
  @Follows({BAD_DATA, DISASTER, MACHINES})
  @DisplayName("The data outlive a mistake, the loss of the majority, and a move to other machines")
  void disasters() throws Exception {
    start("--nodes 2");
    page.let("BACKUP", folder.resolve("nightly"));
    must("backup create --to BACKUP");
    page.let("TIME", Instant.now());
    must("client delete bear");
    must("backup create --to BACKUP");
    page.assertShows(
        BAD_DATA,
        run(page.words("client get bear --data DIR"), Exit.DOES_NOT_HOLD).err());
    recover(BAD_DATA, "second");
    assertServed();

    must("cluster stop");
    Files.move(data.resolve("athens"), folder.resolve("burnt"));
    page.assertShows(DISASTER, said("cluster start"));
    page.let("BACKUP", folder.resolve("rescue"));
    recover(DISASTER, "third");
    assertServed();
    must("cluster stop");

    Map<String, String> members = ClusterFile.local(
            "raft", Duration.ofSeconds(2), List.of("rome", "sparta"), 0)
        .members();
    page.let(
        "LIST", members.entrySet().stream().map(Object::toString).collect(Collectors.joining(",")));
    for (String name : members.keySet()) {
      page.let("NAME", name);
      recover(MACHINES, "machine-of-" + name);
    }
    assertThat(must("client get bear").out()).isEqualTo("brown\n");
  }

  @Test
  @Follows(LAST)
  @Tag("exhaustive")
  @DisplayName("The writes before the damage in the only folder found a new cluster")
  void lastFolder() throws Exception {
    start("--nodes 1");
    must("client put fox crimson");
    must("client put owl grey");
    must("cluster stop");
    Path file = files("athens", "wal").get(0);
    String damaged =
        Files.readString(file, StandardCharsets.ISO_8859_1).replace("crimson", "crimsom");
    Files.writeString(file, damaged, StandardCharsets.ISO_8859_1);
    page.let("NAME", "athens");
    page.let("BACKUP", folder.resolve("rescue"));
    page.assertShows(LAST, said("backup create --to BACKUP"));
    assertThat(said("backup create --to BACKUP")).contains("no backup was made", "--accept-loss");
    recover(LAST, "second");
    assertThat(Files.readString(file, StandardCharsets.ISO_8859_1)).isEqualTo(damaged);
    assertServed();
    run(page.words("client get fox --data DIR"), Exit.DOES_NOT_HOLD);
    run(page.words("client get owl --data DIR"), Exit.DOES_NOT_HOLD);
  }

  @Test
  @DisplayName("The learner of an interrupted add is not listed among the members")
  void learner() throws Exception {
    start("--nodes 2");
    ClusterOperator interrupted = new ClusterOperator(
        data,
        name -> {
          throw new Error("killed"); // after an exception, add removes its learner
        },
        progress -> {});
    assertThat(Stalls.repeat("add delphi", () -> catchThrowable(() -> interrupted.add("delphi"))))
        .hasMessage("killed");
    Result removed = must("cluster remove byzantium");
    assertThat(removed.out()).isEqualTo("byzantium is removed; the members are athens\n");
    assertThat(removed.err()).contains("delphi is a learner without a vote", "cluster add delphi");
    assertThat(must("cluster remove delphi").err()).doesNotContain("learner");
  }

  @Test
  @Follows(NO_LEADER)
  @DisplayName("Replication elects nobody: when its leader is killed, promote makes another one")
  void replication() throws Exception {
    assertThat(start("--mode sync").err()).contains("--timeout applies only to the connections");
    assertThat(said("cluster status")).contains("mode sync");
    kill("athens");
    await(() -> page.shows(NO_LEADER, said("cluster status")));
    repair(NO_LEADER);
  }

  @Test
  @Follows({EXPIRED, UNNAMED})
  @Tag("exhaustive")
  @DisplayName("Certificates are renewed after their end, and gain an address")
  void certificates() throws Exception {
    use("first");
    must("cluster certificates 127.0.0.1");
    endCertificates(Duration.ofDays(5));
    start("--nodes 1");
    page.let("NAME", "athens");
    await(() -> page.shows(EXPIRED, said("cluster status")));
    endCertificates(Duration.ofMinutes(-1));
    page.assertShows(EXPIRED, said("client get bear"));
    repair(EXPIRED);
    assertThat(said("cluster status")).doesNotContain("warns");

    page.let("HOST", "toys.test");
    page.assertShows(UNNAMED, curl("toys.test"));
    repair(UNNAMED);
    await(() -> curl("toys.test").contains("brown"));
  }

  // Following the page

  /** Runs the commands of a section, after which every member takes part and has the data. */
  private void repair(String title) throws Exception {
    follow(title);
    assertServed();
  }

  /** Runs the commands of a section that found a cluster in a new folder, and goes on with that. */
  private void recover(String title, String name) throws Exception {
    page.let("NEW", folder.resolve(name));
    clusters.add(folder.resolve(name));
    follow(title);
    use(name);
  }

  private void follow(String title) throws IOException {
    for (Runbook.Step step : page.steps(title)) {
      if (step.words().get(0).equals("node")) {
        node(List.of(), step.words());
      } else {
        run(step.words(), step.status());
      }
    }
  }

  private void assertServed() throws Exception {
    await(() -> call("cluster status").out().matches("(\\w+ +(leader|follower) .*\\R)+"));
    must("client put toy owl");
    assertThat(must("client get bear").out()).isEqualTo("brown\n");
  }

  // Producing symptoms

  private void use(String name) {
    data = folder.resolve(name);
    page.let("DIR", data);
  }

  private Result start(String options) throws Exception {
    use("first");
    clusters.add(data);
    Result started = must("cluster start --timeout 2s " + options);
    must("client put bear brown");
    return started;
  }

  private void kill(String name) {
    page.let("NAME", name);
    must("cluster kill NAME");
  }

  /** What the member says when it refuses to run. */
  private String refusal() {
    return run(page.words("node NAME --data DIR"), Exit.WRONG_INPUT).err();
  }

  private void writeUntilSnapshots(String... members) throws IOException {
    try (var here = DistributedCluster.joinAsClient(data)) {
      Client client = here.next();
      for (String member : members) {
        while (files(member, "snap").size() < 2) {
          assertThat(Stalls.repeat(
                  "put large", () -> here.cluster().await(client.put("large", "x".repeat(30_000)))))
              .matches(Outcome::isOk);
        }
      }
    }
  }

  private List<Path> files(String member, String kind) throws IOException {
    try (Stream<Path> all = Files.list(data.resolve(member).resolve("journal"))) {
      return all.filter(file -> file.getFileName().toString().matches(kind + "-\\w+\\.\\w+"))
          .sorted()
          .toList();
    }
  }

  /** Damages all but the beginning of each file. A second call undoes that. */
  private static void invert(List<Path> files) throws IOException {
    for (Path file : files) {
      byte[] bytes = Files.readAllBytes(file);
      for (int i = 70; i < bytes.length; i++) {
        bytes[i] ^= -1;
      }
      Files.write(file, bytes);
    }
  }

  private static void copy(Path from, Path to) throws IOException {
    try (Stream<Path> files = Files.walk(from)) {
      for (Path file : files.toList()) {
        Files.copy(file, to.resolve(from.relativize(file)));
      }
    }
  }

  /** No command makes certificates that end so soon. */
  private void endCertificates(Duration fromNow) throws ReflectiveOperationException {
    Method renew =
        Certificates.class.getDeclaredMethod("renew", Path.class, Collection.class, Instant.class);
    renew.setAccessible(true);
    renew.invoke(null, data, List.of(), Instant.now().plus(fromNow));
  }

  /** Asks the member on the loopback interface under another name. */
  private String curl(String host) throws IOException {
    String place =
        host + ":" + URI.create(Curl.url(data, "athens").orElseThrow()).getPort();
    String line = "curl -q -sS --noproxy * --cacert ca.crt --cert tls.crt --key tls.key --resolve "
        + place + ":127.0.0.1 https://" + place + "/kv/bear";
    Process curl = new ProcessBuilder(line.split(" ", -1))
        .directory(data.resolve("tls").toFile())
        .redirectErrorStream(true)
        .start();
    return new String(curl.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
  }

  // Commands

  private Process node(List<String> wrapper) throws IOException {
    return node(wrapper, page.words("node NAME --data DIR"));
  }

  private Process node(List<String> wrapper, List<String> words) throws IOException {
    ProcessBuilder builder = LabProcess.builder(folder, words.toArray(String[]::new));
    builder.command().addAll(0, wrapper);
    Process node = builder.redirectOutput(ProcessBuilder.Redirect.DISCARD).start();
    nodes.add(node);
    return node;
  }

  /** Of the member that was started last. */
  private String complaints() throws IOException {
    return Files.readString(folder.resolve("complaints"));
  }

  private Result call(String line) {
    return lab.call(page.words(line + " --data DIR").toArray(String[]::new));
  }

  private String said(String line) {
    Result result = call(line);
    return result.out() + result.err();
  }

  private Result must(String line) {
    return run(page.words(line + " --data DIR"), Exit.HOLDS);
  }

  private Result run(List<String> words, int status) {
    Result result =
        Stalls.repeatCommand(String.join(" ", words), () -> lab.call(words.toArray(String[]::new)));
    assertThat(result.status()).as("%s: %s", words, result.err()).isEqualTo(status);
    return result;
  }

  private void await(Callable<Boolean> condition) throws Exception {
    Instant end = Instant.now().plus(Duration.ofMinutes(3));
    while (!condition.call()) {
      if (Instant.now().isAfter(end)) {
        throw new AssertionError(
            "waited in vain: " + said("cluster status") + (nodes.isEmpty() ? "" : complaints()));
      }
      Thread.sleep(400);
    }
  }
}
