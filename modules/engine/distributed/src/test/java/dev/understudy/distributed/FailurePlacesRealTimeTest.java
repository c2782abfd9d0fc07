package dev.understudy.distributed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Handlers;
import dev.understudy.cluster.Node;
import dev.understudy.cluster.trace.TraceEvent;
import dev.understudy.sim.SimulationFailure;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.time.Duration;
import java.util.AbstractList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Throws from each place where a user's code runs, and asserts where that shows in each world. */
@Tag("real-time")
@Timeout(600)
@Isolated("it reads the log of all clusters")
class FailurePlacesRealTimeTest {
  private static final Duration LONG = Duration.ofMinutes(1);
  private static final String BUG = "the shelf is empty";

  enum Place {
    START,
    HANDLER,
    TIMER,
    CALLBACK,
    CALLBACK_OF_OWN_PROMISE,
    OFFLOADED_WORK,
    AFTER_OFFLOAD,
    GUEST,
    LISTENER,
    INVARIANT,
    CODEC;

    /** Where Vert.x or a node would discard the exception, a process goes on serving. */
    boolean isSurvivedByProcess() {
      return this == CALLBACK || this == CALLBACK_OF_OWN_PROMISE || this == OFFLOADED_WORK;
    }
  }

  sealed interface Protocol {}

  record Go() implements Protocol {}

  record GoGuest() implements Protocol {}

  record Ping() implements Protocol {}

  record Pong() implements Protocol {}

  record Stock(List<String> items) {}

  /** Throws when a codec reads it. */
  private static final class Unwritable extends AbstractList<String> {
    @Override
    public String get(int index) {
      return bug();
    }

    @Override
    public int size() {
      return 1;
    }
  }

  private static String bug() {
    throw new IllegalStateException(BUG);
  }

  /** Unread work fails a run only with an exception that no program throws on purpose. */
  private static String certainBug() {
    throw new AssertionError(BUG, catchThrowable(FailurePlacesRealTimeTest::bug));
  }

  private static int lineOfBug() {
    return catchThrowable(FailurePlacesRealTimeTest::bug).getStackTrace()[0].getLineNumber();
  }

  private static final class Lodger extends Node {
    @Override
    protected Handlers handlers() {
      return Handlers.of().on(GoGuest.class, (from, go) -> bug());
    }
  }

  /** Throws in one place when it is told to go. */
  private static final class Shop extends Node {
    private final Place place;
    private boolean hasGone;

    Shop(Place place) {
      this.place = place;
    }

    @Override
    protected Handlers handlers() {
      return Handlers.of()
          .on(Go.class, (from, go) -> go())
          .on(Ping.class, (from, ping) -> reply(new Pong()))
          .answers(Pong.class)
          .hosts("lodger", new Lodger(), role -> {});
    }

    @Override
    protected void onStart() {
      if (place == Place.START) {
        bug();
      }
    }

    private void go() {
      hasGone = true;
      switch (place) {
        case HANDLER -> bug();
        case TIMER -> setTimer("soon", Duration.ofMillis(1), FailurePlacesRealTimeTest::bug);
        case CALLBACK -> ping().map(pong -> 1).onSuccess(one -> bug()).onFailure(late -> {});
        case CALLBACK_OF_OWN_PROMISE -> {
          Promise<Void> own = Promise.promise();
          own.future().onSuccess(done -> bug());
          own.complete();
        }
        case OFFLOADED_WORK -> offload(FailurePlacesRealTimeTest::certainBug, done -> {});
        case AFTER_OFFLOAD -> offload(() -> 1, done -> bug());
        case GUEST -> send(self(), new GoGuest());
        case LISTENER -> traceRole("leader", 1);
        case CODEC -> save(new Stock(new Unwritable()));
        case START, INVARIANT -> {}
      }
    }

    @Override
    protected void checkInvariants() {
      if (place == Place.INVARIANT && hasGone) {
        bug();
      }
    }

    Future<Pong> ping() {
      return ask(self(), new Ping(), LONG, Pong.class);
    }
  }

  private final Logger logger = Logger.getLogger(Cluster.class.getName());
  private final BlockingQueue<String> log = new LinkedBlockingQueue<>();

  @TempDir
  private Path data;

  @BeforeEach
  void readLog() {
    logger.setFilter(entry -> !log.add(entry.getMessage()));
  }

  @AfterEach
  void leaveLog() {
    logger.setFilter(null);
  }

