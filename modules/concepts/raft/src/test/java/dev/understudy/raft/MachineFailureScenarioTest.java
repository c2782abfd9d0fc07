package dev.understudy.raft;

import static dev.understudy.raft.Shelves.VOTERS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.cluster.ClientMessage.Done;
import dev.understudy.cluster.fault.Fault;
import dev.understudy.cluster.fault.Fault.Traffic;
import io.vertx.core.Future;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class MachineFailureScenarioTest {
  private record Tree(int count, List<Tree> branches) {
    Tree {
      if (branches.size() > 1) {
        throw new IllegalArgumentException("too many branches");
      }
    }
  }

  private static final class Mute extends RuntimeException {
    private static final long serialVersionUID = 1;

    @Override
    public String getMessage() {
      throw new UnsupportedOperationException();
    }
  }

  /** Counts commands, and has a fault for each word. */
  private static class Clumsy implements StateMachine<String, Tree, Tree> {
    private Tree tree = new Tree(0, new ArrayList<>());

    @Override
    public Tree apply(String word) {
      switch (word) {
        case "checked" -> Clumsy.<RuntimeException>sneak(new IOException("no paper"));
        case "error" -> throw new Error("own");
        case "mute" -> throw new Mute();
        case "long" -> throw new IllegalStateException("🧸".repeat(100_000));
        case "read" -> throw new NoClassDefFoundError("Printer");
        case "cycle" -> tree.branches().add(tree);
        case "fork" ->
          tree.branches().addAll(List.of(new Tree(0, List.of()), new Tree(0, List.of())));
        case "prune" -> tree.branches().clear();
        default -> count(word);
      }
      return word.equals("cycle") ? tree : new Tree(tree.count(), List.of());
    }

    void count(String word) {
      List<Tree> branches = tree.branches();
      tree = new Tree(tree.count() + 1, new ArrayList<>());
      tree.branches().addAll(branches);
      switch (word) {
        case "deep" -> throw new StackOverflowError();
        case "wide" -> throw new OutOfMemoryError("Java heap space");
        case "print" -> throw new NoClassDefFoundError("Printer");
        default -> {}
      }
    }

    @SuppressWarnings("unchecked") // as Kotlin throws
    private static <T extends Throwable> void sneak(Throwable thrown) throws T {
      throw (T) thrown;
    }

    @Override
    public boolean isReadOnly(String word) {
      if (word.equals("unsure")) {
        throw new ExceptionInInitializerError("unsure");
      }
      return word.equals("read");
    }

    @Override
    public Tree snapshot() {
      return tree;
    }

    @Override
    public void restore(Tree state) {
      tree = state;
    }
  }

  @AutoClose
  private final Shelves shop = new Shelves(1, 6, Clumsy::new);

  private Future<Tree> send(String client, String word) {
    return RaftClient.of(Clumsy.class, shop.cluster.client(client)).submit(word);
  }

  private Future<Tree> say(String word) {
    return shop.ended(send("alice", word));
  }

  private int count(int times) {
    for (int i = 1; i < times; i++) {
      say("count");
    }
    return say("count").result().count();
  }

  @Test
  @DisplayName("Whatever the class throws, the caller is answered and no member stops")
  void refusals() {
    assertThat(say("checked").cause()).hasCauseInstanceOf(IOException.class);
    for (String word : List.of("mute", "long", "read", "unsure")) {
      assertThat(say(word).cause()).as(word).isInstanceOf(RefusedException.class);
    }
    assertThat(say("error").cause()).isInstanceOf(OutcomeUnknownException.class);
    assertThat(say("long").cause().getMessage()).hasSizeLessThan(5000);
    assertThat(count(1)).isEqualTo(1);
  }

  @Test
  @DisplayName("A command that overflows the stack or the heap is undone, also after a restart")
  void withdrawn() {
    for (int round = 1; round <= 5; round++) {
      List<Future<Tree>> calls =
          List.of(send("bob", "deep"), send("carol", "count"), send("dora", "wide"));
      calls.forEach(shop::ended);
      assertThat(calls.get(0).cause()).hasCauseInstanceOf(StackOverflowError.class);
      assertThat(calls.get(1).result().count()).isEqualTo(round);
      assertThat(calls.get(2).cause()).hasMessageContaining("heap");
      VOTERS.forEach(shop::restart);
    }
    assertThat(shop.states()).singleElement().asString().contains("5");
  }

  @Test
  @DisplayName(
      "A follower that gets a withdrawn entry long before its withdrawal does not apply it")
  void lateFollower() {
    try (Shelves slow = new Shelves(1, 1000, Clumsy::new)) {
      slow.lead("athens");
      slow.cluster.crash("cyrene");
      List<Future<Tree>> calls = new ArrayList<>();
      for (int i = 0; i < 12; i++) {
        calls.add(RaftClient.of(Clumsy.class, slow.cluster.client("c" + i))
            .submit(i % 4 == 0 ? "deep" : "count"));
      }
      calls.forEach(slow::ended);
      slow.restart("cyrene");
      assertThat(slow.states()).singleElement().asString().contains("9");
    }
  }

  @Test
  @DisplayName("A later leader does not withdraw a command, which an earlier one may have answered")
  void answeredBefore() {
    shop.roll(
        () -> new Clumsy() {
          @Override
          void count(String word) {
            super.count("count"); // this JVM has a larger stack
          }
        },
        List.of("athens"));
    shop.lead("athens");
    count(1);
    Future<Tree> call = send("alice", "deep");
    long index = shop.nodes.get("athens").log.lastIndex() + 1;
    shop.until(() -> shop.nodes.get("byzantium").log.lastIndex() >= index);
    shop.cluster.begin(new Fault.Loss(new Traffic("athens", "", "AppendEntries"), 1));
    assertThat(shop.ended(call).succeeded()).isTrue();
    assertThatThrownBy(() -> shop.pass(2000))
        .hasStackTraceContaining(".apply failed with java.lang.StackOverflowError for \"deep\"")
        .hasStackTraceContaining("correct the class");
  }

  @Test
  @DisplayName("A leader does not withdraw a command that it has answered before a withdrawal")
  void answeredHere() {
    shop.roll(
        () -> new Clumsy() {
          private int attempts;

          @Override
          void count(String word) {
            super.count(word.equals("once") && ++attempts > 1 ? "deep" : word);
          }
        },
        List.of("athens"));
    shop.lead("athens");
    RaftServer leader = shop.nodes.get("athens");
    long loss = shop.cluster.begin(new Fault.Loss(new Traffic("", "", "AppendEntriesReply"), 1));
    Future<?> answered = leader.resident().execute(Encoding.pack("\"once\""));
    Future<?> withdrawn = leader.resident().execute(Encoding.pack("\"deep\""));
    shop.pass(30);
    shop.cluster.end(loss); // so that both are committed at once
    shop.until(leader.withdrawals::isPending);
    assertThat(leader.mayLeaveDuringSync(new Done(1, "")))
        .as("its commit index is set back")
        .isFalse();
    assertThatThrownBy(() -> shop.ended(withdrawn)).hasStackTraceContaining("for \"once\"");
    assertThat(answered.succeeded()).isTrue();
  }

  @Test
  @DisplayName(
      "A leader that lacks a class answers, and stops only if the others can do without it")
  void missingClass() {
    shop.lead("athens");
    shop.cluster.crash("cyrene");
    assertThat(say("print").cause()).hasCauseInstanceOf(NoClassDefFoundError.class);
    shop.pass(1000);
    assertThat(count(1)).isEqualTo(1);
    shop.restart("cyrene");
    assertThat(shop.states()).hasSize(1);
    assertThat(say("print").cause()).hasCauseInstanceOf(NoClassDefFoundError.class);
    assertThatThrownBy(() -> shop.pass(1000)).hasStackTraceContaining("Printer");
  }

  @Test
  @DisplayName(
      "A state that cannot be written or read back keeps the log, until a later attempt works")
  void unwritableState() {
    int counted = 0;
    for (String word : List.of("cycle", "fork")) {
      shop.lead("athens");
      shop.cluster.crash("cyrene");
      count(20);
      assertThat(say(word).failed())
          .as("its result is a cycle too")
          .isEqualTo(word.equals("cycle"));
      counted += 40;
      assertThat(count(20)).isEqualTo(counted);
      assertThat(shop.warnings("athens")).contains(".snapshot failed with");
      assertThat(shop.ended(shop.nodes.get("athens").snapshot()).failed()).isTrue();
      VOTERS.forEach(shop::restart);
      shop.states(); // cyrene has caught up from the last good snapshot
      say("prune");
      shop.until(() -> VOTERS.stream().allMatch(name -> shop.warnings(name).isEmpty()));
      assertThat(shop.states()).singleElement().asString().contains("" + counted);
    }
  }

  @Test
  @DisplayName("A snapshot on demand covers all that the member has applied, and is on its disk")
  void onDemand() {
    count(2);
    shop.states();
    long applied = shop.nodes.get("athens").commitIndex;
    assertThat(shop.ended(shop.nodes.get("athens").snapshot()).result()).isEqualTo(applied);
    shop.restart("athens");
    assertThat(shop.nodes.get("athens").snapshots.last().index()).isEqualTo(applied);
  }
}
