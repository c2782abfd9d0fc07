package dev.understudy.replication.suite;

import static dev.understudy.cluster.InvariantBroken.unless;
import static dev.understudy.replication.suite.Branch.ABOVE;
import static dev.understudy.replication.suite.Branch.BELOW;
import static dev.understudy.replication.suite.Branch.label;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;

import dev.understudy.cluster.Client;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Node;
import dev.understudy.cluster.fault.Fault.SlowDisk;
import dev.understudy.coach.Trial;
import dev.understudy.replica.Replica;
import dev.understudy.replication.Entry;
import dev.understudy.replication.Mode;
import dev.understudy.replication.standby.Label;
import dev.understudy.replication.standby.StandbyMessage.Fed;
import dev.understudy.replication.standby.StandbyMessage.Feed;
import dev.understudy.replication.standby.StandbyMessage.Refused;
import dev.understudy.replication.standby.StandbyMessage.Subscribe;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * Judges how a standby feeds others and catches up, within one epoch: alone among nodes that only say
 * what they are told, and in trees below one real leader.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
public abstract class FeedingSuite {
  static final int FEW = 4;
  static final String LEADER = "athens";
  static final List<String> STANDBYS = List.of("delphi", "ephesus", "faiyum");

  /** Longer than it takes to ask every upstream there is. */
  static final Duration LONG = ofSeconds(3);

  /** What the suite looks at. */
  public record View(String upstream, Label label, List<Entry> log) {}

  /** A new one of the class on trial, which may follow these. */
  protected abstract Node standby(String... upstreams);

  /** What its state says. */
  protected abstract View view(Record state);

  @Test
  @Order(11)
  @Tag("feeds")
  @DisplayName("What the leader has committed goes down a chain, step by step")
  void chain() {
    Trial.withSeeds(FEW, cluster -> {
      cluster.start(() -> new Replica(Mode.ASYNC), LEADER);
      attach(cluster, "delphi", LEADER);
      attach(cluster, "ephesus", "delphi");
      attach(cluster, "faiyum", "ephesus");
      cluster.runFor(LONG);
      write(cluster, 40);
      cluster.runFor(ofSeconds(1));
      Tree.expectEqual(cluster, this, LEADER, STANDBYS);
    });
  }

  @Test
  @Order(12)
  @Tag("feeds")
  @DisplayName("Who subscribes is fed from where it stands, to the end")
  void fromItsPosition() {
    Trial.withSeeds(FEW, cluster -> {
      Branch branch = new Branch(cluster, this);
      branch.feeds(ABOVE, label(5, 0), 0, 10);
      for (int stands : List.of(4, 0, 9)) {
        int before = branch.heardBy(BELOW).size();
        branch.asks(label(5, 2), stands);
        branch.wait(ofMillis(200));
        List<Feed> feeds = Branch.feeds(branch.heardSince(BELOW, before));
        boolean isRight = !feeds.isEmpty()
            && feeds.get(0).previousIndex() == stands
            && feeds.get(feeds.size() - 1).lastIndex() == 10;
        unless(
            isRight,
            Tree.FROM_WHERE_IT_STANDS,
            () -> BELOW + " stands at " + stands + " of 10 entries and is sent " + feeds);
      }
    });
  }

  @Test
  @Order(13)
  @Tag("feeds")
  @DisplayName("A subscriber whose label is as good as yours, or better, is not fed")
  void refuses() {
    Trial.withSeeds(1, cluster -> {
      Branch branch = new Branch(cluster, this);
      branch.feeds(ABOVE, label(5, 0), 0, 3); // so it goes by 5, one step from the leader
      branch.asks(label(5, 2), 0);
      for (Label other : List.of(label(5, 1), label(6, 7), label(5, 0))) {
        List<Object> heard = branch.asks(other, 0);
        branch.feeds(ABOVE, label(5, 0), branch.length(), 1);
        branch.wait(ofMillis(200));
        List<Feed> feeds = Branch.feeds(branch.heardBy(BELOW)).stream()
            .filter(feed -> feed.lastIndex() == branch.length())
            .toList();
        unless(
            heard.contains(new Refused(label(5, 1)))
                && Branch.feeds(heard).isEmpty()
                && feeds.isEmpty(),
            Tree.NO_CYCLE,
            () -> "delphi is at beat 5, one hop from the leader; a node with the label " + other
                + " asks it, is told " + heard + " and is sent " + feeds);
      }
    });
  }

