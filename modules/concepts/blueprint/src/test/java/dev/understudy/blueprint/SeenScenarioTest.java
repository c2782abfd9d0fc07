package dev.understudy.blueprint;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.activeactive.ConflictStrategy;
import dev.understudy.blueprint.internal.SiblingText;
import dev.understudy.cluster.Client;
import dev.understudy.cluster.Outcome;
import dev.understudy.cluster.Seen;
import dev.understudy.cluster.WithCluster;
import dev.understudy.cluster.internal.CausalText;
import dev.understudy.raft.RaftNode;
import dev.understudy.replication.Mode;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** All tasks share one client, and each passes on what it has read. */
class SeenScenarioTest extends WithCluster {
  private Client web;

  private void start(Blueprint design) {
    design.start(cluster, "a", "b", "c");
    web = cluster.client("web");
  }

  private void start(ConflictStrategy conflicts) {
    start(Blueprint.activeActive(conflicts));
  }

  private <T> T ok(Future<Outcome<T>> call) {
    Outcome<T> outcome = cluster.await(call);
    assertThat(outcome).isInstanceOf(Outcome.Ok.class);
    cluster.runFor(Duration.ofMillis(300));
    return ((Outcome.Ok<T>) outcome).value();
  }

  private void assertRefused(Future<? extends Outcome<?>> call, String words) {
    assertThat(cluster.await(call)).isInstanceOf(Outcome.Fail.class).asString().contains(words);
  }

  @Test
  @DisplayName("A put replaces what its read has seen, also after the member has crashed")
  void put() {
    start(new ConflictStrategy.Siblings());
    ok(web.put("cart", "tea"));
    Seen first = ok(web.read("cart"));
    Seen second = ok(web.read("cart"));
    ok(web.put(first, "tea,bear"));
    cluster.crash("a");
    ok(web.put(second, "tea,kite"));
    assertThat(ok(web.get("cart"))).isEqualTo("siblings(tea,bear | tea,kite)");
    ok(web.put(ok(web.read("cart")), "all"));
    assertThat(ok(web.get("cart"))).isEqualTo("all");
  }

  @Test
  @DisplayName("A delete needs a context, and names just what it has removed")
  void delete() {
    start(new ConflictStrategy.Siblings());
    Seen nothing = ok(web.read("cart"));
    ok(web.put("cart", "owl"));
    Seen owl = ok(web.read("cart"));
    ok(web.put("cart", "bear"));
    assertRefused(web.delete("cart"), "Client.read");
    assertThat(ok(web.delete(nothing))).isNull();
    assertThat(ok(web.delete(owl))).isEqualTo("owl");
    assertThat(ok(web.get("cart"))).isEqualTo("bear");
  }

  @Test
  @DisplayName("Puts without a context are siblings up to a limit, which a put with one clears")
  void limit() {
    start(new ConflictStrategy.Siblings());
    for (int i = 0; i < ActiveReplica.MAX_SIBLINGS; i++) {
      ok(web.put("cart", "toy " + i));
    }
    assertRefused(web.put("cart", "more"), "100");
    Seen all = ok(web.read("cart"));
    assertThat(SiblingText.parse(all.value())).hasSize(ActiveReplica.MAX_SIBLINGS);
    ok(web.put(all, "one"));
    ok(web.put("cart", "more"));
  }

  @Test
  @DisplayName("Under a merge, a put without a context is merged in, and has no such limit")
  void merge() {
    start(new ConflictStrategy.Merge((one, other) -> one.compareTo(other) > 0 ? one : other));
    for (int i = 300; i > 100; i--) {
      ok(web.put("highest", "" + i));
    }
    assertThat(ok(web.get("highest"))).isEqualTo("300");
    ok(web.put(ok(web.read("highest")), "100"));
    assertThat(ok(web.get("highest"))).isEqualTo("100");
  }

