package dev.understudy.stateless.suite;

import static dev.understudy.cluster.InvariantBroken.unless;
import static dev.understudy.stateless.suite.Promises.ASKS_AGAIN;
import static dev.understudy.stateless.suite.Promises.AS_BEFORE;
import static dev.understudy.stateless.suite.Promises.ITS_ANSWER;
import static dev.understudy.stateless.suite.Promises.KNOWN;
import static dev.understudy.stateless.suite.Promises.ONCE;
import static dev.understudy.stateless.suite.Promises.OWN_NUMBER;
import static dev.understudy.stateless.suite.Promises.OWN_NUMBERS;
import static dev.understudy.stateless.suite.Promises.SAME_NUMBER;
import static dev.understudy.stateless.suite.Promises.STAYS;

import dev.understudy.cluster.ClientMessage;
import dev.understudy.cluster.ClientMessage.Done;
import dev.understudy.cluster.ClientMessage.Request;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Node;
import dev.understudy.cluster.Outcome;
import dev.understudy.cluster.Puppet;
import dev.understudy.coach.Trial;
import dev.understudy.storage.Command;
import dev.understudy.storage.KeyValueStore;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * Judges a client that retries and a store that recognises retries: first the client, with a store
 * that only sends what the suite tells it to, then the store, with such clients, then both under
 * chaos. Every class that keeps the promises passes, however it is written.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
public abstract class RetrySafelySuite {
  private static final int FEW = 2;
  private static final int MANY = 20;
  private static final String STORE = "athens";
  private static final Command TOY = new Command.Put("toy", "here");

  /** Every kind of write. In this order, some find no value, one changes nothing, and two are equal. */
  private static final List<Command> WRITES = List.of(
      new Command.Append("diary", "a"),
      new Command.Append("diary", "a"),
      new Command.CompareAndSet("diary", "not there", "b"),
      new Command.Delete("diary"),
      new Command.Put("diary", ""),
      new Command.CompareAndSet("diary", "", "c"));

  /** Long enough for several retries. Giving up must not take longer than the second one. */
  private static final Duration A_WHILE = Duration.ofSeconds(3);

  private static final Duration LONG = Duration.ofSeconds(30);

  /** Creates a client, which sends its requests to the only member. */
  protected abstract Node client();

  /** Lets a client execute a command. It executes its commands one after the other. */
  protected abstract Future<Outcome<String>> execute(Node client, Command command);

  /** The time between two attempts of a client; empty for one that backs off. */
  protected Optional<Duration> retryInterval() {
    return Optional.empty();
  }

  /** Creates a store. */
  protected abstract Node store();

  /** The content of a store, from its state. */
  protected abstract SortedMap<String, String> content(Record state);

  @Test
  @Order(11)
  @Tag("asks-again")
  @DisplayName("A client without an answer retries, and the command keeps its number")
  void asksAgain() {
    Trial.withSeeds(FEW, cluster -> {
      Puppet athens = silentStore(cluster);
      call(cluster, cluster.join("alice", client()), TOY);
      cluster.runFor(A_WHILE);
      List<Request> heard = athens.received(Request.class);
      unless(
          heard.size() > 2,
          ASKS_AGAIN,
          "athens was silent for 3 s and received " + heard.size() + " requests");
      Request first = heard.get(0);
      unless(
          first.client().equals("alice") && first.command().equals(TOY),
          SAME_NUMBER,
          "alice had to send " + TOY + " and sent " + first);
      unless(
          heard.stream().allMatch(first::equals),
          SAME_NUMBER,
          "one command was sent first as " + first + " and then as "
              + heard.stream().filter(one -> !one.equals(first)).findFirst().orElse(first));
    });
  }

  @Test
  @Order(12)
  @Tag("asks-again")
  @DisplayName("Each command has its own number, and only one is in progress")
  void ownNumber() {
    Trial.withSeeds(FEW, cluster -> {
      Puppet athens = silentStore(cluster);
      Node alice = cluster.join("alice", client());
      List.of("a", "b", "c").forEach(suffix -> call(cluster, alice, entry(suffix)));
      long before = 0;
      for (String suffix : List.of("a", "b", "c")) {
        cluster.runFor(A_WHILE);
        Request newest = newest(athens);
        unless(
            newest.command().equals(entry(suffix)) && newest.sequence() > before,
            OWN_NUMBER,
            "after number " + before + " the next command is '" + suffix + "', and alice sends "
                + newest);
        before = newest.sequence();
        tell(cluster, athens, "alice", new Done(before, suffix));
      }
      int heard = athens.received(Request.class).size();
      cluster.runFor(A_WHILE);
      unless(
          athens.received(Request.class).size() == heard,
          ASKS_AGAIN,
          "everything is answered, and alice still sends " + newest(athens) + "");
    });
  }

