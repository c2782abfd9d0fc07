package dev.understudy.election.suite;

import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.InvariantBroken;
import dev.understudy.cluster.Node;
import dev.understudy.cluster.Puppet;
import dev.understudy.cluster.fault.Fault.Loss;
import dev.understudy.cluster.fault.Fault.Traffic;
import dev.understudy.coach.Trial;
import dev.understudy.election.BullyNode.State;
import dev.understudy.election.TermMessage;
import dev.understudy.election.TermMessage.Answer;
import dev.understudy.election.TermMessage.Coordinator;
import dev.understudy.election.TermMessage.Election;
import dev.understudy.zoo.election.chaos.ElectionSubject;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.MethodOrderer.OrderAnnotation;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** Judges any node that elects a coordinator with {@link TermMessage}s. */
@TestMethodOrder(OrderAnnotation.class)
public abstract class BullyElectionSuite {
  private static final int FEW = 5;
  private static final int MANY = 150;
  private static final Duration TIMEOUT = Duration.ofMillis(300);
  private static final Duration SETTLED = TIMEOUT.multipliedBy(8);

  /** In timeouts. Before that, a follower that is asked need only answer, as in the notebook. */
  private static final double MISSED_A_BEAT = 0.7;

  static final List<String> NODES = List.of("athens", "byzantium", "cyrene", "delphi");
  private static final List<String> HIGHER = List.of("cyrene", "delphi"); // than byzantium
  private static final List<String> OTHERS = List.of("athens", "cyrene", "delphi");

  private static final String HIGHEST = "E2 the highest node that is alive becomes coordinator";
  private static final String LEAVES = "E2 a node leaves the election to a higher one that answers";
  private static final String GOES_ON = "E2 an election ends, whoever fails during it";
  private static final String ONE = "E3 a term has one coordinator at most";
  private static final String LATER = "E3 each coordinator has a later term than the one before";

  private static final String FOLLOWED = "E3 the coordinator of the latest term is followed";
  private static final String ASKS =
      "E2 after a timeout of silence a node asks all higher nodes, with its latest term";
  private static final String WINS = "E2 a node wins when no higher one has answered for a timeout";
  private static final String TAKES_OVER =
      "E2 a node that is asked answers, and holds an election unless it is in one";
  private static final String ANNOUNCES =
      "E3 only a coordinator announces itself, to all nodes and with its own term";

  /** A node whose state is a {@link State}, and which takes others for failed after this time. */
  protected abstract Node node(Duration timeout);

  private void start(Cluster cluster) {
    cluster.start(() -> node(TIMEOUT), NODES.toArray(String[]::new));
    cluster.runFor(SETTLED);
  }

  @Test
  @Order(11)
  @Tag("elects")
  @DisplayName("The node with the highest name becomes coordinator, and all others follow it")
  void highest() {
    Trial.withSeeds(FEW, cluster -> {
      start(cluster);
      expectCoordinator(cluster, "delphi", NODES, HIGHEST);
    });
  }

  @Test
  @Order(12)
  @Tag("elects")
  @DisplayName("When the coordinator crashes, the highest of the others takes over")
  void takesOver() {
    Trial.withSeeds(FEW, cluster -> {
      start(cluster);
      cluster.crash("delphi");
      cluster.runFor(SETTLED);
      expectCoordinator(cluster, "cyrene", NODES.subList(0, 3), HIGHEST);
      cluster.crash("cyrene");
      cluster.crash("athens");
      cluster.runFor(SETTLED);
      expectCoordinator(cluster, "byzantium", List.of("byzantium"), HIGHEST);
    });
  }

  @Test
  @Order(13)
  @Tag("answers")
  @DisplayName("A node that is asked by a lower one answers")
  void answers() {
    Trial.withSeeds(FEW, cluster -> {
      Puppet athens = startBeside(cluster, "athens", "byzantium");
      cluster.runFor(SETTLED);
      cluster.await(athens.tell("byzantium", new Election(0)));
      cluster.runFor(TIMEOUT);
      InvariantBroken.unless(
          athens.state().received().contains(new Answer()),
          LEAVES,
          "athens asked byzantium, which did not answer: it sent "
              + athens.state().received());
    });
  }