  @Test
  @DisplayName("Siblings beyond the limit arrive from other members, and one put resolves them")
  void beyondTheLimit() {
    start(new ConflictStrategy.Siblings());
    cluster.partition("a", "b", "c");
    for (String member : cluster.members()) {
      Client client = cluster.join("at-" + member, new Client(member));
      for (int i = 0; i < ActiveReplica.MAX_SIBLINGS; i++) {
        assertThat(cluster.await(client.put("cart", member + i)).isOk()).isTrue();
      }
    }
    cluster.heal();
    cluster.runFor(Duration.ofSeconds(1));
    Seen all = ok(web.read("cart"));
    assertThat(SiblingText.parse(all.value())).hasSize(3 * ActiveReplica.MAX_SIBLINGS);
    ok(web.put(all, "one"));
    assertThat(cluster.read(ActiveReplica.class, ActiveReplica::data).values())
        .allMatch(data -> data.get("cart").equals("one"));
  }

  @Test
  @DisplayName("A put of the value that the key has adds no sibling, and outlives an older delete")
  void sameValue() {
    start(new ConflictStrategy.Siblings());
    ok(web.put("state", "up"));
    Seen first = ok(web.read("state"));
    for (int i = 0; i < 2 * ActiveReplica.MAX_SIBLINGS; i++) {
      assertThat(cluster.await(web.put("state", "up")).isOk()).isTrue();
    }
    assertThat(ok(web.delete(first))).isNull();
    assertThat(ok(web.get("state"))).isEqualTo("up");
  }

  @Test
  @DisplayName("A put that cannot be merged in is refused, and changes nothing")
  void unmergeable() {
    start(new ConflictStrategy.Merge(
        (one, other) -> "" + Math.max(Integer.parseInt(one), Integer.parseInt(other))));
    ok(web.put("highest", "7"));
    assertRefused(web.put("highest", "many"), "NumberFormatException");
    assertThat(ok(web.get("highest"))).isEqualTo("7");
  }

  @Test
  @DisplayName("A context that is damaged, or of another key, is refused")
  void otherKey() {
    start(new ConflictStrategy.Siblings());
    ok(web.put("pet", "cat"));
    ok(web.put("cart", "owl"));
    String context = ok(web.read("cart")).context();
    assertRefused(web.delete(new Seen("pet", "cat", context)), "another key");
    assertRefused(web.put(new Seen("cart", "owl", context.substring(1)), "fox"), "damaged");
    assertThat(ok(web.get("pet"))).isEqualTo("cat");
  }

  static Stream<Blueprint> otherDesigns() {
    return Stream.of(
        Blueprint.activeActive(ConflictStrategy.LastWriterWins.BY_HYBRID_CLOCK),
        Blueprint.of(Mode.QUORUM, () -> new RaftNode(Duration.ofMillis(300))));
  }

  @ParameterizedTest
  @MethodSource("otherDesigns")
  @DisplayName(
      "Any other design gives and takes no context, and overwrites and deletes without one")
  void otherDesign(Blueprint design) {
    start(design);
    assertNoContexts();
  }

  @Test
  @DisplayName("Nor does plain Raft, which ignores other wishes")
  void raft() {
    cluster.start(() -> new RaftNode(Duration.ofMillis(300)), "a", "b", "c");
    web = cluster.client("web");
    assertNoContexts();
  }

  private void assertNoContexts() {
    Seen foreign = new Seen("cart", null, CausalText.sealed("", "cart", "AQ"));
    ok(web.put("cart", "owl"));
    ok(web.put("cart", "AQ")); // which is also the context of a missing key
    assertRefused(web.read("cart"), "use get");
    assertRefused(web.put(foreign, "fox"), "use get");
    assertRefused(web.delete(foreign), "use get");
    assertThat(ok(web.delete("cart"))).isEqualTo("AQ");
  }

  @Test
  @DisplayName(
      "The hybrid clock loses a client's later write at a member that lacks the earlier one")
  void hybridClock() {
    start(ConflictStrategy.LastWriterWins.BY_HYBRID_CLOCK);
    cluster.skew("a", Duration.ofMinutes(1));
    cluster.partition("a web", "b c");
    ok(web.put("toy", "earlier"));
    assertThat(ok(web.get("toy"))).isEqualTo("earlier");
    cluster.partition("a", "b c web");
    ok(web.put("toy", "later"));
    cluster.heal();
    cluster.runFor(Duration.ofSeconds(1));
    assertThat(ok(web.get("toy"))).isEqualTo("earlier");
  }
}
