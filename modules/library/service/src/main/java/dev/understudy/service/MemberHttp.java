package dev.understudy.service;

import dev.understudy.cluster.Client;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Node;
import dev.understudy.cluster.Placement;
import dev.understudy.cluster.internal.Leaderless;
import dev.understudy.distributed.ClusterFile;
import dev.understudy.distributed.JoinOptions;
import dev.understudy.distributed.MemberProcess;
import dev.understudy.distributed.Tls;
import dev.understudy.http.GuardedServer;
import dev.understudy.http.Token;
import dev.understudy.raft.RaftServer;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.UncheckedIOException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.IntUnaryOperator;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The HTTP interface of a member's process, as {@code docs/HTTP.md} describes it. It is a client of
 * the cluster like any other, so every member accepts every request, whatever the protocol.
 *
 * <pre>{@code
 * MemberHttp http = new MemberHttp(options);
 * new MemberProcess(data, options).serving(http::open).run(http.watching(nodes), () -> {});
 * }</pre>
 */
public final class MemberHttp {
  private static final int MAX_WAITING = 1024;
  private static final int HIGHEST_PORT = 65_535;
  private static final Duration LONGEST_SILENCE = Duration.ofMinutes(10); // an order may be slow

  private final JoinOptions options;
  private final HttpAddress usual;
  private final Map<String, Function<String, Future<String>>> orders = new TreeMap<>();
  private Optional<Integer> chosenPort = Optional.empty();
  private List<String> asks = List.of(); // empty: all members
  private Supplier<Future<Void>> furtherCheck = Future::succeededFuture;
  private volatile Optional<Node> node = Optional.empty();
  private volatile String url = "";

  /** Prepares the interface of the member that joins with these options. */
  public MemberHttp(JoinOptions options) {
    this.options = options;
    usual = HttpAddress.of(options.cluster(), options.name());
  }

  /** Listens at this port, 0 for a free one, instead of the member's own port plus 1000. */
  public MemberHttp at(int port) {
    if (port < 0 || port > HIGHEST_PORT) {
      throw new IllegalArgumentException(port + " is no port: give 0 to " + HIGHEST_PORT);
    }
    chosenPort = Optional.of(port);
    return this;
  }

  /** Passes requests only to these members, the first of them first. */
  public MemberHttp asking(List<String> members) {
    asks = List.copyOf(members);
    return this;
  }

  /** Lets {@code /ready} also wait for this check, which fails with the reason within three seconds. */
  public MemberHttp readyAfter(Supplier<Future<Void>> check) {
    furtherCheck = check;
    return this;
  }

  /**
   * Adds an order that only the operator may give, with {@link OperatorClient#ask}. It runs on an
   * event loop, and refuses with an {@link IllegalArgumentException}.
   */
  public MemberHttp onOrder(String path, Function<String, Future<String>> order) {
    orders.put(path, order);
    return this;
  }

  /** Wraps the factory of the member's node, so that status and readiness can ask that node. */
  public Supplier<Node> watching(Supplier<? extends Node> nodes) {
    return () -> {
      Node made = nodes.get();
      node = Optional.of(made);
      return made;
    };
  }

  /** Starts to answer, until the member ends. It blocks until the port is open. */
  public void open(MemberProcess.Running member) {
    Client client = member
        .cluster()
        .join(options.name() + "/http", Client.concurrent(Client.DEADLINE, MAX_WAITING, asks));
    MemberMetrics metrics = new MemberMetrics(options.name(), () -> node);
    Client prober = member
        .cluster()
        .join(options.name() + "/http-ready", new Client(asks.toArray(String[]::new)));
    Token token = Token.random();
    Optional<X509Certificate> certificate = options
        .tls()
        .flatMap(tls -> Certificates.read(tls.folder().resolve(Certificates.CERTIFICATE)));
    int port = listen(wanted -> {
      GuardedServer server = server(wanted).accepting(token).closingIdleAfter(LONGEST_SILENCE);
      new KeyValueRoutes(
              (command, wish) -> onThisLoop(member.vertx(), client.execute(command, wish))
                  .onSuccess(metrics::count),
              () -> node.filter(Leaderless.class::isInstance).map(Leaderless.class::cast),
              new ContextHeader(() -> clusterId(member.cluster())))
          .addTo(server);
      new StatusRoutes(member, () -> node, prober, furtherCheck, metrics, certificate)
          .addTo(server);
      new OperatorRoutes(options, token).addTo(server, orders);
      return server.open(member.vertx());
    });
    url = options.tls().isEmpty()
        ? "http://127.0.0.1:" + port
        : "https://" + new HttpAddress(usual.host(), port);
    new HttpFile(url, token.text()).write(options.data().orElseThrow());
  }

  /** Where the member answers, such as {@code http://127.0.0.1:8001}; "" until it does. */
  public String url() {
    return url;
  }

  /** The term of a Raft member, and otherwise 0. */
  long term() {
    return node.orElse(null) instanceof RaftServer server ? server.status().term() : 0;
  }

  /** A member with an empty folder has only its list to tell. */
  private String clusterId(Cluster here) {
    String id = here.placement().map(Placement::clusterId).orElse("");
    return id.isEmpty() ? options.cluster().identity().id() : id;
  }

  /** A client answers on its own event loop. */
  private static <T> Future<T> onThisLoop(Vertx vertx, Future<T> answer) {
    return Future.fromCompletionStage(answer.toCompletionStage(), vertx.getOrCreateContext());
  }

  private GuardedServer server(int port) {
    String host = options.bind().orElse(usual.host());
    return options
        .tls()
        .map(Tls::folder)
        .map(tls ->
            GuardedServer.mutualTls(host, port, Certificates.own(tls), Certificates.trusted(tls)))
        .orElseGet(() -> GuardedServer.loopback(port));
  }

  /** A port that nobody asked for must not keep a member from starting: it then takes a free one. */
  private int listen(IntUnaryOperator open) {
    try {
      return open.applyAsInt(chosenPort.orElse(isUsualPortUsable() ? usual.port() : 0));
    } catch (UncheckedIOException taken) {
      if (chosenPort.isPresent()) {
        throw new IllegalArgumentException("HTTP " + taken.getMessage(), taken);
      }
      return open.applyAsInt(0);
    }
  }

  /** The port may be that of a process of the cluster that has not started yet. */
  private boolean isUsualPortUsable() {
    ClusterFile cluster = options.cluster();
    return usual.port() <= HIGHEST_PORT
        && Stream.concat(cluster.members().values().stream(), cluster.clients().values().stream())
            .noneMatch(usual.toString()::equals);
  }
}