  @Test
  @Order(13)
  @Tag("asks-again")
  @DisplayName("A late or repeated answer is not taken for the answer to another command")
  void itsAnswer() {
    Trial.withSeeds(FEW, cluster -> {
      Puppet athens = silentStore(cluster);
      Node alice = cluster.join("alice", client());
      Future<Outcome<String>> first = call(cluster, alice, entry("a"));
      Future<Outcome<String>> second = call(cluster, alice, entry("b"));
      cluster.runFor(A_WHILE);
      Done answer = new Done(newest(athens).sequence(), "first");
      tell(cluster, athens, "alice", answer);
      expectOutcome(first, "first");
      tell(cluster, athens, "alice", answer, answer);
      unless(
          !second.isComplete(),
          ITS_ANSWER,
          "the second command is in progress, " + answer
              + " is repeated, and is taken for its answer");
      tell(cluster, athens, "alice", new Done(newest(athens).sequence(), "second"));
      expectOutcome(second, "second");
      tell(cluster, athens, "alice", answer, new Done(newest(athens).sequence(), "again"));
      expectOutcome(second, "second");
    });
  }

  @Test
  @Order(14)
  @Tag("asks-again")
  @DisplayName("Without an answer the outcome of a write is unknown, and a read has failed")
  void unknown() {
    Trial.withSeeds(FEW, cluster -> {
      Puppet athens = silentStore(cluster);
      Node alice = cluster.join("alice", client());
      Future<Outcome<String>> write = call(cluster, alice, TOY);
      Future<Outcome<String>> read = call(cluster, alice, new Command.Get("toy"));
      cluster.runFor(LONG);
      unless(
          write.isComplete() && write.result() instanceof Outcome.Unknown<String>,
          KNOWN,
          "after 30 s without an answer alice says of a write: " + words(write.result()));
      unless(
          read.isComplete() && read.result() instanceof Outcome.Fail<String>,
          KNOWN,
          "after 30 s without an answer alice says of a read: " + words(read.result()));
      long last = newest(athens).sequence();
      call(cluster, alice, TOY);
      cluster.runFor(A_WHILE);
      unless(
          newest(athens).sequence() > last,
          OWN_NUMBER,
          "number " + last + " was given up, and alice sends " + newest(athens));
    });
  }

  @Test
  @Order(15)
  @Tag("asks-again")
  @DisplayName("Reads and writes are retried until the deadline, with a pause between attempts")
  void untilTheDeadline() {
    Trial.withSeeds(1, cluster -> {
      Puppet athens = silentStore(cluster);
      Node alice = cluster.join("alice", client());
      for (Command command : List.of(TOY, new Command.Get("toy"))) {
        Future<Outcome<String>> outcome = call(cluster, alice, command);
        for (int seconds = 0; seconds < 9; seconds += 3) {
          int before = athens.received(Request.class).size();
          cluster.runFor(A_WHILE);
          int sent = athens.received(Request.class).size() - before;
          unless(
              sent >= 1 && sent <= 60,
              ASKS_AGAIN,
              "after " + seconds + " s without an answer to " + command + ", alice sends " + sent
                  + " requests in 3 s");
        }
        tell(cluster, athens, "alice", new Done(newest(athens).sequence(), "at last"));
        expectOutcome(outcome, "at last");
      }
    });
  }

  @Test
  @Order(16)
  @Tag("asks-again")
  @DisplayName("Every kind of write is unknown at the deadline, and its late answer is ignored")
  void lateAnswer() {
    Trial.withSeeds(1, cluster -> {
      Puppet athens = silentStore(cluster);
      Node alice = cluster.join("alice", client());
      for (Command command : WRITES) {
        Future<Outcome<String>> write = call(cluster, alice, command);
        cluster.runFor(LONG);
        unless(
            write.result() instanceof Outcome.Unknown<String>,
            KNOWN,
            "after 30 s without an answer alice says of " + command + ": " + words(write.result()));
        Done late = new Done(newest(athens).sequence(), "late");
        Future<Outcome<String>> next = call(cluster, alice, TOY);
        tell(cluster, athens, "alice", late);
        long number = newest(athens).sequence();
        tell(cluster, athens, "alice", new Done(number + 1, "of another number"));
        tell(cluster, athens, "alice", new Done(number, "its own"));
        expectOutcome(next, "its own");
      }
    });
  }

