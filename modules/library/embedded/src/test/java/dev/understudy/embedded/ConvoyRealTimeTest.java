package dev.understudy.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.cluster.Client;
import dev.understudy.cluster.ValueCodec;
import dev.understudy.cluster.internal.TypedKey;
import dev.understudy.cluster.internal.codec.Convoy;
import dev.understudy.distributed.ClusterFile;
import dev.understudy.distributed.DistributedCluster;
import dev.understudy.distributed.JoinOptions;
import dev.understudy.raft.RaftBackup;
import dev.understudy.raft.RaftClient;
import dev.understudy.raft.RefusedException;
import dev.understudy.raft.StateMachine;
import dev.understudy.storage.Command;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Convoys on real sockets and folders. */
@Tag("real-time")
@Timeout(300)
class ConvoyRealTimeTest {
  record Note(String text) {}

  static final class Letters implements StateMachine<Note, Integer, Integer> {
    private int letters;

    @Override
    public Integer apply(Note note) {
      letters += note.text().length();
      return letters;
    }

    @Override
    public Integer snapshot() {
      return letters;
    }

    @Override
    public void restore(Integer state) {
      letters = state;
    }
  }

  /** Answers each note with a long page that begins with it. */
  static final class Printer implements StateMachine<Note, String, Integer> {
    static final String PAPER = "x".repeat(300_000);

    @Override
    public String apply(Note note) {
      return note.text() + PAPER;
    }

    @Override
    public Integer snapshot() {
      return 0;
    }

    @Override
    public void restore(Integer state) {}
  }

  private static final String MARK = "needs Understudy 3.0.0";

  private final Vertx vertx = Vertx.vertx();
  private final MemberBuilder cluster = EmbeddedMember.inCluster("letters")
      .members("athens="
          + ClusterFile.local("letters", Duration.ofSeconds(1), List.of("athens"), 0)
              .members()
              .get("athens"))
      .deadline(Duration.ofMinutes(4))
      .name("athens");

  @TempDir
  private Path data;

  @AfterEach
  void close() {
    vertx.close().await();
  }

  @Test
  @DisplayName("A convoy may be longer than a request, and a command in it may not")
  void limits() {
    start("one");
    RaftClient<Note, Integer> client = cluster.connect(vertx, Letters.class).await();
    client.submit(new Note("")).await(); // it hears the members' format level
    List<Future<Integer>> fitting = Collections.nCopies(10, new Note("東".repeat(10_000))).stream()
        .map(client::submit)
        .toList();
    Future<Integer> tooLong = client.submit(new Note("\"".repeat(10_000))); // only as JSON
    Future.all(fitting).await();
    assertThat(tooLong.otherwiseEmpty().await()).isNull();
    assertThat(tooLong.cause())
        .isInstanceOf(RefusedException.class)
        .hasMessageContaining("32768 bytes");
    assertThat(client.submit(new Note("")).await()).isEqualTo(100_000);
  }

  @Test
  @DisplayName("Results that are too long for one message together all reach another process")
  void longResults() {
    cluster.folder(data).start(vertx, new Printer()).await();
    RaftClient<Note, String> client = cluster.connect(vertx, Printer.class).await();
    List<String> notes = IntStream.range(0, 64).mapToObj(String::valueOf).toList();
    List<String> pages = client
        .submit(new Note("")) // it hears the members' format level
        .compose(
            _ -> Future.all(notes.stream().map(Note::new).map(client::submit).toList()))
        .await()
        .list();
    assertThat(pages.stream().map(page -> page.replace(Printer.PAPER, ""))).isEqualTo(notes);
  }

  @Test
  @Tag("thorough")
  @DisplayName(
      "A folder is marked from its first convoy on, and its commands can be read and restored")
  void folder() throws IOException {
    start("one").close().await();
    assertThat(identityIn("one")).doesNotContain(MARK);
    EmbeddedMember<Note, Integer> member = start("one");
    member.submit(new Note("東京")).await();
    member.close().await();
    assertThat(identityIn("one")).contains(MARK);
    assertThat(DistributedCluster.journalIn(data.resolve("one")).lines())
        .anyMatch(line -> line.contains("[{\\\"text\\\":\\\"東京\\\"}]"));

    RaftBackup backup = cluster.folder(data.resolve("one")).salvage();
    assertThat(backup.unconfirmed()).isSubsetOf("{\"text\":\"東京\"}");
    backup.writeTo(data.resolve("backup"));
    cluster.folder(data.resolve("two")).restore(RaftBackup.read(data.resolve("backup")), "monday");
    start("two").close().await();
    assertThat(identityIn("two")).contains(MARK);
    assertThat(start("two").submit(new Note("a")).await()).isEqualTo(3);
  }

  @Test
  @Tag("thorough")
  @DisplayName(
      "A leader takes no convoy while it has not heard one member, whatever a client believes")
  void memberNotHeard() throws IOException {
    ClusterFile list = ClusterFile.local(
        "letters", Duration.ofSeconds(1), List.of("athens", "byzantium", "cyrene"), 0);
    MemberBuilder three = cluster.members(
        list.members().entrySet().stream().map(Object::toString).collect(Collectors.joining(",")));
    for (String name : List.of("athens", "byzantium")) {
      three.name(name).folder(data.resolve(name)).start(vertx, new Letters()).await();
    }
    assertThat(three.connect(vertx, Letters.class).await().submit(new Note("a")).await())
        .isEqualTo(1);
    Client client = DistributedCluster.join(vertx, JoinOptions.guest(list))
        .compose(here -> here.deploy(Client.concurrent(Duration.ofMinutes(4), 0)))
        .await();
    Command convoy = new Command.Put(
        TypedKey.of(ValueCodec.of(Note.class).form()), Convoy.join(List.of("{\"text\":\"b\"}")));
    assertThat(client.execute(convoy, Convoy.WISH).await().toString())
        .contains("send each command alone");
    assertThat(identityIn("athens") + identityIn("byzantium")).doesNotContain(MARK);
  }

  private EmbeddedMember<Note, Integer> start(String folder) {
    return cluster.folder(data.resolve(folder)).start(vertx, new Letters()).await();
  }

  private String identityIn(String folder) throws IOException {
    return Files.readString(data.resolve(folder).resolve("identity.json"));
  }
}
