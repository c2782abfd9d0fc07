import dev.understudy.checker.Model;
import dev.understudy.checker.Operation;
import dev.understudy.cluster.Outcome;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.*;
import java.util.concurrent.*;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;

/** Concurrent HTTP clients of the shop, and the history of what they saw. */
final class Customers implements AutoCloseable {
  /** Adds a toy, with a price unless that is null; or asks what its shelf is worth. */
  record Order(String toy, Integer price, boolean asksWorth) {
    static Order worth(String toy) {
      return new Order(toy, null, true);
    }

    String path() {
      return "/" + toy + (asksWorth ? "?worth" : price == null ? "" : "?price=" + price);
    }
  }

  /** The shop without concurrency: a count and a price for each toy. */
  record Shelves(int count, int price) implements Model<Shelves, Order, Integer> {
    public Shelves initial() {
      return this;
    }

    public String key(Order order) {
      return order.toy();
    }

    public Influence influence(Order order, Outcome<Integer> outcome) {
      return order.asksWorth() ? Influence.NONE : Influence.SOME;
    }

    public Optional<Shelves> step(Shelves old, Order order, Outcome<Integer> outcome) {
      Shelves next = order.asksWorth()
          ? old
          : new Shelves(old.count + 1, order.price() == null ? old.price : order.price());
      int result = order.asksWorth() ? old.count * old.price : next.count;
      return Optional.of(next).filter(state -> !outcome.isOk() || outcome.equals(Outcome.ok(result)));
    }
  }

  /** Each toy with this prefix is ordered once, so a state shows whether it has that write. */
  static final String SINGLE = "kite-";

  private static final String DOWN = "nobody listens";
  private static final int CLIENTS = 12;
  private static final long BEAT_NANOS = 300_000_000; // all order at once, then leave time to instances that start
  private static final HttpClient HTTP = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  /** The instances that are asked for prices, too. */
  final Set<String> upgraded = ConcurrentHashMap.newKeySet();

  private final Instances shops;
  private final Queue<Operation<Order, Integer>> history = new ConcurrentLinkedQueue<>();
  private final AtomicInteger numbers = new AtomicInteger();
  private final ExecutorService clients = Executors.newFixedThreadPool(CLIENTS);
  private final List<CompletableFuture<Void>> running = new ArrayList<>();
  private final long began = System.nanoTime();

  Customers(Instances shops) {
    this.shops = shops;
  }

  void begin() {
    for (int seed = 0; seed < CLIENTS; seed++) {
      Random random = new Random(seed);
      running.add(CompletableFuture.runAsync(() -> keepOrdering(random), clients));
    }
  }

  private void keepOrdering(Random random) {
    while (!clients.isShutdown()) {
      String shop = Instances.NAMES.get(random.nextInt(3));
      String toy = "bear-" + random.nextInt(5);
      order(shop, switch (upgraded.contains(shop) ? random.nextInt(4) : 0) {
        case 0 -> new Order(toy, null, false);
        case 1 -> new Order(toy, 1 + random.nextInt(99), false);
        case 2 -> new Order(SINGLE + numbers.incrementAndGet(), 1, false);
        default -> Order.worth(toy);
      });
      LockSupport.parkNanos(BEAT_NANOS - now().toNanos() % BEAT_NANOS);
    }
  }

  Outcome<Integer> order(String shop, Order order) {
    Duration called = now();
    Outcome<Integer> outcome = post(shop, order.path(), Integer::valueOf);
    if (!outcome.equals(Outcome.fail(DOWN))) {
      history.add(new Operation<>("customer " + numbers.incrementAndGet(), 1, order, outcome, called, now()));
    }
    return outcome;
  }

  /** The leader that an instance of the second release follows, if it is ready. */
  Outcome<String> probe(String shop) {
    return post(shop, "/ready", leader -> leader);
  }

  /** The HTTP client never repeats a POST by itself. */
  private <T> Outcome<T> post(String shop, String path, Function<String, T> parse) {
    try {
      HttpResponse<String> answer = HTTP.send(
          HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + shops.port(shop) + path))
              .POST(HttpRequest.BodyPublishers.noBody())
              .timeout(Duration.ofSeconds(30))
              .build(),
          HttpResponse.BodyHandlers.ofString());
      if (answer.statusCode() == 200) {
        return Outcome.ok(parse.apply(answer.body()));
      }
      boolean isRefused = answer.body().matches("(?s)[\\w.]+(Refused|Overloaded)Exception.*");
      return isRefused ? Outcome.fail(answer.body()) : Outcome.unknown(answer.body());
    } catch (ConnectException down) {
      return Outcome.fail(DOWN);
    } catch (IOException | InterruptedException broken) {
      return Outcome.unknown(broken.toString());
    }
  }

  List<Operation<Order, Integer>> history() {
    return history.stream().sorted(Comparator.comparing(Operation::called)).toList();
  }

  long acknowledged() {
    return history.stream().filter(one -> one.outcome().isOk() && !one.command().asksWorth()).count();
  }

  Duration now() {
    return Duration.ofNanos(System.nanoTime() - began);
  }

  /** Lets each client finish its request. */
  @Override
  public void close() {
    clients.shutdown();
    running.forEach(CompletableFuture::join);
  }
}
