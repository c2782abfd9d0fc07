package dev.understudy.replication.suite;

import static dev.understudy.cluster.InvariantBroken.unless;
import static dev.understudy.replication.suite.Branch.ABOVE;
import static dev.understudy.replication.suite.Branch.ALSO_ABOVE;
import static dev.understudy.replication.suite.Branch.label;
import static dev.understudy.replication.suite.Situation.Kind.FOLLOWS;
import static dev.understudy.replication.suite.Situation.Kind.SEARCHES;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;

import dev.understudy.cluster.fault.Fault.Broken;
import dev.understudy.coach.Trial;
import dev.understudy.replica.Replica;
import dev.understudy.replication.Mode;
import dev.understudy.replication.standby.Label;
import dev.understudy.replication.standby.StandbyMessage.Feed;
import dev.understudy.replication.standby.StandbyMessage.Refused;
import dev.understudy.replication.standby.StandbyMessage.Subscribe;
import dev.understudy.replication.standby.StandbyMessage.Unsubscribe;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Adds to {@link FeedingSuite} how a standby finds another upstream, and then random faults. */
public abstract class CascadingStandbySuite extends FeedingSuite {
  private static final int MANY = 15;

  @Test
  @Order(30)
  @Tag("moves")
  @DisplayName("Who hears of the leader looks for nobody else")
  void stays() {
    Trial.withSeeds(FEW, cluster -> {
      tree(cluster);
      cluster.runFor(LONG);
      int before = cluster.trace().events().size();
      cluster.runFor(LONG);
      Tree.expectNobodyAsks(cluster, before);
    });
  }

  @Test
  @Order(31)
  @Tag("moves")
  @DisplayName("When its upstream is gone it follows the next, from where it stands")
  void moves() {
    Trial.withSeeds(FEW, cluster -> {
      tree(cluster);
      write(cluster, 30);
      cluster.runFor(ofSeconds(1));
      cluster.crash("delphi");
      int had = viewOf(cluster, "ephesus").log().size();
      int before = cluster.trace().events().size();
      write(cluster, 30);
      cluster.runFor(LONG);
      Tree.expectEqual(cluster, this, LEADER, List.of("ephesus", "faiyum"));
      Tree.expectNothingBefore(cluster, "ephesus", had, before);
    });
  }

  @Test
  @Order(32)
  @Tag("moves")
  @DisplayName("It also leaves an upstream that works, and hears no more of the leader itself")
  void leavesTheStale() {
    Trial.withSeeds(FEW, cluster -> {
      cluster.start(() -> new Replica(Mode.ASYNC), LEADER);
      attach(cluster, "delphi", LEADER);
      attach(cluster, "ephesus", "delphi", LEADER);
      cluster.runFor(LONG);
      cluster.begin(new Broken(LEADER, "delphi"));
      write(cluster, 30);
      cluster.runFor(LONG);
      Tree.expectEqual(cluster, this, LEADER, List.of("ephesus"));
    });
  }

  @Test
  @Order(33)
  @Tag("moves")
  @DisplayName("Who has a label no better than ours does not become our upstream")
  void noBetterLabel() {
    Trial.withSeeds(FEW, cluster -> {
      Branch branch = new Branch(cluster, this);
      branch.feeds(ABOVE, label(9, 1), 0, 2); // so it goes by 9, two steps from the leader
      branch.wait(ofSeconds(1)); // athens is silent, and byzantium is asked by turns with it
      for (Label other : List.of(label(9, 2), label(8, 0), label(9, 3))) {
        branch.feedsForAWhile(other);
        boolean isFollowed = viewOf(cluster, Branch.ON_TRIAL).upstream().equals(ALSO_ABOVE);
        unless(
            branch.length() == 2 && !isFollowed,
            Tree.NO_CYCLE,
            () -> "delphi is at beat 9, two hops from the leader, and "
                + (isFollowed ? "follows" : "takes entries of") + " a node with the label "
                + other);
      }
      Label better = label(10, 5);
      branch.feedsForAWhile(better);
      unless(
          branch.length() == 3,
          Tree.MOVES,
          () -> "delphi has long heard nothing new, and does not follow a node with the label "
              + better);
    });
  }

  @Test
  @Order(34)
  @Tag("moves")
  @DisplayName("An old message, also one of its own upstream, does not make its label worse")
  void oldMessage() {
    Trial.withSeeds(FEW, cluster -> {
      Branch branch = new Branch(cluster, this);
      branch.feeds(ABOVE, label(9, 0), 0, 2); // so it goes by 9, one step from the leader
      branch.feeds(ABOVE, label(8, 0), 0, 1);
      branch.wait(ofSeconds(1));
      branch.expectNotFedBy(label(9, 2), "was sent an old message by its upstream");
    });
  }

