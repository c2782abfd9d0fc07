package dev.understudy.replication.suite;

import static dev.understudy.cluster.InvariantBroken.unless;

import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Puppet;
import dev.understudy.cluster.Wiretap;
import dev.understudy.replication.Entry;
import dev.understudy.replication.standby.Label;
import dev.understudy.replication.standby.StandbyMessage.Fed;
import dev.understudy.replication.standby.StandbyMessage.Feed;
import dev.understudy.replication.standby.StandbyMessage.Subscribe;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** A standby on trial, delphi, among others that only say what they are told: two above, one below. */
final class Branch {
  static final String ON_TRIAL = "delphi";
  static final String ABOVE = "athens";
  static final String ALSO_ABOVE = "byzantium";
  static final String BELOW = "ephesus";
  private static final Duration A_MOMENT = Duration.ofMillis(20);
  private static final int TRIES = 6;

  private final Cluster cluster;
  private final FeedingSuite suite;
  private final Map<String, Puppet> listeners = new LinkedHashMap<>();
  private int askedAtFirst;

  Branch(Cluster cluster, FeedingSuite suite) {
    this(cluster, suite, List.of(ABOVE, ALSO_ABOVE));
  }

  Branch(Cluster cluster, FeedingSuite suite, List<String> upstreams) {
    this.cluster = cluster;
    this.suite = suite;
    for (String name : upstreams) {
      Puppet listener = Rehearsal.listener();
      listeners.put(name, listener);
      cluster.start(() -> listener, name);
    }
    cluster.attach(() -> suite.standby(upstreams.toArray(String[]::new)), ON_TRIAL);
    listeners.put(BELOW, cluster.join(BELOW, Rehearsal.listener()));
    wait(Duration.ofMillis(200));
    for (int i = 0; i < 100 && !isAsking(ABOVE); i++) { // a search may begin with any upstream
      wait(A_MOMENT);
    }
    askedAtFirst = asked().size();
  }

  /** The label of the leader's nth beat, so many steps away from it. */
  static Label label(long beat, int depth) {
    return new Label(1, 0, beat, depth);
  }

  /** Somebody above feeds so many entries behind that index; returns what it hears afterwards. */
  List<Object> feeds(String name, Label label, int previous, int many) {
    List<Entry> entries = IntStream.rangeClosed(previous + 1, previous + many)
        .mapToObj(Promises::entry)
        .toList();
    long epoch = previous == 0 ? 0 : 1;
    int end = previous + many + 5; // the leader has more than this one was sent
    return says(name, new Feed(label, end, previous, epoch, entries));
  }

  /** Who stands below wants to be fed, and has so many entries; returns what it hears afterwards. */
  List<Object> asks(Label label, int index) {
    return says(BELOW, new Subscribe(label, index, index == 0 ? 0 : 1));
  }

  /** byzantium feeds one entry more, again and again: long enough to have been asked meanwhile. */
  void feedsForAWhile(Label label) {
    int had = length();
    for (int i = 0; i < 15; i++) {
      feeds(ALSO_ABOVE, label, had, 1);
      wait(Duration.ofMillis(30));
    }
  }

  /** It has gone by beat 9, one step from the leader, so a node with the label this may stand below it. */
  void expectNotFedBy(Label below, String meanwhile) {
    int had = length();
    feedsForAWhile(below);
    unless(
        length() == had,
        Tree.NO_CYCLE,
        () -> "delphi went by 9, one step from the leader, and " + meanwhile
            + ". Then it takes entries of a node with the label " + below
            + ", and may have that label from delphi");
  }

  /** The receipts among these are true: at least so much, at most all that it holds. */
  static void expectFed(List<Object> heard, long least, long most) {
    boolean isTrue = heard.stream().anyMatch(Fed.class::isInstance)
        && heard.stream()
            .filter(Fed.class::isInstance)
            .mapToLong(message -> ((Fed) message).index())
            .allMatch(index -> index >= least && index <= most);
    unless(
        isTrue,
        Tree.POSITION,
        () -> "delphi holds the first " + most + " entries, and says " + heard);
  }

  /** Sends it a message; returns what the sender hears afterwards. */
  List<Object> says(String name, Record message) {
    return listeners.get(name).exchange(cluster, ON_TRIAL, A_MOMENT, message);
  }

