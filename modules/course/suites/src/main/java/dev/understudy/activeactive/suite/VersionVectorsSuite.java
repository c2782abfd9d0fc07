package dev.understudy.activeactive.suite;

import dev.understudy.activeactive.ActiveActiveMessage.Context;
import dev.understudy.activeactive.ActiveActiveMessage.Sync;
import dev.understudy.activeactive.ActiveActiveMessage.Update;
import dev.understudy.activeactive.ActiveActiveMessage.Values;
import dev.understudy.activeactive.ActiveActiveMessage.Write;
import dev.understudy.activeactive.Dot;
import dev.understudy.activeactive.HybridTime;
import dev.understudy.activeactive.Version;
import dev.understudy.activeactive.VersionVector;
import dev.understudy.activeactive.scenario.Shopper;
import dev.understudy.activeactive.scenario.Strategy;
import dev.understudy.cluster.InvariantBroken;
import dev.understudy.cluster.Node;
import dev.understudy.coach.Trial;
import dev.understudy.coach.internal.Substitutes;
import dev.understudy.zoo.activeactive.chaos.ActiveActiveSubject;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** Judges a store that keeps concurrent versions, and the client that merges them. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
public abstract class VersionVectorsSuite {
  private static final int FEW = 2;
  private static final int MANY = 20;
  private static final VersionVector NONE = VersionVector.EMPTY;

  private static final String NOT_LOST = "C8 no acknowledged write is lost";
  private static final String REPLACED = "C4 a write replaces all that its client had seen";
  private static final String MERGED = "C8 a client adds to all carts that it has read";
  private static final String MISSING = "C5 a node sends what the other one lacks, and only that";
  private static final String ONCE = "C5 a version that arrives twice is kept once";
  private static final String NUMBERS = "C8 no two writes have the same number";
  private static final String KEPT = "C5 a node keeps the versions of a complete answer";
  private static final String COMPLETE = "C5 a node claims to know only what has arrived";

  /** Creates a node under test. */
  protected abstract Node store();

  /** The write with which the client under test adds an item to a cart after this read. */
  protected abstract Write add(String item, String key, Values found);

  /** The client's next write to the cart x. Ours takes its place if it has failed its own group. */
  private Write next(String item, Values found) {
    return Substitutes.isRequested(getClass(), "merges")
        ? Shopper.write(item, "x", found)
        : add(item, "x", found);
  }

  private void withClients(Consumer<Clients> story) {
    Trial.withSeeds(FEW, cluster -> story.accept(new Clients(cluster, this::store)));
  }

  @Test
  @Order(11)
  @Tag("siblings")
  @DisplayName("Two clients fill a cart during a partition: both carts remain")
  void keepsConcurrentWrites() {
    withClients(clients -> {
      clients.partition();
      clients.writeUnread("alice", "athens", "x", "apples");
      clients.writeUnread("bob", "byzantium", "x", "bread");
      clients.heal();
      clients.expectEverywhere("x", NOT_LOST, "apples", "bread");
    });
  }

  @Test
  @Order(12)
  @Tag("keeps")
  @DisplayName("At one node too, a client replaces nothing that it has not read")
  void keepsUnreadWrites() {
    withClients(clients -> {
      clients.writeUnread("alice", "athens", "x", "apples");
      clients.writeUnread("bob", "athens", "x", "bread");
      clients.expect("athens", "x", NOT_LOST, "apples", "bread");
    });
  }

  @Test
  @Order(13)
  @Tag("merges")
  @DisplayName("A client merges all carts that it has read, and sends the context of its read")
  void merges() {
    Trial.withSeeds(1, cluster -> {
      Context context = new Context(NONE.with(new Dot("athens/1", 7)), HybridTime.ZERO);
      Values found = new Values(List.of("apples cheese", "apples bread"), context);
      Write write = add("dates", "x", found);
      InvariantBroken.unless(
          write.key().equals("x")
              && new TreeSet<>(Shopper.items(write.value()))
                  .equals(new TreeSet<>(List.of("apples", "bread", "cheese", "dates"))),
          MERGED,
          () -> "it has read " + found.values() + ", adds dates, and writes " + write);
      InvariantBroken.unless(
          write.context().equals(context),
          REPLACED,
          () -> "it has read " + found + " and writes " + write + " with another context");
    });
  }