  @Test
  @Order(14)
  @Tag("waits")
  @DisplayName("A higher node that answers and then fails does not stop the election for good")
  void answersAndFails() {
    Trial.withSeeds(FEW, cluster -> {
      Puppet delphi = startBeside(cluster, "delphi", "athens");
      expectWithin(cluster, () -> elections(delphi) > 0, "athens does not ask delphi");
      cluster.runFor(TIMEOUT.dividedBy(2));
      cluster.await(delphi.tell("athens", new Answer()));
      cluster.runFor(TIMEOUT);
      InvariantBroken.unless(
          !state(cluster, "athens").coordinator().equals("athens"),
          LEAVES,
          "athens became coordinator though delphi had answered");
      expectWithin(
          cluster,
          () -> elections(delphi) > 1,
          "delphi answered, and was silent from then on, and athens still waits for it");
      expectWithin(
          cluster,
          () -> state(cluster, "athens").coordinator().equals("athens"),
          "delphi is silent, and athens does not become coordinator");
    });
  }

  @Test
  @Order(15)
  @Tag("asks")
  @DisplayName("A follower waits a timeout, asks the higher nodes, waits another one, and wins")
  void stepByStep() {
    Trial.withSeeds(1, cluster -> {
      Rehearsal byzantium = new Rehearsal(cluster, this, "byzantium");
      Election election = new Election(byzantium.term());
      byzantium.waitTimeouts(0.9);
      byzantium.expectCoordinator("cyrene", ASKS, "0.9 timeouts after a heartbeat");
      byzantium.waitTimeouts(0.2);
      byzantium.expectSent(election, HIGHER, ASKS, "1.1 timeouts after a heartbeat");
      byzantium.waitTimeouts(0.8);
      byzantium.expectCoordinator("", WINS, "0.9 timeouts after it asked");
      byzantium.waitTimeouts(0.2);
      byzantium.expectCoordinator("byzantium", WINS, "1.1 timeouts after it asked");
      Coordinator announcement = new Coordinator(byzantium.term());
      byzantium.expectSent(announcement, OTHERS, ANNOUNCES, "having won");
      byzantium.forgetSent();
      byzantium.waitTimeouts(4);
      byzantium.expectSent(announcement, OTHERS, ANNOUNCES, "in the four timeouts after it won");
    });
  }

  @Test
  @Order(16)
  @Tag("asks")
  @DisplayName("The highest node wins without waiting, and only once")
  void highestWinsOnce() {
    Trial.withSeeds(1, cluster -> {
      Rehearsal delphi = new Rehearsal(cluster, this, "delphi");
      delphi.waitTimeouts(1.1);
      delphi.expectCoordinator("delphi", HIGHEST, "1.1 timeouts after a heartbeat");
      Coordinator announcement = new Coordinator(delphi.term());
      delphi.waitTimeouts(4);
      delphi.expectSent(announcement, NODES.subList(0, 3), ANNOUNCES, "since it won");
    });
  }

  @Test
  @Order(17)
  @Tag("waits")
  @DisplayName("After an answer from any higher node, a node waits two timeouts and asks again")
  void twoTimeouts() {
    for (String higher : HIGHER) {
      Trial.withSeeds(1, cluster -> {
        Rehearsal byzantium = new Rehearsal(cluster, this, "byzantium");
        Election election = new Election(byzantium.term());
        byzantium.waitTimeouts(1.5);
        for (int round = 0; round < 2; round++) {
          byzantium.forgetSent();
          byzantium.hears(higher, new Answer());
          byzantium.waitTimeouts(1.9);
          byzantium.expectCoordinator("", LEAVES, "after an answer and no announcement");
          byzantium.expectSent(election, List.of(), LEAVES, "1.9 timeouts after an answer");
          byzantium.waitTimeouts(0.2);
          byzantium.expectSent(election, HIGHER, GOES_ON, "2.1 timeouts after an answer");
        }
      });
    }
  }

