package dev.understudy.suites.internal;

import static dev.understudy.cluster.InvariantBroken.unless;

import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Node;
import dev.understudy.cluster.SteadyWriter;
import dev.understudy.cluster.SteadyWriter.Receipt;
import dev.understudy.replica.Replica;
import dev.understudy.replication.Configuration;
import dev.understudy.replication.Entry;
import dev.understudy.replication.Mode;
import dev.understudy.replication.ReplicationMessage.Configure;
import dev.understudy.replication.SemiSync;
import dev.understudy.replication.suite.AcknowledgementSuite;
import dev.understudy.replication.suite.FeedingSuite;
import dev.understudy.replication.suite.LogShippingSuite;
import java.time.Duration;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** The stories of log shipping, of semi-sync and sync, and of standbys. Athens always leads. */
public final class ReplicationStories {
  private static final String LEADER = "athens";
  private static final List<String> FOLLOWERS = List.of("byzantium", "cyrene");
  private static final List<String> STANDBYS = List.of("byzantium", "cyrene", "delphi");
  private static final SemiSync SEMI_SYNC = new SemiSync(1, Duration.ofMillis(600));
  private static final int USUAL_LAG = 2; // entries that may be on their way

  private ReplicationStories() {}

  /** Both followers drop out, the leader goes on alone, and they catch up. */
  public static LiveStory logShipping(
      Supplier<Node> replica, Function<Record, LogShippingSuite.View> view) {
    return new LiveStory("Your log shipping", stage -> {
      Cluster cluster = stage.cluster;
      Function<String, LogShippingSuite.View> of =
          name -> view.apply(cluster.state(name, Record.class));
      Function<String, List<Entry>> log = name -> of.apply(name).log();
      stage.start(replica);
      stage.live().alarm("a follower lags", () -> lag(log, FOLLOWERS) > USUAL_LAG);
      SteadyWriter alice = SteadyWriter.start(cluster, "alice");
      stage.awaitWrites(alice, "from athens");
      stage.tell("Three of your replicas start. Athens leads, and alice keeps writing.");

      cluster.crash("cyrene");
      cluster.isolate("byzantium");
      stage.awaitWrites(alice, "while athens has no follower");
      stage.awaitWrites(alice, "while athens has no follower");
      stage.tell("Cyrene crashes and byzantium is cut off. Athens goes on, until "
          + unreplicated(alice, log) + " acknowledged writes are on its disk alone.");

      cluster.heal();
      cluster.restart("cyrene");
      stage.awaitWrites(alice, "when the followers are back");
      alice.stop();
      List<Receipt> receipts = alice.receipts(); // one more write may be on its way
      int entries = awaitEqualLogs(stage, log, FOLLOWERS);
      stage.await(
          "both followers apply the whole log",
          () -> FOLLOWERS.stream()
              .allMatch(name -> of.apply(name).content().equals(of.apply(LEADER).content())));
      expectOnDisk(receipts, log, LiveStage.CITIES);
      stage.tell("Both return and catch up. All three have the same " + entries + " entries.");
    });
  }

  /** The leader loses both followers, stops waiting for them, and waits again when they return. */
  public static LiveStory semiSync(
      BiFunction<Mode, SemiSync, Node> replica, Function<Record, AcknowledgementSuite.View> view) {
    return new LiveStory("Your semi-sync", stage -> {
      Cluster cluster = stage.cluster;
      Function<String, List<Entry>> log =
          name -> view.apply(cluster.state(name, Record.class)).log();
      BooleanSupplier isAlone =
          () -> view.apply(cluster.state(LEADER, Record.class)).isAlone();
      stage.start(() -> replica.apply(Mode.SEMI_SYNC, SEMI_SYNC));
      stage.live().alarm("athens is alone", isAlone);
      SteadyWriter alice = SteadyWriter.start(cluster, "alice");
      stage.awaitWrites(alice, "from athens");
      stage.tell("In SEMI_SYNC, athens waits for one follower, but for only "
          + SEMI_SYNC.patience().toMillis() + " ms. Alice keeps writing.");

      cluster.partition(LEADER, String.join(" ", FOLLOWERS));
      String wait = stage.awaitWrites(alice, "while athens is cut off from its followers");
      stage.await("athens notes that it is alone", isAlone);
      stage.tell("Both followers are cut off. Alice waits " + wait + ", and athens goes on alone: "
          + unreplicated(alice, log) + " acknowledged writes are on no other disk.");

      cluster.heal();
      stage.await("athens waits for its followers again", () -> !isAlone.getAsBoolean());
      stage.awaitWrites(alice, "when the followers are back");
      alice.stop();
      awaitEqualLogs(stage, log, FOLLOWERS);
      stage.tell("The followers return and catch up, and athens waits for them again.");
    });
  }

