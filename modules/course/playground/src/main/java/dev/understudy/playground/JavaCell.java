package dev.understudy.playground;

import dev.understudy.cluster.fault.Fault;
import io.vertx.core.json.Json;
import java.lang.reflect.RecordComponent;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A run as the source of a notebook cell that has the same trace. */
final class JavaCell {
  private static final String CELL = """
      import dev.understudy.chaos.Sometimes;
      import dev.understudy.cluster.Cluster;
      import dev.understudy.cluster.ClusterProbe;
      import dev.understudy.cluster.OffloadTime;
      import dev.understudy.cluster.fault.Fault;
      import dev.understudy.sim.WakeOrder;
      import dev.understudy.zoo.Lessons;
      import dev.understudy.zoo.games.NodeGame;
      import java.time.Duration;
      import java.util.List;

      Cluster cluster = Cluster.simulated(%s).wakeOrder(WakeOrder.%s).offloadTime(OffloadTime.%s);
      var game = %s;
      var match = game.start(cluster, %s, new Sometimes());
      void until(double millis) {
        cluster.runFor(Duration.ofNanos(Math.round(millis * 1e6)).minus(cluster.now()));
      }

      %s
      cluster
      """;

  private final List<String> lines = new ArrayList<>();

  void add(String statement) {
    lines.add(statement);
  }

  void begin(Fault fault) {
    add("cluster.begin(" + source(fault) + ");");
  }

  static String until(Duration moment) {
    return "until("
        + BigDecimal.valueOf(moment.toNanos(), 6).stripTrailingZeros().toPlainString() + ");";
  }

  /** The whole cell, given the expression that creates the game and the statement that ends the run. */
  String text(Link.Setup setup, String game, List<String> nodes, String last) {
    String statements =
        Stream.concat(lines.stream(), Stream.of(last)).collect(Collectors.joining("\n"));
    return CELL.formatted(
        setup.seed(), setup.order(), setup.offload(), game, source(nodes), statements);
  }

  /** An expression that creates a fault or a part of one. */
  static String source(Object value) {
    return switch (value) {
      case Fault fault -> {
        Stream<Object> parts =
            Stream.of(fault.getClass().getRecordComponents()).map(part -> read(part, fault));
        yield "new Fault." + fault.getClass().getSimpleName() + arguments(parts);
      }
      case List<?> list -> "List.of" + arguments(list.stream());
      case Duration duration -> "Duration.ofMillis(" + duration.toMillis() + ")";
      case null, default -> Json.encode(value);
    };
  }

  private static String arguments(Stream<?> values) {
    return values.map(JavaCell::source).collect(Collectors.joining(", ", "(", ")"));
  }

  private static Object read(RecordComponent part, Fault fault) {
    try {
      return part.getAccessor().invoke(fault);
    } catch (ReflectiveOperationException impossible) {
      throw new IllegalStateException("cannot read " + part, impossible);
    }
  }
}
