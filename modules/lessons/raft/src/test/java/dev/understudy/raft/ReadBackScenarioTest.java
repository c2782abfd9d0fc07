package dev.understudy.raft;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.SetAside;
import dev.understudy.cluster.TypeRules;
import dev.understudy.cluster.fault.Fault;
import io.vertx.core.Future;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A state that reads back as another value keeps its service, and loses nothing in silence. */
// A member finds its rules by reflection, and a corrected release keeps the names of its types.
@SuppressWarnings({"UnusedVariable", "SameNameButDifferent"})
class ReadBackScenarioTest {
  /** Sets the value of a key, or removes the key if the value is null. */
  record Put(String key, String value, String ballast) {}

  abstract static class Store<V> implements StateMachine<Put, Integer, Map<String, V>> {
    Map<String, V> all = new TreeMap<>();

    abstract V valueOf(String text);

    @Override
    public Integer apply(Put put) {
      all.compute(put.key(), (key, old) -> put.value() == null ? null : valueOf(put.value()));
      return all.size();
    }

    @Override
    public Map<String, V> snapshot() {
      return new TreeMap<>(all);
    }

    @Override
    public void restore(Map<String, V> state) {
      all = new TreeMap<>(state);
    }
  }

  @JsonIgnoreProperties(ignoreUnknown = true)
  record Page(String text, List<Integer> cache) {
    Page {
      cache = new ArrayList<>();
    }
  }

  static class Pages extends Store<Page> {
    @Override
    Page valueOf(String text) {
      Page page = new Page(text, null);
      page.cache().add(text.length());
      return page;
    }
  }

  static class Users extends Store<Users.User> {
    record User(
        @JsonProperty(access = JsonProperty.Access.WRITE_ONLY)
        String hash) {}

    @Override
    User valueOf(String text) {
      return new User(text.isEmpty() ? null : text);
    }
  }

  static final class CorrectedUsers extends Store<CorrectedUsers.User> {
    record User(String hash) {}

    @Override
    User valueOf(String text) {
      return new User(text);
    }
  }

  private static final String BALLAST = "x".repeat(200_000);
  private static final RaftOptions OPTIONS = RaftOptions.defaults().withOperator(any -> true);

  @AutoClose
  private final Cluster cluster = Cluster.simulated(1);

  private final Map<String, RaftServer> servers = new TreeMap<>();
  private final Map<String, Store<?>> machines = new TreeMap<>();
  private Supplier<Store<?>> release;
  private RaftOptions options = OPTIONS;

  private void start(Supplier<Store<?>> first, String... names) {
    release = first;
    cluster.startEach(this::newServer, names);
    cluster.awaitLeader();
  }

  private RaftServer newServer(String name) {
    machines.put(name, release.get());
    servers.put(name, new RaftServer(machines.get(name), options));
    return servers.get(name);
  }

  private void restart(String name) {
    cluster.crash(name);
    cluster.restart(name);
    cluster.runFor(Duration.ofSeconds(5));
  }

  private void put(String key, String value, String ballast) {
    cluster.await(
        RaftClient.of(Pages.class, cluster.client("alice")).submit(new Put(key, value, ballast)));
  }

  private List<String> warnings(String name) {
    return servers.get(name).health().warnings();
  }

  private void snapshot(String name) {
    cluster.await(servers.get(name).snapshot());
  }

  private RaftBackup backup() {
    return cluster.await(RaftBackup.take(cluster.client("operator"), ""));
  }