  /** A follower crashes, writes stop until an operator removes it, and it is taken back. */
  public static LiveStory sync(
      BiFunction<Mode, SemiSync, Node> replica, Function<Record, AcknowledgementSuite.View> view) {
    return new LiveStory("Your sync", stage -> {
      Cluster cluster = stage.cluster;
      Function<String, List<Entry>> log =
          name -> view.apply(cluster.state(name, Record.class)).log();
      BooleanSupplier isOut =
          () -> !view.apply(cluster.state(LEADER, Record.class)).inSync().contains("cyrene");
      stage.start(() -> replica.apply(Mode.SYNC, SEMI_SYNC));
      stage.live().alarm("cyrene is not in sync", isOut);
      SteadyWriter alice = SteadyWriter.start(cluster, "alice");
      stage.awaitWrites(alice, "from athens");
      stage.tell("In SYNC, athens waits for both followers. Alice keeps writing.");

      cluster.crash("cyrene");
      stage.linger(800);
      expectOnDisk(alice.receipts(), log, LiveStage.CITIES);
      stage.tell("Cyrene crashes, and athens acknowledges nothing that cyrene lacks.");

      List<String> rest = List.of(LEADER, "byzantium");
      cluster.tell("operator", LEADER, new Configure(new Configuration(1, 1, Mode.SYNC, rest)));
      stage.awaitWrites(alice, "when the operator has removed cyrene");
      expectOnDisk(alice.receipts(), log, rest);
      stage.tell(
          "An operator removes cyrene from the in-sync replicas, and alice is served again.");

      cluster.restart("cyrene");
      stage.await("athens takes cyrene back", () -> !isOut.getAsBoolean());
      expectOnDisk(alice.receipts(), log, LiveStage.CITIES);
      stage.awaitWrites(alice, "when cyrene is in sync again");
      expectOnDisk(alice.receipts(), log, LiveStage.CITIES);
      stage.tell("Cyrene restarts, and is taken back with every acknowledged write.");
    });
  }

  /** The first standby of a chain crashes, and those below it find another way to the leader. */
  public static LiveStory cascade(
      Function<String[], Node> standby, Function<Record, FeedingSuite.View> view) {
    return new LiveStory("Your standbys", stage -> {
      Cluster cluster = stage.cluster;
      Function<String, FeedingSuite.View> of =
          name -> view.apply(cluster.state(name, Record.class));
      Function<String, List<Entry>> log = name -> name.equals(LEADER)
          ? cluster.state(LEADER, Replica.State.class).log()
          : of.apply(name).log();
      Function<List<String>, String> tree = names -> names.stream()
          .map(name -> name + " follows " + of.apply(name).upstream().replaceAll("^$", "nobody"))
          .collect(Collectors.joining(", "));
      cluster.start(() -> new Replica(Mode.ASYNC), LEADER);
      SteadyWriter alice = SteadyWriter.start(cluster, "alice");
      for (List<String> node : List.of( // its name, and then its upstreams
          List.of("byzantium", LEADER),
          List.of("cyrene", "byzantium", "delphi", LEADER),
          List.of("delphi", "cyrene"))) {
        cluster.attach(
            () -> standby.apply(node.stream().skip(1).toArray(String[]::new)), node.get(0));
        stage.await(
            node.get(0) + " gets an entry", () -> !log.apply(node.get(0)).isEmpty());
      }
      stage.live().alarm("delphi lags", () -> lag(log, List.of("delphi")) > USUAL_LAG);
      stage.awaitWrites(alice, "from athens");
      stage.tell("Alice keeps writing to athens. Of your standbys, " + tree.apply(STANDBYS) + ".");

      cluster.crash("byzantium");
      int had = log.apply("byzantium").size();
      stage.awaitWrites(alice, "while byzantium is down");
      List<String> rest = STANDBYS.subList(1, 3);
      stage.await(
          "delphi gets new entries without byzantium",
          () -> log.apply("delphi").size() > had,
          () -> tree.apply(rest));
      stage.awaitWrites(alice, "while byzantium is down");
      stage.tell("Byzantium crashes. New entries still reach delphi: " + tree.apply(rest) + ".");

      cluster.restart("byzantium");
      stage.awaitWrites(alice, "when byzantium is back");
      alice.stop();
      int entries = awaitEqualLogs(stage, log, STANDBYS);
      stage.tell(
          "Byzantium restarts and catches up. All four have the same " + entries + " entries.");
    });
  }

  /** The leader's log only grows, so it is read last. Returns its length. */
  private static int awaitEqualLogs(
      LiveStage stage, Function<String, List<Entry>> log, List<String> followers) {
    for (String name : followers) {
      stage.await(
          name + " catches up",
          () -> {
            List<Entry> its = log.apply(name);
            List<Entry> leaders = log.apply(LEADER);
            unless(
                its.size() <= leaders.size() && its.equals(leaders.subList(0, its.size())),
                "R4 a follower's log is a prefix of the leader's",
                "the " + its.size() + " entries of " + name + " are not the first of athens");
            return its.size() == leaders.size();
          },
          () ->
              "it has " + log.apply(name).size() + " of " + log.apply(LEADER).size() + " entries");
    }
    return log.apply(LEADER).size();
  }

  /** The receipts were read before the logs, which only grow. */
  private static void expectOnDisk(
      List<Receipt> receipts, Function<String, List<Entry>> log, List<String> members) {
    for (String member : members) {
      List<String> lacking = lacking(receipts, log.apply(member));
      unless(
          lacking.isEmpty(),
          "a replica that is in sync has every acknowledged write",
          () -> "alice has a receipt for " + lacking.get(0) + ", which " + member + " lacks");
    }
  }

  private static int unreplicated(SteadyWriter alice, Function<String, List<Entry>> log) {
    List<Receipt> receipts = alice.receipts();
    return lacking(receipts, FOLLOWERS.stream().map(log).flatMap(List::stream).toList())
        .size();
  }

  private static List<String> lacking(List<Receipt> receipts, List<Entry> log) {
    List<String> keys =
        log.stream().map(entry -> entry.request().command().key()).toList();
    return receipts.stream()
        .map(Receipt::key)
        .filter(key -> !keys.contains(key))
        .toList();
  }

  private static int lag(Function<String, List<Entry>> log, List<String> followers) {
    int end = log.apply(LEADER).size();
    return followers.stream()
        .mapToInt(name -> end - log.apply(name).size())
        .max()
        .orElse(0);
  }
}