  @Test
  @Order(17)
  @Tag("asks-again")
  @DisplayName(
      "Each of many equal commands is sent at once with a new number, and null is a result")
  void manyCommands() {
    Trial.withSeeds(1, cluster -> {
      Puppet athens = silentStore(cluster);
      Node alice = cluster.join("alice", client());
      long before = 0;
      for (int i = 0; i < 140; i++) { // equal Longs are the same object only up to 127
        Future<Outcome<String>> outcome =
            call(cluster, alice, i % 4 < 2 ? TOY : new Command.Get("toy"));
        cluster.runFor(Duration.ofMillis(100));
        Request sent = newest(athens);
        unless(
            sent.sequence() > before,
            OWN_NUMBER,
            "100 ms after the command that follows number " + before + ", the latest request is "
                + sent);
        before = sent.sequence();
        tell(cluster, athens, "alice", new Done(before, null));
        expectOutcome(outcome, null);
      }
    });
  }

  @Test
  @Order(18)
  @Tag("asks-again")
  @DisplayName("Answers to an earlier command neither stop the retries nor put off the deadline")
  void lateAnswersChangeNothing() {
    Trial.withSeeds(1, cluster -> {
      Puppet athens = silentStore(cluster);
      Node alice = cluster.join("alice", client());
      call(cluster, alice, entry("a"));
      Future<Outcome<String>> second = call(cluster, alice, entry("b"));
      cluster.runFor(A_WHILE);
      Done late = new Done(newest(athens).sequence(), "first");
      tell(cluster, athens, "alice", late);
      int before = athens.received(Request.class).size();
      for (int i = 0; i < 110; i++) {
        athens.exchange(cluster, "alice", Duration.ofMillis(100), late);
      }
      int retries = athens.received(Request.class).size() - before;
      unless(
          retries > 2,
          ASKS_AGAIN,
          "alice got only late answers, and retried " + retries + " times");
      unless(second.isComplete(), KNOWN, "alice got only late answers, and still waits after 11 s");
    });
  }

  @Test
  @Order(19)
  @Tag("asks-again")
  @DisplayName("A client with a fixed interval keeps to it, however long it has waited")
  void steadyRetries() {
    retryInterval()
        .ifPresent(interval -> Trial.withSeeds(1, cluster -> {
          Puppet athens = silentStore(cluster);
          call(cluster, cluster.join("alice", client()), TOY);
          cluster.runFor(interval.multipliedBy(40).minus(interval.dividedBy(2)));
          int sent = athens.received(Request.class).size();
          unless(
              sent == 40,
              ASKS_AGAIN,
              "one attempt is due every " + interval.toMillis() + " ms, and alice has made " + sent
                  + ", not 40");
        }));
  }

  @Test
  @Order(21)
  @Tag("once")
  @DisplayName("A command is applied, and answered with its result")
  void applies() {
    Trial.withSeeds(FEW, cluster -> {
      Puppet alice = voice(cluster, "alice");
      expectAnswer(new Done(1, null), tell(cluster, alice, STORE, request("alice", 1)), ONCE);
      expectAnswer(new Done(2, "<1>"), tell(cluster, alice, STORE, request("alice", 2)), ONCE);
      expectDiary(cluster, "<1><2>", ONCE);
    });
  }

  @Test
  @Order(22)
  @Tag("once")
  @DisplayName("A repeated request is applied once, and gets the same answer again")
  void repeated() {
    Trial.withSeeds(FEW, cluster -> {
      Puppet alice = voice(cluster, "alice");
      tell(cluster, alice, STORE, request("alice", 1));
      Request second = request("alice", 2);
      tell(cluster, alice, STORE, second, second);
      expectDiary(cluster, "<1><2>", ONCE);
      expectAnswer(new Done(2, "<1>"), tell(cluster, alice, STORE, second), AS_BEFORE);
      expectDiary(cluster, "<1><2>", ONCE);
    });
  }

  @Test
  @Order(23)
  @Tag("once")
  @DisplayName("Each client has its own numbers")
  void ownNumbers() {
    Trial.withSeeds(FEW, cluster -> {
      Puppet alice = voice(cluster, "alice");
      Puppet bob = cluster.join("bob", new Puppet(ClientMessage.class));
      tell(cluster, alice, STORE, request("alice", 1), request("alice", 2));
      tell(cluster, bob, STORE, request("bob", 1));
      expectDiary(cluster, "<1><2><1>", OWN_NUMBERS);
      expectAnswer(new Done(2, "<1>"), tell(cluster, alice, STORE, request("alice", 2)), AS_BEFORE);
      expectDiary(cluster, "<1><2><1>", ONCE);
    });
  }

