package dev.understudy.distributed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.distributed.IdentityMessage.Greeting;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** The rules of identity, with greetings and ticks handed over one by one. */
class AdmissionTest {
  private final RandomGenerator random = new SplittableRandom(1);
  private final ClusterFile list = listOf("a", "b", "c");
  private final Admission a = empty("a", list);
  private final Admission b = empty("b", list);
  private final Admission c = empty("c", list);

  private static ClusterFile listOf(String... names) {
    SortedMap<String, String> members = new TreeMap<>();
    Stream.of(names).forEach(name -> members.put(name, "127.0.0.1:" + (members.size() + 1)));
    return new ClusterFile("raft", Duration.ofSeconds(1), members, new TreeMap<>());
  }

  private Admission start(FolderIdentity folder, ClusterFile with, long lsn) {
    Admission member = new Admission(folder.member(), folder, with, random);
    member.onOpened(lsn, false);
    return member;
  }

  private FolderIdentity blank(String name, ClusterFile with) {
    return FolderIdentity.first(name, with, FolderIdentity.newId(random));
  }

  private Admission empty(String name, ClusterFile with) {
    return start(blank(name, with), with, 0);
  }

  private Admission inherited(String name) {
    return start(FolderIdentity.first(name, list, FolderIdentity.INHERITED), list, 50);
  }

  private static void greet(Admission from, Admission to) {
    to.onGreeting(new Greeting(from.folder(), from.isAdmitted(), from.backs(), List.of()));
  }

  /** Only these reach each other, for longer than anybody waits. */
  private static void meet(Admission... members) {
    for (int tick = 0; tick < 3 * Admission.GRACE_TICKS; tick++) {
      for (Admission from : members) {
        from.onTick();
        Stream.of(members).filter(to -> !to.equals(from)).forEach(to -> greet(from, to));
      }
    }
  }

  private static void write(Admission member, long lsn) {
    member.onProgress(member.folder().member(), member.folder().run(), lsn);
  }

  @Test
  @DisplayName("A majority of empty folders founds a cluster, and the last founder joins later")
  void founding() {
    meet(b);
    assertThat(b.isAdmitted()).isFalse();
    meet(b, c);
    assertThat(b.trusted()).containsOnlyKeys("c");
    meet(a, c);
    assertThat(c.trusted()).containsOnlyKeys("a", "b");
  }

  @Test
  @DisplayName("A member greets at every fourth tick, but at each after news or while one is away")
  void quietGreetings() {
    meet(a, b, c);
    greetingsOfA(20, b, c);
    assertThat(greetingsOfA(40, b, c)).isEqualTo(10);

    write(a, 1);
    assertThat(greetingsOfA(10, b, c)).isEqualTo(10);

    greetingsOfA(Admission.GRACE_TICKS, b);
    assertThat(greetingsOfA(40, b)).isEqualTo(40);
  }

  private int greetingsOfA(int ticks, Admission... present) {
    int greetings = 0;
    for (int tick = 0; tick < ticks; tick++) {
      Stream.of(present).forEach(peer -> greet(peer, a));
      a.onTick();
      greetings += a.isGreetingDue(List.of()) ? 1 : 0;
    }
    return greetings;
  }

  @Test
  @DisplayName("However greetings are delayed or lost at the start, five folders found one cluster")
  void oneFounder() {
    ClusterFile five = listOf("a", "b", "c", "d", "e");
    for (int round = 0; round < 100; round++) {
      Admission[] all =
          five.members().keySet().stream().map(name -> empty(name, five)).toArray(Admission[]::new);
      Stream.of(all).forEach(AdmissionTest::meet);
      Greeting[][] inFlight = new Greeting[5][5];
      for (int step = 0; step < 150; step++) {
        int from = random.nextInt(5);
        int to = (from + random.nextInt(1, 5)) % 5;
        Optional.ofNullable(inFlight[from][to]).ifPresent(all[to]::onGreeting);
        inFlight[from][to] =
            new Greeting(all[from].folder(), all[from].isAdmitted(), all[from].backs(), List.of());
      }
      for (int step = 0; step < 100; step++) {
        greet(all[step % 5], all[(step + 1 + step / 5 % 4) % 5]);
      }
      assertThat(all[0].trusted()).as("round " + round + " of seed 1").hasSize(4);
    }
  }

  @Test
  @DisplayName("Attached processes neither help to found a cluster, nor are they needed for it")
  void attached() {
    ClusterFile fenced =
        listOf("lock", "power", "x", "y", "z").withAttached(List.of("lock", "power"));
    Admission lock = empty("lock", fenced);
    Admission x = empty("x", fenced);
    meet(lock, empty("power", fenced), x);
    assertThat(List.of(lock, x)).noneMatch(Admission::isAdmitted);
    meet(x, empty("y", fenced));
    meet(x, lock);
    assertThat(List.of(lock, x)).allMatch(Admission::isAdmitted);
  }

