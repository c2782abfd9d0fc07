package dev.understudy.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import dev.understudy.cluster.Client;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.TypeRules;
import dev.understudy.cluster.fault.Fault;
import dev.understudy.cluster.fault.Fault.Traffic;
import dev.understudy.cluster.trace.Recorder.Keep;
import dev.understudy.forms.internal.Difference;
import io.vertx.core.Future;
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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A state that reads back as another value reaches no disk and no other member. */
// A member finds its rules by reflection, and a corrected release keeps the names of its types.
@SuppressWarnings({"UnusedVariable", "SameNameButDifferent"})
class ReadBackScenarioTest {
  /** Sets the value of a key, or removes the key if the value is null. Without a key it only counts. */
  record Put(String key, String value, String ballast) {}

  abstract static class Store<V> implements StateMachine<Put, Integer, Map<String, V>> {
    Map<String, V> all = new TreeMap<>();

    abstract V valueOf(String text);

    @Override
    public Integer apply(Put put) {
      if (!isReadOnly(put)) {
        all.compute(put.key(), (key, old) -> put.value() == null ? null : valueOf(put.value()));
      }
      return all.size();
    }

    @Override
    public boolean isReadOnly(Put put) {
      return put.key() == null;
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

  static final class DeclaredPages extends Pages {
    static final TypeRules TYPES = TypeRules.defaults().mayDiffer(Page.class, "cache");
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

  private static final String BALLAST = "x".repeat(1_000_000);
  private static final int LIMIT = 68; // such commands, for 64 MiB
  private static final RaftOptions OPTIONS = RaftOptions.defaults().withOperator(any -> true);

  @AutoClose
  private final Cluster cluster = Cluster.simulated(1);

  private final Map<String, RaftServer> servers = new TreeMap<>();
  private final Map<String, Store<?>> machines = new TreeMap<>();
  private Supplier<Store<?>> release;
  private RaftOptions options = OPTIONS;
  private long heapBytes = Long.MAX_VALUE;

  private void start(Supplier<Store<?>> first, String... names) {
    release = first;
    cluster.keep(Keep.NOTHING);
    cluster.startEach(this::newServer, names);
    cluster.awaitLeader();
  }

  private RaftServer newServer(String name) {
    machines.put(name, release.get());
    servers.put(name, new RaftServer(machines.get(name), options));
    servers.get(name).logLimit.simulatedHeapBytes = heapBytes;
    return servers.get(name);
  }

  private void restart(String name) {
    cluster.crash(name);
    cluster.restart(name);
    cluster.runFor(Duration.ofSeconds(5));
  }

  private void put(String key, String value, String ballast) {
    cluster.await(submit("alice", new Put(key, value, ballast)));
  }

  private Future<Integer> submit(String client, Put put) {
    return RaftClient.of(Pages.class, cluster.client(client)).submit(put);
  }

  private <T> Future<T> ended(Future<T> call) {
    cluster.runUntil(call::isComplete, Duration.ofMinutes(1));
    return call;
  }

  /** Writes until the log is full, and lets a snapshot on another thread end. */
  private void fill(int commands) {
    for (int i = 0; i < commands; i++) {
      put("ballast", "", BALLAST);
    }
    cluster.runFor(Duration.ofSeconds(2));
  }

  private Throwable failureOfWrite() {
    return ended(submit("alice", new Put("refused", "", ""))).cause();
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
      "A constructor that resets a cache fails every snapshot, on any thread, while it differs")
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
    }
    assertThat(ended(servers.get("athens").snapshot()).cause())
        .hasMessageContainingAll("Page.cache would read back", "mayDiffer(Page.class, \"cache\")");
    cluster.runFor(Duration.ofSeconds(1));
    assertThat(servers.get("athens").status().logStart()).isZero();
    assertThat(warnings("athens"))
        .singleElement()
        .asString()
        .contains("keeps its log", "Page.cache");
    assertThat(cluster.setAside("athens")).isEmpty();
    put("page", null, "");
    cluster.runFor(Duration.ofMinutes(2));
    assertThat(warnings("athens")).isEmpty();
    assertThat(servers.get("athens").status().logStart()).isPositive();
  }

  @Test
  @DisplayName("A field that may differ gives no warning, also next to members without the rule")
  void declared() {
    start(Pages::new, "athens", "byzantium", "cyrene");
    put("page", "text", "");
    release = DeclaredPages::new;
    restart("athens");
    snapshot("athens");
    restart("athens");
    cluster.runFor(Duration.ofMinutes(1));
    servers.keySet().forEach(name -> assertThat(warnings(name)).isEmpty());
  }