  @Test
  @Order(24)
  @Tag("once")
  @DisplayName("An old number changes nothing, and the store does not wait for a missing one")
  void late() {
    Trial.withSeeds(FEW, cluster -> {
      Puppet alice = voice(cluster, "alice");
      tell(cluster, alice, STORE, request("alice", 1));
      tell(cluster, alice, STORE, request("alice", 2));
      List<Done> late = tell(cluster, alice, STORE, request("alice", 1));
      expectDiary(cluster, "<1><2>", ONCE);
      unless(
          List.of(new Done(1, null), new Done(2, "<1>")).containsAll(late),
          AS_BEFORE,
          "number 1 was answered with null, and now, after number 2, with " + late);
      expectAnswer(new Done(2, "<1>"), tell(cluster, alice, STORE, request("alice", 2)), AS_BEFORE);
      expectDiary(cluster, "<1><2>", ONCE);
      expectAnswer(
          new Done(7, "<1><2>"), tell(cluster, alice, STORE, request("alice", 7)), OWN_NUMBERS);
      tell(cluster, alice, STORE, request("alice", 5), request("alice", 1));
      expectDiary(cluster, "<1><2><7>", ONCE);
    });
  }

  @Test
  @Order(25)
  @Tag("once")
  @DisplayName(
      "After a crash, the store has all acknowledged commands, and still recognises retries")
  void crash() {
    Trial.withSeeds(FEW, cluster -> {
      Puppet alice = voice(cluster, "alice");
      tell(cluster, alice, STORE, request("alice", 1));
      tell(cluster, alice, STORE, request("alice", 2));
      for (int crashes = 0; crashes < 2; crashes++) {
        cluster.crash(STORE);
        cluster.restart(STORE);
        expectDiary(cluster, "<1><2>", STAYS);
        List<Done> again = tell(cluster, alice, STORE, request("alice", 2));
        expectDiary(cluster, "<1><2>", ONCE);
        expectAnswer(new Done(2, "<1>"), again, AS_BEFORE);
        tell(cluster, alice, STORE, request("alice", 1));
        expectDiary(cluster, "<1><2>", ONCE);
      }
    });
  }

  @Test
  @Order(26)
  @Tag("once")
  @DisplayName(
      "Every kind of write keeps its effect and its answer, with a retry and a crash after each")
  void everyWrite() {
    Trial.withSeeds(1, cluster -> {
      Puppet alice = voice(cluster, "alice");
      KeyValueStore expected = new KeyValueStore();
      long number = Integer.MAX_VALUE;
      for (Command command : WRITES) {
        number += 2; // the command in between never arrived
        Request request = new Request("alice", number, command);
        Done done = new Done(number, expected.apply(command));
        expectAnswer(done, tell(cluster, alice, STORE, request), ONCE);
        expectAnswer(done, tell(cluster, alice, STORE, request), AS_BEFORE);
        cluster.crash(STORE);
        cluster.restart(STORE);
        expectDiary(cluster, expected.snapshot().getOrDefault("diary", ""), STAYS);
        expectAnswer(done, tell(cluster, alice, STORE, request), AS_BEFORE);
      }
    });
  }

  @Test
  @Order(27)
  @Tag("once")
  @DisplayName("A retry gets the first answer although another client has changed the value since")
  void changedSince() {
    for (Command command : List.of(
        new Command.Get("diary"),
        new Command.Put("diary", ""),
        new Command.Delete("diary"),
        new Command.CompareAndSet("diary", "<1>", "mine"))) {
      Trial.withSeeds(1, cluster -> {
        Puppet alice = voice(cluster, "alice");
        Request request = new Request("alice", 1, command);
        tell(cluster, alice, STORE, request);
        tell(
            cluster,
            cluster.join("bob", new Puppet(ClientMessage.class)),
            STORE,
            request("bob", 1));
        if (!command.isReadOnly()) { // a read need not be on the disk
          cluster.crash(STORE);
          cluster.restart(STORE);
        }
        expectAnswer(new Done(1, null), tell(cluster, alice, STORE, request), AS_BEFORE);
        expectDiary(cluster, "<1>", ONCE);
      });
    }
  }