  List<Object> heardBy(String name) {
    return cluster.state(name, Puppet.State.class).received();
  }

  List<Object> heardSince(String name, int before) {
    List<Object> heard = heardBy(name);
    return heard.subList(before, heard.size());
  }

  /** The messages with entries among these. */
  static List<Feed> feeds(List<Object> heard) {
    return heard.stream()
        .filter(Feed.class::isInstance)
        .map(Feed.class::cast)
        .filter(feed -> !feed.entries().isEmpty())
        .toList();
  }

  /** How many entries it has. */
  int length() {
    return suite.viewOf(cluster, ON_TRIAL).log().size();
  }

  void wait(Duration time) {
    cluster.runFor(time);
  }

  /** The receivers of all its subscriptions since it first asked athens, in order. */
  List<String> asked() {
    return new Wiretap(cluster, ON_TRIAL)
        .stream()
            .filter(sent -> sent.message() instanceof Subscribe)
            .map(sent -> sent.to())
            .skip(askedAtFirst)
            .toList();
  }

  private boolean isAsking(String name) {
    List<String> asked = asked();
    return !asked.isEmpty() && asked.get(asked.size() - 1).equals(name);
  }

  /** Waits until it asks this node. */
  void awaitAsking(String name) {
    for (int i = 0; i < 100 && !isAsking(name); i++) {
      wait(A_MOMENT);
    }
    unless(isAsking(name), Tree.MOVES, "delphi has no news, and never asks " + name);
  }

  /** byzantium is its downstream, then gets news elsewhere, and its Unsubscribe is lost. */
  void expectToFollowItsDownstream() {
    feeds(ABOVE, label(5, 0), 0, 0);
    for (int i = 0; i < 100 && !asked().contains(ALSO_ABOVE); i++) {
      says(ALSO_ABOVE, new Subscribe(label(5, 2), 0, 0));
    }
    unless(
        asked().contains(ALSO_ABOVE),
        Tree.IN_TURN,
        "delphi has no news, and does not ask byzantium while it feeds it");
    feeds(ALSO_ABOVE, label(6, 2), 0, 0);
    expectPlace(ALSO_ABOVE, label(6, 3), Tree.MOVES, "news from its former downstream byzantium");
  }

  /** It moves to a nearer upstream with the same beat, which does not put off its search. */
  void expectSearchAfterMoveWithoutNews() {
    feeds(ABOVE, label(5, 3), 0, 0);
    awaitAsking(ALSO_ABOVE);
    feeds(ALSO_ABOVE, label(5, 1), 0, 0);
    int before = asked().size();
    wait(Duration.ofMillis(200));
    unless(
        asked().size() > before,
        Tree.MOVES,
        "byzantium is nearer than athens but has no later beat, and delphi stops searching");
  }

  /** It follows this node and has this label, after what has happened. */
  void expectPlace(String upstream, Label label, String rule, String after) {
    FeedingSuite.View seen = suite.viewOf(cluster, ON_TRIAL);
    unless(
        seen.upstream().equals(upstream) && seen.label().equals(label),
        rule,
        () -> "after %s, delphi follows '%s' and has the label %s; expected %s and %s"
            .formatted(after, seen.upstream(), seen.label(), upstream, label));
  }

  /** After this many questions it has asked all upstreams in their order, more than once. */
  void expectRounds(List<String> upstreams, int before) {
    List<String> asked = asked().stream().skip(before).toList();
    List<String> round = upstreams.stream()
        .flatMap(name -> Collections.nCopies(TRIES, name).stream())
        .toList();
    int first = Collections.indexOfSubList(asked, round);
    unless(
        first >= 0 && Collections.lastIndexOfSubList(asked, round) > first,
        Tree.IN_TURN,
        "none of " + upstreams + " answers, and delphi asks " + asked);
  }

  /** The search that began after this many questions gave its first upstream a whole turn. */
  void expectWholeTurn(int before) {
    List<String> next = asked().stream().skip(before).limit(TRIES).toList();
    unless(
        next.stream().distinct().count() == 1,
        Tree.IN_TURN,
        "news ended a search in the middle of a turn, and the next search begins with " + next);
  }
}