  @Test
  @Order(18)
  @Tag("answers")
  @DisplayName("A follower or coordinator that is asked takes the election over")
  void takesElectionOver() {
    for (double silence : List.of(MISSED_A_BEAT, 2.1)) {
      Trial.withSeeds(1, cluster -> {
        Rehearsal byzantium = new Rehearsal(cluster, this, "byzantium");
        byzantium.waitTimeouts(silence);
        byzantium.forgetSent();
        Election election = new Election(byzantium.term() + 1);
        byzantium.hears("athens", election);
        byzantium.expectSent(new Answer(), List.of("athens"), TAKES_OVER, "asked by athens");
        boolean leadsOn = silence > 2
            && state(cluster, "byzantium").coordinator().equals("byzantium")
            && byzantium.term() > election.term();
        if (leadsOn) {
          byzantium.expectSent(
              new Coordinator(byzantium.term()), OTHERS, ANNOUNCES, "having taken a later term");
        } else {
          byzantium.expectSent(election, HIGHER, TAKES_OVER, "asked by athens");
        }
      });
    }
  }

  @Test
  @Order(19)
  @Tag("waits")
  @DisplayName(
      "Questions during an election are answered, whatever their term, and do not prolong it")
  void askedDuringElection() {
    Trial.withSeeds(1, cluster -> {
      Rehearsal byzantium = new Rehearsal(cluster, this, "byzantium");
      byzantium.waitTimeouts(1.2);
      for (long term : List.of(byzantium.term(), byzantium.term(), 0L)) {
        byzantium.forgetSent();
        byzantium.hears("athens", new Election(term));
        byzantium.expectSent(
            new Answer(), List.of("athens"), TAKES_OVER, "asked during its election");
        byzantium.waitTimeouts(0.3);
      }
      byzantium.expectCoordinator("byzantium", TAKES_OVER, "1.1 timeouts after it first asked");
    });
  }

  @Test
  @Order(20)
  @Tag("follows")
  @DisplayName("A coordinator that speaks ends an election, before or after an answer")
  void electionEnds() {
    for (boolean isAnswered : List.of(false, true)) {
      Trial.withSeeds(1, cluster -> {
        Rehearsal byzantium = new Rehearsal(cluster, this, "byzantium");
        long term = byzantium.term();
        byzantium.waitTimeouts(1.2);
        if (isAnswered) {
          byzantium.hears("delphi", new Answer());
        }
        byzantium.forgetSent();
        for (int beat = 0; beat < 4; beat++) {
          byzantium.hears("cyrene", new Coordinator(term));
          byzantium.hears("delphi", new Answer()); // late
          byzantium.waitTimeouts(0.8);
          byzantium.expectCoordinator("cyrene", FOLLOWED, "while cyrene sends heartbeats again");
        }
        byzantium.expectSent(new Election(term), List.of(), FOLLOWED, "while it follows cyrene");
        byzantium.waitTimeouts(0.3);
        byzantium.expectSent(new Election(term), HIGHER, ASKS, "1.1 timeouts after a heartbeat");
      });
    }
  }

  @Test
  @Order(21)
  @Tag("follows")
  @DisplayName("No timer of an earlier role disturbs an election, or the coordinator that it makes")
  void earlierTimers() {
    for (boolean hadAnswer : List.of(false, true)) {
      Trial.withSeeds(1, cluster -> {
        Rehearsal byzantium = new Rehearsal(cluster, this, "byzantium");
        Election election = new Election(byzantium.term() + 1);
        if (hadAnswer) {
          byzantium.waitTimeouts(1.1);
          byzantium.hears("delphi", new Answer());
          byzantium.hears("cyrene", new Coordinator(byzantium.term()));
        }
        byzantium.waitTimeouts(MISSED_A_BEAT);
        byzantium.hears("athens", election);
        byzantium.forgetSent();
        byzantium.waitTimeouts(0.9);
        byzantium.expectCoordinator("", WINS, "0.9 timeouts after it took an election over");
        byzantium.waitTimeouts(0.2);
        byzantium.expectCoordinator(
            "byzantium", WINS, "1.1 timeouts after it took an election over");
        Coordinator announcement = new Coordinator(byzantium.term());
        byzantium.waitTimeouts(3);
        byzantium.expectSent(
            election, List.of(), TAKES_OVER, "long after it took an election over");
        byzantium.expectSent(announcement, OTHERS, ANNOUNCES, "since it took an election over");
      });
    }
  }

