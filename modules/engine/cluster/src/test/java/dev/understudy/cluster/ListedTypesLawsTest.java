package dev.understudy.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.cluster.ListedValues.Listed;
import dev.understudy.cluster.internal.codec.RecordSerializer;
import dev.understudy.cluster.internal.codec.RecordWalk;
import io.vertx.core.Future;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node's records, its messages and a machine's commands have one list of types. */
class ListedTypesLawsTest {
  private static final long SEED = Long.getLong("understudy.types.seed", 1);
  private static final int NESTED = Integer.getInteger("understudy.types.count", 40);

  record Link(URI target) {}

  record Stock(Map<String, Integer> byName, Map<Boolean, Integer> bySale) {}

  record Ranking(SortedMap<String, Integer> points) {}

  /** Stores what it gets in every way, and loads it at its next start. */
  private static final class Keeper extends Node {
    private final Class<? extends Record> type;
    private final List<Record> loaded = new ArrayList<>();

    Keeper(Class<? extends Record> type) {
      this.type = type;
    }

    @Override
    protected Handlers handlers() {
      return Handlers.of().on(type, (_, message) -> {
        save(message);
        append(message);
        append(message);
        compactLog(1, List.of(message));
      });
    }

    @Override
    protected void onStart() {
      load(type).ifPresent(loaded::add);
      loaded.addAll(loadSnapshot(type));
      loaded.addAll(loadLog(type));
    }

    Future<Void> pass(Record message) {
      return begin(done -> {
        send("berlin", message);
        done.complete();
      });
    }
  }

  @Test
  @DisplayName(
      "Listed types, nested in each other, are sent, saved and put into a snapshot unchanged")
  void nested(@TempDir Path folder) throws Exception {
    List<Listed> types = new ListedValues(SEED).types(NESTED);
    try (URLClassLoader classes = compile(types, folder)) {
      for (int i = 0; i < types.size(); i++) {
        Class<? extends Record> type =
            classes.loadClass("Parcels$Parcel" + i).asSubclass(Record.class);
        ToLongFunction<Record> digest = digestOf(type);
        for (int round = 0; round < 2; round++) {
          Object value = types.get(i).values().get();
          Record parcel = (Record) type.getConstructors()[0].newInstance(value);
          String story = "seed " + SEED + ", " + types.get(i).source() + ": " + parcel;
          assertThat(explained(story, () -> copiesOf(parcel, type)))
              .as(story)
              .hasSize(7)
              .allSatisfy(copy ->
                  assertThat(digest.applyAsLong(copy)).isEqualTo(digest.applyAsLong(parcel)));
        }
      }
    }
  }

  @Test
  @DisplayName("A simulation refuses the message that a process refuses, and names its field")
  void unlisted() {
    try (Cluster cluster = Cluster.simulated(1)) {
      assertThatThrownBy(() -> cluster.start(() -> new Keeper(Link.class), "athens"))
          .hasMessageContainingAll("Link cannot travel", "Link.target is java.net.URI")
          .hasMessageNotContaining("TypeRules");
    }
  }

  @Test
  @DisplayName("A map with a null key travels and is saved, as it is in a command")
  void nullKey() {
    Stock stock = new Stock(Collections.singletonMap(null, 1), Collections.singletonMap(null, 2));
    assertThat(copiesOf(stock, Stock.class)).hasSize(7).containsOnly(stock);
  }

  @Test
  @DisplayName("No comparator travels in a simulation, because none does between processes")
  void comparator() {
    SortedMap<String, Integer> anyCase = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    anyCase.putAll(Map.of("Bear", 1, "ape", 2));
    List<Stock> arrived = new ArrayList<>();
    Node receiver = new Node() {
      @Override
      protected Handlers handlers() {
        return Handlers.of().on(Stock.class, (_, stock) -> arrived.add(stock));
      }
    };
    try (Cluster cluster = Cluster.simulated(1).start(() -> receiver, "athens")) {
      cluster.tell("berlin", "athens", new Stock(anyCase, Map.of()));
      cluster.runFor(Duration.ofSeconds(1));
      assertThat(arrived.getFirst().byName().keySet()).containsExactly("ape", "Bear");
      assertThat(arrived.getFirst().byName().get("BEAR")).isNull();
      assertThatThrownBy(() -> {
            cluster.tell("berlin", "athens", new Ranking(anyCase));
            cluster.runFor(Duration.ofSeconds(1));
          })
          .hasStackTraceContaining("Ranking.points would lose its comparator");
    }
  }

  @Test
  @DisplayName("A disk still takes an unlisted class that reads back")
  void onDisk() {
    RecordSerializer disk = new RecordSerializer().binary();
    Link link = new Link(URI.create("toy:bear"));
    assertThat(disk.decode(disk.encodeChecked(new byte[0], link), Link.class)).isEqualTo(link);
  }

  /** As a command, from another process in both forms, from a real disk, and thrice from a simulated one. */
  private static <R extends Record> List<Record> copiesOf(Record parcel, Class<R> type) {
    ValueCodec<R> commands = ValueCodec.of(type);
    RecordSerializer real = new RecordSerializer().binary();
    Object sent = RecordWalk.copyOf(parcel);
    List<Record> copies = new ArrayList<>(List.of(
        commands.decode(commands.encode(type.cast(parcel))),
        type.cast(RecordSerializer.REPEATABLE.asReceived(sent)),
        real.decode(real.encode(sent, type), type),
        real.decode(real.encodeChecked(new byte[0], sent), type)));
    try (Cluster cluster = Cluster.simulated(1).start(() -> new Keeper(type), "athens", "berlin")) {
      cluster.await(cluster.read("athens", Keeper.class, athens -> athens.pass(parcel)));
      cluster.runFor(Duration.ofSeconds(5));
      cluster.crash("berlin");
      cluster.restart("berlin");
      copies.addAll(cluster.read("berlin", Keeper.class, berlin -> berlin.loaded));
    }
    return copies;
  }

  /** Unlike {@code equals}, it looks into arrays. */
  private static <R> ToLongFunction<Record> digestOf(Class<R> type) {
    ValueCodec<R> codec = ValueCodec.of(type);
    return parcel -> codec.digest(type.cast(parcel));
  }

  private static <T> T explained(String story, Supplier<T> work) {
    try {
      return work.get();
    } catch (RuntimeException refused) {
      throw new AssertionError(story, refused);
    }
  }

  private static URLClassLoader compile(List<Listed> types, Path folder) throws Exception {
    StringBuilder source = new StringBuilder("public class Parcels {\n");
    for (int i = 0; i < types.size(); i++) {
      source.append("public record Parcel" + i + "(" + types.get(i).source() + " content) {}\n");
    }
    Path file = Files.writeString(folder.resolve("Parcels.java"), source + "}");
    assertThat(ToolProvider.getSystemJavaCompiler()
            .run(null, null, null, "-proc:none", file.toString()))
        .isZero();
    return new URLClassLoader(
        new URL[] {folder.toUri().toURL()}, ListedTypesLawsTest.class.getClassLoader());
  }
}
