package dev.understudy.replication.suite;

import static dev.understudy.cluster.InvariantBroken.unless;
import static dev.understudy.replication.suite.Branch.ABOVE;
import static dev.understudy.replication.suite.Branch.ALSO_ABOVE;
import static dev.understudy.replication.suite.Branch.BELOW;
import static dev.understudy.replication.suite.Branch.ON_TRIAL;
import static java.time.Duration.ofMillis;

import dev.understudy.cluster.Cluster;
import dev.understudy.replication.standby.Label;
import dev.understudy.replication.standby.StandbyMessage.Feed;
import dev.understudy.replication.standby.StandbyMessage.Refused;
import dev.understudy.replication.standby.StandbyMessage.Subscribe;
import dev.understudy.replication.standby.StandbyMessage.Unsubscribe;
import java.time.Duration;
import java.util.List;

/**
 * A standby in the middle of its work: it has three entries and a label from athens, and feeds
 * ephesus. A rule holds whatever the standby is busy with, so each is checked in several situations.
 */
final class Situation {
  /** What the standby is busy with. */
  enum Kind {
    FOLLOWS("follows athens"),
    SEARCHES("follows athens, which has no news, and asks byzantium"),
    IS_REFUSED("has lost its upstream and asks byzantium");

    private final String words;

    Kind(String words) {
      this.words = words;
    }
  }

  static final List<Kind> ALL = List.of(Kind.values());

  /** What athens has told it. The leader has restarted before. */
  private static final Label HEARD = new Label(1, 2, 5, 2);

  private static final Label OWN = HEARD.deeper();

  /** A shorter path, a later beat, and two of a leader that restarted and counts from 0 again. */
  static final List<Label> BETTER = List.of(
      new Label(1, 2, 5, 1), new Label(1, 2, 6, 7), new Label(1, 3, 1, 2), new Label(1, 3, 5, 2));

  /** Its own, an earlier beat, and a high beat from before the leader's restart. */
  private static final List<Label> NO_BETTER =
      List.of(OWN, new Label(1, 2, 4, 0), new Label(1, 0, 9, 0));

  private static final int LENGTH = 3;
  private static final Duration BEAT = ofMillis(50);

  private final Cluster cluster;
  private final FeedingSuite suite;
  private final Kind kind;
  private final Branch branch;

  Situation(Cluster cluster, FeedingSuite suite, Kind kind) {
    this.cluster = cluster;
    this.suite = suite;
    this.kind = kind;
    branch = new Branch(cluster, suite);
    branch.feeds(ABOVE, HEARD, 0, LENGTH);
    if (kind == Kind.IS_REFUSED) {
      branch.says(ABOVE, new Refused(HEARD));
    }
    if (kind != Kind.FOLLOWS) {
      branch.awaitAsking(ALSO_ABOVE);
    }
    branch.asks(OWN.deeper(), LENGTH);
  }

  /** Every node is fed with this label and refused with a better one, and the others stay. */
  void expectToFeed(Label worse) {
    for (String name : List.of(BELOW, ALSO_ABOVE, ABOVE)) {
      List<Object> heard = branch.says(name, new Subscribe(worse, LENGTH, 1));
      unless(
          has(heard, Feed.class) && !has(heard, Refused.class),
          Tree.FEEDS,
          told(name + " subscribes with " + worse + " and the same log, and is told " + heard));
    }
    for (String name : List.of(ALSO_ABOVE, ABOVE)) {
      List<Object> heard = branch.says(name, new Subscribe(HEARD, LENGTH, 1));
      unless(
          heard.contains(new Refused(OWN)),
          Tree.NO_CYCLE,
          told(name + " subscribes with " + HEARD + ", and is told " + heard));
    }
    if (kind == Kind.FOLLOWS) { // what a search does to its upstream is another test's subject
      expectUnchanged("subscriptions of all nodes");
    } else {
      expectDownstream(BELOW, OWN, "subscriptions of all nodes");
    }
  }

