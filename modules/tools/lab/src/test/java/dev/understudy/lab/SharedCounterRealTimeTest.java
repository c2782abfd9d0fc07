package dev.understudy.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.distributed.ClusterFile;
import dev.understudy.launch.Program;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the program for processes in VERTX.md with the page's arguments, but on free ports. */
@Tag("real-time")
@Tag("thorough")
class SharedCounterRealTimeTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(5);

  private final HttpClient http = HttpClient.newBuilder()
      .version(HttpClient.Version.HTTP_1_1)
      .proxy(HttpClient.Builder.NO_PROXY)
      .build();
  private final List<Process> processes = new ArrayList<>();
  private final Map<String, String> freePorts = new TreeMap<>(); // by the port on the page
  private String page;
  private List<String> command;

  @TempDir
  private Path folder;

  @BeforeEach
  void compile() throws Exception {
    page = Files.readString(Path.of("../../../docs/VERTX.md")).replace("\r\n", "\n");
    String program = onPage("```java\n([^`]*DistributedCluster[^`]*SharedCounter[^`]*)```");
    command = LessonReadmesRealTimeTest.commandFor(program, "crdt distributed", folder);
  }

  @AfterEach
  void killAll() {
    processes.forEach(Program::kill);
  }

  @Test
  @DisplayName("A killed process catches up with the visitors that it missed, and keeps them")
  void killedAndStartedAgain() throws Exception {
    Instance athens = new Instance("athens");
    Instance byzantium = new Instance("byzantium");
    Instance cyrene = new Instance("cyrene");
    assertThat(athens.call("POST")).isEqualTo(1);
    cyrene.call("POST");
    assertAgree(2, athens, byzantium, cyrene);

    Program.kill(cyrene.process);
    assertThat(cyrene.process.waitFor()).isNotZero();
    athens.call("POST");
    byzantium.call("POST");
    assertAgree(4, athens, byzantium);

    cyrene = new Instance("cyrene");
    assertAgree(4, athens, byzantium, cyrene);
    assertThat(cyrene.call("POST")).isEqualTo(5);
    assertAgree(5, athens, byzantium, cyrene);

    killAll(); // without peers, the count can come only from the folder
    assertAgree(5, new Instance("cyrene"));
  }

  private static void assertAgree(long count, Instance... instances) throws Exception {
    for (Instance instance : instances) {
      instance.awaitLine("counts " + count);
      assertThat(instance.call("GET")).as(instance.name).isEqualTo(count);
    }
  }

  private String onPage(String pattern) {
    Matcher found = Pattern.compile(pattern).matcher(page);
    assertThat(found.find()).as("%s on the page", pattern).isTrue();
    return found.group(1);
  }

  /** No outgoing connection takes such a port, so it is still free at a restart. */
  private String freePortFor(String port) {
    while (!freePorts.containsKey(port)) {
      String address = ClusterFile.local("any", TIMEOUT, List.of("any"), 0).freeAddress();
      String free = address.substring(address.indexOf(':') + 1);
      if (!freePorts.containsValue(free)) {
        freePorts.put(port, free);
      }
    }
    return freePorts.get(port);
  }

  /** One run of the program, in a JVM of its own. */
  private final class Instance {
    private final String name;
    private final URI address;
    private final Process process;
    private final BlockingQueue<Optional<String>> unread = new LinkedBlockingQueue<>();
    private final List<String> lines = new ArrayList<>();

    Instance(String name) throws IOException {
      this.name = name;
      List<String> arguments = Stream.of(
              onPage("program\\.java (" + name + " .*)").split(" +"))
          .map(word -> word.matches("\\d+") ? freePortFor(word) : word)
          .toList();
      address = URI.create("http://127.0.0.1:" + arguments.get(2));
      process = Program.of(command).with(arguments).in(folder).start();
      processes.add(process);
      Program.read(
          process, line -> unread.add(Optional.of(line)), () -> unread.add(Optional.empty()));
    }

    void awaitLine(String words) throws InterruptedException {
      String expected = name + " " + words;
      long endNanos = System.nanoTime() + TIMEOUT.toNanos();
      while (!lines.contains(expected)) {
        Optional<String> next = unread.poll(endNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
        assertThat(next).as("'%s' after %s", expected, lines).isPresent();
        lines.add(next.orElseThrow());
      }
    }

    long call(String method) throws IOException, InterruptedException {
      awaitLine("is ready");
      HttpRequest request = HttpRequest.newBuilder(address)
          .method(method, HttpRequest.BodyPublishers.noBody())
          .timeout(TIMEOUT)
          .build();
      HttpResponse<String> response = http.send(request, HttpResponse.BodyHandlers.ofString());
      assertThat(response.statusCode()).as("%s", response.body()).isEqualTo(200);
      return Long.parseLong(response.body().strip());
    }
  }
}