  @Test
  @Order(35)
  @Tag("moves")
  @DisplayName("Orphans that know each other never follow each other in a circle")
  void orphans() {
    Trial.withSeeds(2 * FEW, cluster -> {
      tree(cluster);
      write(cluster, 10);
      cluster.crash(LEADER);
      Tree.expectNoCycleFor(ofSeconds(4), cluster, this, STANDBYS);
      cluster.restart(LEADER);
      write(cluster, 10);
      cluster.runFor(LONG);
      Tree.expectEqual(cluster, this, LEADER, STANDBYS);
    });
  }

  @Test
  @Order(36)
  @Tag("moves")
  @DisplayName("A standby does not follow its own downstream after a restart either")
  void orphansRestart() {
    Trial.withSeeds(2 * FEW, cluster -> {
      tree(cluster);
      write(cluster, 10);
      cluster.crash(LEADER);
      cluster.runFor(ofMillis(100));
      cluster.crash("delphi");
      cluster.restart("delphi");
      Tree.expectNoCycleFor(ofSeconds(4), cluster, this, STANDBYS);
    });
  }

  @Test
  @Order(37)
  @Tag("moves")
  @DisplayName("A restart forgets no label that was told, not even one of the same beat")
  void nearerAndRestarted() {
    Trial.withSeeds(FEW, cluster -> {
      Branch branch = new Branch(cluster, this);
      branch.feeds(ABOVE, label(9, 3), 0, 2); // so it goes by 9, four steps from the leader
      branch.wait(ofSeconds(1));
      branch.feedsForAWhile(label(9, 0)); // and now by 9 and one step, as whoever asks it hears
      unless(
          branch.length() == 3,
          Tree.MOVES,
          () ->
              "delphi is at beat 9, four hops from the leader, and does not follow a node with 0 hops");
      cluster.crash(Branch.ON_TRIAL);
      cluster.restart(Branch.ON_TRIAL);
      branch.expectNotFedBy(label(9, 2), "restarted");
    });
  }

  @Test
  @Order(38)
  @Tag("moves")
  @DisplayName("Its label is one hop deeper than that of its upstream, also after a crash")
  void labels() {
    Trial.withSeeds(1, cluster -> {
      Branch branch = new Branch(cluster, this);
      for (Label heard : List.of(label(5, 1), label(6, 4), label(6, 2))) {
        branch.feeds(ABOVE, heard, 0, 0);
        branch.expectPlace(ABOVE, heard.deeper(), Tree.LABEL, "a heartbeat with " + heard);
      }
      Label own = label(6, 3);
      for (Label late : List.of(own, label(5, 0))) {
        boolean leaves = branch.feeds(ABOVE, late, 0, 0).contains(new Unsubscribe());
        unless(!leaves, Tree.STAYS, "delphi unsubscribes after a late heartbeat with " + late);
        branch.expectPlace(ABOVE, own, Tree.LABEL, "a late heartbeat with " + late);
      }
      cluster.crash(Branch.ON_TRIAL);
      cluster.restart(Branch.ON_TRIAL);
      List<Object> heard = branch.asks(Label.NONE, 0);
      Label found = viewOf(cluster, Branch.ON_TRIAL).label();
      unless(
          !own.isBetterThan(found)
              && heard.stream()
                  .noneMatch(said -> said instanceof Feed feed && !feed.label().equals(own)),
          Tree.LABEL,
          "delphi had the label " + own + ", and has " + found + " after a restart");
    });
  }

  @Test
  @Order(39)
  @Tag("moves")
  @DisplayName("A search asks the upstreams in their order, and then begins again")
  void inTurn() {
    List<String> upstreams = List.of(ABOVE, "cyrene", ALSO_ABOVE);
    Trial.withSeeds(1, cluster -> {
      Branch branch = new Branch(cluster, this, upstreams);
      branch.feeds(ABOVE, label(5, 0), 0, 0);
      int before = branch.asked().size();
      branch.wait(LONG);
      branch.expectRounds(upstreams, before);
    });
  }

  @Test
  @Order(40)
  @Tag("moves")
  @DisplayName("A search does not wait for a node that has refused")
  void refused() {
    Trial.withSeeds(1, cluster -> {
      Branch branch = new Branch(cluster, this);
      branch.feeds(ABOVE, label(5, 0), 0, 0);
      branch.awaitAsking(ALSO_ABOVE);
      int before = branch.asked().size();
      branch.says(ALSO_ABOVE, new Refused(label(4, 0)));
      branch.wait(ofMillis(100));
      unless(
          branch.asked().lastIndexOf(ABOVE) >= before,
          Tree.IN_TURN,
          "byzantium refused two beats ago, and delphi has not asked the next upstream");
    });
  }