  @Test
  @Order(14)
  @Tag("siblings")
  @DisplayName("A client that has read two carts replaces both, at every node")
  void resolvesSiblings() {
    withClients(clients -> {
      clients.partition();
      clients.writeUnread("alice", "athens", "x", "apples");
      clients.writeUnread("bob", "byzantium", "x", "bread");
      clients.heal();
      Values found = clients.read("carol", "cyrene", "x");
      clients.write("carol", "cyrene", next("cheese", found));
      clients.heal();
      clients.expectEverywhere("x", REPLACED, "apples bread cheese");
    });
  }

  @Test
  @Order(15)
  @Tag("siblings")
  @DisplayName("What was replaced does not return, although a node hears of it last")
  void replacesWhatItHasNotReceived() {
    withClients(clients -> {
      clients.partition();
      Values first = clients.write("alice", "athens", new Write("x", "apples", Context.NONE));
      clients.write("alice", "byzantium", next("bread", first));
      Values second = clients.read("bob", "byzantium", "x");
      clients.write("bob", "byzantium", next("cheese", second));
      clients.heal();
      clients.expectEverywhere("x", REPLACED, "apples bread cheese");
    });
  }

  @Test
  @Order(16)
  @Tag("merges")
  @DisplayName("A cart has each item once, in alphabetical order, however many carts were read")
  void carts() {
    Trial.withSeeds(1, cluster -> {
      expectCart("tea");
      expectCart("tea", "tea");
      expectCart("milk tea teapot", "milk teapot");
      expectCart("bread milk tea wine", "milk wine", "milk tea", "bread");
    });
  }

  private void expectCart(String expected, String... read) {
    Context context = new Context(NONE.with(new Dot("athens/1", 7)), HybridTime.ZERO);
    Values found = new Values(List.of(read), read.length == 0 ? Context.NONE : context);
    Write write = add("tea", "y", found);
    InvariantBroken.unless(
        new Write("y", expected, found.context()).equals(write),
        MERGED,
        () -> "it has read " + found + " and adds tea, so it should write '" + expected
            + "' with that context, and writes " + write);
  }

  @Test
  @Order(17)
  @Tag("siblings")
  @DisplayName("A write between a read and its write remains, even with the same cart")
  void keepsWritesAfterTheRead() {
    withClients(clients -> {
      clients.writeUnread("alice", "athens", "x", "apples");
      Values found = clients.read("alice", "athens", "x");
      clients.writeUnread("bob", "athens", "x", "apples");
      clients.writeUnread("carol", "byzantium", "x", "cheese");
      clients.heal();
      clients.write("alice", "athens", next("bread", found));
      clients.write("dave", "cyrene", next("dates", found));
      clients.heal();
      clients.expectEverywhere("x", NOT_LOST, "apples", "apples bread", "apples dates", "cheese");
      clients.write(
          "bob",
          "athens",
          new Write("x", "eggs", clients.read("bob", "athens", "x").context()));
      clients.heal();
      clients.expectEverywhere("x", REPLACED, "eggs");
    });
  }

  @Test
  @Order(18)
  @Tag("keeps")
  @DisplayName("Neither clocks nor the order of arrival decide what is replaced")
  void anyOrder() {
    for (int shift = 0; shift < 4; shift++) {
      Version apples = version("apples", "delphi/1", NONE, 900);
      Version bread = version("bread", "ephesus/1", NONE.with(apples.dot()), 100);
      Version cheese = version("cheese", "gortyn/1", NONE, 100);
      Version dates = version("dates", "corinth/1", NONE.with(cheese.dot()), 100);
      List<Version> order = new ArrayList<>(List.of(apples, cheese, bread, dates));
      Collections.rotate(order, shift);
      Trial.withSeeds(1, cluster -> {
        Clients clients = new Clients(cluster, this::store);
        order.forEach(version -> clients.tell("delphi", "athens", update(version)));
        clients.expect("athens", "x", REPLACED, "bread", "dates");
        VersionVector seen = clients.read("alice", "athens", "x").context().seen();
        InvariantBroken.unless(
            order.stream().allMatch(version -> seen.contains(version.dot())),
            REPLACED,
            () ->
                "two siblings have replaced two writes, and a reader is told of " + seen.numbers());
      });
    }
  }

  /** The first write of a replica. */
  private static Version version(String cart, String replica, VersionVector seen, long wallClock) {
    return new Version("x", cart, new Dot(replica, 1), seen, wallClock, HybridTime.ZERO);
  }

  private static Update update(Version version) {
    return new Update(NONE, List.of(version), NONE.with(version.dot()));
  }

