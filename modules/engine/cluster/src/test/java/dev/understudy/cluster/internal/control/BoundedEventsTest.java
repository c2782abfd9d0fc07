package dev.understudy.cluster.internal.control;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.cluster.internal.Traces;
import dev.understudy.cluster.trace.Aside;
import dev.understudy.cluster.trace.Trace;
import dev.understudy.cluster.trace.TraceEvent;
import dev.understudy.cluster.trace.TraceEvent.ClientCalled;
import dev.understudy.cluster.trace.TraceEvent.FaultBegan;
import dev.understudy.cluster.trace.TraceEvent.FaultEnded;
import dev.understudy.cluster.trace.TraceEvent.FaultKind;
import dev.understudy.cluster.trace.TraceEvent.Joined;
import dev.understudy.cluster.trace.TraceEvent.Noted;
import dev.understudy.cluster.trace.TraceEvent.RoleChanged;
import dev.understudy.cluster.trace.TraceEvent.Saved;
import dev.understudy.cluster.trace.TraceEvent.Sent;
import dev.understudy.cluster.trace.TraceEvent.Started;
import dev.understudy.cluster.trace.TraceJson;
import java.nio.CharBuffer;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class BoundedEventsTest {
  private static final long HEAP = 16_000_000; // 1 MB of routine events, 2 MB of history

  private record Parcel(Object content) {}

  private static final class Blob {
    final byte[] bytes = new byte[100_000];
    final Blob self = this;

    @Override
    public String toString() {
      return self.bytes.length + " bytes";
    }
  }

  private final AtomicInteger largeTraces = new AtomicInteger();
  private final AtomicInteger warnings = new AtomicInteger();
  private final BoundedEvents events = another();
  private long now;

  private BoundedEvents another() {
    return new BoundedEvents(HEAP, largeTraces, warnings::incrementAndGet);
  }

  private static String large() {
    return "x".repeat(100_000);
  }

  /** Each supplies a new value of about 100 kB. */
  private static List<Supplier<Object>> kinds() {
    return List.of(
        BoundedEventsTest::large,
        () -> List.of("small", large()),
        () -> IntStream.range(0, 820).mapToObj(i -> "x".repeat(100)).toList(),
        () -> Map.of(large(), 1),
        () -> Map.of(1, large()),
        () -> Optional.of(large()),
        () -> new String[] {large()},
        () -> new byte[100_000],
        () -> new long[12_500],
        () -> CharBuffer.wrap(large()),
        Blob::new);
  }

  private void send(BoundedEvents to, int count, Supplier<?> message) {
    for (int i = 0; i < count; i++) {
      now++;
      to.add(new Sent(now, now, "oslo", "lima", message.get()));
    }
  }

  private void call(int count, Supplier<?> operation) {
    for (int i = 0; i < count; i++) {
      now++;
      events.add(new ClientCalled(now, "alice", now, operation.get()));
    }
  }

  private Trace trace() {
    return new Trace(0, events.all(), 0);
  }

  private static long sent(BoundedEvents kept) {
    return kept.all().stream().filter(Sent.class::isInstance).count();
  }

  @Test
  @DisplayName("Within its bounds a trace has every event in order, no mark and no warning")
  void whole() {
    send(events, 2, () -> "ping");
    call(1, () -> "get");
    send(events, 1, () -> "ping");
    assertThat(trace().events()).extracting(TraceEvent::atNanos).containsExactly(1L, 2L, 3L, 4L);
    assertThat(warnings).hasValue(0);
  }

  @Test
  @DisplayName("A flood of messages and notes costs no call, and nothing that was set aside")
  void routine() {
    call(3, () -> "get");
    Saved aside = new Saved(++now, "oslo", new Aside("file", 2, 80));
    events.add(aside);
    for (int i = 0; i < 30_000; i++) {
      send(events, 1, () -> "ping");
      events.add(new Noted(now, "oslo", "still here"));
    }
    Trace trace = trace();
    assertThat(trace.events())
        .hasSizeBetween(10_000, 15_000)
        .contains(aside)
        .endsWith(new Noted(now, "oslo", "still here"))
        .isSortedAccordingTo(Comparator.comparingLong(TraceEvent::atNanos));
    assertThat(trace.calls()).hasSize(3);
    assertThat(trace.hasShortenedHistory()).isFalse();
    assertThat(Traces.forgotten(trace)).singleElement().asString().contains("messages");
  }

  @Test
  @DisplayName("The bound is one of bytes, wherever a message holds them")
  void weighs() {
    for (Supplier<Object> content : kinds()) {
      BoundedEvents kept = another();
      send(kept, 30, () -> new Parcel(content.get()));
      assertThat(sent(kept)).as("%s", content.get().getClass()).isEqualTo(9);
      kept.close();
    }
  }

  @Test
  @DisplayName("A shared value of any kind counts once, also among equal ones")
  void sharedValues() {
    for (Supplier<Object> content : kinds()) {
      List<Object> three = Stream.generate(content).limit(3).toList();
      BoundedEvents kept = another();
      send(kept, 30, () -> new Parcel(three.get((int) (now % 3))));
      assertThat(sent(kept)).as("%s", content.get().getClass()).isEqualTo(30);
      kept.close();
    }
  }

  @Test
  @DisplayName("A small shared value counts once too")
  void smallSharedValue() {
    String small = "x".repeat(300);
    send(events, 500, () -> Collections.nCopies(20, small));
    assertThat(sent(events)).isEqualTo(500);
  }

  @Test
  @DisplayName(
      "A shared value counts until its last holder is forgotten, and again when it returns")
  void outlivesItsFirstHolder() {
    String half = "x".repeat(500_000);
    for (int round = 0; round < 2; round++) {
      send(events, 30, () -> List.of(half, large()));
      assertThat(sent(events)).isEqualTo(4);
      send(events, 30, BoundedEventsTest::large);
      assertThat(sent(events)).isEqualTo(9);
    }
  }

  @Test
  @DisplayName("Calls have a larger bound, and one warning covers both")
  void history() {
    send(events, 19, BoundedEventsTest::large);
    call(19, BoundedEventsTest::large);
    assertThat(trace().hasShortenedHistory()).isFalse();
    call(10, BoundedEventsTest::large);
    assertThat(trace().hasShortenedHistory()).isTrue();
    assertThat(trace().calls()).hasSize(19);
    assertThat(warnings).hasValue(1);
  }

  @Test
  @DisplayName("Lanes, and the roles and faults that still last, outlive the history")
  void lasting() {
    List<TraceEvent> lasting = List.of(
        new Joined(0, "oslo", false),
        new Joined(0, "lima", false),
        new Started(0, "oslo", 1, false),
        new RoleChanged(0, "oslo", "leader", 2),
        new Started(0, "lima", 2, false),
        new FaultBegan(0, 2, FaultKind.PARTITION, List.of("oslo"), "alone"));
    lasting.subList(0, 3).forEach(events::add);
    events.add(new RoleChanged(0, "lima", "leader", 1));
    events.add(new FaultBegan(0, 1, FaultKind.CRASH, List.of("lima"), "crash"));
    events.add(new FaultEnded(0, 1, FaultKind.CRASH, List.of("lima")));
    lasting.subList(3, 6).forEach(events::add);
    call(30, BoundedEventsTest::large);
    assertThat(Traces.drawable(trace()).events())
        .filteredOn(event -> !(event instanceof ClientCalled))
        .isEqualTo(lasting);
  }

  @Test
  @DisplayName("Clients that come and go leave a bounded number of lanes")
  void manyClients() {
    for (int i = 0; i < 50_000; i++) {
      events.add(new Joined(i, "client " + i, true));
      events.add(new Started(i, "client " + i, 1, true));
    }
    assertThat(events.all()).hasSizeLessThan(35_000);
  }

  @Test
  @DisplayName("The marks survive a cut by time, a selection and a file")
  void marksSurvive() {
    send(events, 30, BoundedEventsTest::large);
    call(30, BoundedEventsTest::large);
    Trace late = trace().between(Duration.ofNanos(now), Duration.ofSeconds(1));
    Trace read = TraceJson.read(TraceJson.write(late).lines().iterator());
    Trace selected = Traces.select(read, List.of(), event -> false);
    assertThat(selected.hasShortenedHistory()).isTrue();
    assertThat(Traces.forgotten(selected)).hasSize(2).isEqualTo(Traces.forgotten(trace()));
  }

  @Test
  @DisplayName("A node's note is no mark, whatever it says")
  void noForgery() {
    events.add(new Noted(0, "oslo", ((Noted) Traces.historyMark(1)).remark()));
    assertThat(trace().hasShortenedHistory()).isFalse();
  }

  @Test
  @DisplayName("Once the bounds are lifted nothing more is forgotten, and the marks stay")
  void lifted() {
    send(events, 30, BoundedEventsTest::large);
    call(30, BoundedEventsTest::large);
    events.lift();
    send(events, 30, BoundedEventsTest::large);
    call(30, BoundedEventsTest::large);
    assertThat(sent(events)).isEqualTo(9 + 30);
    assertThat(trace().calls()).hasSize(19 + 30);
    assertThat(Traces.forgotten(trace())).hasSize(2);
    assertThat(largeTraces).hasValue(0);
  }

  @Test
  @DisplayName("Large traces share the bounds until they are closed, and small ones take no share")
  void shared() {
    send(another(), 5, () -> "ping");
    BoundedEvents other = another();
    send(other, 30, BoundedEventsTest::large);
    send(events, 30, BoundedEventsTest::large);
    assertThat(sent(events)).isEqualTo(4);
    other.close();
    other.close();
    send(other, 1, BoundedEventsTest::large);
    send(events, 30, BoundedEventsTest::large);
    assertThat(sent(events)).isEqualTo(9);
  }

  @Test
  @DisplayName("When its share shrinks, a trace forgets in small steps")
  void steps() {
    send(events, 20_000, () -> "ping");
    int before = events.all().size();
    largeTraces.addAndGet(9);
    send(events, 1, () -> "ping");
    assertThat(events.all()).hasSize(before + 1 - 1000);
  }

  @Test
  @DisplayName("The newest events are those with which the trace ends")
  void newest() {
    for (int i = 0; i < 10; i++) {
      send(events, 2, () -> "ping");
      call(1, () -> "get");
    }
    assertThat(events.newest(7)).isEqualTo(trace().events().subList(23, 30));
    events.lift();
    send(events, 2, () -> "ping");
    assertThat(events.newest(7)).isEqualTo(trace().events().subList(25, 32));
  }
}
