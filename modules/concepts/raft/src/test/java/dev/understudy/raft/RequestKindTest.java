package dev.understudy.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.cluster.ClientMessage.Request;
import dev.understudy.cluster.Outcome;
import dev.understudy.storage.Command;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RequestKindTest extends Stage {
  private static final Command TAKE =
      Tickets.ENCODING.writeCommand().apply(new Tickets.Take("bob"));

  private static Request wishing(String wish) {
    return new Request("bob", 1, TAKE, wish);
  }

  @ParameterizedTest(name = "[{0}] is {1}")
  @DisplayName("Each text that a release has stored or sent keeps its kind and its stamp")
  @CsvSource({
    "'', COMMAND,",
    "'since 7 ', COMMAND, 7",
    "'raft once', ONCE,",
    "'raft refusal', REFUSAL,",
    "'since 7 raft refusal', REFUSAL, 7",
    "'raft members', MEMBERS,",
    "'raft expiry', EXPIRY,",
    "'raft releases', RELEASES,",
    "'raft withdrawal', WITHDRAWAL,",
    "'since 0 raft change ', CHANGE, 0",
    "'since 7 raft change raft refusal', CHANGE, 7",
    "'since 7 raft export open sesame', EXPORT, 7"
  })
  void released(String wish, RequestKind kind, Long stamp) {
    assertThat(RequestKind.of(wishing(wish))).isEqualTo(kind);
    assertThat(RequestKind.stampOf(wishing(wish))).isEqualTo(Optional.ofNullable(stamp));
    assertThat(wish).startsWith(stamp == null ? kind.wish : kind.stamped(stamp));
  }

  @Test
  @DisplayName(
      "An entry without a request has a kind, and a credential is all that follows its kind")
  void parts() {
    assertThat(RequestKind.of(null)).isEqualTo(RequestKind.NO_OP);
    assertThat(RequestKind.EXPORT.credentialIn(wishing("since 7 raft export since 8 x ")))
        .isEqualTo("since 8 x ");
    assertThat(RequestKind.CHANGE.credentialIn(wishing("since 7 raft change "))).isEmpty();
  }

  @ParameterizedTest(name = "[{0}]")
  @DisplayName("A wish that only resembles a kind is a command, as a RaftNode that stored it knew")
  @CsvSource({"quorum", "a draft of mine", "draft refusal", "since x raft refusal"})
  void resembling(String wish) {
    assertThat(RequestKind.of(wishing(wish))).isEqualTo(RequestKind.COMMAND);
  }

  @ParameterizedTest(name = "[{0}]")
  @DisplayName("Any other wish that begins like a kind is left to later versions")
  @CsvSource({
    "raft level",
    "since 7 raft level",
    "raft members too",
    "raft change x",
    "since 7 raft members",
    "since 7 raft change"
  })
  void later(String wish) {
    assertThat(RequestKind.of(wishing(wish))).isEqualTo(RequestKind.UNKNOWN);
  }

  @Test
  @DisplayName("Whatever kind a client wishes for, its command is applied as a command")
  void forged() {
    List<String> wishes = List.of(
        "raft once",
        "raft refusal",
        "raft members",
        "raft expiry",
        "raft releases",
        "raft withdrawal",
        "raft change",
        "raft level",
        "since 0 raft export x");
    play(3, () -> {
      var bob = cluster.client("bob");
      long held = 0;
      for (String wish : wishes) {
        Outcome<String> outcome = group.must(bob.execute(TAKE, wish));
        assertThat(Tickets.ENCODING
                .readResult()
                .apply(RaftClient.resultOf(Future.succeededFuture(outcome)).result())
                .held())
            .as(wish)
            .isEqualTo(++held);
      }
    });
  }
}
