package dev.understudy.blueprint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.backup.BackupTarget;
import dev.understudy.backup.Backups;
import dev.understudy.backup.DirectoryTarget;
import dev.understudy.backup.Link;
import dev.understudy.backup.Restore;
import dev.understudy.backup.Verification;
import dev.understudy.blueprint.internal.ScratchDisk;
import dev.understudy.cluster.Client;
import dev.understudy.cluster.ClientMessage.Request;
import dev.understudy.cluster.Cluster;
import dev.understudy.replication.Mode;
import dev.understudy.sim.internal.Blocking;
import dev.understudy.storage.Command;
import dev.understudy.storage.DurableStore;
import io.vertx.core.Future;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The archive of a log, and restores to before a write or to a time. */
class LogArchiveScenarioTest {
  private static final Duration SECOND = Duration.ofSeconds(1);

  private final BackupTarget vault = DirectoryTarget.inMemory();
  private Cluster cluster;
  private BlueprintBackups backups;

  private void start(Blueprint design) {
    cluster = design.start(Cluster.simulated(1), "a", "b", "c");
    backups = BlueprintBackups.of("diary", vault, BlueprintBackups.clockOf(cluster));
  }

  private Restore now() {
    cluster.runFor(SECOND);
    Instant time = BlueprintBackups.clockOf(cluster).instant();
    cluster.runFor(SECOND);
    return Restore.from(vault).toTime(time);
  }

  @AfterEach
  void close() {
    cluster.close();
  }

  @ParameterizedTest
  @EnumSource(names = {"KEYS", "MACHINE"})
  @DisplayName("A restore stops before a write or at a time, across links and a failover")
  void beforeMistake(Diary diary) {
    start(diary.design(Mode.QUORUM));
    diary.write(cluster, "1");
    backups.full(cluster);
    diary.write(cluster, "2");
    backups.log(cluster);
    Restore then = now();
    cluster.crash("c");
    diary.write(cluster, "3");
    Client oscar = cluster.join("oscar", Client.concurrent());
    cluster.await(Future.all(diary.append(oscar, ""), diary.append(oscar, "!")));
    diary.write(cluster, "4");
    assertThat(backups.full(cluster).id()).isEqualTo("000004-full");
    assertThat(diary.at(then)).isEqualTo("12");
    assertThat(diary.at(backups.before(write -> write.client().equals("oscar"))))
        .isEqualTo("123");
    assertThat(diary.at(Restore.from(vault))).isEqualTo("123!4");
    assertThat(Blocking.await(
                () -> Verification.of(vault, Clock.fixed(Instant.EPOCH, ZoneOffset.UTC))
                    .ofLink("000003-log")
                    .on(new ScratchDisk()))
            .id())
        .isEqualTo("000003-log");
  }

  @Test
  @DisplayName("A command that the machine has refused is refused again in a restore")
  void refusedCommand() {
    Diary diary = Diary.MACHINE;
    start(diary.design(Mode.QUORUM));
    backups.full(cluster);
    assertThat(cluster.await(diary.append(cluster.client("alice"), "?"))).isEmpty();
    diary.write(cluster, "1");
    backups.log(cluster);
    assertThat(diary.at(Restore.from(vault))).isEqualTo("1");
  }