  @Test
  @Order(22)
  @Tag("waits")
  @DisplayName(
      "A node that waits for a coordinator is in an election: a question does not restart it")
  void askedWhileWaiting() {
    Trial.withSeeds(1, cluster -> {
      Rehearsal byzantium = new Rehearsal(cluster, this, "byzantium");
      Election election = new Election(byzantium.term());
      byzantium.waitTimeouts(1.2);
      byzantium.hears("delphi", new Answer());
      byzantium.waitTimeouts(0.5);
      byzantium.forgetSent();
      byzantium.hears("athens", election);
      byzantium.expectSent(new Answer(), List.of("athens"), TAKES_OVER, "asked while it waits");
      byzantium.waitTimeouts(1.4);
      byzantium.expectSent(election, List.of(), TAKES_OVER, "asked while it waits");
      byzantium.waitTimeouts(0.2);
      byzantium.expectSent(election, HIGHER, GOES_ON, "2.1 timeouts after an answer");
    });
  }

  @Test
  @Order(23)
  @Tag("elects")
  @DisplayName("Two coordinators that stand at once have different terms")
  void differentTerms() {
    Trial.withSeeds(FEW, cluster -> {
      start(cluster);
      cluster.partition("athens delphi", "byzantium cyrene");
      cluster.runFor(SETTLED);
      long first = state(cluster, "delphi").term();
      long second = state(cluster, "cyrene").term();
      InvariantBroken.unless(
          first != second, ONE, "delphi and cyrene are both coordinator of term " + first);
      InvariantBroken.unless(
          second > first,
          LATER,
          "cyrene took over from delphi, in term " + second + " after term " + first);
    });
  }

  @Test
  @Order(24)
  @Tag("elects")
  @DisplayName("The coordinator of the earlier term steps down when it hears of the later one")
  void stepsDown() {
    Trial.withSeeds(FEW, cluster -> {
      start(cluster);
      cluster.isolate("delphi");
      cluster.runFor(SETTLED);
      long latest = state(cluster, "cyrene").term();
      cluster.heal();
      cluster.runFor(SETTLED);
      State last = state(cluster, "athens");
      expectCoordinator(cluster, last.coordinator(), NODES, FOLLOWED);
      InvariantBroken.unless(
          last.term() >= latest,
          LATER,
          "after term " + latest + " all follow the coordinator of term " + last.term());
    });
  }

  @Test
  @Order(25)
  @Tag("follows")
  @DisplayName("A coordinator steps down for a later term, and not for an earlier one")
  void latestTerm() {
    Trial.withSeeds(FEW, cluster -> {
      Puppet athens = startBeside(cluster, "athens", "delphi");
      cluster.runFor(SETTLED);
      long own = state(cluster, "delphi").term();
      for (long term : List.of(own - 1, own + 1)) {
        cluster.await(athens.tell("delphi", new Coordinator(term)));
        cluster.runFor(TIMEOUT.dividedBy(2));
        String followed = state(cluster, "delphi").coordinator();
        InvariantBroken.unless(
            followed.equals(term > own ? "athens" : "delphi"),
            FOLLOWED,
            "delphi is coordinator of term " + own + ", hears from athens, coordinator of term "
                + term + ", and follows " + followed);
      }
    });
  }

