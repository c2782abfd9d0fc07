package dev.understudy.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.trace.Recorder.Keep;
import io.vertx.core.Future;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReleaseLawsTest {
  private static final int SEEDS = Integer.getInteger("understudy.chaos.seeds", 40);
  private static final RaftOptions OPTIONS =
      RaftOptions.defaults().withElectionTimeout(Duration.ofMillis(150));

  private record Written(int release, Map<Integer, String> values) {}

  /** Ends a run without numbers that has a wrong value, after a skipped release. */
  private static final class Excused extends RuntimeException {
    private static final long serialVersionUID = 1;
  }

  private final Map<String, Integer> seen = new TreeMap<>();

  @Test
  @Tag("thorough")
  @Tag("exhaustive")
  @DisplayName("With or without numbers, a release gives the model's values or a refusal")
  void modelOrRefusal(@TempDir Path folder) throws IOException {
    List<Series> all = IntStream.rangeClosed(1, SEEDS).mapToObj(Series::new).toList();
    try (URLClassLoader classes = compile(all, folder)) {
      for (Series series : all) {
        Run run = new Run(series, classes);
        try (run) {
          run.play();
        } catch (Excused expected) {
          // only numbers show a skipped release
        } catch (RuntimeException | AssertionError failure) {
          throw new AssertionError(series + run.story.toString() + failure.getMessage(), failure);
        }
      }
    }
    assertThat(seen.keySet())
        .containsExactly(
            "back", "back refused", "forward", "forward refused", "skip", "snapshot", "write");
    assertThat(seen.values()).as(seen.toString()).allMatch(count -> count >= SEEDS / 40);
  }

  private URLClassLoader compile(List<Series> all, Path folder) throws IOException {
    List<String> arguments = new ArrayList<>(List.of(
        "-proc:none", "-d", folder.toString(), "-cp", System.getProperty("java.class.path")));
    for (Series series : all) {
      for (int i = 0; i < series.releases.size(); i++) {
        Path file = folder.resolve(series.className(i) + ".java");
        arguments.add(Files.writeString(file, series.source(i)).toString());
      }
    }
    assertThat(ToolProvider.getSystemJavaCompiler()
            .run(null, null, null, arguments.toArray(String[]::new)))
        .isZero();
    return new URLClassLoader(new URL[] {folder.toUri().toURL()}, getClass().getClassLoader());
  }

  /** One series on a cluster of one or three members. */
  private final class Run implements AutoCloseable {
    private final Series series;
    private final ClassLoader classes;
    private final Random random;
    private final Cluster cluster;
    private final List<String> members;
    private final Map<String, Integer> running = new TreeMap<>();
    private final Map<String, RaftServer> servers = new TreeMap<>();
    private final Map<String, ItemStore<?, ?>> machines = new TreeMap<>();
    private final Map<String, Written> model = new TreeMap<>();
    private final StringBuilder story = new StringBuilder();
    private boolean isExcused;
    private int newest; // of the releases that a member has run

    Run(Series series, ClassLoader classes) {
      this.series = series;
      this.classes = classes;
      random = new Random(series.seed * 104_729L);
      members = new ArrayList<>(series.seed % 3 == 0 ? List.of("athens") : Shelves.VOTERS);
      cluster = Cluster.simulated(series.seed);
      cluster.keep(Keep.NOTHING);
    }

    void play() {
      cluster.startEach(this::newServer, members.toArray(String[]::new));
      work();
      boolean isSound = true;
      for (int next = 1; next < series.releases.size(); next++) {
        if (next + 1 < series.releases.size() && random.nextInt(8) == 0) {
          note("skip");
          isExcused = !series.isNumbered();
          assertThat(roll(next + 1, members.size()) && series.isNumbered())
              .as("a number is skipped")
              .isFalse();
          if (!series.isNumbered()) {
            return;
          }
        }
        isSound &= series.releases.get(next).isSound();
        boolean isThrough = roll(next, random.nextInt(1, members.size() + 2));
        if (isThrough && random.nextBoolean()) {
          roll(next - 1, members.size());
        }
        if (!isThrough || !roll(next, members.size())) {
          assertThat(isSound).as("a release with all its rules is refused").isFalse();
          return;
        }
      }
    }

    private RaftServer newServer(String name) {
      int release = running.computeIfAbsent(name, first -> 0);
      machines.put(name, (ItemStore<?, ?>) ItemStore.create(type(release, "")));
      servers.put(name, new RaftServer(machines.get(name), OPTIONS));
      return servers.get(name);
    }

    private Class<?> type(int release, String nested) {
      try {
        return classes.loadClass(series.className(release) + nested);
      } catch (ClassNotFoundException missing) {
        throw new IllegalStateException(missing);
      }
    }

    /** Gives up to this many members a release, one by one. False if one of them refuses. */
    private boolean roll(int release, int count) {
      Collections.shuffle(members, random);
      for (String member : members.subList(0, Math.min(count, members.size()))) {
        int before = running.get(member);
        if (before != release) {
          String refusal = restart(member, release);
          note((release > before ? "forward" : "back") + (refusal.isEmpty() ? "" : " refused"));
          if (!refusal.isEmpty()) {
            assertThat(refusal)
                .containsAnyOf(
                    "TypeRules.", "the newer release", "the upgrade to", "take a snapshot");
            assertThat(restart(member, before)).as("a refusal changes nothing").isEmpty();
            work();
            return false;
          }
          newest = Math.max(newest, release);
          work();
        }
      }
      return true;
    }

    /** Returns the refusal, or "". */
    private String restart(String member, int release) {
      story.append(member + " starts release " + release + "\n");
      running.put(member, release);
      cluster.crash(member);
      try {
        cluster.restart(member);
        cluster.runFor(Duration.ofSeconds(1));
      } catch (RuntimeException | AssertionError refused) {
        story.append("  " + refused.getMessage().lines().findFirst().orElse("") + "\n");
        return refused.getMessage();
      }
      RaftServer server = servers.get(member);
      assertThat(cluster.waitFor(
              () -> server.isSuspended || server.status().isReady(), Duration.ofSeconds(9)))
          .isTrue();
      return server.isSuspended ? server.health().warnings().toString() : "";
    }

    /** Clients of any release so far write, members take snapshots and restart, and all is compared. */
    private void work() {
      for (int steps = random.nextInt(4); steps > 0; steps--) {
        String member = members.get(random.nextInt(members.size()));
        switch (random.nextInt(6)) {
          case 0, 1 -> snapshot(member);
          case 2 -> assertThat(restart(member, running.get(member))).isEmpty();
          default -> write(Math.max(0, newest - random.nextInt(5) / 2));
        }
      }
      cluster.runFor(Duration.ofMillis(400));
      members.forEach(this::compare);
    }

    private void snapshot(String member) {
      if (ended(servers.get(member).snapshot()).succeeded()) {
        story.append(member + " takes a snapshot\n");
        note("snapshot");
      }
    }

    private <C> void write(int release) {
      @SuppressWarnings("unchecked") // the command is made from the same class
      var machine = (Class<? extends StateMachine<C, Boolean, ?>>) type(release, "");
      String key = "k" + random.nextInt(6);
      Map<Integer, String> values = series.draw(release, random);
      Object item = ItemStore.item(values, series, release, type(release, "$" + series.item));
      Series.Orders orders = series.releases.get(release).orders();
      boolean isTwin = !orders.twin().isEmpty() && random.nextBoolean();
      @SuppressWarnings("unchecked")
      C put = (C)
          ItemStore.create(type(release, "$" + (isTwin ? orders.twin() : orders.put())), key, item);
      Future<Boolean> call =
          ended(RaftClient.of(machine, cluster.client("alice")).submit(put));
      if (call.succeeded()) {
        story.append("release " + release + " writes " + put + "\n");
        model.put((isTwin ? "twin " : "") + key, new Written(release, values));
        note("write");
      } else {
        assertThat(call.cause())
            .isInstanceOf(RefusedException.class)
            .hasMessageContaining("cannot read");
        assertThat(running.values()).as(call.cause().getMessage()).anyMatch(it -> it != release);
      }
    }

    private void compare(String member) {
      int release = running.get(member);
      Map<String, Map<Integer, String>> expected = new TreeMap<>();
      model.forEach(
          (key, it) -> expected.put(key, series.read(it.values(), it.release(), release)));
      Map<String, Map<Integer, String>> found = new TreeMap<>();
      machines
          .get(member)
          .snapshot()
          .forEach((key, item) -> found.put(key, ItemStore.values(item, series, release)));
      if (isExcused && !found.equals(expected)) {
        throw new Excused();
      }
      assertThat(found).as(member).isEqualTo(expected);
    }

    private <T> Future<T> ended(Future<T> call) {
      assertThat(cluster.waitFor(call::isComplete, Duration.ofSeconds(30))).isTrue();
      return call;
    }

    private void note(String event) {
      seen.merge(event, 1, Integer::sum);
    }

    @Override
    public void close() {
      cluster.close();
    }
  }
}
