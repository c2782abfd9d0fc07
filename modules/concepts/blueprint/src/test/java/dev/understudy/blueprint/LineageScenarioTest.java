package dev.understudy.blueprint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.backup.BackupTarget;
import dev.understudy.backup.DirectoryTarget;
import dev.understudy.backup.Kind;
import dev.understudy.backup.Link;
import dev.understudy.backup.Restore;
import dev.understudy.cluster.Client;
import dev.understudy.cluster.ClientMessage.Done;
import dev.understudy.cluster.Cluster;
import dev.understudy.replication.Mode;
import dev.understudy.replication.ReplicationMessage.Standing;
import dev.understudy.replication.lesson.LogReplica;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** A folder knows its backup, members compare theirs, and retries survive a restore. */
class LineageScenarioTest {
  private static final Duration SECONDS = Duration.ofSeconds(3);

  private final BackupTarget vault = DirectoryTarget.inMemory();
  private final BlueprintBackups backups =
      BlueprintBackups.of("diary", vault, Clock.fixed(Instant.EPOCH, ZoneOffset.UTC));
  private final Map<String, Blueprint> programs = new TreeMap<>(); // by member, for its next start
  private final Cluster cluster = Cluster.simulated(1);
  private Diary diary;
  private Blueprint plain;
  private Blueprint older;
  private Blueprint newer;
  private String olderId;
  private String newerId;

  private void backUp(Diary kind) {
    diary = kind;
    plain = diary.design(Mode.QUORUM);
    try (Cluster old = plain.start(Cluster.simulated(2), "x")) {
      diary.write(old, "1");
      olderId = backups.full(old).id();
      diary.write(old, "2");
      newerId = backups.full(old).id();
    }
    older = plain.restoring(Restore.from(vault).toLink(olderId));
    newer = plain.restoring(Restore.from(vault));
  }

  private void start(Blueprint... designs) {
    for (Blueprint design : designs) {
      programs.put(Character.toString('a' + programs.size()), design);
    }
    cluster.startEach(
        name -> programs.get(name).newMember(), programs.keySet().toArray(String[]::new));
  }

  private void restart(String member, Blueprint design) {
    cluster.crash(member);
    programs.put(member, design);
    cluster.restart(member);
  }

  private void replace(String member, Blueprint design) {
    cluster.crash(member);
    cluster.loseDisk(member);
    programs.put(member, design);
    cluster.restart(member);
  }

  @AfterEach
  void close() {
    cluster.close();
  }

  @ParameterizedTest
  @EnumSource
  @DisplayName("A folder keeps its writes with the backup that it began with, and refuses another")
  void usedFolder(Diary kind) {
    backUp(kind);
    start(older);
    diary.write(cluster, "3");
    restart("a", older);
    assertThat(diary.write(cluster, "4")).isEqualTo("13");
    assertThatThrownBy(() -> restart("a", newer))
        .hasMessageContainingAll(
            olderId, newerId, "start without restoring", "use an empty folder");
    restart("a", plain);
    assertThat(diary.read(cluster)).isEqualTo("134");
  }

  @ParameterizedTest
  @EnumSource
  @DisplayName("A folder that began empty refuses a backup, even one without data")
  void unrestoredFolder(Diary kind) {
    diary = kind;
    start(diary.design(Mode.QUORUM));
    backups.full(cluster);
    diary.write(cluster, "1");
    Blueprint restoring = programs.get("a").restoring(Restore.from(vault));
    assertThatThrownBy(() -> restart("a", restoring))
        .hasMessageContainingAll("no recorded backup", "start without restoring");
  }