  @Test
  @Tag("thorough")
  @DisplayName(
      "A full log refuses writes and serves reads and backups, until the class is corrected")
  void limit() {
    start(Users::new, "athens");
    put("alice", "h4sh", "");
    fill(LIMIT);
    for (int i = 0; i < 2; i++) {
      assertThat(failureOfWrite())
          .isExactlyInstanceOf(RefusedException.class)
          .hasMessageContainingAll("the log of athens is full", "User.hash");
      assertThat(ended(submit("alice", new Put(null, null, ""))).result()).isEqualTo(2);
      restart("athens");
    }
    assertThat(recovered(backup()).get("alice").hash()).isEqualTo("h4sh");
    release = CorrectedUsers::new;
    restart("athens");
    assertThat(servers.get("athens").status().logStart()).isPositive();
    restart("athens");
    put("bob", "", "");
    assertThat(machines.get("athens").all).containsOnlyKeys("alice", "ballast", "bob");
    assertThat(machines.get("athens").all.get("alice")).isEqualTo(new CorrectedUsers.User("h4sh"));
    assertThat(warnings("athens")).isEmpty();
  }

  @Test
  @Tag("thorough")
  @DisplayName(
      "A retry of the command that has filled the log gets its result from the next leader")
  void retry() {
    start(Pages::new, "athens", "byzantium", "cyrene");
    fill(LIMIT - 1);
    String leader = cluster.awaitLeader();
    long loss = cluster.begin(new Fault.Loss(new Traffic(leader, "alice", "Done"), 1));
    Future<Integer> last = submit("alice", new Put("last", "", BALLAST));
    cluster.runUntil(
        () -> servers.values().stream().allMatch(it -> it.logLimit.cause().isPresent()),
        Duration.ofSeconds(5));
    assertThat(last.isComplete()).isFalse();
    cluster.crash(leader);
    assertThat(ended(last).result()).isEqualTo(2);
    cluster.end(loss);
    assertThat(failureOfWrite()).isExactlyInstanceOf(RefusedException.class);
    release = DeclaredPages::new;
    cluster.restart(leader);
    List.copyOf(servers.keySet()).forEach(this::restart);
    put("page", "text", "");
    cluster.runFor(Duration.ofSeconds(2));
    machines.values().forEach(it -> assertThat(it.all).containsOnlyKeys("ballast", "last", "page"));
  }

  @Test
  @Tag("thorough")
  @DisplayName("A snapshot that throws on another thread has the same limit, and so have refusals")
  void refusals() {
    start(
        () -> new Users() {
          @Override
          public boolean isSnapshotImmutable() {
            return true;
          }

          @Override
          public Map<String, User> snapshot() {
            throw new IllegalStateException("broken ".repeat(1000));
          }
        },
        "athens");
    fill(LIMIT);
    int refused = 0;
    while (refused < 5000 && failureOfWrite() instanceof RefusedException) {
      refused++;
    }
    assertThat(refused).as("refusals of 4,000 characters in 16 MiB").isBetween(3000, 4200);
    long last = servers.get("athens").status().lastIndex();
    assertThat(failureOfWrite())
        .isInstanceOf(OutcomeUnknownException.class)
        .hasMessageContaining("broken");
    assertThat(servers.get("athens").status().lastIndex()).isEqualTo(last);
  }

  @Test
  @Tag("thorough")
  @DisplayName(
      "A snapshot that only waits for a voter's upgrade is taken at the limit, and refuses nothing")
  void noLimit() {
    record User(String hash, boolean isActive) {}
    class Extended extends Store<User> {
      @Override
      User valueOf(String text) {
        return new User(text, true);
      }
    }
    start(CorrectedUsers::new, "athens", "byzantium", "cyrene");
    release = Extended::new;
    restart("athens");
    cluster.await(new RaftAdmin(cluster.client("operator"), "").transfer("athens"));
    fill(LIMIT - 1);
    assertThat(warnings("athens").toString()).contains("cannot read it");
    fill(3);
    assertThat(servers.get("athens").status().logStart()).isPositive();
  }

  @Test
  @DisplayName("A small heap lowers the limit, also below the size at which a snapshot is due")
  void smallHeap() {
    heapBytes = 32 << 20;
    options = OPTIONS.withSnapshotBytes(100 << 20);
    start(Users::new, "athens");
    fill(10);
    assertThat(warnings("athens"))
        .as("a healthy member takes snapshots instead")
        .isEmpty();
    snapshot("athens");
    put("alice", "h4sh", "");
    fill(3);
    assertThat(failureOfWrite()).isExactlyInstanceOf(RefusedException.class);
    heapBytes = 1 << 20;
    restart("athens");
    assertThat(machines.get("athens").all).as("a replay has no limit").containsKey("ballast");
  }