  @Test
  @Order(21)
  @Tag("sends")
  @DisplayName("A node sends the versions that another one lacks, and no others")
  void sendsWhatIsMissing() {
    withClients(clients -> {
      clients.partition();
      clients.writeUnread("alice", "athens", "x", "apples");
      clients.writeUnread("alice", "athens", "y", "bread");
      VersionVector known = expectSent(clients, NONE, "apples", "bread");
      expectSent(clients, known);
      clients.writeUnread("alice", "athens", "z", "cheese");
      expectSent(clients, known, "cheese");
    });
  }

  /** Returns the writes that the receiver of the answer knows. */
  private static VersionVector expectSent(Clients clients, VersionVector known, String... carts) {
    Update update = clients.ask("delphi", "athens", new Sync(known), Update.class);
    List<String> sent = update.versions().stream().map(Version::value).sorted().toList();
    InvariantBroken.unless(
        sent.equals(List.of(carts)),
        MISSING,
        () -> "to a node that knows " + known.numbers() + " it should send " + List.of(carts)
            + " and sends " + sent);
    return update.known();
  }

  @Test
  @Order(22)
  @Tag("accepts")
  @DisplayName("A version that arrives from two nodes is kept once")
  void keepsOnce() {
    withClients(clients -> {
      clients.partition();
      Dot first = new Dot("delphi/1", 1);
      Dot second = new Dot("ephesus/1", 1);
      Version apples = new Version("x", "apples", first, NONE, 0, HybridTime.ZERO);
      Version bread = new Version("x", "bread", second, NONE, 0, HybridTime.ZERO);
      clients.tell("delphi", "athens", update(version("apples", "delphi/1", NONE, 0)));
      clients.tell(
          "ephesus",
          "athens",
          new Update(NONE, List.of(apples, bread), NONE.with(first).with(second)));
      clients.expect("athens", "x", ONCE, "apples", "bread");
    });
  }

  @Test
  @Order(23)
  @Tag("numbers")
  @DisplayName("A node that lost its disk does not give the numbers of its old writes to new ones")
  void doesNotReuseNumbers() {
    withClients(clients -> {
      clients.writeUnread("alice", "athens", "x", "apples");
      clients.heal();
      clients.cluster.crash("athens");
      clients.cluster.loseDisk("athens");
      clients.partition();
      clients.cluster.restart("athens");
      clients.writeUnread("alice", "athens", "y", "bread");
      clients.heal();
      clients.expectEverywhere("y", NUMBERS, "bread");
      clients.expectEverywhere("x", NUMBERS, "apples");
    });
    Trial.withSeeds(1, cluster -> expectNewDots(new Clients(cluster, this::store)));
  }

  /** Many disks and many writes, so that names which are chosen by chance repeat. */
  private static void expectNewDots(Clients clients) {
    Map<Dot, String> carts = new LinkedHashMap<>();
    clients.partition();
    for (int i = 0; i < 600; i++) {
      String cart = "cart" + i;
      clients.writeUnread("alice", "athens", cart, cart);
      for (Version version :
          clients.ask("delphi", "athens", new Sync(NONE), Update.class).versions()) {
        String first = carts.computeIfAbsent(version.dot(), dot -> version.value());
        InvariantBroken.unless(
            first.equals(version.value()),
            NUMBERS,
            () -> "athens gave " + version.dot() + " to " + first + " and to " + version.value()
                + ". It has crashed after every second write, and lost its disk after every fourth",
            first,
            version.value());
      }
      if (i % 2 == 1) {
        clients.cluster.crash("athens");
        if (i % 4 == 3) {
          clients.cluster.loseDisk("athens");
        }
        clients.cluster.restart("athens");
      }
    }
  }

  @Test
  @Order(24)
  @Tag("accepts")
  @DisplayName("A node that lost its disk ignores the answer to what it asked before")
  void ignoresIncompleteAnswers() {
    withClients(clients -> {
      clients.partition();
      VersionVector before = NONE.with(new Dot("delphi/1", 7));
      Dot next = new Dot("delphi/1", 8);
      Version apples = new Version("x", "apples", next, NONE, 0, HybridTime.ZERO);
      clients.tell("delphi", "athens", new Update(before, List.of(apples), before.with(next)));
      VersionVector known =
          clients.ask("delphi", "athens", new Sync(NONE), Update.class).known();
      InvariantBroken.unless(
          !known.contains(new Dot("delphi/1", 7)),
          COMPLETE,
          () -> "athens knows nothing, gets write 8 of delphi/1 for somebody who knows the first 7,"
              + " and claims to know " + known.numbers());
    });
  }