  /** This node sends one entry, after a gap of this length, with a better label. */
  void expectToCount(String from, Label better, int gap) {
    String event = from + " feeds with " + better + (gap > 0 ? " and a gap" : "");
    List<Object> heard = branch.feeds(from, better, LENGTH + gap, 1);
    branch.expectPlace(from, better.deeper(), Tree.LABEL, event);
    unless(!has(heard, Unsubscribe.class), Tree.KEEPS, told(event + ", and is told " + heard));
    if (gap == 0) {
      Branch.expectFed(heard, LENGTH + 1, LENGTH + 1);
    } else {
      unless(
          heard.stream().anyMatch(said -> said instanceof Subscribe asks && asks.index() == LENGTH),
          Tree.FROM_WHERE_IT_STANDS,
          told(event + ", and is told " + heard));
    }
    int before = branch.asked().size();
    expectDownstream(BELOW, better.deeper(), event);
    branch.wait(BEAT.multipliedBy(3));
    boolean searches = branch.asked().size() > before;
    if (better.isFresherThan(OWN)) {
      unless(!searches, Tree.STAYS, told(event + ", which is news, and delphi searches"));
    } else if (kind == Kind.SEARCHES) {
      unless(searches, Tree.MOVES, told(event + ", which is no news, and the search ends"));
    }
    cluster.crash(ON_TRIAL);
    cluster.restart(ON_TRIAL);
    branch.wait(ofMillis(20));
    Label found = suite.viewOf(cluster, ON_TRIAL).label();
    unless(
        !better.deeper().isBetterThan(found),
        Tree.LABEL,
        told(event + ", and after a restart delphi has " + found));
  }

  /** Both upstreams send the next entry with labels that are no better; one is a downstream too. */
  void expectToIgnoreLateFeeds() {
    branch.says(ALSO_ABOVE, new Subscribe(OWN.deeper(), LENGTH, 1));
    for (Label late : NO_BETTER) {
      for (String from : List.of(ALSO_ABOVE, ABOVE)) {
        branch.feeds(from, late, LENGTH, 1);
        unless(
            branch.length() == LENGTH,
            Tree.NO_CYCLE,
            told("it takes an entry that " + from + " feeds with " + late));
      }
    }
    expectUnchanged("feeds with the labels " + NO_BETTER);
    expectDownstream(ALSO_ABOVE, OWN, "its subscription and its late feeds");
  }

  /** All three nodes keep talking for three seconds, and none has news. */
  void expectUndisturbedSearch() {
    int before = branch.asked().size();
    Duration begin = cluster.now();
    for (int i = 0; i < 50; i++) {
      branch.feeds(ABOVE, i % 2 == 0 ? HEARD : OWN, LENGTH, 0);
      branch.feeds(ALSO_ABOVE, OWN, LENGTH, 0);
      branch.asks(OWN.deeper(), LENGTH);
    }
    branch.expectRounds(List.of(ABOVE, ALSO_ABOVE), before);
    long beats = cluster.now().minus(begin).dividedBy(BEAT);
    int questions = branch.asked().size() - before;
    unless(
        Math.abs(questions - beats) <= 1,
        Tree.IN_TURN,
        told("it asks " + questions + " times in " + beats + " beats, not once per beat"));
    expectUnchanged("a search without success");
  }

  private void expectUnchanged(String after) {
    branch.expectPlace(kind == Kind.IS_REFUSED ? "" : ABOVE, OWN, Tree.LABEL, after);
    unless(
        kind == Kind.IS_REFUSED || !branch.heardBy(ABOVE).contains(new Unsubscribe()),
        Tree.KEEPS,
        told("after " + after + " it has unsubscribed from athens"));
    expectDownstream(BELOW, OWN, after);
  }

  private void expectDownstream(String name, Label label, String after) {
    int before = branch.heardBy(name).size();
    branch.wait(BEAT.multipliedBy(2));
    List<Object> heard = branch.heardSince(name, before);
    unless(
        heard.stream()
            .anyMatch(said -> said instanceof Feed feed && feed.label().equals(label)),
        Tree.FEEDS,
        told("after " + after + ", " + name + " is sent " + heard + " within two beats"));
  }

  private String told(String event) {
    return "delphi has the label " + OWN + ", " + kind.words + "; " + event;
  }

  private static boolean has(List<Object> heard, Class<?> type) {
    return heard.stream().anyMatch(type::isInstance);
  }
}