  @Test
  @Order(14)
  @Tag("feeds")
  @DisplayName("Who has more entries than we is not fed")
  void refusesWhoIsAhead() {
    Trial.withSeeds(1, cluster -> {
      Branch branch = new Branch(cluster, this);
      branch.feeds(ABOVE, label(5, 0), 0, 3);
      branch.asks(label(4, 2), 0);
      List<Object> heard = branch.asks(label(4, 2), 4);
      unless(
          heard.contains(new Refused(label(5, 1))),
          Tree.NOT_AHEAD,
          () -> "delphi has 3 entries; a subscriber with 4 asks it, and is told " + heard);
      int before = branch.heardBy(BELOW).size();
      branch.wait(ofMillis(200));
      unless(
          branch.heardSince(BELOW, before).isEmpty(),
          Tree.NOT_AHEAD,
          "delphi has refused ephesus, and still feeds it");
    });
  }

  @Test
  @Order(15)
  @Tag("feeds")
  @DisplayName("A standby with a worse label is fed, even if it is nearer or has all our entries")
  void accepts() {
    for (Label worse : List.of(new Label(1, 2, 5, 4), new Label(1, 2, 4, 1), Label.NONE)) {
      inEach(Situation.ALL, situation -> situation.expectToFeed(worse));
    }
  }

  @Test
  @Order(21)
  @Tag("catches-up")
  @DisplayName("Entries that would leave a gap are not put: it says again where it stands")
  void gap() {
    Trial.withSeeds(FEW, cluster -> {
      Branch branch = new Branch(cluster, this);
      branch.feeds(ABOVE, label(5, 0), 0, 2);
      for (int previous : List.of(4, 3)) {
        for (int many : List.of(3, 0)) {
          List<Object> heard = branch.feeds(ABOVE, label(6, 0), previous, many);
          String story = "delphi had 2 entries, was sent " + many + " after index " + previous;
          unless(branch.length() == 2, Tree.PREFIX, story + ", and has " + branch.length());
          unless(
              heard.stream()
                  .anyMatch(said -> said instanceof Subscribe asks
                      && asks.index() == 2
                      && label(6, 0).isBetterThan(asks.label())),
              Tree.FROM_WHERE_IT_STANDS,
              story + ", and says " + heard);
          unless(
              heard.stream().noneMatch(said -> said instanceof Fed fed && fed.index() > 2),
              Tree.POSITION,
              story + ", and says " + heard);
        }
      }
    });
  }

  @Test
  @Order(22)
  @Tag("catches-up")
  @DisplayName("Entries that come twice change nothing, and what it says of its disk is true")
  void repetition() {
    Trial.withSeeds(FEW, cluster -> {
      Branch branch = new Branch(cluster, this);
      Branch.expectFed(branch.feeds(ABOVE, label(5, 0), 0, 3), 3, 3);
      Branch.expectFed(branch.feeds(ABOVE, label(5, 0), 0, 3), 3, 3);
      Branch.expectFed(branch.feeds(ABOVE, label(5, 0), 1, 4), 5, 5);
      Branch.expectFed(branch.feeds(ABOVE, label(6, 0), 2, 1), 3, 5);
      Branch.expectFed(branch.feeds(ABOVE, label(7, 0), 5, 0), 5, 5); // a heartbeat
      List<Entry> expected =
          IntStream.rangeClosed(1, 5).mapToObj(Promises::entry).toList();
      List<Entry> log = viewOf(cluster, Branch.ON_TRIAL).log();
      unless(
          log.equals(expected),
          Tree.PREFIX,
          () -> "delphi was sent the entries 1 to 5, some twice, and has " + log);
      cluster.crash(Branch.ON_TRIAL);
      cluster.restart(Branch.ON_TRIAL);
      branch.wait(ofMillis(200));
      unless(branch.length() == 5, Tree.POSITION, () -> "it said 5, and has " + branch.length());
      // Much fresher labels, because a standby may have saved its own ahead of time.
      Branch.expectFed(branch.feeds(ABOVE, label(1000, 0), 5, 0), 5, 5);
      Branch.expectFed(branch.feeds(ABOVE, label(1001, 0), 4, 2), 6, 6);
    });
  }

