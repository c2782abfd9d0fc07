package dev.understudy.raft;

import dev.understudy.cluster.Client;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.trace.Recorder.Keep;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** A cluster whose members can be restarted with another release of an application. */
@SuppressWarnings("SameNameButDifferent") // each release has its own record of the same name
final class Shelves implements AutoCloseable {
  /** The first release counts books. */
  static final class First implements StateMachine<First.Add, Integer, First.Shelf> {
    record Add(int books) {}

    record Shelf(int books) {}

    private int books;

    @Override
    public Integer apply(Add add) {
      books += add.books();
      return books;
    }

    @Override
    public Shelf snapshot() {
      return new Shelf(books);
    }

    @Override
    public void restore(Shelf shelf) {
      books = shelf.books();
    }
  }

  /** The second adds a field to the command and to the state, a write and a read. */
  static final class Second implements StateMachine<Second.Order, Integer, Second.Shelf> {
    sealed interface Order {}

    record Add(int books, String donor) implements Order {}

    record Lend() implements Order {}

    record Count() implements Order {}

    record Shelf(int books, int lent, String donor, String sign) {}

    String sign; // a test may set it, as a release does that derives a field from old commands
    private int books;
    private int lent;
    private String donor;

    @Override
    public Integer apply(Order order) {
      if (order instanceof Add add) {
        books += add.books();
        donor = add.donor() == null ? donor : add.donor();
      }
      return order instanceof Lend ? ++lent : books;
    }

    @Override
    public boolean isReadOnly(Order order) {
      return order instanceof Count;
    }

    @Override
    public Shelf snapshot() {
      return new Shelf(books, lent, donor, sign);
    }

    @Override
    public void restore(Shelf shelf) {
      books = shelf.books();
      lent = shelf.lent();
      donor = shelf.donor();
    }
  }

  static final List<String> VOTERS = List.of("athens", "byzantium", "cyrene");

  final Cluster cluster;
  final Map<String, RaftServer> nodes = new TreeMap<>();
  private final Map<String, Supplier<StateMachine<?, ?, ?>>> releases = new TreeMap<>();

  /** Starts three voters, and delphi, which waits to be added. */
  Shelves(long seed, int snapshotEvery, Supplier<StateMachine<?, ?, ?>> first) {
    this(seed, snapshotEvery, 330, first);
  }

  Shelves(long seed, int snapshotEvery, int batchBytes, Supplier<StateMachine<?, ?, ?>> first) {
    cluster = Cluster.simulated(seed);
    cluster.keep(Keep.NOTHING);
    RaftOptions options = RaftOptions.defaults()
        .withElectionTimeout(Duration.ofMillis(150))
        .withSnapshotEvery(snapshotEvery)
        .withBatchBytes(batchBytes)
        .withOperator(Group.CREDENTIAL::equals)
        .withFounders(VOTERS);
    cluster.startEach(
        name -> nodes.compute(
            name,
            (same, old) -> new RaftServer(releases.getOrDefault(name, first).get(), options)),
        "athens",
        "byzantium",
        "cyrene",
        "delphi");
  }

  void restart(String member, Supplier<StateMachine<?, ?, ?>> release) {
    releases.put(member, release);
    restart(member);
  }

  void restart(String member) {
    if (cluster.isRunning(member)) {
      cluster.crash(member);
    }
    cluster.restart(member);
  }

  /** Restarts these members one after the other, each when the one before is ready. */
  void roll(Supplier<StateMachine<?, ?, ?>> release, List<String> members) {
    for (String member : members) {
      restart(member, release);
      until(() -> nodes.get(member).status().isReady());
      pass(200);
    }
  }

  void lead(String member) {
    cluster.await(admin().transfer(member));
  }

  RaftAdmin admin() {
    return new RaftAdmin(cluster.client("olga"), Group.CREDENTIAL);
  }

  Future<Integer> add(int times) {
    Future<Integer> last = null;
    for (int i = 0; i < times; i++) {
      last = ended(RaftClient.of(First.class, client()).submit(new First.Add(1)));
    }
    return Objects.requireNonNull(last);
  }

  Future<Integer> order(Second.Order order) {
    return ended(RaftClient.of(Second.class, client()).submit(order));
  }

  Client client() {
    return cluster.client("alice");
  }

  <T> Future<T> ended(Future<T> call) {
    until(call::isComplete);
    return call;
  }

  void until(BooleanSupplier condition) {
    if (!cluster.waitFor(condition, Duration.ofSeconds(30))) {
      throw new AssertionError(
          "waited in vain: " + nodes.values().stream().map(RaftServer::health).toList());
    }
  }

  void pass(long millis) {
    cluster.runFor(Duration.ofMillis(millis));
  }

  String warnings(String member) {
    return String.join("\n", nodes.get(member).health().warnings());
  }

  String state(String member) {
    return nodes.get(member).data().get("state");
  }

  /** Waits until the voters have applied the same entries, and returns their different states. */
  List<String> states() {
    pass(500);
    until(() -> VOTERS.stream().allMatch(name -> nodes.get(name).status().isReady())
        && VOTERS.stream().map(name -> nodes.get(name).commitIndex).distinct().count() == 1);
    return VOTERS.stream().map(this::state).distinct().toList();
  }

  @Override
  public void close() {
    cluster.close();
  }
}
