package dev.understudy.replication.reads;

import static java.time.Duration.ofMillis;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.cluster.Position;
import dev.understudy.replication.reads.ReadMessage.Age;
import dev.understudy.replication.reads.ReadMessage.AskAge;
import dev.understudy.replication.reads.ReadMessage.Behind;
import dev.understudy.replication.reads.ReadMessage.Confirm;
import dev.understudy.replication.reads.ReadMessage.Confirmed;
import dev.understudy.replication.reads.ReadMessage.Found;
import dev.understudy.replication.reads.ReadMessage.Full;
import dev.understudy.replication.reads.ReadMessage.Lost;
import dev.understudy.replication.reads.ReadMessage.Read;
import dev.understudy.replication.reads.ReadMessage.TooStale;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/**
 * One sentence, one answer: what a replica tells readers, depending on its log, which is scripted.
 */
class ReadsPaperTest {
  private static final Duration PATIENCE = ofMillis(300);

  private static Position at(long epoch, long index) {
    return new Position(epoch, index);
  }

  private static Serving serving(FakeHost host) {
    return new Serving(host, new ReadRules(1));
  }

  /** Requests a value that includes these entries and, unless it is null, has this maximum age. */
  private static void ask(Serving serving, Duration mostAge, Position... seen) {
    serving.onRead("reader", new Read(1, "toy", List.of(seen), mostAge, PATIENCE));
    serving.endOfTurn();
  }

  @Test
  @DisplayName("A reader that has seen nothing gets the committed value at once (V3)")
  void found() {
    FakeHost host = FakeHost.with(1, 1, 1);
    ask(serving(host), null);
    assertThat(host.heard()).containsExactly(new Found(1, "3", at(1, 3), null));
  }

  @Test
  @DisplayName(
      "A reader that has seen a later entry gets its answer when the replica has that entry (V1)")
  void waitsForWhatWasSeen() {
    FakeHost host = FakeHost.with(1, 1);
    Serving serving = serving(host);
    ask(serving, null, at(1, 3));
    assertThat(host.heard()).isEmpty();
    host.add(1);
    host.committed = 3;
    serving.endOfTurn();
    assertThat(host.heard()).containsExactly(new Found(1, "3", at(1, 3), null));
  }

  @Test
  @DisplayName("An entry of an earlier epoch at this index is not the one that was seen: it will"
      + " be truncated (V1)")
  void waitsForTheLaterEpoch() {
    FakeHost host = FakeHost.with(1, 1, 1);
    ask(serving(host), null, at(2, 3));
    assertThat(host.heard()).isEmpty();
  }

  @Test
  @DisplayName("If there is an entry of a later epoch at this index, or before it, what was seen"
      + " is lost (V1)")
  void lost() {
    FakeHost host = FakeHost.with(1, 1, 2);
    Serving serving = serving(host);
    ask(serving, null, at(1, 3));
    ask(serving, null, at(1, 5));
    assertThat(host.heard())
        .containsExactly(new Lost(1, at(1, 3), at(2, 3)), new Lost(1, at(1, 5), at(2, 3)));
  }

  @Test
  @DisplayName("It is not reported as lost while the entry of the later epoch is not committed")
  void notLostYet() {
    FakeHost host = FakeHost.with(1, 1, 2);
    host.committed = 2;
    ask(serving(host), null, at(1, 3));
    assertThat(host.heard()).isEmpty();
  }

  @Test
  @DisplayName("Of the entries that a snapshot covers, only those of the snapshot's last epoch"
      + " are certainly there")
  void beforeTheBase() {
    FakeHost host = FakeHost.with(1, 1, 2, 2, 2);
    host.base = 4;
    Serving serving = serving(host);
    ask(serving, null, at(2, 3));
    ask(serving, null, at(1, 2));
    assertThat(host.heard())
        .containsExactly(new Found(1, "5", at(2, 5), null), new Lost(1, at(1, 2), at(2, 4)));
  }