  @Test
  @Order(23)
  @Tag("catches-up")
  @DisplayName("A standby that was down gets what it missed, and not again what it had")
  void restarts() {
    Trial.withSeeds(FEW, cluster -> {
      tree(cluster);
      write(cluster, 30);
      cluster.runFor(ofSeconds(1));
      cluster.crash("ephesus");
      int had = viewOf(cluster, "ephesus").log().size();
      write(cluster, 100);
      int before = cluster.trace().events().size();
      cluster.restart("ephesus");
      cluster.runFor(LONG);
      Tree.expectEqual(cluster, this, LEADER, STANDBYS);
      Tree.expectNothingBefore(cluster, "ephesus", had, before);
    });
  }

  @Test
  @Order(24)
  @Tag("catches-up")
  @DisplayName("An entry is known by its index: equal entries at different indexes are all stored")
  void equalEntries() {
    Trial.withSeeds(1, cluster -> {
      Branch branch = new Branch(cluster, this);
      branch.says(ABOVE, new Feed(label(5, 0), 3, 0, 0, Collections.nCopies(3, Promises.entry(1))));
      unless(
          branch.length() == 3,
          Tree.PREFIX,
          "the leader has one request as entries 1 to 3, and delphi has " + branch.length());
    });
  }

  @Test
  @Order(25)
  @Tag("catches-up")
  @DisplayName("A standby confirms entries only when its disk has them")
  void slowDisk() {
    Trial.withSeeds(1, cluster -> {
      Branch branch = new Branch(cluster, this);
      branch.feeds(ABOVE, label(5, 0), 0, 1);
      cluster.begin(new SlowDisk(Branch.ON_TRIAL, ofMillis(500)));
      List<Object> heard = branch.feeds(ABOVE, label(5, 0), 1, 1);
      unless(
          !heard.contains(new Fed(2)),
          Tree.POSITION,
          "the disk of delphi is still writing entry 2, and it says " + heard);
    });
  }

  @Test
  @Order(26)
  @Tag("catches-up")
  @DisplayName("It stores, confirms and passes on entries, also beyond the end that it was told")
  void beyondTheEnd() {
    Trial.withSeeds(1, cluster -> {
      Branch branch = new Branch(cluster, this);
      Feed feed = new Feed(label(5, 1), 0, 0, 0, List.of(Promises.entry(1), Promises.entry(2)));
      Branch.expectFed(branch.says(ABOVE, feed), 2, 2);
      unless(branch.length() == 2, Tree.POSITION, "delphi says 2, and has " + branch.length());
      List<Object> heard = branch.asks(label(5, 3), 1);
      unless(
          !Branch.feeds(heard).isEmpty(),
          Tree.FEEDS,
          "delphi has 2 entries and was told the end 0; ephesus has 1, and is told " + heard);
    });
  }

  /** Checks a rule in each of these situations, each time in a new cluster. */
  final void inEach(List<Situation.Kind> kinds, Consumer<Situation> rule) {
    for (Situation.Kind kind : kinds) {
      Trial.withSeeds(1, cluster -> rule.accept(new Situation(cluster, this, kind)));
    }
  }

  /** A leader, delphi below it, ephesus below delphi, faiyum below ephesus; but each knows others too. */
  final void tree(Cluster cluster) {
    tree(cluster, List.of(LEADER, "delphi", "ephesus", "faiyum"));
    cluster.runFor(ofSeconds(1));
  }

  /** The same, of these nodes only; the first of them leads. */
  final void tree(Cluster cluster, List<String> nodes) {
    String leader = nodes.get(0);
    cluster.start(() -> new Replica(Mode.ASYNC), leader);
    for (String name : nodes.subList(1, nodes.size())) {
      Stream<String> upstreams = switch (name) {
        case "delphi" -> Stream.of(leader, "faiyum", "ephesus");
        case "ephesus" -> Stream.of("delphi", "faiyum", leader);
        default -> Stream.of("ephesus", "delphi", leader);
      };
      attach(cluster, name, upstreams.filter(nodes::contains).distinct().toArray(String[]::new));
    }
  }

  final void attach(Cluster cluster, String name, String... upstreams) {
    cluster.attach(() -> standby(upstreams), name);
  }

  static void write(Cluster cluster, int many) {
    Client alice = cluster.client("alice");
    IntStream.range(0, many).forEach(i -> alice.append("diary", i + ","));
    cluster.await(alice.get("diary"));
  }

  final View viewOf(Cluster cluster, String standby) {
    return view(cluster.state(standby, Record.class));
  }
}
