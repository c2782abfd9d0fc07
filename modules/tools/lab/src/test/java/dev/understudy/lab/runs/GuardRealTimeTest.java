package dev.understudy.lab.runs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Handlers;
import dev.understudy.cluster.Node;
import dev.understudy.cluster.Scenario;
import dev.understudy.lab.InEmptyProject;
import dev.understudy.lab.cli.Exit;
import dev.understudy.zoo.guard.Guard;
import dev.understudy.zoo.guard.Jdk;
import dev.understudy.zoo.guard.Leak;
import dev.understudy.zoo.guard.Story;
import dev.understudy.zoo.guard.Teller;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** That the guard works: {@code .ci/run} lets it compare all stories, on every JDK. */
@Tag("real-time")
@Timeout(600)
class GuardRealTimeTest extends InEmptyProject {
  /** A node that says something to its peer at once, and after a second something that may leak. */
  private static final class Leaky extends Node {
    record Said(String what) {}

    record Idle() {}

    private final Function<Node, String> leak;

    Leaky(Function<Node, String> leak) {
      this.leak = leak;
    }

    @Override
    protected Handlers handlers() {
      return Handlers.of(Said.class).answers(Said.class);
    }

    @Override
    protected void onStart() {
      peers().forEach(peer -> send(peer, new Said("hello")));
      setTimer("second", Duration.ofSeconds(1), () -> trace("says " + leak.apply(this)));
    }

    @Override
    public Idle state() {
      return new Idle();
    }
  }

  /** Tells stories with leaks, each of one kind, and an honest one. */
  static final class LeakyTeller {
    private static final AtomicInteger COUNTER = new AtomicInteger();
    private static boolean isSeasoned;

    private LeakyTeller() {}

    public static void main(String[] arguments) {
      Teller.tell(stories(), arguments);
    }

    static List<Story> stories() {
      return List.of(
          story("honest", node -> node.self() + " nothing that the seed does not know"),
          story("static-counter", node -> "" + COUNTER.incrementAndGet()),
          story("real-time", node -> "" + System.nanoTime()),
          story("identities", node -> order(new HashSet<>(objects()), Numbered::number)),
          story(
              "salted-set",
              node -> "" + order(Set.copyOf(words()), word -> word).hashCode()),
          story("seasoning", node -> {
            isSeasoned = true;
            return "so be it";
          }),
          story("seasoned", node -> "it was " + isSeasoned));
    }

    private static Story story(String name, Function<Node, String> leak) {
      return new Story(name, seed -> {
        Scenario.Run run = scenario(name, leak).run(seed);
        return new Story.Told(run.trace(), run.verdict().toString());
      });
    }

    private static Scenario scenario(String name, Function<Node, String> leak) {
      return new Scenario(name, "it leaks", cluster -> play(cluster, leak));
    }

    private static Scenario.Verdict play(Cluster cluster, Function<Node, String> leak) {
      cluster.start(() -> new Leaky(leak), "athens", "byzantium");
      cluster.runFor(Duration.ofSeconds(2));
      return new Scenario.Verdict(true, "two nodes");
    }

    /** Has no hash code but its identity. */
    private static final class Numbered {
      private final String number;

      Numbered(int number) {
        this.number = "" + number;
      }

      String number() {
        return number;
      }
    }

    private static List<Numbered> objects() {
      return IntStream.range(0, 50).mapToObj(Numbered::new).toList();
    }

    /** So many that no two processes are likely to begin at the same one. */
    private static List<String> words() {
      return IntStream.range(0, 50_000).mapToObj(number -> "word " + number).toList();
    }

    private static <T> String order(Set<T> set, Function<T, String> word) {
      return set.stream().map(word).collect(Collectors.joining(" "));
    }
  }

  private static List<Leak> leaks(Class<?> teller, String... names) throws Exception {
    List<Story> chosen = LeakyTeller.stories().stream()
        .filter(story -> List.of(names).contains(story.name()))
        .toList();
    return new Guard(chosen, teller, line -> {}).leaks(1, 1, List.of(Jdk.ofThisJvm()));
  }