  @Test
  @Order(25)
  @Tag("sends")
  @DisplayName(
      "A node accepts an answer although it has written since, keeps it in a crash, and passes it on")
  void passesOn() {
    withClients(clients -> {
      clients.partition();
      clients.writeUnread("alice", "athens", "x", "apples");
      VersionVector own = expectSent(clients, NONE, "apples");
      Update update = update(version("bread", "delphi/1", NONE, 0));
      clients.tell("delphi", "athens", update);
      clients.expect("athens", "x", KEPT, "apples", "bread");
      clients.cluster.crash("athens");
      clients.cluster.restart("athens");
      clients.expect("athens", "x", KEPT, "apples", "bread");
      expectSent(clients, own, "bread");
      expectSent(clients, update.known(), "apples");
      expectSent(clients, own.with(new Dot("ephesus/1", 9)), "bread");
    });
  }

  @Test
  @Order(26)
  @Tag("accepts")
  @DisplayName("An answer is incomplete as long as the node lacks any write that it builds on")
  void ignoresAnswersBehindAGap() {
    withClients(clients -> {
      clients.partition();
      clients.tell("delphi", "athens", update(version("apples", "delphi/1", NONE, 0)));
      Version bread = version("bread", "ephesus/1", NONE, 0);
      for (Dot lacking : List.of(new Dot("delphi/1", 2), new Dot("gortyn/1", 1))) {
        VersionVector since = NONE.with(lacking);
        clients.tell(
            "delphi", "athens", new Update(since, List.of(bread), since.with(bread.dot())));
        VersionVector known =
            clients.ask("delphi", "athens", new Sync(NONE), Update.class).known();
        InvariantBroken.unless(
            !known.contains(lacking),
            COMPLETE,
            () -> "athens never got " + lacking + ", and claims to know " + known.numbers());
      }
    });
  }

  @Test
  @Order(27)
  @Tag("sends")
  @DisplayName("A node still gets the writes that only its client knew of")
  void contextIsNotKnowledge() {
    withClients(clients -> {
      clients.partition();
      clients.writeUnread("alice", "athens", "w", "apples");
      clients.writeUnread("alice", "athens", "x", "bread");
      Values found = clients.read("alice", "athens", "x");
      clients.write("alice", "byzantium", next("cheese", found));
      clients.heal();
      clients.expectEverywhere("w", COMPLETE, "apples");
    });
  }

  @Test
  @Order(28)
  @Tag("accepts")
  @DisplayName("All versions of an answer are kept, even if a later write comes first")
  void anyOrderInAnAnswer() {
    withClients(clients -> {
      Version apples = version("apples", "delphi/1", NONE, 0);
      Version bread = new Version("w", "bread", new Dot("delphi/1", 2), NONE, 0, HybridTime.ZERO);
      clients.tell(
          "delphi", "athens", new Update(NONE, List.of(bread, apples), NONE.with(bread.dot())));
      clients.expect("athens", "w", KEPT, "bread");
      clients.expect("athens", "x", KEPT, "apples");
    });
  }

  @Test
  @Order(29)
  @Tag("accepts")
  @DisplayName(
      "An incomplete answer leaves no version, even after a crash; a complete one may have none")
  void refusalChangesNothing() {
    withClients(clients -> {
      clients.partition();
      Version bread = version("bread", "ephesus/1", NONE, 0);
      VersionVector since = NONE.with(new Dot("delphi/1", 1));
      Update update = new Update(since, List.of(bread), since.with(bread.dot()));
      clients.tell("delphi", "athens", update);
      clients.expect("athens", "x", COMPLETE);
      clients.cluster.crash("athens");
      clients.cluster.restart("athens");
      clients.expect("athens", "x", COMPLETE);
      clients.tell("delphi", "athens", new Update(NONE, List.of(), since));
      clients.tell("delphi", "athens", update);
      clients.expect("athens", "x", KEPT, "bread");
    });
  }

  @Test
  @Order(31)
  @Tag("survives-chaos")
  @DisplayName("Through crashes, partitions and lost disks, no acknowledged item is lost")
  void chaos() {
    Trial.underChaos(
        MANY, new ActiveActiveSubject("version-vectors", Strategy.SIBLINGS, this::store));
  }
}
