package dev.understudy.quorum.suite;

import static dev.understudy.cluster.InvariantBroken.unless;
import static dev.understudy.quorum.suite.Story.KEY;

import dev.understudy.cluster.fault.Fault.Loss;
import dev.understudy.cluster.fault.Fault.Traffic;
import dev.understudy.coach.Trial;
import dev.understudy.quorum.Ballot;
import dev.understudy.quorum.Rules;
import dev.understudy.quorum.Version;
import dev.understudy.storage.Command;
import dev.understudy.zoo.quorum.chaos.QuorumSubject;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * Judges how a node handles reads and writes: mostly with N=3, R=2, W=2, with read repair before
 * the answer, and without anti-entropy. It checks what clients are told and what disks hold, not
 * how the node achieves it.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
public abstract class QuorumReadsAndWritesSuite extends QuorumReadsSuite {
  private static final int MANY = 20;
  private static final Command PUT = new Command.Put(KEY, "here");
  private static final int MAJORITY = 2; // of three
  private static final Rules MORE_WRITTEN = Rules.of(3, 2, 3).compareEvery(Duration.ZERO);

  @Test
  @Order(31)
  @Tag("writes")
  @DisplayName("A write is acknowledged when two disks have it, and not before")
  void onTwo() {
    Trial.withSeeds(FEW, cluster -> {
      Story story = story(cluster);
      story.write("alice", "athens", "one");
      story.expectHolders("one", MAJORITY);
      cluster.crash("cyrene");
      story.write("bob", "athens", "two");
      story.expectHolders("two", MAJORITY);
      long loss = cluster.begin(new Loss(new Traffic("athens", "", "Store"), 1));
      story.asks("athens", "tester", 1, new Command.Put(KEY, "three"));
      story.wait(LONG);
      unless(
          story.answers() == 0,
          Promises.ON_W,
          () -> story.holders("three") + " of three disks have it, and its client is told");
      cluster.end(loss);
      story.write("zoe", "athens", "four");
      story.expectHolders("four", MAJORITY);
    });
  }

  @Test
  @Order(32)
  @Tag("writes")
  @DisplayName(
      "A write that begins after another one has ended is newer, whichever node coordinates it")
  void later() {
    Trial.withSeeds(FEW, cluster -> {
      Story story = story(cluster);
      cluster.isolate("cyrene");
      story.write("zoe", "athens", "one");
      story.write("yves", "athens", "two");
      cluster.heal();
      cluster.isolate("athens");
      story.write("alice", "cyrene", "three");
      cluster.heal();
      cluster.crash("byzantium");
      story.expectRead(
          "three",
          "bob",
          "athens",
          Promises.LATER_WINS,
          "one, two and three were written in this order");
    });
  }

  @Test
  @Order(33)
  @Tag("writes")
  @DisplayName("A retried write keeps its version, and does not become a newer one")
  void again() {
    Trial.withSeeds(FEW, cluster -> {
      Story story = story(cluster);
      Command first = new Command.Put(KEY, "first");
      story.asks("athens", "tester", 1, first);
      story.expectAnswers(1);
      story.write("bob", "byzantium", "second");
      for (String node : NODES) {
        story.asks(node, "tester", 1, first);
      }
      story.expectAnswers(4);
      story.expectRead(
          "second",
          "carol",
          "athens",
          Promises.ONE_VERSION,
          "first was written, then second, then first was asked for again");
    });
  }

  @Test
  @Order(35)
  @Tag("writes")
  @DisplayName("Two nodes that coordinate the same write at once give it one version")
  void atOnce() {
    Trial.withSeeds(2 * FEW, cluster -> {
      Story story = story(cluster);
      story.plant("byzantium", "old", 7); // so that they see different versions
      Command put = new Command.Put(KEY, "here");
      cluster.begin(new Loss(new Traffic("athens", "", "Store"), 1));
      story.asks("athens", "tester", 1, put);
      story.asks("cyrene", "tester", 1, put);
      story.wait(LONG);
      List<Version> versions = story.versionsOf("tester");
      unless(
          versions.size() == 1,
          Promises.ONE_VERSION,
          () -> "two nodes coordinated one write, and the disks have it with " + versions);
    });
  }