  /** The state of a new cluster that has restored the backup with the corrected class. */
  private static Map<String, CorrectedUsers.User> recovered(RaftBackup backup) {
    CorrectedUsers users = new CorrectedUsers();
    try (Cluster fresh = Cluster.simulated(2)) {
      var written = new TreeSet<String>();
      fresh.startEach(
          name -> written.add(name)
              ? new BackupScenarioTest.Writer(backup.journalFor(List.of(name)))
              : new RaftServer(users),
          "ithaca");
      fresh.crash("ithaca");
      fresh.restart("ithaca");
      fresh.runFor(Duration.ofSeconds(5));
    }
    return users.all;
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @DisplayName(
      "A constructor that resets a cache gets its snapshots, and a warning while it differs")
  void cache(boolean isImmutable) {
    options = OPTIONS.withSnapshotEvery(10);
    start(
        () -> new Pages() {
          @Override
          public boolean isSnapshotImmutable() {
            return isImmutable;
          }
        },
        "athens");
    for (int i = 0; i < 30; i++) {
      put("page", "text " + i, "");
      cluster.runFor(Duration.ofSeconds(1));
    }
    assertThat(servers.get("athens").status().logStart()).isGreaterThan(20);
    assertThat(warnings("athens"))
        .singleElement()
        .asString()
        .contains("Page.cache would read back", "mayDiffer(Page.class, \"cache\")");
    long snapshot = servers.get("athens").snapshots.last().index();
    put("page", null, "");
    cluster.runFor(Duration.ofMinutes(1));
    assertThat(warnings("athens")).isEmpty();
    assertThat(servers.get("athens").snapshots.last().index()).isEqualTo(snapshot);
  }

  @Test
  @DisplayName("A field that may differ gives no warning and no file, also after a restart")
  void declared() {
    class Declared extends Pages {
      static final TypeRules TYPES = TypeRules.defaults().mayDiffer(Page.class, "cache");
    }
    start(Pages::new, "athens", "byzantium", "cyrene");
    put("page", "text", "");
    cluster.runFor(Duration.ofSeconds(1));
    snapshot("athens");
    release = Declared::new;
    restart("athens");
    cluster.runFor(Duration.ofMinutes(1));
    assertThat(warnings("athens")).as("next to members without the rule").isEmpty();
    restart("byzantium");
    restart("cyrene");
    snapshot("byzantium");
    cluster.runFor(Duration.ofMinutes(1));
    servers.keySet().forEach(name -> assertThat(warnings(name)).isEmpty());
    assertThat(cluster.setAside("byzantium")).isEmpty();
  }

  @Test
  @DisplayName("A corrected constructor gets its value from the snapshot, without a warning")
  void corrected() {
    record Page(String text, List<Integer> cache) {}
    class Corrected extends Store<Page> {
      @Override
      Page valueOf(String text) {
        return new Page(text, List.of());
      }
    }
    start(Pages::new, "athens");
    put("page", "text", "");
    snapshot("athens");
    restart("athens");
    assertThat(warnings("athens")).singleElement().asString().contains("has restored");
    release = Corrected::new;
    restart("athens");
    assertThat(machines.get("athens").all.get("page")).isEqualTo(new Page("text", List.of(4)));
    assertThat(warnings("athens")).isEmpty();
  }

  @Test
  @DisplayName("A hidden value stays in the log for a while, which a restart and a backup both use")
  void held() {
    options = OPTIONS.withSnapshotEvery(2);
    start(Users::new, "athens");
    put("alice", "h4sh", "");
    for (int i = 0; i < 10; i++) {
      put("bob", "", "");
    }
    restart("athens");
    assertThat(machines.get("athens").all.get("alice")).isEqualTo(new Users.User("h4sh"));
    assertThat(warnings("athens")).singleElement().asString().contains("User.hash", "annotation");
    assertThat(recovered(backup()).get("alice").hash()).isEqualTo("h4sh");
  }

  @Test
  @DisplayName("A new member gets a hidden value from the log, and not a snapshot without it")
  void newMember() {
    start(Users::new, "athens");
    put("alice", "h4sh", "");
    options = OPTIONS.joining();
    cluster.startEach(this::newServer, "byzantium");
    cluster.await(new RaftAdmin(cluster.client("operator"), "").add("byzantium"));
    cluster.runFor(Duration.ofSeconds(5));
    assertThat(machines.get("byzantium").all.get("alice")).isEqualTo(new Users.User("h4sh"));
  }

  @Test
  @Tag("thorough")
  @DisplayName(
      "Log and disk stay bounded, and the first file that was set aside restores the value")
  void bounded(@TempDir Path folder) throws IOException {
    start(Users::new, "athens");
    put("alice", "h4sh", "");
    for (int i = 0; i < 450; i++) { // 90 MB
      put("bob", "", BALLAST);
      RaftServer.Status status = servers.get("athens").status();
      assertThat(status.lastIndex() - status.logStart()).isLessThan(50);
    }
    List<SetAside> files = cluster.setAside("athens");
    assertThat(files).hasSizeBetween(2, 5);
    assertThat(cluster.diskBytes("athens")).isLessThan(60_000_000);
    Path first = Files.write(folder.resolve("first"), files.get(0).lines());
    assertThat(recovered(RaftBackup.read(first)).get("alice").hash()).isEqualTo("h4sh");
  }

  @Test
  @DisplayName("A member that restores a doubtful snapshot warns, and so does a backup of that")
  void restored() {
    options = OPTIONS.withSnapshotEvery(1000);
    start(Users::new, "athens", "byzantium", "cyrene");
    String leader = cluster.awaitLeader();
    String behind = leader.equals("cyrene") ? "athens" : "cyrene";
    cluster.crash(behind);
    put("alice", "h4sh", BALLAST);
    for (int i = 0; i < 5; i++) {
      put("bob", "", BALLAST);
    }
    snapshot(leader);
    cluster.restart(behind);
    cluster.runFor(Duration.ofSeconds(5));
    assertThat(warnings(behind).toString()).contains("has restored a snapshot", "User.hash");
    assertThat(backup().toString()).contains("A restore changes values of User.hash");

    restart(leader);
    assertThat(warnings(leader).toString()).contains("has restored a snapshot", "User.hash");
    put("carol", "", "");
    cluster.runFor(Duration.ofSeconds(1));
    snapshot(leader);
    assertThat(warnings(leader).toString()).doesNotContain("User.hash");
    assertThat(cluster.setAside(leader)).hasSize(2);
  }

  @Test
  @DisplayName("Whenever a crash interrupts the snapshot, the log or the file has the value")
  void crashes() {
    start(Users::new, "athens");
    for (int millis = 0; millis < 15; millis++) {
      String hash = "h4sh-" + millis + ".";
      put("alice", hash, "");
      Future<Long> unused = servers.get("athens").snapshot();
      cluster.runFor(Duration.ofMillis(millis));
      restart("athens");
      assertThat(machines.get("athens").all + " " + cluster.setAside("athens")).contains(hash);
    }
    assertThat(machines.get("athens").all.get("alice")).isEqualTo(new Users.User(null));
  }

  @Test
  @DisplayName("One hidden value in a large state is found by the first snapshot")
  void large() {
    class Many extends Users {
      Many() {
        for (int i = 0; i < 30_000; i++) {
          all.put("user " + i, new User(null));
        }
      }
    }
    start(Many::new, "athens");
    put("user 17777", "h4sh", "");
    snapshot("athens");
    assertThat(warnings("athens")).singleElement().asString().contains("User.hash");
  }

  @Test
  @DisplayName("A disk without room for the file gives a warning, and the member goes on")
  void fullDisk() {
    start(Pages::new, "athens");
    for (int i = 0; i < 10; i++) {
      put("page", "text", BALLAST);
    }
    cluster.begin(new Fault.DiskFull("athens", 1_000_000));
    snapshot("athens");
    put("page", "more", "");
    assertThat(warnings("athens").toString()).contains("could not set aside");
    assertThat(cluster.setAside("athens")).isEmpty();
  }

  @Test
  @DisplayName("A state whose snapshot fails still gets its backup")
  void failing() {
    start(
        () -> new Users() {
          @Override
          public Map<String, User> snapshot() {
            if (!all.isEmpty()) {
              throw new IllegalStateException("broken");
            }
            return all;
          }
        },
        "athens");
    put("alice", "h4sh", "");
    assertThat(recovered(backup())).containsOnlyKeys("alice");
  }

  @Test
  @DisplayName("Annotations are logged once at the start, and are no warning")
  void annotations() {
    List<String> logged = new ArrayList<>();
    Handler handler = new Handler() {
      @Override
      public void publish(LogRecord entry) {
        if (entry.getMessage().startsWith("annotated: ")) { // other tests log meanwhile
          logged.add(entry.getMessage());
        }
      }

      @Override
      public void flush() {}

      @Override
      public void close() {}
    };
    Logger log = Logger.getLogger(RaftServer.class.getName());
    log.addHandler(handler);
    try {
      start(Users::new, "annotated");
      put("bob", "", "");
      snapshot("annotated");
    } finally {
      log.removeHandler(handler);
    }
    assertThat(logged).singleElement().asString().contains("@JsonProperty on User.hash");
    assertThat(warnings("annotated")).isEmpty();
  }
}
