package dev.understudy.cluster.internal.journal;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class AttachedJournalTest {
  record Epoch(long number) {}

  record Box(Object content) {}

  private final Journal disk = new MemoryJournal();
  private final List<String> warnings = new ArrayList<>();
  private final Journal journal = new AttachedJournal(disk, warnings::add);

  @Test
  @DisplayName("A restart within the process keeps even the order of a set, which a disk does not")
  void ownRecords() {
    record Queue(Set<String> names) {}
    journal.open();
    journal.save(new Queue(new LinkedHashSet<>(List.of("z", "a"))));
    journal.flush();
    journal.crash(null);
    assertThat(journal.open().result().state(Queue.class).orElseThrow().names())
        .containsExactly("z", "a");
  }

  static List<Box> unfit() {
    return List.of(new Box(new Object()), new Box(new Epoch(1))); // the second comes back as a map
  }

  @ParameterizedTest
  @MethodSource("unfit")
  @DisplayName(
      "What cannot be encoded outlasts its node but not its process, and draws one warning")
  void staysInMemory(Box unfit) {
    Box empty = new Box(null);
    journal.open();
    List.of(empty, unfit, new Epoch(7)).forEach(journal::save);
    List.of(empty, unfit, empty).forEach(journal::append);
    journal.flush();
    journal.crash(null);

    Journal.Recovered sameProcess = journal.open().result();
    assertThat(sameProcess.state(Box.class)).contains(unfit);
    assertThat(sameProcess.log(Box.class)).containsExactly(empty, unfit, empty);

    Journal.Recovered nextProcess =
        new AttachedJournal(disk, warnings::add).open().result();
    assertThat(nextProcess.state(Epoch.class)).contains(new Epoch(7));
    assertThat(nextProcess.state(Box.class)).isEmpty();
    assertThat(nextProcess.log(Box.class)).containsExactly(empty);
    assertThat(warnings).singleElement().asString().contains("keeps its Box only in memory");
  }
}
