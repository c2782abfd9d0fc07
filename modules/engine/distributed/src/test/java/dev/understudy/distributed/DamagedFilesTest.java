package dev.understudy.distributed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.cluster.RecordCodec;
import dev.understudy.distributed.IdentityMessage.Greeting;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A wrong byte in a small file changes nothing, or is refused by the owner of the file. */
class DamagedFilesTest {
  private static final int[] MASKS = {1, 2, 4, 8, 16, 32, 64, 128, 255};
  private static final long LSN = 216;

  private interface Check {
    void run() throws IOException;
  }

  private final RandomGenerator random = new SplittableRandom(1);
  private final ClusterFile list = new ClusterFile(
      "raft",
      Duration.ofSeconds(1),
      new TreeMap<>(Map.of("a", "127.0.0.1:1", "b", "127.0.0.1:2", "c", "127.0.0.1:3")),
      new TreeMap<>());
  private List<FolderIdentity> folders; // of a, b and c, which have met

  @TempDir
  private Path data;

  private Path folder; // of a

  @BeforeEach
  void found() throws IOException {
    List<Admission> members = list.members().keySet().stream()
        .map(name -> start(FolderIdentity.first(name, list, FolderIdentity.newId(random))))
        .toList();
    assertThat(endedAmong(members, 10)).isEmpty();
    folders = members.stream().map(Admission::folder).toList();
    folder = data.resolve("a");
    Files.writeString(Files.createDirectories(folder.resolve("journal")).resolve("wal"), "data");
  }

  @Test
  @Tag("thorough")
  @DisplayName("A member refuses its own damaged identity, and nobody else reads it")
  void identity() throws IOException {
    IdentityFile.write(folder, folders.get(0));
    assertThat(IdentityFile.readIfSound(folder)).contains(folders.get(0));
    withEachFlip(folder.resolve("identity.json"), () -> {
      assertThatThrownBy(() -> IdentityFile.examine(folder, "a", list))
          .hasMessageContainingAll(folder.toString(), "damaged identity.json", "To rebuild");
      assertThat(IdentityFile.neighbours(data.resolve("b"), list)).isEmpty();
    });
  }

  @Test
  @DisplayName("Without a checksum, only a mark that claims another run or record ends a peer")
  void releasedIdentity() throws IOException {
    Path file = writeAsReleased(folders.get(0));
    assertThat(IdentityFile.readIfSound(folder)).contains(folders.get(0));
    withEachFlip(file, () -> {
      Optional<FolderIdentity> damaged = IdentityFile.readIfSound(folder)
          .filter(read -> folders.stream()
              .noneMatch(one -> one.withRun(LSN, random).lacks(read.markOf(one.member()))));
      if (damaged.isPresent()) {
        assertThat(endedWith(damaged.get()).keySet()).as(Files.readString(file)).isSubsetOf("a");
      }
    });
  }

  @Test
  @DisplayName(
      "Who has a folder under a wrong number passes that to nobody, and ends when they meet")
  void wrongNumber() {
    ClusterIdentity known = folders.get(0).cluster();
    ClusterIdentity.Seat seat = known.seat("b");
    Admission a = start(folders
        .get(0)
        .with(known.with("b", new ClusterIdentity.Seat(3, seat.folder(), seat.address()))));
    Admission b = start(folders.get(1));
    Admission c = start(folders.get(2));
    greet(a, b);
    greet(a, c);
    assertThat(List.of(b.folder().cluster(), c.folder().cluster())).containsOnly(known);
    assertThatThrownBy(() -> greet(b, a)).hasMessage("has a damaged identity.json");
  }

  @Test
  @DisplayName("A folder that has a wrong number for itself is refused, and ends no peer")
  void ownNumber() throws IOException {
    FolderIdentity a = folders.get(0);
    FolderIdentity wrong = new FolderIdentity(
        "a", a.protocol(), a.id(), 3, a.cluster(), a.runs(), a.marks(), a.vote());
    writeAsReleased(wrong);
    assertThat(IdentityFile.readIfSound(folder)).isEmpty();
    assertThat(endedWith(wrong)).as("if an earlier release starts it").isEmpty();
  }

  @Test
  @Tag("thorough")
  @DisplayName("Commands refuse a damaged cluster file, and it ends no running member")
  void clusterFile() throws IOException {
    ClusterFile founded = list.following(folders.get(0).cluster());
    founded.write(data);
    assertThat(ClusterFile.read(data)).isEqualTo(founded);
    Path file = data.resolve("cluster.json");
    withEachFlip(file, () -> {
      assertThatThrownBy(() -> ClusterFile.last(data))
          .hasMessageContainingAll(file + " is damaged", "Put a copy back");
      assertThat(founded.isStillIn(data)).isTrue();
    });
    Files.writeString(
        file,
        Files.readString(file).replaceFirst(",\"crc32c\":\"\\w+\"", "").replace("PT1S", "PT2S"));
    assertThat(ClusterFile.read(data)).isEqualTo(founded.withTimeout(Duration.ofSeconds(2)));
  }