  @Test
  @Order(26)
  @Tag("terms")
  @DisplayName("No term is used again after a restart")
  void termsAreDurable() {
    Trial.withSeeds(FEW, cluster -> {
      cluster.start(() -> node(TIMEOUT), "athens"); // alone: nobody can remind it of its term
      cluster.runFor(SETTLED);
      long before = state(cluster, "athens").term();
      cluster.crash("athens");
      cluster.restart("athens");
      cluster.runFor(SETTLED);
      long after = state(cluster, "athens").term();
      InvariantBroken.unless(
          after > before,
          LATER,
          "athens was coordinator of term " + before + ", and after a restart of term " + after);
    });
  }

  @Test
  @Order(27)
  @Tag("follows")
  @DisplayName("An announcement of an earlier term changes nothing, not even a timer")
  void staleCoordinator() {
    for (String sender : OTHERS) {
      Trial.withSeeds(1, cluster -> {
        Rehearsal byzantium = new Rehearsal(cluster, this, "byzantium");
        Coordinator stale = new Coordinator(byzantium.term() - 1);
        byzantium.waitTimeouts(0.1);
        for (String expected : List.of("cyrene", "", "byzantium")) {
          byzantium.expectCoordinator(
              expected, FOLLOWED, "with only stale heartbeats from " + sender);
          byzantium.waitTimeouts(0.5);
          byzantium.hears(sender, stale);
          byzantium.expectCoordinator(expected, FOLLOWED, "after a stale heartbeat from " + sender);
          byzantium.forgetSent();
          byzantium.waitTimeouts(0.5);
        }
        byzantium.expectSent(
            new Coordinator(byzantium.term()), OTHERS, ANNOUNCES, "after a stale heartbeat");
      });
    }
  }

  @Test
  @Order(28)
  @Tag("follows")
  @DisplayName("A later term is followed in every role, whoever announces it, and survives a crash")
  void laterCoordinator() {
    for (double silence : List.of(0.1, 1.5, 2.1)) {
      for (String sender : OTHERS) {
        Trial.withSeeds(1, cluster -> {
          Rehearsal byzantium = new Rehearsal(cluster, this, "byzantium");
          byzantium.waitTimeouts(silence);
          Coordinator later = new Coordinator(byzantium.term() + 41);
          byzantium.hears(sender, later);
          byzantium.forgetSent();
          byzantium.waitTimeouts(0.9);
          byzantium.expectCoordinator(sender, FOLLOWED, "after " + later + " from " + sender);
          byzantium.expectSent(later, List.of(), ANNOUNCES, "as a follower");
          byzantium.waitTimeouts(0.2);
          byzantium.expectSent(
              new Election(later.term()), HIGHER, ASKS, "1.1 timeouts after " + later);
          cluster.crash("byzantium");
          cluster.restart("byzantium");
          byzantium.waitTimeouts(0.1);
          InvariantBroken.unless(
              byzantium.term() >= later.term(),
              LATER,
              "byzantium knew term " + later.term() + ", and after a restart " + byzantium.term());
        });
      }
    }
  }

  @Test
  @Order(29)
  @Tag("terms")
  @DisplayName("Nodes that cannot reach each other take different terms, whichever terms they knew")
  void ownTerms() {
    for (int size : List.of(2, 5)) {
      Trial.withSeeds(1, cluster -> {
        List<String> nodes =
            List.of("athens", "byzantium", "cyrene", "delphi", "ephesus").subList(0, size);
        cluster.start(() -> node(TIMEOUT), nodes.toArray(String[]::new));
        nodes.forEach(node -> cluster.begin(new Loss(new Traffic(node, "", ""), 1)));
        Puppet former = cluster.join("former", new Puppet(TermMessage.class));
        for (int offset = 0; offset < size; offset++) {
          for (int step : List.of(0, 1, -1, -size)) {
            long latest = nodes.stream()
                .mapToLong(node -> state(cluster, node).term())
                .max()
                .orElseThrow();
            expectOwnTerms(cluster, former, (latest / 100 + 2) * 100 + offset, step);
          }
        }
      });
    }
  }