  @Test
  @DisplayName("A leader returns an applied value only when it is committed, as it was at the"
      + " time of the request (V3)")
  void waitsForCommitted() {
    FakeHost host = FakeHost.with(1, 1);
    host.add(1);
    Serving serving = serving(host);
    ask(serving, null);
    host.add(1);
    serving.endOfTurn();
    assertThat(host.heard()).isEmpty();
    host.committed = 3;
    serving.endOfTurn();
    assertThat(host.heard()).containsExactly(new Found(1, "3", at(1, 3), null));
  }

  @Test
  @DisplayName("A value that was applied and then truncated is never returned (V3)")
  void cut() {
    FakeHost host = FakeHost.with(1, 1);
    host.add(1);
    Serving serving = serving(host);
    ask(serving, null);
    host.epochs.remove(2);
    host.applied = 2;
    serving.endOfTurn();
    assertThat(host.heard()).containsExactly(new Found(1, "2", at(1, 2), null));
  }

  @Test
  @DisplayName("A reader whose patience is over is told how far the replica is")
  void behind() {
    FakeHost host = FakeHost.with(1, 1);
    ask(serving(host), null, at(1, 3));
    host.pass(299);
    assertThat(host.heard()).isEmpty();
    host.pass(51);
    assertThat(host.heard()).containsExactly(new Behind(1, at(1, 2), "athens"));
  }

  @Test
  @DisplayName("R9 No more than 1024 readers wait at a replica")
  void full() {
    FakeHost host = FakeHost.with(1);
    Serving serving = serving(host);
    for (int i = 0; i < 1024; i++) {
      ask(serving, null, at(1, 2));
    }
    assertThat(host.heard()).isEmpty();
    ask(serving, null, at(1, 2));
    assertThat(host.heard()).containsExactly(new Full(1, 1024));
  }

  @Test
  @DisplayName("A follower asks its upstream for the age of the data, and counts from the time"
      + " of the question (V2)")
  void follower() {
    FakeHost host = FakeHost.with(1, 1);
    host.upstream = "athens";
    Serving serving = serving(host);
    Duration asked = host.now;
    ask(serving, ofMillis(100));
    assertThat(host.heard()).containsExactly(new AskAge(asked));
    host.pass(30);
    serving.ages().onAge(new Age(asked, ofMillis(20), at(1, 2)));
    serving.endOfTurn();
    assertThat(host.heard()).containsExactly(new Found(1, "2", at(1, 2), ofMillis(50)));
  }

  @Test
  @DisplayName(
      "An age counts only when the follower has applied all entries that it refers to (V2)")
  void notAppliedYet() {
    FakeHost host = FakeHost.with(1, 1);
    host.upstream = "athens";
    Serving serving = serving(host);
    Duration asked = host.now;
    ask(serving, Duration.ofSeconds(1));
    serving.ages().onAge(new Age(asked, ofMillis(20), at(1, 3)));
    serving.endOfTurn();
    assertThat(host.heard()).containsExactly(new AskAge(asked));
    host.add(1);
    host.committed = 3;
    serving.endOfTurn();
    assertThat(host.heard()).containsExactly(new Found(1, "3", at(1, 3), ofMillis(20)));
  }

  @Test
  @DisplayName("An answer to a question that it has not asked since its start is ignored")
  void notAsked() {
    FakeHost host = FakeHost.with(1, 1);
    host.upstream = "athens";
    Serving serving = serving(host);
    ask(serving, Duration.ofSeconds(1));
    host.heard();
    serving.ages().onAge(new Age(host.now.plusSeconds(5), Duration.ZERO, at(1, 2)));
    serving.endOfTurn();
    assertThat(host.heard()).isEmpty();
  }

  @Test
  @DisplayName(
      "The upstream is asked every 50 ms at most, and a reader that waits too long is told the age")
  void tooStale() {
    FakeHost host = FakeHost.with(1, 1);
    host.upstream = "athens";
    Serving serving = serving(host);
    Duration asked = host.now;
    ask(serving, ofMillis(100));
    serving.ages().onAge(new Age(asked, ofMillis(400), at(1, 2)));
    serving.endOfTurn();
    host.pass(299);
    assertThat(host.heard()).hasSize(6).allMatch(AskAge.class::isInstance);
    host.pass(1);
    assertThat(host.heard()).contains(new TooStale(1, ofMillis(700), "athens"));
  }