  @Test
  @Order(41)
  @Tag("moves")
  @DisplayName("A shorter path and more entries are no news of the leader: only a later beat is")
  void nearerIsNoNews() {
    Trial.withSeeds(1, cluster -> {
      Branch branch = new Branch(cluster, this);
      for (int depth = 12; depth > 0; depth--) {
        branch.feeds(ABOVE, label(5, depth), branch.length(), 1);
        branch.wait(ofMillis(80));
      }
      unless(
          branch.asked().contains(ALSO_ABOVE),
          Tree.MOVES,
          "athens has been at beat 5 for 1.2 s, and delphi has asked no other upstream");
    });
    Trial.withSeeds(1, cluster -> new Branch(cluster, this).expectSearchAfterMoveWithoutNews());
  }

  @Test
  @Order(42)
  @Tag("moves")
  @DisplayName("News of the leader ends a search: a late answer does not move the standby")
  void searchEnds() {
    Trial.withSeeds(1, cluster -> {
      Branch branch = new Branch(cluster, this);
      branch.feeds(ABOVE, label(5, 0), 0, 0);
      branch.awaitAsking(ALSO_ABOVE);
      branch.feeds(ABOVE, label(6, 0), 0, 0);
      int before = branch.asked().size();
      branch.feeds(ALSO_ABOVE, label(7, 3), 0, 0);
      branch.expectPlace(ABOVE, label(6, 1), Tree.STAYS, "news from athens and a late answer");
      branch.wait(ofMillis(300));
      unless(branch.asked().size() == before, Tree.STAYS, "delphi has news, and still searches");
      branch.wait(LONG);
      branch.expectWholeTurn(before);
    });
  }

  @Test
  @Order(43)
  @Tag("moves")
  @DisplayName("It leaves the old upstream, and reports a gap to the new one")
  void changes() {
    Trial.withSeeds(1, cluster -> {
      Branch branch = new Branch(cluster, this);
      branch.feeds(ABOVE, label(5, 0), 0, 2);
      branch.awaitAsking(ALSO_ABOVE);
      List<Object> heard = branch.feeds(ALSO_ABOVE, label(6, 2), 4, 1);
      branch.expectPlace(ALSO_ABOVE, label(6, 3), Tree.MOVES, "news from byzantium, with a gap");
      unless(
          heard.stream().anyMatch(Subscribe.class::isInstance),
          Tree.FROM_WHERE_IT_STANDS,
          "the first message of byzantium leaves a gap, and it is told " + heard);
      unless(
          branch.heardBy(ABOVE).contains(new Unsubscribe()),
          Tree.MOVES,
          "delphi follows byzantium now, and has not unsubscribed from athens");
    });
  }

  @Test
  @Order(44)
  @Tag("moves")
  @DisplayName("Only labels say who is below: a downstream is asked, and followed if it has news")
  void changesPlaces() {
    Trial.withSeeds(1, cluster -> new Branch(cluster, this).expectToFollowItsDownstream());
  }

  @Test
  @Order(45)
  @Tag("moves")
  @DisplayName("A feed with a better label counts in full: in a search, with a gap, after a restart"
      + " of the leader")
  void counts() {
    for (Label better : Situation.BETTER) {
      for (int gap : List.of(0, 1)) {
        inEach(List.of(FOLLOWS, SEARCHES), now -> now.expectToCount(ABOVE, better, gap));
        inEach(List.of(SEARCHES), now -> now.expectToCount(ALSO_ABOVE, better, gap));
      }
    }
  }

  @Test
  @Order(46)
  @Tag("moves")
  @DisplayName("A feed whose label is no better changes nothing, whoever sends it")
  void doesNotCount() {
    inEach(Situation.ALL, Situation::expectToIgnoreLateFeeds);
  }

  @Test
  @Order(47)
  @Tag("moves")
  @DisplayName("Messages without news neither hurry a search nor hold it up")
  void searchesUndisturbed() {
    inEach(List.of(SEARCHES), Situation::expectUndisturbedSearch);
  }

  @Test
  @Order(50)
  @Tag("survives-chaos")
  @DisplayName("Through all faults there is no circle, and in the end all hold the leader's log")
  void chaos() {
    Trial.underChaos(MANY, new CascadingStandbySubject(this));
  }
}