  @Test
  @DisplayName("Renewals of a lease outlast the commands, but do not fill the heap")
  void leases() {
    heapBytes = 24 << 20;
    start(Pages::new, "athens");
    fill(2);
    assertThat(failureOfWrite()).isExactlyInstanceOf(RefusedException.class);
    Client holder = cluster.client("holder");
    String value = "x".repeat(900);
    int renewals = 0;
    while (renewals < 2000
        && cluster.await(holder.compareAndSet("job", null, value)).isOk()) {
      renewals++;
    }
    assertThat(renewals).isBetween(1, 600);
  }

  @Test
  @DisplayName("A restart makes no room for further refusals")
  void refusalsOverRestart() {
    heapBytes = 1 << 20;
    start(Pages::new, "athens");
    fill(1);
    int refused = 0;
    while (refused < 1000 && failureOfWrite() instanceof RefusedException) {
      refused++;
    }
    assertThat(refused).as("refusals in 16 KiB").isBetween(10, 100);
    restart("athens");
    assertThat(failureOfWrite()).isInstanceOf(OutcomeUnknownException.class);
  }

  @Test
  @DisplayName("A hidden value stays in the log, which a restart and a backup both use")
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
  @DisplayName("A lagging follower gets the last good snapshot, and the hidden value from the log")
  void lagging() {
    start(Users::new, "athens", "byzantium", "cyrene");
    String leader = cluster.awaitLeader();
    String behind = leader.equals("cyrene") ? "athens" : "cyrene";
    cluster.crash(behind);
    fill(3);
    snapshot(leader);
    put("alice", "h4sh", "");
    assertThat(ended(servers.get(leader).snapshot()).failed()).isTrue();
    cluster.restart(behind);
    cluster.runFor(Duration.ofSeconds(5));
    assertThat(servers.get(behind).status().logStart()).isPositive();
    assertThat(machines.get(behind).all.get("alice")).isEqualTo(new Users.User("h4sh"));
  }

  @Test
  @DisplayName("An initial state that differs is backed up as the log alone, and never as a state")
  void initialState() {
    class Admin extends Users {
      Admin() {
        all.put("admin", new User("h4sh"));
      }
    }
    start(Admin::new, "athens");
    put("alice", "s3cret", "");
    assertThat(recovered(backup()).get("alice").hash()).isEqualTo("s3cret");
    assertThatThrownBy(() -> RaftBackup.of(new Admin(), 1)).hasMessageContaining("User.hash");
  }

  @Test
  @DisplayName("A marked snapshot is reported and kept, until a corrected constructor has read it")
  void marked() {
    record Page(String text, List<Integer> cache) {}
    class Corrected extends Store<Page> {
      @Override
      Page valueOf(String text) {
        return new Page(text, List.of());
      }
    }
    try (OldFolder folder = new OldFolder()) {
      folder
          .ran(new Pages())
          .marked(
              "{\"page\":{\"text\":\"text\",\"cache\":[4]}}", new Difference("Page.cache", false));
      RaftServer server = folder.start(new Pages());
      assertThat(server.health().warnings().toString()).contains("has restored", "Page.cache");
      assertThatThrownBy(() -> folder.cluster.await(server.snapshot()))
          .hasMessageContainingAll("the last snapshot has values", "Page.cache");
      assertThat(folder
              .cluster
              .await(RaftBackup.take(folder.cluster.client("olga"), ""))
              .toString())
          .contains("A restore changes values of Page.cache");
      Corrected corrected = new Corrected();
      RaftServer healed = folder.start(corrected);
      assertThat(corrected.all.get("page")).isEqualTo(new Page("text", List.of(4)));
      assertThat(healed.health().warnings()).isEmpty();
      folder.cluster.await(healed.snapshot());
    }
  }

  @Test
  @DisplayName("A marked snapshot that lacks the value is reported until the next one replaces it")
  void markedAndHidden() {
    try (OldFolder folder = new OldFolder()) {
      folder.ran(new Users()).marked("{\"alice\":{}}", new Difference("User.hash", true));
      RaftServer server = folder.start(new CorrectedUsers());
      assertThat(server.health().warnings().toString()).contains("User.hash", "before-snapshot");
      folder.cluster.await(server.snapshot());
      folder.cluster.runFor(Duration.ofSeconds(1));
      assertThat(server.health().warnings()).isEmpty();
    }
  }

  @Test
  @Tag("thorough")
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
    assertThat(ended(servers.get("athens").snapshot()).cause()).hasMessageContaining("User.hash");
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