  @Test
  @DisplayName("The allowance for a slow clock applies to the time that it measures, not to the"
      + " age that it was told (V2)")
  void slowClock() {
    FakeHost host = FakeHost.with(1, 1);
    host.upstream = "athens";
    Serving serving = new Serving(host, new ReadRules(0.5));
    Duration asked = host.now;
    ask(serving, ofMillis(100));
    host.heard();
    host.pass(30);
    serving.ages().onAge(new Age(asked, ofMillis(20), at(1, 2)));
    serving.endOfTurn();
    assertThat(host.heard()).containsExactly(new Found(1, "2", at(1, 2), ofMillis(80)));
    assertThatThrownBy(() -> new ReadRules(0)).hasMessageContaining("0.0 times as fast as time");
  }

  private static FakeHost leader() {
    FakeHost host = FakeHost.with(1, 2);
    host.mayVouch = true;
    host.others = List.of("byzantium", "cyrene", "delphi", "ephesus");
    return host;
  }

  @Test
  @DisplayName("A leader's answer has an age when a majority of different members has confirmed"
      + " its epoch (V2)")
  void majority() {
    FakeHost host = leader();
    Serving serving = serving(host);
    Duration asked = host.now;
    ask(serving, ofMillis(100));
    assertThat(host.heard()).hasSize(4).containsOnly(new Confirm(2, asked));
    serving.ages().onConfirmed("byzantium", new Confirmed(2, asked));
    serving.ages().onConfirmed("byzantium", new Confirmed(2, asked));
    serving.ages().onConfirmed("cyrene", new Confirmed(1, asked));
    serving.ages().onConfirmed("delphi", new Confirmed(2, asked.plusNanos(1)));
    serving.endOfTurn();
    assertThat(host.heard()).isEmpty();
    serving.ages().onConfirmed("ephesus", new Confirmed(2, asked));
    serving.endOfTurn();
    assertThat(host.heard()).containsExactly(new Found(1, "2", at(2, 2), Duration.ZERO));
  }

  @Test
  @DisplayName("A leader that has not committed an entry of its own epoch does not know what is"
      + " committed (V2)")
  void newLeader() {
    FakeHost host = leader();
    host.mayVouch = false;
    ask(serving(host), ofMillis(100));
    assertThat(host.heard()).isEmpty();
  }

  @Test
  @DisplayName(
      "A member confirms only its own epoch, and nothing while it recovers from a lost disk")
  void confirms() {
    FakeHost host = FakeHost.with(1, 2);
    Serving serving = serving(host);
    serving.ages().onConfirm("athens", new Confirm(1, ofMillis(7)));
    assertThat(host.heard()).isEmpty();
    serving.ages().onConfirm("athens", new Confirm(2, ofMillis(7)));
    assertThat(host.heard()).containsExactly(new Confirmed(2, ofMillis(7)));
    host.isMember = false;
    serving.ages().onConfirm("athens", new Confirm(2, ofMillis(8)));
    assertThat(host.heard()).isEmpty();
  }

  @Test
  @DisplayName(
      "A replica that is asked for an age asks its upstream first, and adds the time that this took")
  void addsUp() {
    FakeHost host = FakeHost.with(1, 1);
    host.upstream = "athens";
    Serving serving = serving(host);
    Duration asked = host.now;
    serving.onAskAge("standby", new AskAge(ofMillis(3)));
    assertThat(host.heard()).containsExactly(new AskAge(asked));
    host.pass(30);
    serving.ages().onAge(new Age(asked, ofMillis(10), at(1, 9)));
    assertThat(host.heard()).containsExactly(new Age(ofMillis(3), ofMillis(40), at(1, 9)));
    host.pass(5);
    serving.onAskAge("standby", new AskAge(ofMillis(4)));
    assertThat(host.heard())
        .as("it knows well enough")
        .containsExactly(new Age(ofMillis(4), ofMillis(45), at(1, 9)));
  }
}