  @Test
  @Order(28)
  @Tag("once")
  @DisplayName("A request belongs to the client that it names, even if another node passes it on")
  void passedOn() {
    Trial.withSeeds(1, cluster -> {
      tell(cluster, voice(cluster, "alice"), STORE, request("alice", 1));
      tell(
          cluster,
          cluster.join("proxy", new Puppet(ClientMessage.class)),
          STORE,
          request("alice", 1));
      expectDiary(cluster, "<1>", ONCE);
    });
  }

  @Test
  @Order(29)
  @Tag("once")
  @DisplayName("Reads and writes share their numbers: a late one of either kind changes nothing")
  void readsHaveNumbers() {
    Trial.withSeeds(1, cluster -> {
      Puppet alice = voice(cluster, "alice");
      Request read = new Request("alice", 2, new Command.Get("diary"));
      tell(cluster, alice, STORE, read);
      tell(cluster, alice, STORE, request("alice", 1));
      expectDiary(cluster, "", ONCE);
      tell(cluster, alice, STORE, request("alice", 3));
      tell(cluster, alice, STORE, read);
      expectAnswer(new Done(3, null), tell(cluster, alice, STORE, request("alice", 3)), AS_BEFORE);
      tell(cluster, alice, STORE, request("alice", 1));
      cluster.crash(STORE);
      cluster.restart(STORE);
      expectDiary(cluster, "<3>", ONCE);
    });
  }

  @Test
  @Order(31)
  @Tag("survives-chaos")
  @DisplayName("All promises hold despite lost, repeated and late messages, pauses and crashes")
  void chaos() {
    Trial.underChaos(MANY, new RetrySafelySubject(this));
  }

  /** Like {@link #execute}, with the command and its outcome in the trace. */
  final Future<Outcome<String>> call(Cluster cluster, Node client, Command command) {
    cluster.note(client.self(), "is given " + command);
    return execute(client, command)
        .onSuccess(outcome -> cluster.note(client.self(), "outcome: " + words(outcome)));
  }

  static String words(Outcome<String> outcome) {
    return switch (outcome) {
      case null -> "nothing yet";
      case Outcome.Ok<String> ok -> "done, with the result " + ok.value();
      case Outcome.Fail<String> _ -> "failed";
      case Outcome.Unknown<String> _ -> "unknown";
    };
  }

  private static Puppet silentStore(Cluster cluster) {
    Puppet athens = new Puppet(ClientMessage.class);
    cluster.start(() -> athens, STORE);
    return athens;
  }

  private Puppet voice(Cluster cluster, String name) {
    cluster.start(this::store, STORE);
    return cluster.join(name, new Puppet(ClientMessage.class));
  }

  /** Sends these messages in one turn, waits a moment, and returns the answers since then. */
  private static List<Done> tell(Cluster cluster, Puppet who, String to, Record... messages) {
    return who.exchange(cluster, to, Duration.ofMillis(30), messages).stream()
        .filter(Done.class::isInstance)
        .map(Done.class::cast)
        .toList();
  }

  private static Command entry(String suffix) {
    return new Command.Append("diary", suffix);
  }

  private static Request request(String client, int number) {
    String name = String.valueOf(client.toCharArray()); // equal, not identical, as from a network
    return new Request(name, number, entry("<" + number + ">"));
  }

  private static Request newest(Puppet athens) {
    List<Request> requests = athens.received(Request.class);
    unless(!requests.isEmpty(), ASKS_AGAIN, "athens has received no request at all");
    return requests.get(requests.size() - 1);
  }

  private static void expectOutcome(Future<Outcome<String>> command, String result) {
    unless(
        command.isComplete() && command.result().equals(Outcome.ok(result)),
        ITS_ANSWER,
        "it got the answer '" + result + "', and says of the command: " + words(command.result()));
  }

  private static void expectAnswer(Done expected, List<Done> answers, String promise) {
    unless(
        !answers.isEmpty() && answers.stream().allMatch(expected::equals),
        promise,
        "the answer must be " + expected + " and is " + answers);
  }

  private void expectDiary(Cluster cluster, String expected, String promise) {
    String found = contentOf(cluster, STORE).getOrDefault("diary", "");
    unless(
        found.equals(expected),
        promise,
        "the diary must be '" + expected + "' and is '" + found + "'");
  }

  final SortedMap<String, String> contentOf(Cluster cluster, String name) {
    return content(cluster.state(name, Record.class));
  }
}
