package dev.understudy.display;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.NodeView;
import dev.understudy.cluster.SteadyWriter;
import dev.understudy.cluster.fault.Fault;
import dev.understudy.cluster.internal.Traces;
import dev.understudy.cluster.internal.live.Endings;
import dev.understudy.cluster.trace.Recorder.Keep;
import dev.understudy.cluster.trace.TraceEvent;
import dev.understudy.display.Ruler.Become;
import dev.understudy.display.internal.live.ClientRow;
import dev.understudy.display.internal.live.Moment;
import dev.understudy.display.internal.live.Story;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;

/** What a live picture says, in virtual time. */
class LiveTest {
  private static final Duration SECOND = Duration.ofSeconds(1);
  private static final List<String> NAMES = List.of("a", "b", "c");

  private final Cluster cluster = Cluster.simulated(1).start(Ruler::new, "a", "b", "c");

  @AfterEach
  void close() {
    cluster.close();
  }

  private void run(int seconds) {
    cluster.runFor(SECOND.multipliedBy(seconds));
  }

  @Test
  @DisplayName("The last frame sums up a failover, with the lost writes once somebody has looked")
  void failover() {
    Ruler.lead(cluster, "a", 1);
    SteadyWriter alice = SteadyWriter.start(cluster, "alice");
    Live live = Display.live(cluster, "shop");
    List<Rendered> frames = new ArrayList<>();
    live.onEachFrame(frames::add);
    run(2);
    int before = alice.receipts().size();
    cluster.crash("a");
    run(3);
    assertThat(live.text()).contains("Nobody leads", "a: down").doesNotContain("Lost");
    assertThat(live.frame().svg()).containsPattern("waits 3\\.\\d s|waits 2\\.9 s");
    Ruler.lead(cluster, "b", 2);
    run(2);
    alice.stop();
    assertThat(alice.lost()).hasSize(before);
    cluster.close();
    assertThat(frames).containsExactly(live.frame());
    assertThat(live.text())
        .contains("b: leader, epoch 2", "No running leader for 3.0 s")
        .contains("Lost writes of alice: " + before)
        .contains("alice: " + alice.receipts().size() + " acknowledged, 0 failed, 0 unknown")
        .containsPattern("Longest wait of alice: [34]\\.\\d s")
        .doesNotContain(SteadyWriter.AUDITOR, "everal", "First leader");
  }

  @Test
  @DisplayName("A count of lost writes from before a fault does not pass for that of the whole run")
  void staleAudit() {
    Ruler.lead(cluster, "a", 1);
    SteadyWriter alice = SteadyWriter.start(cluster, "alice");
    Live live = Display.live(cluster, "");
    run(1);
    assertThat(alice.lost()).isEmpty();
    assertThat(live.text()).contains("Lost writes of alice: 0");
    cluster.crash("a");
    assertThat(live.text()).contains("Lost writes of alice: unknown after 1.");
  }

  @Test
  @DisplayName("A node that crashes during its pause is not said to wake up first")
  void crashInPause() {
    Live live = Display.live(cluster, "");
    NAMES.forEach(cluster::pause);
    run(1);
    cluster.crash("a");
    assertThat(live.text()).contains("crash: a").doesNotContain("the pause ends");
    cluster.resume("b");
    cluster.crash("c");
    run(1);
    cluster.crash("b");
    assertThat(live.text()).containsOnlyOnce("the pause ends");
  }

  @Test
  @DisplayName("An election that nobody wins, or that is won late, does not look fine")
  void lateLeader() {
    Live live = Display.live(cluster, "");
    cluster.tell("operator", "a", new Become("candidate", 1));
    run(20);
    assertThat(live.text()).contains("No leader so far.", "No node has led");
    Ruler.lead(cluster, "a", 1);
    assertThat(live.text()).contains("First leader at 20.0 s").doesNotContain("No node has led");
  }

  @Test
  @DisplayName("Two leaders are counted only while both are awake")
  void twoLeaders() {
    Live live = Display.live(cluster, "");
    Ruler.lead(cluster, "a", 1);
    cluster.pause("a");
    run(1);
    assertThat(live.text()).contains("No running leader.", "a: paused leader");
    Ruler.lead(cluster, "b", 2);
    run(5);
    cluster.resume("a");
    run(2);
    assertThat(live.text()).contains("2 leaders: a, b", "Several running leaders for 2.0 s");
  }

