package dev.understudy.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.cluster.internal.journal.Journal;
import dev.understudy.cluster.internal.journal.MemoryJournal;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a node loads is the same on simulated disks, on real ones and in memory. */
@Tag("real-time")
class LoadedRecordsRealTimeTest {
  record Table(List<String> names, Set<String> tags, Map<String, List<String>> seats) {
    static Table frozen() {
      Map<String, List<String>> seats = new LinkedHashMap<>();
      seats.put("anna", List.of());
      seats.put("zoe", Stream.of("window").toList());
      return new Table(List.of("anna"), Set.of("vegan"), Collections.unmodifiableMap(seats));
    }

    Table changed() {
      names.add("bea");
      tags.remove("vegan");
      seats.values().forEach(list -> list.add("door"));
      seats.put("bea", List.of());
      return this;
    }
  }

  /** Writes at its first start. At each later one it changes all that it loads. */
  static final class Keeper extends Node {
    private final List<String> seen;
    private final boolean isHost;

    Keeper(List<String> seen, boolean isHost) {
      this.seen = seen;
      this.isHost = isHost;
    }

    @Override
    protected Handlers handlers() {
      return isHost
          ? Handlers.of().hosts("guest", new Keeper(seen, false), role -> {})
          : Handlers.of();
    }

    @Override
    protected void onStart() {
      if (load(Table.class).isEmpty()) {
        write();
        return;
      }
      List<Table> loaded = new ArrayList<>(load(Table.class).stream().toList());
      loaded.addAll(loadLog(Table.class));
      loaded.addAll(openLogAfterSnapshot(Table.class).entries());
      loaded.addAll(loadSnapshot(Table.class));
      loaded.addAll(loadStaged(Table.class));
      loaded.forEach(table -> seen.add(table.changed().toString()));
    }

    private void write() {
      if (isHost) {
        replaceLog(1, List.of(Table.frozen()));
        stage(Table.frozen());
      }
      save(Table.frozen());
      append(Table.frozen());
    }
  }

  private static List<String> seenIn(Cluster cluster) {
    List<String> seen = new CopyOnWriteArrayList<>();
    try (cluster) {
      cluster.start(() -> new Keeper(seen, true), "oslo");
      for (int loaded : List.of(8, 16)) {
        cluster.crash("oslo");
        cluster.restart("oslo");
        cluster.runUntil(() -> seen.size() == loaded, Probe.LONG);
      }
    }
    return seen;
  }

  @Test
  @DisplayName("A loaded record can be changed in every world, and that does not change the disk")
  void alike(@TempDir Path folder) {
    List<String> simulated = seenIn(Cluster.simulated(1));
    assertThat(simulated)
        .containsOnly("Table[names=[anna, bea], tags=[], seats={anna=[door],"
            + " zoe=[window, door], bea=[]}]");
    assertThat(seenIn(Cluster.local(folder))).isEqualTo(simulated);
    assertThat(seenIn(Cluster.local())).isEqualTo(simulated);
  }

  @Test
  @DisplayName("A journal in memory returns a copy of a record that no disk could store")
  void refusedByTheCodec() {
    record Odd(Optional<String> name, List<String> names) {}
    Journal journal = new MemoryJournal();
    journal.save(new Odd(Optional.of("anna"), new ArrayList<>()));
    journal.flush();
    Journal.Recovered found = journal.open().result();
    found.state(Odd.class).orElseThrow().names().add("bea");
    assertThat(found.state(Odd.class)).contains(new Odd(Optional.of("anna"), List.of()));
  }

  @Test
  @DisplayName("A journal in memory keeps the order of a map, and the class of a value")
  void asItWasSaved() {
    record Queue(Map<String, Object> waiting) {}
    Map<String, Object> waiting = new LinkedHashMap<>();
    waiting.put("zoe", Position.NONE);
    waiting.put("anna", 2L);
    Journal journal = new MemoryJournal();
    journal.save(new Queue(Collections.unmodifiableMap(waiting)));
    journal.flush();
    assertThat(journal.open().result().state(Queue.class).orElseThrow().waiting())
        .containsExactlyEntriesOf(waiting);
  }
}