  @Test
  @Order(30)
  @Tag("terms")
  @DisplayName("Terms also differ among a dozen nodes, and beyond an int")
  void ownTermsOfMany() {
    Trial.withSeeds(1, cluster -> {
      String[] nodes = IntStream.range(10, 22).mapToObj(i -> "node-" + i).toArray(String[]::new);
      cluster.start(() -> node(TIMEOUT), nodes);
      List.of(nodes).forEach(node -> cluster.begin(new Loss(new Traffic(node, "", ""), 1)));
      Puppet former = cluster.join("former", new Puppet(TermMessage.class));
      expectOwnTerms(cluster, former, 3_000_000_000L, -1);
    });
  }

  @Test
  @Order(31)
  @Tag("follows")
  @DisplayName("The coordinator of the latest known term is followed, whoever it is")
  void sameTerm() {
    for (double silence : List.of(0.1, 1.5)) {
      Trial.withSeeds(1, cluster -> {
        Rehearsal byzantium = new Rehearsal(cluster, this, "byzantium");
        byzantium.waitTimeouts(silence);
        byzantium.hears("athens", new Coordinator(byzantium.term()));
        byzantium.waitTimeouts(0.9);
        byzantium.expectCoordinator("athens", FOLLOWED, "after athens announced the known term");
      });
    }
  }

  @Test
  @Order(32)
  @Tag("survives-chaos")
  @DisplayName("Whatever breaks, no term has two coordinators, and afterwards there is one")
  void chaos() {
    Trial.underChaos(MANY, new ElectionSubject("bully-election", this::node));
  }

  /** Starts a node on trial beside one that only says what the test tells it to. */
  private Puppet startBeside(Cluster cluster, String puppet, String onTrial) {
    Puppet other = new Puppet(TermMessage.class);
    cluster.start(() -> other, puppet); // first, or it misses what the other one asks at its start
    cluster.start(() -> node(TIMEOUT), onTrial);
    return other;
  }

  private static long elections(Puppet puppet) {
    return puppet.state().received().stream().filter(Election.class::isInstance).count();
  }

  private static void expectWithin(Cluster cluster, BooleanSupplier isSo, String otherwise) {
    Duration last = cluster.now().plus(SETTLED);
    while (!isSo.getAsBoolean()) {
      InvariantBroken.unless(cluster.now().compareTo(last) < 0, GOES_ON, otherwise);
      cluster.runFor(Duration.ofMillis(10));
    }
  }

  private static void expectCoordinator(
      Cluster cluster, String expected, List<String> alive, String invariant) {
    for (String node : alive) {
      String coordinator = state(cluster, node).coordinator();
      InvariantBroken.unless(
          coordinator.equals(expected),
          invariant,
          alive + " are alive, and " + node
              + (coordinator.isEmpty() ? " knows no coordinator" : " follows " + coordinator)
              + ", not " + expected);
    }
  }

  private static State state(Cluster cluster, String node) {
    return cluster.state(node, State.class);
  }

  /** Tells the nodes of the terms {@code first}, {@code first + step} and so on, and lets each win. */
  private static void expectOwnTerms(Cluster cluster, Puppet former, long first, long step) {
    Map<String, Long> known = new TreeMap<>();
    cluster.members().forEach(node -> known.put(node, first + step * known.size()));
    known.forEach((node, term) -> cluster.await(former.tell(node, new Coordinator(term))));
    cluster.runFor(TIMEOUT.multipliedBy(5).dividedBy(2));
    Map<String, Long> taken = new TreeMap<>();
    known.keySet().forEach(node -> taken.put(node, state(cluster, node).term()));
    String story = "the nodes knew the terms " + known + ", and took " + taken;
    known.forEach((node, term) -> InvariantBroken.unless(taken.get(node) > term, LATER, story));
    InvariantBroken.unless(taken.values().stream().distinct().count() == taken.size(), ONE, story);
  }
}