  @Test
  @Order(36)
  @Tag("writes")
  @DisplayName("If two attempts gave a write different versions, the later attempt counts")
  void latestAttempt() {
    Trial.withSeeds(FEW, cluster -> {
      Story story = story(cluster);
      Command put = new Command.Put(KEY, "here");
      long loss = cluster.begin(new Loss(new Traffic("athens", "", "Proposal"), 1));
      story.asks("athens", "tester", 1, put); // only athens learns its version
      story.wait(LONG);
      cluster.end(loss);
      cluster.isolate("athens");
      story.plant("byzantium", "old", 7);
      story.asks("cyrene", "tester", 1, put);
      story.expectAnswers(1);
      cluster.heal();
      cluster.crash("cyrene");
      story.asks("athens", "tester", 1, put);
      story.expectAnswers(2);
      List<Version> versions = story.versions();
      unless(
          versions.size() == 1 && versions.get(0).counter() > 7,
          Promises.ONE_VERSION,
          () -> "it was agreed on above 7, and the disks have it with " + versions);
    });
  }

  @Test
  @Order(37)
  @Tag("writes")
  @DisplayName("The later attempt counts, not the higher version")
  void notTheHighest() {
    Trial.withSeeds(FEW, cluster -> {
      Story story = story(cluster);
      Command put = new Command.Put(KEY, "here");
      story.plant("athens", "old", 7);
      long loss = cluster.begin(new Loss(new Traffic("athens", "", "Proposal"), 1));
      story.asks("athens", "tester", 1, put); // only athens learns its version, which is above 7
      story.wait(LONG);
      cluster.end(loss);
      cluster.isolate("athens");
      story.asks("cyrene", "tester", 1, put); // agreed on by two nodes that know nothing of it
      story.expectAnswers(1);
      cluster.heal();
      cluster.crash("cyrene");
      story.asks("athens", "tester", 1, put);
      story.expectAnswers(2);
      List<Version> versions = story.versionsOf("tester");
      unless(
          versions.size() == 1,
          Promises.ONE_VERSION,
          () -> "byzantium and cyrene had agreed on a version, and the disks have the write with "
              + versions);
    });
  }

  @Test
  @Order(38)
  @Tag("writes")
  @DisplayName("With R = 3 of 4, a write is newer than all versions that three owners know")
  void aboveThree() {
    Trial.withSeeds(FEW, cluster -> {
      Story story = lateAndNewer(cluster);
      story.write("alice", "athens", "newest");
      story.expectRead(
          "newest",
          "bob",
          "cyrene",
          Promises.LATER_WINS,
          "R=3, two of four owners had new, newest was written");
    });
  }

  @Test
  @Order(39)
  @Tag("writes")
  @DisplayName("With W = 3 of 3, two owners cannot acknowledge a write")
  void onThree() {
    Trial.withSeeds(FEW, cluster -> {
      Story story = new Story(cluster, () -> keeper(MORE_WRITTEN), 3);
      long loss = cluster.begin(new Loss(new Traffic("", "cyrene", "Store"), 1));
      story.asks("athens", "tester", 1, new Command.Put(KEY, "one"));
      story.wait(LONG);
      unless(
          story.answers() == 0,
          Promises.ON_W,
          () -> "W=3, cyrene gets no copies to store, and a write is acknowledged");
      cluster.end(loss);
      story.write("zoe", "athens", "two");
      story.expectHolders("two", MORE_WRITTEN.w());
    });
  }

  @Test
  @Order(40)
  @Tag("writes")
  @DisplayName("With W = 3 of 4, three owners agree on a version before any of them stores it")
  void agreedByThree() {
    Trial.withSeeds(FEW, cluster -> {
      Story story = new Story(cluster, () -> keeper(FEW_READ), 4);
      Command put = new Command.Put(KEY, "here");
      long first = cluster.begin(new Loss(new Traffic("", "cyrene", "Proposal"), 1));
      long second = cluster.begin(new Loss(new Traffic("", "delphi", "Proposal"), 1));
      story.asks("athens", "tester", 1, put);
      story.wait(LONG);
      cluster.end(first);
      cluster.end(second);
      cluster.isolate("athens");
      story.late("byzantium");
      story.asks("cyrene", "tester", 1, put); // two of the owners it asks have consented to nothing
      story.expectAnswers(1);
      cluster.heal();
      story.read("alice", "athens");
      List<Version> versions = story.versions();
      unless(
          versions.size() == 1,
          Promises.ONE_VERSION,
          () -> "W=3, two had agreed on a version, and the disks have the write with " + versions);
    });
  }

  @Test
  @Order(41)
  @Tag("writes")
  @DisplayName("A write needs exactly R standings, W consents and W disks")
  void exactQuorums() {
    for (Rules rules : SIZES) {
      Trial.withSeeds(
          1,
          cluster -> story(cluster, rules)
              .expectNeeds(rules.r(), "Survey", PUT, Promises.AGREED, rules.toString()));
      Trial.withSeeds(
          1,
          cluster -> story(cluster, rules)
              .expectNeeds(rules.w(), "Proposal", PUT, Promises.AGREED, rules.toString()));
      Trial.withSeeds(
          1,
          cluster -> story(cluster, rules)
              .expectNeeds(rules.w(), "Store", PUT, Promises.ON_W, rules.toString()));
    }
  }

