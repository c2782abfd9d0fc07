package dev.understudy.distributed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Handlers;
import dev.understudy.cluster.Node;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SentMessagesRealTimeTest {
  sealed interface Message {}

  record Batch(List<String> items) implements Message {}

  record Line(Map<String, Integer> waiting, Set<String> names) implements Message {}

  record Ranking(SortedSet<String> names) implements Message {}

  record Price(long cents) implements Message {
    Price {
      cents = cents * 6 / 5;
    }
  }

  final class Shipper extends Node {
    @Override
    protected Handlers handlers() {
      return Handlers.of()
          .on(Batch.class, (from, batch) -> received.add(batch.toString()))
          .on(Line.class, (from, line) -> received.add(line.toString()));
    }

    void ship(String to, Record message) {
      send(to, message);
    }

    Future<Void> inTurn(Runnable action) {
      return begin(promise -> {
        action.run();
        promise.complete();
      });
    }
  }

  private final BlockingQueue<String> received = new LinkedBlockingQueue<>();
  private final Shipper athens = new Shipper();
  private Cluster cluster;

  @BeforeEach
  void start(@TempDir Path data) {
    List<String> names = List.of("athens", "byzantium");
    cluster = Cluster.placed(
        new SeveralPlacements(data, names, List.of(), Message.class, new Batch(List.of())),
        Vertx.vertx());
    cluster.startEach(
        name -> name.equals("athens") ? athens : new Shipper(), "athens", "byzantium");
  }

  @AfterEach
  void close() {
    cluster.close();
  }

  private String next() throws InterruptedException {
    return received.poll(1, TimeUnit.MINUTES);
  }

  @Test
  @DisplayName("A list arrives as it was when it was sent, in this process and in another")
  void changedLater() throws InterruptedException {
    for (String to : List.of("athens", "byzantium")) {
      List<String> pending = new ArrayList<>(List.of("bear", "kite"));
      cluster.await(athens.inTurn(() -> {
        athens.ship(to, new Batch(pending));
        pending.clear();
      }));
      assertThat(next()).isEqualTo("Batch[items=[bear, kite]]");
    }
  }

  @Test
  @DisplayName("Maps and sets keep their order, also right after an equal message in another order")
  void order() throws InterruptedException {
    for (List<String> names : List.of(List.of("zoe", "ann", "max"), List.of("max", "zoe", "ann"))) {
      Map<String, Integer> waiting = new LinkedHashMap<>();
      names.forEach(name -> waiting.put(name, 1));
      Line line = new Line(waiting, waiting.keySet());
      for (int again = 0; again < 2; again++) {
        cluster.await(athens.inTurn(() -> athens.ship("byzantium", line)));
        assertThat(next()).isEqualTo(line.toString());
      }
    }
  }

  @Test
  @DisplayName("A message that another process would get changed is refused by send")
  void refused() {
    Ranking backwards = new Ranking(new TreeSet<>(Comparator.reverseOrder()));
    cluster.await(athens.inTurn(() -> {
      assertThatThrownBy(() -> athens.ship("byzantium", new Price(100)))
          .hasMessageContaining("Price cannot be sent: Price.cents would become another value");
      assertThatThrownBy(() -> athens.ship("byzantium", backwards))
          .hasMessageContaining("Ranking.names would lose its comparator");
    }));
  }
}