  @Test
  @DisplayName("Folders with different lists found nothing together")
  void differentLists() {
    meet(a, empty("b", listOf("a", "b")));
    assertThat(a.isAdmitted()).isFalse();
  }

  @Test
  @DisplayName("Two wiped folders wait for the third, which remembers them")
  void wipedMajority() {
    meet(a, b, c);
    Admission wiped = empty("a", list);
    greet(empty("b", list), wiped);
    assertThat(wiped.isAdmitted()).isFalse();
    assertThatThrownBy(() -> greet(c, wiped)).hasMessageContaining("wiped");
  }

  @Test
  @DisplayName("Empty folders found nothing if their list knows of a cluster")
  void listRemembers() {
    meet(a, b, c);
    ClusterFile known = list.following(a.folder().cluster());
    assertThatThrownBy(() -> meet(empty("a", known), empty("b", known)))
        .hasMessageContaining("wiped");
  }

  @Test
  @DisplayName("A peer knows of a folder that only another peer has met")
  void seatsSpread() {
    meet(a, b);
    meet(a, c);
    meet(a, b);
    assertThatThrownBy(() -> meet(b, empty("c", list))).hasMessageContaining("wiped");
  }

  @Test
  @DisplayName("A second folder that an ignorant peer let in ends when it meets one that knows")
  void secondFolder() {
    meet(a, b);
    meet(a, c);
    Admission second = empty("c", list);
    meet(b, second);
    greet(second, a);
    assertThat(a.trusted()).doesNotContainKey("c");
    assertThatThrownBy(() -> greet(a, second)).hasMessageContaining("wiped");
  }

  @Test
  @DisplayName("An old copy is found even after it has grown again, and stays refused")
  void oldCopy() {
    meet(a, b, c);
    FolderIdentity copy = c.folder();
    a.onProgress("c", copy.run(), 9);
    Admission old = start(copy, list, 8);
    write(old, 100);
    meet(b, old);
    meet(a, b);
    greet(old, a);
    assertThat(a.trusted()).containsOnlyKeys("b");
    assertThatThrownBy(() -> greet(a, old)).hasMessageContaining("old copy: a remembers");
    assertThatThrownBy(() -> start(old.folder(), list, 100)).hasMessageContaining("old copy");
  }

  @Test
  @DisplayName("A copy from before the last start is old, although it counts as many starts")
  void missedRun() {
    meet(a, b, c);
    meet(a, start(c.folder(), list, 0));
    assertThatThrownBy(() -> meet(a, start(c.folder(), list, 0))).hasMessageContaining("old copy");
  }

  @Test
  @DisplayName("A sound folder is admitted after any number of starts that nobody saw")
  void restarts() {
    write(c, 9);
    meet(a, b, c);
    Admission again = c;
    for (int i = 0; i < 2 * FolderIdentity.RUNS_KEPT; i++) {
      again = start(again.folder(), list, 9);
      Admission witness = start(a.folder(), list, 0);
      greet(b, witness);
      greet(again, witness);
      assertThat(witness.trusted()).as("it has not listened yet").containsOnlyKeys("b");
      meet(again);
      greet(again, witness);
      assertThat(witness.trusted()).containsEntry("c", again.folder().run());
    }
  }

  @Test
  @DisplayName("A folder knows by itself that its journal has become shorter")
  void shorterJournal() {
    write(a, 9);
    assertThatThrownBy(() -> start(a.folder(), list, 0)).hasMessageContaining("lost its journal");
    assertThatThrownBy(() -> start(a.folder(), list, 8)).hasMessageContaining("lacks record 9");
  }

  @Test
  @DisplayName("A member of another cluster is not trusted, ends nobody, and ends among strangers")
  void foreign() {
    meet(a, b);
    Admission stranger = empty("c", list);
    meet(empty("a", list), stranger);
    meet(a, stranger);
    assertThat(a.trusted()).containsOnlyKeys("b");
    assertThatThrownBy(() -> greet(b, stranger)).hasMessageContaining("another cluster");
    assertThatThrownBy(() -> start(stranger.folder(), list.following(a.folder().cluster()), 0))
        .hasMessageContaining("another cluster");
  }

  @Test
  @DisplayName("A folder from a copy of the cluster that went its own way ends no running member")
  void diverged() {
    meet(a, b, c);
    Admission twin = start(c.folder(), list, 0);
    meet(start(a.folder(), list, 0), twin);
    write(c, 5);
    meet(a, c);
    Admission moved = start(twin.folder(), list, 0);
    greet(moved, a);
    assertThat(a.trusted()).containsOnlyKeys("b");
    assertThatThrownBy(() -> greet(a, moved)).hasMessageContaining("old copy");
  }