  @Test
  @Order(42)
  @Tag("writes")
  @DisplayName("A new version is above all that were surveyed, and belongs to this request")
  void newVersion() {
    for (List<String> owners : ORDERS) {
      Trial.withSeeds(1, cluster -> {
        Story story = inOrder(cluster);
        story.plant(owners.get(1), "old", new Version(20, "zoe", 9));
        story.plant(owners.get(2), null, new Version(300, "yves", 2));
        story.asks("athens", "tester", 7, PUT);
        story.expectAnswers(1);
        List<Version> versions = story.versionsOf("tester");
        unless(
            versions.size() == 1
                && versions.get(0).counter() > 300
                && versions.get(0).sequence() == 7,
            Promises.UNIQUE,
            owners + " had the counters 0, 20 and 300; request 7 of tester left "
                + story.versions());
      });
    }
  }

  @Test
  @Order(43)
  @Tag("writes")
  @DisplayName("Of three attempts the one with the highest ballot counts, in any order of answers")
  void highestBallot() {
    for (List<String> owners : ORDERS) {
      Trial.withSeeds(1, cluster -> {
        Story story = inOrder(cluster);
        Version latest = new Version(5, "tester", 1);
        story.consents(owners.get(0), new Ballot(1, "cyrene", 1), new Version(8, "tester", 1));
        story.consents(owners.get(1), new Ballot(2, "byzantium", 1), new Version(3, "tester", 1));
        story.consents(owners.get(2), new Ballot(2, "cyrene", 1), latest);
        story.asks("athens", "tester", 1, PUT);
        story.expectAnswers(1);
        unless(
            story.versions().equals(List.of(latest)),
            Promises.ONE_VERSION,
            "the latest attempt gave it " + latest + ", and the disks have " + story.versions());
      });
    }
  }

  @Test
  @Order(44)
  @Tag("writes")
  @DisplayName("A version that a single owner has accepted is kept, and still needs W consents")
  void proposesAgain() {
    for (String owner : NODES) {
      Trial.withSeeds(1, cluster -> {
        Story story = story(cluster, Rules.of(3, 3, 3));
        Version given = new Version(5, "tester", 1);
        story.consents(owner, new Ballot(1, "cyrene", 1), given);
        story.expectNeeds(3, "Proposal", PUT, Promises.AGREED, "W=3, a retried write");
        unless(
            story.versions().equals(List.of(given)),
            Promises.ONE_VERSION,
            owner + " had accepted " + given + ", and the disks have " + story.versions());
      });
    }
  }

  @Test
  @Order(45)
  @Tag("writes")
  @DisplayName("An attempt that ended with its survey has given no version, also after a restart")
  void onlySurveyed() {
    Trial.withSeeds(1, cluster -> {
      Story story = story(cluster);
      NODES.forEach(node -> story.promises(node, new Ballot(1, "cyrene", 1)));
      story.restartAll();
      story.asks("athens", "tester", 1, PUT);
      story.expectAnswers(1);
      story.expectRead(
          "here",
          "alice",
          "athens",
          Promises.UNIQUE,
          "the owners reported ballots equal to Ballot.NONE, here was acknowledged");
    });
  }

  @Test
  @Order(46)
  @Tag("writes")
  @DisplayName("A delete is written like a value")
  void deletes() {
    Trial.withSeeds(1, cluster -> {
      Story story = story(cluster);
      story.write("zoe", "athens", "here");
      story.expectNeeds(MAJORITY, "Store", new Command.Delete(KEY), Promises.ON_W, "W=2, a delete");
      story.expectRead(null, "alice", "cyrene", Promises.LATER_WINS, "the key was deleted");
    });
  }

  @Test
  @Order(47)
  @Tag("writes")
  @DisplayName("A write is newer than a version whose counter is beyond an int")
  void highCounter() {
    Trial.withSeeds(1, cluster -> {
      Story story = inOrder(cluster);
      story.plant("byzantium", "old", 3_000_000_000L);
      story.write("alice", "athens", "new");
      story.expectRead("new", "bob", "athens", Promises.LATER_WINS, "old had a high counter");
    });
  }

  @Test
  @Order(48)
  @Tag("survives-chaos")
  @DisplayName("Reads and writes stay linearizable under all faults")
  void chaos() {
    Trial.underChaos(MANY, QuorumSubject.majorities("quorum-reads-and-writes", this::keeper));
  }
}
