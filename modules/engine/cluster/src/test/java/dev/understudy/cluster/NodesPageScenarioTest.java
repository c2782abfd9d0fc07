package dev.understudy.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.cluster.fault.Fault;
import dev.understudy.cluster.trace.TraceEvent;
import dev.understudy.storage.UnsyncedLoss;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** The example of {@code docs/NODES.md}, and what that page says about crashes. */
class NodesPageScenarioTest {
  /** Thanks a guest when two disks have the line. */
  public static class GuestBook extends Node {
    record Sign(String text) {}

    record Thanks() {}

    record Line(String guest, String text) {}

    record Stored(String guest) {}

    final Map<String, String> book = new TreeMap<>(); // durable: one log entry for each guest
    final Set<String> waiting = new TreeSet<>(); // volatile: these guests will ask again

    @Override
    protected Handlers handlers() {
      return Handlers.of()
          .on(Sign.class, this::onSign)
          .on(Line.class, this::onLine)
          .on(Stored.class, this::onStored);
    }

    @Override
    protected void onStart() {
      loadLog(Line.class).forEach(line -> book.put(line.guest(), line.text()));
    }

    private void onSign(String guest, Sign sign) {
      write(new Line(guest, sign.text()));
      waiting.add(guest);
      copyToPeers(guest);
    }

    private void copyToPeers(String guest) {
      peers().forEach(peer -> send(peer, new Line(guest, book.get(guest))));
      setTimer("retry " + guest, Duration.ofMillis(100), () -> copyToPeers(guest));
    }

    private void onLine(String peer, Line line) {
      write(line);
      reply(new Stored(line.guest())); // is sent after the line is on disk
    }

    private void onStored(String peer, Stored stored) {
      if (waiting.remove(stored.guest())) {
        cancelTimer("retry " + stored.guest());
        send(stored.guest(), new Thanks()); // reply() would answer the peer
      }
    }

    private void write(Line line) {
      if (book.putIfAbsent(line.guest(), line.text()) == null) { // messages can arrive twice
        append(line);
      }
    }
  }

  @Test
  @DisplayName("The guest book of the page keeps a signature through loss and a crash")
  void guestBook() {
    Cluster cluster = Cluster.simulated(1).start(GuestBook::new, "oslo", "lima", "kyiv");
    cluster.cut("oslo", "lima"); // only in this direction
    cluster.tell("anna", "oslo", new GuestBook.Sign("lovely"));
    cluster.runFor(Duration.ofSeconds(1));
    cluster.crash("kyiv");
    cluster.restart("kyiv");
    String kept = cluster.read("kyiv", GuestBook.class, node -> node.book.get("anna"));
    assertThat(kept).isEqualTo("lovely");
    assertThat(cluster.trace().events())
        .filteredOn(event -> event instanceof TraceEvent.Sent sent && sent.to().equals("anna"))
        .hasSize(1);
    cluster.close();
  }

  record Note(String text) {}

  /** Replaces its log and appends to it in one turn. */
  static final class Rewriter extends Node {
    String found;

    @Override
    protected Handlers handlers() {
      return Handlers.of().on(Note.class, (from, note) -> {
        save(note);
        replaceLog(2, List.of(note, note));
        append(note);
      });
    }

    @Override
    protected void onStart() {
      found = load(Note.class).stream().count() + " saved, "
          + loadSnapshot(Note.class).size() + " in the snapshot, "
          + loadLog(Note.class).size() + " appended";
    }
  }

  @Test
  @DisplayName("A crash keeps the first calls of its turn, and each of them whole")
  void firstPartOfATurn() {
    Set<String> found = new TreeSet<>();
    for (long seed = 1; seed <= 40; seed++) {
      try (Cluster cluster = Cluster.simulated(seed).start(Rewriter::new, "oslo")) {
        cluster.begin(new Fault.SlowDisk("oslo", Duration.ofMillis(20)));
        cluster.tell("anna", "oslo", new Note("hello"));
        cluster.runFor(Duration.ofMillis(5));
        cluster.begin(new Fault.Crash("oslo", UnsyncedLoss.TORN));
        cluster.restart("oslo");
        found.add(cluster.read("oslo", Rewriter.class, node -> node.found));
      }
    }
    assertThat(found)
        .containsExactly(
            "0 saved, 0 in the snapshot, 0 appended",
            "1 saved, 0 in the snapshot, 0 appended",
            "1 saved, 2 in the snapshot, 0 appended",
            "1 saved, 2 in the snapshot, 1 appended");
  }
}
