package dev.understudy.blueprint;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.activeactive.ActiveActiveNode;
import dev.understudy.activeactive.ConflictStrategy;
import dev.understudy.activeactive.Dot;
import dev.understudy.activeactive.VersionVector;
import dev.understudy.blueprint.internal.SiblingText;
import dev.understudy.cluster.Client;
import dev.understudy.cluster.Outcome;
import dev.understudy.cluster.WithCluster;
import dev.understudy.cluster.internal.CausalText;
import dev.understudy.cluster.internal.CausalText.Reading;
import dev.understudy.storage.Command;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** All callers at a member share one concurrent client, as they do over HTTP. */
class CausalContextScenarioTest extends WithCluster {
  private static final List<String> MEMBERS = List.of("a", "b", "c");

  @BeforeEach
  void start() {
    Blueprint.activeActive(new ConflictStrategy.Siblings()).start(cluster, "a", "b", "c");
    MEMBERS.forEach(member ->
        cluster.join("at-" + member, Client.concurrent(Client.DEADLINE, 100, List.of(member))));
  }

  private Outcome<String> execute(String member, Command command, String wish) {
    return cluster.await(cluster.client("at-" + member).execute(command, wish));
  }

  private Reading read(String member) {
    Outcome<String> outcome = execute(member, new Command.Get("cart"), CausalText.READ);
    return Reading.parse(((Outcome.Ok<String>) outcome).value());
  }

  private Outcome<String> put(String member, String value, String context) {
    return execute(member, new Command.Put("cart", value), CausalText.replacing(context));
  }

  private void assertCart(String... siblings) {
    cluster.runFor(Duration.ofSeconds(2));
    for (String member : MEMBERS) {
      assertThat(SiblingText.parse(read(member).value())).containsExactlyInAnyOrder(siblings);
    }
  }

  @Test
  @DisplayName("A write replaces what its read has seen, even at a member that has not got it yet")
  void atAnotherMember() {
    cluster.partition("a c at-a", "b at-b");
    put("a", "ball", read("a").context());
    put("a", "bear", read("b").context());
    String sawBoth = read("a").context();
    put("a", "kite", read("b").context());
    assertThat(put("b", "owl", sawBoth)).isEqualTo(Outcome.ok(null));
    cluster.heal();
    assertCart("kite", "owl");
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5})
  @DisplayName("After writes with old contexts at any member, only the unseen values remain")
  void exactly(long seed) {
    Random random = new Random(seed);
    List<Reading> readings = new ArrayList<>(List.of(read("a")));
    Set<String> left = new TreeSet<>();
    cluster.duplicate(0.3);
    for (int step = 0; step < 150; step++) {
      String member = MEMBERS.get(random.nextInt(3));
      Reading earlier = readings.get(random.nextInt(readings.size()));
      if (random.nextInt(3) == 0) {
        readings.add(read(member));
        continue;
      }
      Command write = new Command.Put("cart", "toy " + step);
      if (random.nextInt(5) == 0) {
        write = new Command.Delete("cart");
      } else {
        left.add("toy " + step);
      }
      assertThat(execute(member, write, CausalText.replacing(earlier.context())).isOk())
          .isTrue();
      SiblingText.parse(earlier.value()).forEach(left::remove);
    }
    assertCart(left.toArray(String[]::new));
  }

  @Test
  @DisplayName("A write that is sent again and again is applied once")
  void atMostOnce() {
    cluster.duplicate(1);
    put("a", "ball", read("a").context());
    assertCart("ball");
    assertThat(cluster.state("a", ActiveActiveNode.State.class).versions().get("cart"))
        .hasSize(1);
  }

  @Test
  @DisplayName("A context does not grow with the writes, also if all are siblings")
  void size() {
    String none = read("a").context();
    execute("a", new Command.Put("cart", "ball"), "");
    cluster.await(
        cluster.client("alice").put("cart", "bear")); // which the shared client has not seen
    cluster.runFor(Duration.ofSeconds(1));
    int length = read("b").context().length();
    for (int i = 0; i < 300; i++) {
      put("a", "toy " + i, none);
    }
    assertThat(read("a").context()).hasSize(length);
  }

  @Test
  @DisplayName("A write without a context replaces nothing")
  void withoutContext() {
    String none = read("a").context();
    put("a", "ball", none);
    put("b", "kite", none);
    cluster.runFor(Duration.ofSeconds(1));
    execute("a", new Command.Put("cart", "bear"), "");
    assertCart("ball", "bear", "kite");
  }

  @Test
  @DisplayName("A context that no read has given is refused, and changes nothing")
  void impossible() {
    put("a", "ball", read("a").context());
    VersionVector seen = ReadContext.parse(read("a").context()).orElseThrow().seen();
    VersionVector ahead = seen.with(new Dot(seen.numbers().firstKey(), 2));
    String ofCopy = new ReadContext(ahead, false).word();
    for (String context : List.of(ofCopy, "", "?", "Aw", "AQAJAAFh", ofCopy.substring(0, 8))) {
      assertThat(put("a", "bear", context)).as(context).isInstanceOf(Outcome.Fail.class);
    }
    assertCart("ball");
  }
}