  @Test
  @DisplayName("A write that the members have ignored as stale is not in the archive")
  void stale() {
    start(Diary.KEYS.design(Mode.QUORUM));
    backups.full(cluster);
    cluster.client("bob");
    cluster.tell("test", "c", new Request("bob", 2, new Command.Get("text")));
    cluster.runFor(SECOND);
    cluster.tell("test", "c", new Request("bob", 1, new Command.Append("text", "late")));
    cluster.runFor(SECOND);
    backups.log(cluster);
    assertThat(Diary.KEYS.at(Restore.from(vault))).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(longs = {-3_600_000, -500, 500, 3_600_000})
  @DisplayName("A leader's wrong clock leaves the times of one link in doubt, and no write")
  void wrongClock(long skewMillis) {
    Diary diary = Diary.KEYS;
    start(diary.design(Mode.QUORUM));
    backups.full(cluster);
    diary.write(cluster, "1");
    Restore earlier = now();
    backups.log(cluster);
    Restore meanwhile = now();
    cluster.skew("c", Duration.ofMillis(skewMillis));
    diary.write(cluster, "2");
    backups.log(cluster);
    cluster.skew("c", Duration.ZERO);
    backups.log(cluster);
    diary.write(cluster, "3");
    Restore later = now();
    diary.write(cluster, "4");
    backups.log(cluster);
    assertThatThrownBy(() -> diary.at(meanwhile))
        .hasMessageContainingAll("go backwards", "backups.before(");
    assertThat(diary.at(earlier)).isEqualTo("1");
    assertThat(diary.at(later)).isEqualTo("123");
    assertThat(diary.at(backups.before(Diary.writeOf("2")))).isEqualTo("1");
  }

  @Test
  @DisplayName("The log is archived whatever the clock of the backups says")
  void foreignClock() {
    start(Diary.KEYS.design(Mode.QUORUM));
    backups = BlueprintBackups.of("diary", vault, Clock.fixed(Instant.EPOCH, ZoneOffset.UTC));
    backups.full(cluster);
    Diary.KEYS.write(cluster, "1");
    Diary.KEYS.write(cluster, "2");
    backups.full(cluster);
    assertThat(Diary.KEYS.at(backups.before(Diary.writeOf("2")))).isEqualTo("1");
  }

  @Test
  @DisplayName("A log that has lost archived writes in a failover does not continue the chain")
  void fork() {
    Stage stage = new Stage(Stage.design(Mode.ASYNC), 1);
    cluster = stage.cluster;
    stage.elect("a");
    backups = BlueprintBackups.of("diary", vault, BlueprintBackups.clockOf(cluster));
    backups.full(cluster);
    stage.pass(500);
    cluster.partition("a", "b c");
    assertThat(stage.putsAt("a", "fox")).isTrue();
    backups.log(cluster);
    cluster.crash("a");
    stage.elect("b");
    for (String toy : List.of("owl", "elk")) {
      assertThat(stage.putsAt("b", toy)).isTrue();
      assertThatThrownBy(() -> backups.log(cluster)).hasMessageContaining("make a full backup");
    }
    backups.full(cluster);
    assertThatThrownBy(() -> backups.before(Diary.writeOf("owl")))
        .hasMessageContaining("lacks the writes just before 000003-full");
    assertThat(stage.putsAt("b", "yak")).isTrue();
    backups.log(cluster);
    assertThatThrownBy(() -> backups.before(Diary.writeOf("owl").or(Diary.writeOf("yak"))))
        .hasMessageContainingAll("just before 000003-full", "may be missing", "toIndex(");
  }

  @ParameterizedTest
  @CsvSource({"KEYS, true", "KEYS, false", "MACHINE, true", "MACHINE, false"})
  @DisplayName("The times of a lost archive are refused if the next leader was already writing")
  void twoLeaders(Diary diary, boolean overlaps) {
    start(diary.design(Mode.ASYNC));
    diary.write(cluster, "1");
    backups.full(cluster);
    Client bob = cluster.client("bob");
    cluster.partition("c alice", "a b bob storage");
    cluster.runFor(SECOND.multipliedBy(3));
    if (overlaps) {
      assertThat(cluster.await(diary.append(bob, "new"))).isPresent();
    }
    cluster.partition("c alice bob", "a b storage"); // so the archive has a later write of bob
    assertThat(cluster.await(diary.append(bob, "lost"))).isPresent();
    Restore then = now();
    backups.log(cluster);
    cluster.crash("c");
    cluster.heal();
    diary.write(cluster, "2");
    backups.full(cluster);
    diary.write(cluster, "3");
    Restore later = now();
    backups.log(cluster);
    if (overlaps) {
      assertThatThrownBy(() -> diary.at(then)).hasMessageContaining("Two leaders");
    } else {
      assertThat(diary.at(then)).isEqualTo("1lost");
    }
    assertThat(diary.at(later)).isEqualTo(overlaps ? "1new23" : "123");
  }

  @Test
  @DisplayName("The times of an idle leader that was already replaced are refused")
  void idleOldLeader() {
    Diary diary = Diary.KEYS;
    start(diary.design(Mode.ASYNC));
    backups.full(cluster);
    Client bob = cluster.client("bob");
    cluster.partition("c", "a b bob storage");
    assertThat(cluster.await(diary.append(bob, "new"))).isPresent();
    Restore then = now();
    backups.log(cluster);
    cluster.crash("c");
    cluster.heal();
    cluster.runFor(SECOND.multipliedBy(10));
    backups.log(cluster);
    assertThatThrownBy(() -> diary.at(then)).hasMessageContaining("Two leaders");
  }

  @Test
  @DisplayName("A mistake that was made again after a restore is not taken for the first one")
  void twoHistories() {
    Diary diary = Diary.KEYS;
    start(diary.design(Mode.QUORUM));
    backups.full(cluster);
    List.of("1", "!").forEach(word -> diary.write(cluster, word));
    backups.log(cluster);
    cluster.close();
    start(diary.design(Mode.QUORUM).restoring(backups.before(Diary.writeOf("!"))));
    backups.takeOver(cluster);
    List.of("2", "!").forEach(word -> diary.write(cluster, word));
    long end = backups.log(cluster).manifest().to().lsn();
    assertThatThrownBy(() -> backups.before(Diary.writeOf("!")))
        .hasMessageContainingAll("several histories", "000002-log", "toIndex(" + (end - 2) + ")");
    assertThat(diary.at(Restore.from(vault).toIndex(end - 2))).isEqualTo("12");
  }

  @Test
  @DisplayName("A damaged link matters to a search only if the mistake may be in it")
  void damage() {
    Diary diary = Diary.KEYS;
    start(diary.design(Mode.QUORUM));
    backups.full(cluster);
    List<Link> logs = new ArrayList<>();
    for (String word : List.of("1", "2", "3")) {
      diary.write(cluster, word);
      backups.full(cluster);
      List<Link> links =
          Backups.of(vault, BlueprintBackups.clockOf(cluster)).list().links();
      logs.add(links.get(links.size() - 2));
    }
    vault.delete(logs.get(1).id() + "." + logs.get(1).manifest().pieces().get(0).file());
    assertThat(diary.at(backups.before(Diary.writeOf("1")))).isEmpty();
    assertThatThrownBy(() -> backups.before(Diary.writeOf("3")))
        .hasMessageContainingAll(logs.get(1).id(), "may be missing", "toIndex(");
    assertThatThrownBy(() -> backups.before(Diary.writeOf("2")))
        .hasMessageContainingAll(logs.get(1).id(), "from a copy of the vault");
  }

  @ParameterizedTest
  @ValueSource(strings = {"000002-log", "000003-log"})
  @DisplayName("A mistake that may have begun in a missing link is not taken for a later one")
  void missing(String link) {
    Diary diary = Diary.KEYS;
    start(diary.design(Mode.QUORUM));
    backups.full(cluster);
    diary.write(cluster, "1");
    backups.log(cluster);
    diary.write(cluster, "2");
    backups.full(cluster);
    diary.write(cluster, "3");
    backups.log(cluster);
    vault.list().stream().filter(file -> file.startsWith(link)).forEach(vault::delete);
    assertThatThrownBy(() -> backups.before(Diary.writeOf("3")))
        .hasMessageContainingAll("may be missing", "toIndex(");
  }

  @Test
  @DisplayName("An archive has only the new writes")
  void cost() {
    start(Diary.KEYS.design(Mode.QUORUM));
    backups.full(cluster);
    for (int i = 0; i < 20; i++) {
      Diary.KEYS.write(cluster, "x".repeat(1000));
    }
    Link large = backups.log(cluster);
    Diary.KEYS.write(cluster, "1");
    assertThat(backups.log(cluster).manifest().bytes())
        .isLessThan(large.manifest().bytes() / 50);
  }

  @Test
  @DisplayName(
      "A store that reads the archive of a machine as release 1.6.0 does finds other types")
  void oldRelease() {
    start(Diary.MACHINE.design(Mode.QUORUM));
    backups.full(cluster);
    String types = typesAtTheEnd();
    Diary.MACHINE.write(cluster, "1");
    backups.log(cluster);
    assertThat(typesAtTheEnd()).isNotEqualTo(types).contains("needs Understudy 2.0");
  }

  private String typesAtTheEnd() {
    var disk = new ScratchDisk();
    Clock clock = BlueprintBackups.clockOf(cluster);
    DurableStore store = Blocking.await(() -> Restore.from(vault)
        .into(disk)
        .compose(
            it -> DurableStore.open(disk, DurableStore.Options.defaults(), clock, it.system())));
    return store.sessions().get("(types)").lastResult();
  }

  @Test
  @DisplayName("An archive is refused without a leader, and without a full backup of this cluster")
  void refusals() {
    start(Diary.KEYS.design(Mode.QUORUM));
    assertThatThrownBy(() -> backups.log(cluster)).hasMessageContaining("make a full backup");
    backups.full(cluster);
    cluster.close();
    start(Diary.MACHINE.design(Mode.QUORUM));
    assertThatThrownBy(() -> backups.log(cluster)).hasMessageContaining("another cluster");
    cluster.close();
    start(Diary.WITHOUT_LEADER.design(Mode.ASYNC));
    backups.takeOver(cluster);
    assertThatThrownBy(() -> backups.log(cluster)).hasMessageContaining("no single order");
    assertThatThrownBy(() -> backups.before(write -> true)).hasMessageContaining("no single order");
  }
}