  @Test
  @DisplayName("Nobody follows a damaged endpoint, and its member writes it again")
  void endpoint() throws IOException {
    Endpoint endpoint = new Endpoint(4711, "815", 1, 7001, "token", "");
    endpoint.mend(folder);
    assertThat(folder.resolve("endpoint.json")).as("one that is gone stays so").doesNotExist();
    endpoint.write(folder);
    Endpoint sound = Endpoint.read(folder).orElseThrow();
    withEachFlip(folder.resolve("endpoint.json"), () -> {
      assertThat(Endpoint.read(folder)).isEmpty();
      assertThat(Endpoint.originalOf(folder)).isEmpty();
    });
    Files.writeString(folder.resolve("endpoint.json"), "{");
    endpoint.mend(folder);
    assertThat(Endpoint.read(folder)).contains(sound);
  }

  @Test
  @DisplayName("A damaged owner of a journal is refused by name, or written again")
  void owner() throws IOException {
    IdentityFile.write(folder, folders.get(0));
    IdentityFile.claimJournal(folder, folders.get(0));
    withEachFlip(folder.resolve("journal/owner"), () -> {
      try {
        assertThat(IdentityFile.examine(folder, "a", list).folder()).isEqualTo(folders.get(0));
      } catch (UnfitFolderException refused) {
        assertThat(refused).hasMessageContaining("damaged journal/owner");
      }
    });
  }

  @Test
  @DisplayName("The count of starts survives any wrong byte; a released one may be refused")
  void starts() throws IOException {
    Path file =
        Files.write(folder.resolve("starts"), ByteBuffer.allocate(8).putLong(5).array());
    assertThat(nextStart()).isEqualTo(6);
    withEachFlip(file, () -> assertThat(nextStart()).isEqualTo(7));
    Files.write(file, ByteBuffer.allocate(8).putLong(5 + (1L << 40)).array());
    assertThatThrownBy(this::nextStart).hasMessage(file + " is damaged: delete it");
  }

  private int nextStart() {
    try (MemberFolder taken = MemberFolder.take(folder)) {
      return taken.nextStart();
    }
  }

  private Path writeAsReleased(FolderIdentity identity) throws IOException {
    return Files.write(
        folder.resolve("identity.json"), new RecordCodec().encode(identity).getBytes());
  }

  private static void withEachFlip(Path file, Check check) throws IOException {
    byte[] sound = Files.readAllBytes(file);
    for (int at = 0; at < sound.length; at++) {
      for (int mask : MASKS) {
        byte[] flipped = sound.clone();
        flipped[at] = (byte) (flipped[at] ^ mask);
        Files.write(file, flipped, StandardOpenOption.WRITE); // truncating is slow
        try {
          check.run();
        } catch (AssertionError | RuntimeException failed) {
          throw new AssertionError("byte " + at + " xor " + mask + ": " + failed, failed);
        }
      }
    }
    Files.write(file, sound);
  }

  private Admission start(FolderIdentity stored) {
    Admission member = new Admission(stored.member(), stored, list, random);
    member.onOpened(LSN, false);
    return member;
  }

  /** Starts b and c, and a with this identity. */
  private Map<String, String> endedWith(FolderIdentity identity) {
    List<Admission> members = new ArrayList<>();
    try {
      members.add(new Admission("a", identity, list, random));
      members.get(0).onOpened(LSN, false);
    } catch (Admission.Unfit | IllegalArgumentException refused) {
      return Map.of("a", refused.getMessage());
    }
    members.addAll(List.of(start(folders.get(1)), start(folders.get(2))));
    return endedAmong(members, 3);
  }

  /** Lets them greet each other, and returns the cause of each that ends. */
  private static Map<String, String> endedAmong(List<Admission> members, int rounds) {
    Map<String, String> ended = new TreeMap<>();
    for (int round = 0; round < rounds; round++) {
      for (Admission from : members) {
        for (Admission to : members) {
          try {
            if (!from.equals(to) && !ended.containsKey(from.folder().member())) {
              greet(from, to);
            }
          } catch (Admission.Unfit unfit) {
            ended.put(to.folder().member(), unfit.getMessage());
          }
        }
      }
    }
    return ended;
  }

  private static void greet(Admission from, Admission to) {
    to.onGreeting(new Greeting(from.folder(), from.isAdmitted(), from.backs(), List.of()));
  }
}