  private static void go(Cluster cluster) {
    cluster.listen(event -> {
      if (event instanceof TraceEvent.RoleChanged) {
        bug();
      }
    });
    cluster.tell("oslo", "oslo", new Go());
  }

  private void assertLogged(String words) throws InterruptedException {
    assertThat(log.take())
        .startsWith("'oslo' " + words)
        .contains(" at FailurePlacesRealTimeTest.java:" + lineOfBug() + ": ")
        .contains(BUG);
  }

  @ParameterizedTest
  @EnumSource
  @DisplayName("In a simulation, the call that runs the cluster throws, and the node stops")
  void simulated(Place place) {
    try (Cluster cluster = Cluster.simulated(1)) {
      assertThatThrownBy(() -> {
            go(cluster.start(() -> new Shop(place), "oslo"));
            cluster.runFor(LONG);
          })
          .isInstanceOf(SimulationFailure.class)
          .hasRootCauseMessage(BUG);
      assertThat(cluster.failure("oslo")).isPresent();
      cluster.runFor(LONG);
    }
    assertThat(log).isEmpty();
  }

  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "START")
  @DisplayName("Locally it is logged at once, one waiting call throws it, and the node can restart")
  void local(Place place) throws InterruptedException {
    try (Cluster cluster = Cluster.local(data)) {
      go(cluster.start(() -> new Shop(place), "oslo"));
      assertLogged("stops");
      assertThat(cluster.toString()).doesNotContain("cannot be read");
      assertThatThrownBy(() -> cluster.runFor(LONG))
          .hasMessageStartingWith("a node failed: ")
          .hasMessageEndingWith("[node 'oslo']")
          .hasRootCauseMessage(BUG);
      assertThat(cluster.isRunning("oslo")).isFalse();
      cluster.crash("oslo");
      cluster.restart("oslo");
      cluster.await(cluster.read("oslo", Shop.class, shop -> shop).ping());
    }
    assertThat(log).isEmpty();
  }

  @Test
  @DisplayName("Locally a failed start is logged, and thrown by the start alone")
  void localStart() throws InterruptedException {
    try (Cluster cluster = Cluster.local()) {
      assertThatThrownBy(() -> cluster.start(() -> new Shop(Place.START), "oslo"))
          .hasMessage("a node failed: 'oslo' does not start: " + BUG);
      assertLogged("does not start");
      cluster.runFor(Duration.ZERO);
    }
    assertThat(log).isEmpty();
  }

  private JoinOptions alone() {
    ClusterFile list = ClusterFile.local("shop", SeveralPlacements.SILENCE, List.of("oslo"), 0);
    return JoinOptions.member("oslo", list, data.resolve("oslo"), Protocol.class);
  }

  private void playAsMember(Cluster cluster, Place place) throws InterruptedException {
    Future<Shop> deployed = cluster.deploy("oslo", new Shop(place));
    if (place == Place.START) {
      assertThatThrownBy(() -> cluster.await(deployed)).hasRootCauseMessage(BUG);
      return;
    }
    Shop shop = cluster.await(deployed);
    go(cluster);
    if (place.isSurvivedByProcess()) {
      assertLogged("has had an exception in a callback");
      cluster.await(shop.ping());
      assertThat(cluster.failure("oslo")).isEmpty();
    } else {
      assertLogged("stops");
      assertThat(cluster.failure("oslo")).isPresent();
    }
    cluster.runFor(Duration.ZERO);
  }

  @ParameterizedTest
  @EnumSource
  @DisplayName("A process logs it with node and line, and survives that of a callback")
  void process(Place place) throws InterruptedException {
    try (Cluster cluster = DistributedCluster.join(alone())) {
      playAsMember(cluster, place);
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"HANDLER", "CALLBACK", "CALLBACK_OF_OWN_PROMISE"})
  @DisplayName("An application's exception handler hears only of what stops its member")
  void embedded(Place place) throws InterruptedException {
    BlockingQueue<Throwable> heard = new LinkedBlockingQueue<>();
    Vertx vertx = Vertx.vertx().exceptionHandler(heard::add);
    try {
      playAsMember(DistributedCluster.join(vertx, alone()).await(), place);
      if (!place.isSurvivedByProcess()) {
        assertThat(heard.take()).hasMessage(BUG);
      }
      assertThat(heard).isEmpty();
    } finally {
      vertx.close().await();
    }
  }
}