  @Test
  @DisplayName(
      "A folder keeps its member, its protocol and its list, until a member announces another")
  void storedStays() {
    meet(a, b, c);
    ClusterFile other = new ClusterFile("text", list.timeout(), list.members(), list.clients());
    assertThatThrownBy(() -> new Admission("b", a.folder(), list, random))
        .hasMessage("belongs to the member a");
    assertThatThrownBy(() -> start(a.folder(), other, 0)).hasMessageContaining("raft, not text");
    assertThatThrownBy(() -> start(a.folder(), listOf("a"), 0)).hasMessageContaining("not [a]");
    ClusterFile four = listOf("a", "b", "c", "d");
    a.onChange(
        known -> known.vacating("d", "127.0.0.1:4").withMembers(1, List.of("a", "b", "c", "d")));
    meet(a, b, empty("d", four.withNewDisk("d", 2)));
    assertThat(list.following(b.folder().cluster()).members()).isEqualTo(four.members());
    assertThat(b.trusted()).containsKey("d");
  }

  @Test
  @DisplayName("An operator's word lets one empty folder in, once, and puts the old one out")
  void replaced() {
    meet(a, b, c);
    Admission next = empty("c", list.withNewDisk("c", 2));
    meet(a, next);
    assertThat(a.trusted()).containsEntry("c", next.folder().run());
    assertThatThrownBy(() -> greet(a, c)).hasMessageContaining("replaced");
    assertThatThrownBy(() -> meet(a, empty("c", list.withNewDisk("c", 2))))
        .hasMessageContaining("wiped");
  }

  @Test
  @DisplayName("A node that began as a founder cannot take a seat that was meant for a new disk")
  void toldAnotherDisk() {
    meet(a, b, c);
    a.onChange(known -> known.vacating("c", "127.0.0.1:3"));
    assertThatThrownBy(() -> meet(a, empty("c", list))).isInstanceOf(Admission.Unfit.class);
    Admission waiting = new Admission("c", blank("c", list), list, random);
    meet(a, waiting);
    assertThat(waiting.folder().disk()).isEqualTo(2);
  }

  @Test
  @DisplayName("A member that has moved and hears nobody names both addresses")
  void moved() {
    meet(a, b, c);
    Admission stayed = start(c.folder(), list, 0);
    Admission moved = start(c.folder(), list.withMember("c", "127.0.0.1:9"), 0);
    assertThat(moved.unknownAddress()).as("it has not listened yet").isEmpty();
    meet(stayed);
    meet(moved);
    assertThat(stayed.unknownAddress()).isEmpty();
    assertThat(moved.unknownAddress().orElseThrow()).contains("from 127.0.0.1:3 to 127.0.0.1:9");
    meet(a, moved);
    assertThat(moved.unknownAddress()).isEmpty();
  }

  @Test
  @DisplayName("A node that may rejoin empty needs no operator")
  void rejoinsEmpty() {
    meet(a, b, c);
    Admission next = new Admission("c", blank("c", list), list, random);
    next.onOpened(0, true);
    meet(a, next);
    assertThat(a.trusted()).containsEntry("c", next.folder().run());
  }

  @Test
  @DisplayName("Folders from before identities gain one, and no empty folder slips in among them")
  void inheritedFolders() {
    Admission old = inherited("c");
    meet(a, b, old);
    assertThat(a.isAdmitted()).isFalse();
    meet(inherited("b"), old);
    assertThatThrownBy(() -> meet(a, old)).hasMessageContaining("wiped");
    meet(inherited("a"), old);
    assertThat(old.trusted()).containsOnlyKeys("a", "b");
  }

  @Test
  @DisplayName(
      "A message waits until its sender's run is trusted, and that of another run stays out")
  void waitingRoom() {
    WaitingRoom room = new WaitingRoom();
    List<String> delivered = new ArrayList<>();
    room.enter("client", WaitingRoom.Stamp.NONE, 1, () -> delivered.add("request"));
    room.enter("b", new WaitingRoom.Stamp(7, 3), 1, () -> delivered.add("sound"));
    room.enter("b", new WaitingRoom.Stamp(8, 9), 1, () -> delivered.add("other"));
    assertThat(delivered).isEmpty();
    room.update(true, Map.of("b", 7L));
    assertThat(delivered).containsExactly("request", "sound");
    assertThat(room.latest()).isEqualTo(Map.of("b", new WaitingRoom.Stamp(7, 3)));
  }
}