  @ParameterizedTest
  @EnumSource
  @DisplayName("A folder with a part of a backup is refused without it, and completed with it")
  void interruptedRestore(Diary kind) {
    backUp(kind);
    List<String> refusals = new ArrayList<>();
    for (int seed = 1; seed <= 30; seed++) {
      AtomicReference<Blueprint> program = new AtomicReference<>(newer);
      try (Cluster one = Cluster.simulated(seed).start(() -> program.get().newMember(), "a")) {
        one.crash("a");
        one.loseDisk("a");
        assertThat(Crashes.whileStarting(one, "a", 2 + seed % 2)).isTrue();
        program.set(plain);
        try {
          one.restart("a");
        } catch (RuntimeException refused) {
          refusals.add(refused.getMessage());
          program.set(newer);
          one.crash("a");
          one.restart("a");
          assertThat(diary.read(one)).as("seed " + seed).isEqualTo("12");
        }
      }
    }
    assertThat(refusals).isNotEmpty().allMatch(reason -> reason.contains("only a part of"));
  }

  @ParameterizedTest
  @EnumSource
  @DisplayName("Members with different backups stop, and the error names both")
  void differentBackups(Diary kind) {
    backUp(kind);
    assertThatThrownBy(() -> {
          start(older, older, newer);
          cluster.runFor(SECONDS);
        })
        .hasMessageContainingAll("'c'", olderId, newerId);
  }

  @ParameterizedTest
  @EnumSource
  @DisplayName("A newcomer with another backup stops, and the members that serve go on")
  void wrongNewcomer(Diary kind) {
    backUp(kind);
    start(older, older, older);
    assertRefusesNewcomer("1");
  }

  @ParameterizedTest
  @EnumSource
  @DisplayName("A newcomer with a backup cannot join members that began empty, even rebuilt ones")
  void newcomerAmongUnrestored(Diary kind) {
    backUp(kind);
    start(plain, plain, plain);
    for (String member : List.of("a", "b")) {
      diary.write(cluster, member);
      cluster.runFor(SECONDS);
      replace(member, plain);
      cluster.runFor(SECONDS);
    }
    assertRefusesNewcomer("ab");
  }

  @ParameterizedTest
  @EnumSource(names = {"KEYS", "MACHINE"})
  @DisplayName("Members exchange no entries until they have compared their backups")
  void cutOff(Diary kind) {
    backUp(kind);
    start(older, older, older);
    diary.write(cluster, "3");
    cluster.members().forEach(member -> cluster.hold(member, LineageGuard.Began.class));
    replace("c", newer);
    cluster.runFor(SECONDS);
    assertThat(cluster.state("c", LogReplica.State.class).log())
        .allMatch(entry -> entry.epoch() == BlueprintBackups.EPOCH);
  }

  private void assertRefusesNewcomer(String text) {
    diary.write(cluster, "3");
    cluster.runFor(SECONDS);
    assertThatThrownBy(() -> {
          replace("c", newer);
          cluster.runFor(SECONDS);
        })
        .hasMessageContaining("'c' began with the backup " + newerId);
    assertThat(diary.read(cluster)).isEqualTo(text + "3");
    assertThat(cluster.members()).filteredOn(cluster::isRunning).containsExactly("a", "b");
  }

  @ParameterizedTest
  @EnumSource
  @DisplayName("Empty members without restoring copy the backup of a peer, and then know it")
  void adoption(Diary kind) {
    backUp(kind);
    start(newer, plain, plain);
    cluster.runFor(SECONDS);
    cluster.crash("a");
    assertThat(diary.write(cluster, "3")).isEqualTo("12");
    restart("b", newer);
    assertThatThrownBy(() -> restart("c", older))
        .hasMessageContaining("began with the backup " + newerId);
  }

  @ParameterizedTest
  @EnumSource(names = {"KEYS", "MACHINE"})
  @DisplayName("Members that have heard of a backup do not lead before they have copied it")
  void noLeaderWithoutTheBackup(Diary kind) {
    backUp(kind);
    start(newer, plain, plain);
    cluster.hold("a", Standing.class);
    cluster.runFor(SECONDS);
    assertThat(cluster.leaders()).isEmpty();
    cluster.heal();
    assertThat(diary.read(cluster)).isEqualTo("12");
  }