  @ParameterizedTest
  @CsvSource({"static-counter", "real-time", "identities"})
  @DisplayName("What leaks at once is caught in this process, by its first event")
  void caughtHere(String name) throws Exception {
    Leak leak = leaks(LeakyTeller.class, name).get(0);
    assertThat(leak.story()).isEqualTo(name);
    assertThat(leak.other()).isEqualTo(Jdk.ofThisJvm().label() + " again");
    assertThat(leak.text().lines())
        .hasSize(3)
        .first()
        .asString()
        .matches(name + " DOES NOT REPEAT with seed 1: the runs part at event \\d+");
    assertThat(leak.text().lines().skip(1))
        .hasSize(2)
        .allMatch(line ->
            line.matches("  JDK [\\d.]+( again)?: +1\\.\\d{9}  (athens|byzantium) +note: says .*"));
  }

  @Test
  @Tag("thorough")
  @DisplayName("What leaks through static state is caught in another process, by its first event")
  void caughtElsewhere() throws Exception {
    assertThat(leaks(LeakyTeller.class, "honest", "seasoning", "salted-set", "seasoned"))
        .allSatisfy(leak -> {
          assertThat(leak.other()).endsWith(" in another process");
          assertThat(leak.difference()).hasValueSatisfying(first -> {
            assertThat(first.one()).contains("note: says ").isNotEqualTo(first.other());
            assertThat(first.other()).contains("note: says ");
          });
        })
        .extracting(Leak::story)
        .containsExactly("salted-set", "seasoned");
  }

  @Test
  @DisplayName("A process that cannot tell the stories is a complaint, not a silence")
  void noTeller() {
    assertThatThrownBy(() -> leaks(GuardRealTimeTest.class, "honest"))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("the stories could not be told by");
  }

  @Test
  @Tag("thorough")
  @Tag("exhaustive")
  @DisplayName("The command says which stories repeat, in words and in JSON")
  void command() throws IOException {
    String home = System.getProperty("java.home");
    var well = lab.call("guard", "zombie-leader", "--seeds", "1", "--java", home);
    assertThat(well.out()).startsWith("1 of 1 stories repeat: 1 seed, twice here and in other");
    assertThat(well.status()).isEqualTo(Exit.HOLDS);
    List<Scenario> leaky = List.of(
        LeakyTeller.scenario("counter", node -> "" + LeakyTeller.COUNTER.incrementAndGet()));
    var broken = lab.call(leaky, "guard", "counter", "--seeds", "1", "--java", home, "--json");
    assertThat(broken.status()).isEqualTo(Exit.DOES_NOT_HOLD);
    JsonNode json = broken.json();
    assertThat(json.path("leaks")).singleElement().satisfies(leak -> {
      assertThat(leak.path("story").asString()).isEqualTo("counter");
      assertThat(leak.path("oneEvent").asString()).contains("note: says ");
    });
    var last = lab.call(leaky, "guard", "counter", "--seeds", "2", "--seed", "" + Long.MAX_VALUE);
    assertThat(last.status()).as("behind the greatest seed comes the least").isEqualTo(1);
  }

  @Test
  @DisplayName("The list of stories is there for programs too")
  void list() throws IOException {
    List<String> lines = lab.call("guard", "--list").out().lines().toList();
    assertThat(lines)
        .contains("zombie-leader", "chaos-store", "restore-drill")
        .doesNotHaveDuplicates();
    JsonNode json = lab.call("guard", "--list", "--json").json();
    assertThat(json.path("schema").asString()).isEqualTo("understudy-guard-1");
    assertThat(json.path("stories")).map(JsonNode::asString).isEqualTo(lines);
  }

  @Test
  @DisplayName("A story that does not repeat fails the command, and is not counted")
  void commandFails() {
    List<Scenario> leaky = List.of(
        LeakyTeller.scenario("counter", node -> "" + LeakyTeller.COUNTER.incrementAndGet()));
    String home = System.getProperty("java.home");
    var result = lab.call(leaky, "guard", "counter", "--seeds", "1", "--java", home);
    assertThat(result.out()).contains("counter DOES NOT REPEAT with seed 1");
    assertThat(result.lastLine()).startsWith("0 of 1 stories repeat");
    assertThat(result.status()).isEqualTo(Exit.DOES_NOT_HOLD);
  }
}
