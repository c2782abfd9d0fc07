package dev.understudy.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.cluster.Client;
import dev.understudy.cluster.ClientMessage.Request;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Outcome;
import dev.understudy.cluster.Puppet;
import dev.understudy.cluster.TypeRules;
import dev.understudy.cluster.internal.codec.Convoy;
import dev.understudy.raft.RaftMessage.AppendEntries;
import dev.understudy.raft.RaftMessage.Entry;
import dev.understudy.raft.Releases.History;
import dev.understudy.storage.Command;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** The convoys of 2.0.0. A puppet stands for a leader of that release. */
class OldConvoyScenarioTest {
  /** Says how long the parts of its receipt are. */
  record Sale(int letters, int ids, int flags) {}

  record Receipt(String text, List<Long> ids, List<Boolean> flags) {}

  static class Till implements StateMachine<Sale, Receipt, Integer> {
    private final String terms;
    private int sales;

    Till(String terms) {
      this.terms = terms;
    }

    @Override
    public Receipt apply(Sale sale) {
      sales++;
      return new Receipt(
          "x".repeat(sale.letters()) + terms, integers(sale.ids()), integers(sale.flags()));
    }

    @SuppressWarnings("unchecked") // as from JsonArray.getList
    private static <T> List<T> integers(int count) {
      return (List<T>) Collections.nCopies(count, 100);
    }

    @Override
    public Integer snapshot() {
      return sales;
    }

    @Override
    public void restore(Integer state) {
      sales = state;
    }
  }

  static final class SecondTill extends Till {
    static final TypeRules TYPES = TypeRules.defaults().release(2);

    SecondTill(String terms) {
      super(terms);
    }
  }

  private static final Sale SMALL = new Sale(0, 0, 0);
  private static final int AT_LIMIT = (512 << 10) - 27; // letters: the rest of a receipt has 27

  private final Cluster cluster = Cluster.simulated(1);
  private final Puppet oldLeader = new Puppet(RaftMessage.class, ServerMessage.class);
  private Function<String, Till> release = Till::new;
  private String terms = "";
  private Till till;
  private RaftServer server;
  private long lastIndex;

  @AfterEach
  void close() {
    cluster.close();
  }

  @Test
  @DisplayName("A stored convoy of 2.0.0 skips the writes behind results of more than 512 Ki")
  void skips() {
    startFollower();
    assertThat(salesAfter(new Sale(AT_LIMIT, 0, 0), SMALL, SMALL)).isEqualTo(2);
    assertThat(salesAfter(new Sale(AT_LIMIT + 1, 0, 0), SMALL, SMALL)).isEqualTo(3);
  }

  @Test
  @DisplayName("A result that is refused today keeps the length that it had in 2.0.0")
  void uncheckedResults() {
    startFollower();
    assertThat(salesAfter(new Sale(0, 300_000, 0), SMALL)).as("packed").isEqualTo(1);
    assertThat(salesAfter(new Sale(0, 0, 100_000), SMALL)).as("as JSON").isEqualTo(2);
  }

  @Test
  @DisplayName("A snapshot covers it at once, so a release with longer results loses nothing")
  void covered() {
    startFollower();
    salesAfter(SMALL, SMALL, SMALL);
    terms = "x".repeat(600_000);
    cluster.crash("byzantium");
    cluster.restart("byzantium");
    assertThat(salesAfter(SMALL)).isEqualTo(4);
  }

  @Test
  @DisplayName("A later release applies such a convoy, but skips nothing in it: it stops instead")
  void laterRelease() {
    release = SecondTill::new;
    startFollower();
    History first = new History(List.of(server.machine.readings.own));
    String table = ReleaseTable.of(new TreeMap<>(), List.of(first)).encode();
    append(new Request("", 0, Encoding.pack(table), RequestKind.RELEASES.wish));
    assertThat(salesAfter(SMALL, SMALL)).isEqualTo(2);
    salesAfter(new Sale(AT_LIMIT + 1, 0, 0), SMALL);
    cluster.runFor(RaftOptions.defaults().electionTimeout().multipliedBy(3));
    assertThat(server.health().warnings())
        .anyMatch(it -> it.contains("would skip commands of entry 3"));
    assertThat(server.status().commitIndex()).isEqualTo(2);
    assertThat(server.snapshots.last().index()).isEqualTo(2);
  }

  @Test
  @DisplayName("Further ones wait an election timeout for their snapshot, and then none is taken")
  void paced() {
    startFollower();
    salesAfter(SMALL);
    salesAfter(SMALL);
    assertThat(server.snapshots.last().index()).isEqualTo(1);
    cluster.runFor(RaftOptions.defaults().electionTimeout().multipliedBy(3));
    assertThat(server.snapshots.last().index()).isEqualTo(2);
    append(command(SMALL), RequestKind.COMMAND);
    cluster.runFor(RaftOptions.defaults().electionTimeout().multipliedBy(3));
    assertThat(server.snapshots.last().index()).isEqualTo(2);
  }

  @Test
  @DisplayName("Today's leader appends no convoy of a client of 2.0.0")
  void refused() {
    cluster.start(this::newServer, "athens");
    Client old = cluster.client("old");
    Outcome<String> outcome = cluster.await(old.execute(convoy(SMALL, SMALL), Convoy.OLD_WISH));
    assertThat(outcome).isInstanceOf(Outcome.Fail.class).asString().contains("each command alone");
    assertThat(till.sales).isZero();
  }

  private void startFollower() {
    cluster.startEach(
        name -> name.equals("athens") ? oldLeader : newServer(), "athens", "byzantium");
  }

  private RaftServer newServer() {
    till = release.apply(terms);
    server = new RaftServer(till);
    return server;
  }

  private int salesAfter(Sale... sales) {
    append(convoy(sales), RequestKind.OLD_CONVOY);
    return till.sales;
  }

  private void append(Command command, RequestKind kind) {
    append(new Request("web", lastIndex + 1, command, kind.stamped(0)));
  }

  private void append(Request request) {
    long previous = lastIndex++;
    Entry entry = new Entry(1, request);
    oldLeader.tell(
        "byzantium",
        new AppendEntries(1, previous, Math.min(1, previous), List.of(entry), lastIndex));
    cluster.runFor(Duration.ofMillis(100));
  }

  private static Command convoy(Sale... sales) {
    List<String> texts =
        Stream.of(sales).map(sale -> Encoding.unpack(command(sale))).toList();
    return new Command.Put(command(SMALL).key(), Convoy.join(texts));
  }

  private static Command command(Sale sale) {
    return Encoding.<Sale, Receipt>of(Till.class).writeCommand().apply(sale);
  }
}