  @Test
  @DisplayName("A cluster without roles is described by its nodes and links, and lacks no leader")
  void leaderless() {
    Live live = Display.live(cluster, "");
    assertThat(live.text()).contains("3 of 3 running.");
    cluster.cut("a", "b");
    cluster.crash("c");
    assertThat(live.text()).contains("2 of 3 running, links cut", "a: up; cannot reach b\nb: up\n");
    cluster.close();
    assertThat(live.text()).doesNotContainIgnoringCase("lead");
  }

  @Test
  @DisplayName("A power-off is one fault, although the trace also has its crash")
  void powerOff() {
    cluster.powerOff("a");
    assertThat(Display.live(cluster, "").text())
        .contains("a: down, switched off", "power off")
        .doesNotContain("crash");
  }

  @Test
  @Tag("thorough")
  @DisplayName("Under random faults the picture agrees with the cluster, whenever it was made")
  void agrees() {
    for (int seed = 1; seed <= 25; seed++) {
      try (Cluster played = Cluster.simulated(seed).start(Ruler::new, "a", "b", "c")) {
        Live early = Display.live(played, "");
        Random random = new Random(seed);
        List<Long> faults = new ArrayList<>();
        for (int step = 1; step <= 30; step++) {
          String name = NAMES.get(random.nextInt(3));
          switch (random.nextInt(4)) {
            case 0 -> faults.add(played.begin(fault(name, random)));
            case 1 ->
              played.end(faults.isEmpty() ? 0 : faults.remove(random.nextInt(faults.size())));
            case 2 -> played.tell("operator", name, new Become("leader", step));
            default -> played.tell("operator", name, new Become("follower", step));
          }
          played.runFor(Duration.ofMillis(300));
          assertAgrees(played, early, "seed " + seed + ", step " + step);
        }
        assertAgrees(played, Display.live(played, ""), "seed " + seed + ", made late");
      }
    }
  }

  private static Fault fault(String name, Random random) {
    List<Fault> all = List.of(
        new Fault.Crash(name, null),
        new Fault.Pause(name),
        new Fault.PowerOff(name),
        new Fault.SyncFails(name),
        new Fault.CrashLoop(name, Duration.ofMillis(470), Duration.ofMillis(410)),
        new Fault.Failpoint(name, Fault.Point.AFTER_FLUSH, 1),
        new Fault.RegionLoss(List.of("a", "b"), true));
    return all.get(random.nextInt(all.size()));
  }

  private static void assertAgrees(Cluster played, Live live, String place) {
    String words = live.text();
    for (NodeView node : played.view().nodes()) {
      String expected = switch (node.status()) {
        case DOWN -> "down";
        case PAUSED -> "paused";
        case UP -> played.leaders().contains(node.name()) ? "leader" : "(up|follower)";
      };
      assertThat(words).as(place).containsPattern("\n" + node.name() + ": " + expected);
    }
  }

  @Test
  @DisplayName("A picture of a cluster that keeps no trace knows its leader and who is down")
  void withoutTrace() {
    cluster.keep(Keep.NOTHING);
    Ruler.lead(cluster, "a", 7);
    cluster.crash("b");
    assertThat(Display.live(cluster, "").text()).contains("a: leader, epoch 7", "b: down", "c: up");
  }

  @Test
  @DisplayName("Totals do not cover the time that the trace has forgotten, and say so")
  void shortenedTrace() {
    Story story = new Story(new Endings());
    story.read(Traces.historyMark(60_000_000_000L));
    story.read(new TraceEvent.RoleChanged(1, "a", "leader", 1));
    story.read(new TraceEvent.RoleChanged(2_000_000_000L, "b", "leader", 2));
    story.advanceTo(61_000_000_000L);
    assertThat(new Moment(story, NAMES, (from, to) -> false, true).inWords())
        .contains("Unknown before 60.0 s", "Several running leaders for 1.0 s");
  }