  @Test
  @DisplayName(
      "Without a leader, a rebuilt member keeps a write from before it has reached its peers")
  void rejoinerWithWrite() {
    backUp(Diary.WITHOUT_LEADER);
    start(newer, newer);
    cluster.partition("a", "b");
    replace("b", plain);
    cluster.await(cluster.join("bob", new Client("b")).put("toy", "bear"));
    cluster.heal();
    cluster.runFor(SECONDS);
    assertThat(cluster.read(ActiveReplica.class, ActiveReplica::data).values())
        .hasSize(2)
        .containsOnly(new TreeMap<>(Map.of("text", "12", "toy", "bear")));
  }

  @ParameterizedTest
  @EnumSource(names = {"KEYS", "MACHINE"})
  @DisplayName("A retry across restores applies once, from a full backup and from an archived log")
  void retry(Diary kind) {
    diary = kind;
    start(diary.design(Mode.QUORUM));
    String text = "";
    for (Kind link : List.of(Kind.FULL, Kind.LOG)) {
      backups.full(cluster);
      cluster.client("bob");
      cluster.cut("a", "bob");
      var answer = diary.append(cluster.client("bob"), "!");
      cluster.runFor(Duration.ofMillis(50));
      assertThat((link == Kind.FULL ? backups.full(cluster) : backups.log(cluster))
              .manifest()
              .kind())
          .isEqualTo(link);
      restoreInPlace();
      backups.full(cluster);
      restoreInPlace();
      cluster.heal();
      assertThat(cluster.await(answer)).contains(text);
      text += "!";
      assertThat(diary.read(cluster)).isEqualTo(text);
    }
  }

  @ParameterizedTest
  @CsvSource({"KEYS, FULL", "KEYS, LOG", "MACHINE, FULL", "MACHINE, LOG"})
  @DisplayName("A retry is applied once if all members begin again with a restoring design")
  void retryAtAllMembers(Diary kind, Kind link) {
    diary = kind;
    plain = diary.design(Mode.QUORUM);
    start(plain, plain, plain);
    backups.full(cluster);
    diary.write(cluster, "1");
    cluster.members().forEach(member -> cluster.cut(member, "alice"));
    var answer = diary.append(cluster.client("alice"), "!");
    cluster.runFor(Duration.ofMillis(50));
    Link made = link == Kind.FULL ? backups.full(cluster) : backups.log(cluster);
    Blueprint restoring = plain.restoring(Restore.from(vault).toLink(made.id()));
    cluster.members().forEach(cluster::crash);
    cluster.members().forEach(cluster::loseDisk);
    cluster.heal();
    programs.replaceAll((member, old) -> restoring);
    cluster.members().forEach(cluster::restart);
    assertThat(cluster.await(answer)).contains("1");
    backups.full(cluster);
    assertThat(diary.at(Restore.from(vault))).isEqualTo("1!");
  }

  @ParameterizedTest
  @EnumSource(names = {"KEYS", "MACHINE"})
  @DisplayName(
      "The first write of a new client is no retry, although a backup has its name and number")
  void namesake(Diary kind) {
    diary = kind;
    plain = diary.design(Mode.QUORUM);
    try (Cluster old = plain.start(Cluster.simulated(1), "a")) {
      diary.write(old, "1");
      backups.full(old);
    }
    start(plain);
    cluster.crash("a");
    cluster.loseDisk("a");
    var answer = diary.append(cluster.client("alice"), "1");
    backups.restore(cluster);
    assertThat(cluster.await(answer)).contains("1");
    assertThat(diary.read(cluster)).isEqualTo("11");
  }

  @Test
  @DisplayName("Without a leader, a retry across a restore is not applied again")
  void retryWithoutLeader() {
    backUp(Diary.WITHOUT_LEADER);
    start(newer);
    cluster.hold("a", Done.class);
    var answer = diary.append(cluster.client("bob"), "!");
    cluster.runFor(Duration.ofMillis(50));
    backups.takeOver(cluster);
    replace("a", plain.restoring(Restore.from(vault)));
    cluster.runFor(SECONDS);
    cluster.heal();
    cluster.await(answer);
    assertThat(diary.read(cluster)).isEqualTo("12!");
  }

  private void restoreInPlace() {
    cluster.crash("a");
    cluster.loseDisk("a");
    backups.restore(cluster);
  }
}
