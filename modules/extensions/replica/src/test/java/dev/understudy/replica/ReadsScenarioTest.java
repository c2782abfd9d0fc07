package dev.understudy.replica;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.cluster.Client;
import dev.understudy.cluster.Outcome;
import dev.understudy.cluster.Outcome.Cause;
import dev.understudy.cluster.Scenario;
import dev.understudy.cluster.ScenarioContract;
import dev.understudy.replica.scenario.ReadsScenarios;
import dev.understudy.replication.Mode;
import dev.understudy.replication.Operator;
import dev.understudy.replication.reads.Reader;
import dev.understudy.replication.reads.Reading;
import dev.understudy.replication.standby.Standby;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class ReadsScenarioTest extends ScenarioContract {
  private static final int SEEDS = 40;

  @Override
  protected List<Scenario> scenarios() {
    return ReadsScenarios.all();
  }

  private Operator stage(Mode mode) {
    cluster.start(() -> new Replica(mode), "athens", "byzantium", "cyrene");
    return cluster.join("operator", new Operator());
  }

  private Reader reader(String... asks) {
    return cluster.join("reader", new Reader(asks));
  }

  /** Alice writes, and the reader is told the position of the write. */
  private void write(Client alice, Reader reader, String value) {
    assertThat(cluster.await(alice.put("toy", value)).isOk()).isTrue();
    cluster.await(reader.saw(cluster.await(alice.position())));
  }

  private static String value(Outcome<Reading> outcome) {
    return outcome.as(Reading.class) instanceof Outcome.Ok<Reading> ok
        ? ok.value().value()
        : "" + outcome;
  }

  private static Reading ok(Outcome<Reading> outcome) {
    assertThat(outcome.isOk()).as("" + outcome).isTrue();
    return ((Outcome.Ok<Reading>) outcome).value();
  }

  private static String reason(Outcome<Reading> outcome) {
    assertThat(outcome).isInstanceOf(Outcome.Fail.class);
    return ((Outcome.Fail<Reading>) outcome).reason();
  }

  @Test
  @DisplayName("A client that reads from a lagging replica misses its own write, unless it says"
      + " what it has seen")
  void readYourWrites() {
    int stale = 0;
    for (long seed = 1; seed <= SEEDS; seed++) {
      useSeed(seed);
      stage(Mode.QUORUM);
      cluster.network().latency("athens", "cyrene", ofMillis(5), ofMillis(25));
      Reader reader = reader("cyrene");
      Client alice = cluster.client("alice");
      write(alice, reader, "here");
      stale += value(cluster.await(reader.readAny("toy"))) == null ? 1 : 0;
      assertThat(value(cluster.await(reader.read("toy")))).as("seed " + seed).isEqualTo("here");
    }
    assertThat(stale).isGreaterThan(SEEDS / 2);
  }

  @Test
  @DisplayName(
      "A reader tries the next replica if one is too far behind, and never reads an older state")
  void monotonicReads() {
    stage(Mode.QUORUM);
    Client alice = cluster.client("alice");
    cluster.await(alice.put("toy", "first"));
    cluster.runFor(ofMillis(100));
    cluster.cut("athens", "cyrene");
    cluster.await(alice.put("toy", "second"));
    Reader ahead = cluster.join("ahead", new Reader("athens", "cyrene"));
    assertThat(value(cluster.await(ahead.read("toy")))).isEqualTo("second");
    cluster.cut("ahead", "athens");
    Future<Outcome<Reading>> again = ahead.read("toy");
    cluster.runFor(ofSeconds(2));
    assertThat(again.isComplete()).as("cyrene knows only what is older").isFalse();
    assertThat(value(cluster.await(cluster.join("bob", new Reader("cyrene")).read("toy"))))
        .as("who has seen nothing is content with it")
        .isEqualTo("first");
    cluster.heal();
    assertThat(ok(cluster.await(again)).value()).isEqualTo("second");
  }

  @Test
  @DisplayName("A write that an asynchronous failover lost is reported as lost, once")
  void lost() {
    Operator operator = stage(Mode.ASYNC);
    Client alice = cluster.client("alice");
    Reader reader = reader("byzantium");
    write(alice, reader, "first");
    cluster.runFor(ofMillis(100));
    cluster.partition("athens alice", "byzantium cyrene operator reader");
    write(alice, reader, "lost");
    cluster.await(operator.promoteAfter(ofMillis(100)));
    cluster.runFor(ofMillis(200));
    Outcome<Reading> lost = cluster.await(reader.read("toy"));
    assertThat(lost.cause()).isEqualTo(Cause.LOST);
    assertThat(reason(lost))
        .isEqualTo("lost: what was seen at 1:3 is gone, since byzantium holds 2:3");
    assertThat(value(cluster.await(reader.read("toy")))).isEqualTo("first");
  }

  @Test
  @DisplayName("The loss is also reported to a client that has written since")
  void lostBeforeTheLastWrite() {
    Operator operator = stage(Mode.ASYNC);
    Client alice = cluster.client("alice");
    Reader reader = reader("cyrene");
    cluster.partition("athens alice reader", "byzantium cyrene operator");
    write(alice, reader, "lost");
    cluster.await(operator.promoteAfter(ofMillis(100)));
    cluster.heal();
    cluster.runFor(ofSeconds(1));
    write(alice, reader, "second");
    assertThat(reason(cluster.await(reader.read("toy")))).startsWith("lost: what was seen at 1:2 ");
    assertThat(value(cluster.await(reader.read("toy")))).isEqualTo("second");
  }

  @Test
  @DisplayName("An isolated leader does not return what it has applied but not committed,"
      + " neither before it is deposed nor after")
  void appliedAhead() {
    Operator operator = stage(Mode.QUORUM);
    Client alice = cluster.client("alice");
    cluster.await(alice.put("toy", "first"));
    Reader reader = reader("athens");
    cluster.partition("athens alice reader", "byzantium cyrene operator");
    Future<Outcome<String>> never = alice.put("toy", "never acknowledged");
    cluster.runFor(ofMillis(100));
    assertThat(cluster.state("athens", Replica.State.class).content())
        .containsEntry("toy", "never acknowledged");
    Future<Outcome<Reading>> read = reader.readAny("toy");
    cluster.await(operator.promoteAfter(ofMillis(100)));
    cluster.runFor(ofSeconds(1));
    assertThat(read.isComplete()).isFalse();
    assertThat(never.isComplete()).isFalse();
    cluster.crash("alice");
    cluster.heal();
    assertThat(value(cluster.await(read))).isEqualTo("first");
  }

  @Test
  @DisplayName("A follower gives the maximum age of its answer, which is small while it hears"
      + " from its leader")
  void bounded() {
    for (long seed = 1; seed <= SEEDS; seed++) {
      useSeed(seed);
      stage(Mode.QUORUM);
      Client alice = cluster.client("alice");
      Reader reader = reader("cyrene");
      for (int i = 0; i < 20; i++) {
        cluster.await(alice.put("toy", "" + i));
        Reading reading = ok(cluster.await(reader.read("toy", ofMillis(200))));
        assertThat(reading.age()).isBetween(Duration.ofNanos(1), ofMillis(200));
        cluster.runFor(ofMillis(7));
      }
    }
  }

  @Test
  @DisplayName("The answers of an isolated follower get older, and say how old")
  void tooStale() {
    stage(Mode.QUORUM);
    Client alice = cluster.client("alice");
    cluster.await(alice.put("toy", "first"));
    Reader reader = reader("cyrene");
    assertThat(value(cluster.await(reader.read("toy", ofMillis(200))))).isEqualTo("first");
    cluster.partition("athens byzantium alice", "cyrene reader");
    cluster.await(alice.put("toy", "second"));
    cluster.runFor(ofSeconds(2));
    assertThat(reason(cluster.await(reader.read("toy", ofMillis(200)))))
        .matches("too stale: \\{cyrene=2[34]\\d\\d ms old}");
    Reading old = ok(cluster.await(reader.read("toy", ofSeconds(10))));
    assertThat(old.value()).isEqualTo("first");
    assertThat(old.age()).isBetween(ofMillis(2300), ofMillis(2500));
  }

  @Test
  @DisplayName(
      "An isolated leader cannot confirm that it still leads, so its answers get older, too")
  void deposedLeader() {
    Operator operator = stage(Mode.ASYNC);
    cluster.await(cluster.client("alice").put("toy", "first"));
    Reader reader = reader("athens", "byzantium");
    assertThat(ok(cluster.await(reader.read("toy", ofMillis(100)))).from()).isEqualTo("athens");
    cluster.partition("athens reader", "byzantium cyrene operator alice");
    cluster.await(operator.promoteAfter(ofMillis(100)));
    assertThat(cluster.await(cluster.client("alice").put("toy", "second")).isOk())
        .isTrue();
    Future<Outcome<Reading>> read = reader.read("toy", ofMillis(100));
    cluster.runFor(ofSeconds(3));
    assertThat(read.isComplete()).isFalse();
    cluster.heal();
    Reading fresh = ok(cluster.await(read));
    assertThat(fresh.value()).isEqualTo("second");
    assertThat(fresh.age()).isLessThanOrEqualTo(ofMillis(100));
  }

  @Test
  @DisplayName("Ages are requested only when a reader needs one, and then once per interval")
  void fewMessages() {
    stage(Mode.QUORUM);
    Reader reader = reader("cyrene");
    cluster.await(reader.read("toy"));
    cluster.runFor(ofSeconds(1));
    assertThat(cluster.trace().text()).doesNotContain("AskAge").doesNotContain("Confirm[");
    for (int i = 0; i < 100; i++) {
      cluster.await(reader.read("toy", ofMillis(60)));
      cluster.runFor(ofMillis(8));
    }
    long rounds = cluster
        .trace()
        .text()
        .lines()
        .filter(line -> line.contains("-> byzantium") && line.contains("Confirm["))
        .count();
    assertThat(rounds).isBetween(10L, 25L);
  }

  /** Delphi follows athens, and ephesus follows delphi, with this latency on each hop. */
  private void chain(Duration least, Duration most) {
    cluster.attach(() -> new Standby("athens"), "delphi");
    cluster.attach(() -> new Standby("delphi"), "ephesus");
    for (List<String> hop : List.of(
        List.of("athens", "delphi"), List.of("delphi", "athens"),
        List.of("delphi", "ephesus"), List.of("ephesus", "delphi"))) {
      cluster.network().latency(hop.get(0), hop.get(1), least, most);
    }
    cluster.runFor(ofSeconds(2));
  }

  @Test
  @DisplayName("At a standby below a standby a reader finds what it has seen, and the age grows"
      + " with each hop")
  void standbys() {
    for (long seed = 1; seed <= 10; seed++) {
      useSeed(seed);
      stage(Mode.QUORUM);
      chain(ofMillis(20), ofMillis(30));
      Client alice = cluster.client("alice");
      Reader reader = reader("ephesus");
      Reader middle = cluster.join("middle", new Reader("delphi"));
      write(alice, reader, "here");
      assertThat(value(cluster.await(reader.readAny("toy")))).isNull();
      assertThat(value(cluster.await(reader.read("toy")))).isEqualTo("here");
      cluster.runFor(ofSeconds(2));
      Duration above = ok(cluster.await(middle.read("toy", ofSeconds(1)))).age();
      cluster.runFor(ofSeconds(2));
      Duration below = ok(cluster.await(reader.read("toy", ofSeconds(1)))).age();
      assertThat(above).as("seed " + seed).isBetween(ofMillis(40), ofMillis(70));
      assertThat(below).as("seed " + seed).isBetween(ofMillis(80), ofMillis(200));
    }
  }

  @Test
  @DisplayName("The answers of a standby get older when its upstream is isolated from the members")
  void standbysGrowOld() {
    stage(Mode.QUORUM);
    chain(ofMillis(1), ofMillis(2));
    Client alice = cluster.client("alice");
    cluster.await(alice.put("toy", "first"));
    Reader reader = reader("ephesus");
    assertThat(value(cluster.await(reader.read("toy", ofMillis(200))))).isEqualTo("first");
    cluster.partition("athens byzantium cyrene alice", "delphi ephesus reader");
    cluster.await(alice.put("toy", "second"));
    cluster.runFor(ofSeconds(2));
    assertThat(reason(cluster.await(reader.read("toy", ofMillis(500)))))
        .matches("too stale: \\{ephesus=2[34]\\d\\d ms old}");
    Reading old = ok(cluster.await(reader.read("toy", ofSeconds(10))));
    assertThat(old.value()).isEqualTo("first");
    assertThat(old.age()).isGreaterThan(ofSeconds(2));
    cluster.heal();
    cluster.runFor(ofSeconds(3));
    assertThat(value(cluster.await(reader.read("toy", ofMillis(500))))).isEqualTo("second");
  }
}