  @Test
  @DisplayName(
      "An alarm that throws, or that comes true just before the end, has not stayed silent")
  void alarms() {
    AtomicLong lag = new AtomicLong();
    AtomicLong late = new AtomicLong();
    Ruler.lead(cluster, "a", 1);
    SteadyWriter.start(cluster, "alice");
    Live live = Display.live(cluster, "")
        .alarm("lag", lag::get)
        .alarm("late", late::get)
        .alarm("calm", () -> false)
        .alarm("broken", () -> Long.parseLong("x"));
    lag.set(12);
    run(1);
    assertThat(live.text()).contains("“lag” fires: 12");
    lag.set(0);
    run(1);
    late.set(1);
    assertThatThrownBy(() -> live.alarm("lag", () -> true)).hasMessageContaining("another name");
    cluster.close();
    assertThat(live.text())
        .contains("“lag” has fired, and ended", "“late” fires: 1", "“calm” has stayed silent")
        .contains("“broken” cannot be checked: For input string");
    assertThatThrownBy(() -> live.alarm("more", () -> true)).hasMessageContaining("is closed");
  }

  @Test
  @DisplayName("A client that is refused quickly again and again has waited all that time")
  void refusals() {
    ClientRow alice = new ClientRow();
    long tenth = 100_000_000;
    for (int call = 0; call <= 50; call++) {
      alice.onCall("alice", call, false, call * tenth);
      alice.onReturn("alice", call, call < 50 ? ClientRow.FAILED : ClientRow.OK, call * tenth);
    }
    alice.onCall("alice", 51, false, 900 * tenth);
    alice.onReturn("alice", 51, ClientRow.OK, 901 * tenth);
    assertThat(alice.longestWait(1000 * tenth)).isEqualTo(50 * tenth);
  }

  @Test
  @Tag("thorough")
  @DisplayName("A frame stays small after many changes and clients, and its totals stay exact")
  void bounded() {
    cluster.keep(Keep.NOTHING);
    Live live = Display.live(cluster, "");
    for (int round = 1; round <= 2000; round++) {
      Ruler.lead(cluster, "a", round);
      cluster.await(cluster.client("client-" + round % 20).put("key", "value"));
      cluster.crash("a");
      run(1);
      cluster.restart("a");
    }
    cluster.close();
    assertThat(live.frame().svg()).hasSizeLessThan(200_000);
    assertThat(live.text())
        .contains(Story.OTHERS + ": 1600 acknowledged")
        .containsPattern("No running leader for 20\\d\\d\\.\\d s");
  }

  @Test
  @DisplayName("A failover stays wide after an hour without news, and no text is small")
  void legible() {
    Live live = Display.live(cluster, "shop");
    Ruler.lead(cluster, "a", 1);
    run(3600);
    cluster.crash("a");
    run(2);
    cluster.restart("a");
    run(3600);
    Element svg = Xml.parse(live.frame().svg()).getDocumentElement();
    assertThat(live.frame().svg())
        .contains(">crash: a<", ">down<", ">+60 min<")
        .doesNotContain(">faults<");
    assertThat(Double.parseDouble(svg.getAttribute("height"))).isLessThanOrEqualTo(464);
    NodeList texts = svg.getElementsByTagName("text");
    for (int i = 0; i < texts.getLength(); i++) {
      Element sized = (Element) texts.item(i);
      while (!sized.hasAttribute("font-size")) {
        sized = (Element) sized.getParentNode();
      }
      assertThat(Double.parseDouble(sized.getAttribute("font-size"))).isGreaterThanOrEqualTo(16);
    }
  }

  @Test
  @DisplayName("A picture does not change the run")
  void sameRun() {
    assertThat(hash(true)).isEqualTo(hash(false));
  }

  private static long hash(boolean isWatched) {
    try (Cluster played = Cluster.simulated(3).start(Ruler::new, "a", "b")) {
      if (isWatched) {
        Display.live(played, "").alarm("down", () -> played.view().nodes().size() < 2);
      }
      Ruler.lead(played, "a", 1);
      SteadyWriter.start(played, "alice");
      played.runFor(SECOND);
      return played.trace().hash();
    }
  }
}
