package dev.understudy.lab.processes;

import dev.understudy.distributed.ClusterFolder;
import dev.understudy.distributed.RunningMember;
import dev.understudy.lab.cli.BrokenPromise;
import dev.understudy.lab.cli.Console;
import dev.understudy.service.Curl;
import dev.understudy.service.LocalCluster;
import dev.understudy.service.OwnNode;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Runs a learner's store as three processes, writes over HTTP, kills one and reads from another. */
public final class OwnStoreTour {
  private static final Duration LIFETIME = Duration.ofMinutes(5);
  private static final int MAX_ATTEMPTS = 6; // a member itself tries for 10 s
  private static final String VALUE = "hello";

  private final Console console;
  private final Path data;
  private final LocalCluster cluster;
  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  /** Prepares a tour whose cluster lives in this empty folder. */
  public OwnStoreTour(Console console, Path data) {
    this.console = console;
    this.data = data;
    this.cluster = new LocalCluster(data, name -> Processes.command(data, name, LIFETIME));
  }

  /**
   * Tells each step, and leaves no process behind.
   *
   * @throws BrokenPromise if the store does not start, does not answer, or loses the write
   */
  public void run(Path source) throws InterruptedException {
    Processes.told(() -> start(source));
    try {
      List<String> names = LocalCluster.names(3);
      request(names.get(0), "PUT", VALUE);
      RunningMember.find(data, names.get(0)).ifPresent(RunningMember::kill);
      console.answer("  the process of " + names.get(0) + " is killed");
      String found = request(names.get(1), "GET", "");
      if (!found.strip().equals(VALUE)) {
        throw new BrokenPromise("as processes, the store read '" + found + "', not " + VALUE);
      }
    } finally {
      cluster.stop();
    }
  }

  private ClusterFolder.Plan start(Path source) {
    OwnNode node = OwnNode.compile(source, console::tell);
    ClusterFolder.Plan plan =
        cluster.plan(Optional.empty(), Optional.of(node.protocol()), Optional.empty());
    node.saveIn(data);
    try {
      cluster.start(plan);
    } catch (IllegalStateException failed) {
      cluster.stop();
      throw failed;
    }
    return plan;
  }

  /** Repeats after the status of a timeout: 503 for a read, and 504 for a write. */
  private String request(String member, String method, String body) throws InterruptedException {
    URI address = URI.create(Curl.url(data, member).orElseThrow() + "/kv/greeting");
    HttpRequest request = HttpRequest.newBuilder(address)
        .method(method, BodyPublishers.ofString(body))
        .timeout(LIFETIME)
        .build();
    try {
      for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
        HttpResponse<String> answer = http.send(request, BodyHandlers.ofString());
        console.answer(("  " + method + " " + address + " " + body).stripTrailing() + ": " + member
            + " answers " + answer.statusCode() + " " + answer.body().strip());
        if (answer.statusCode() < 500) {
          return answer.body();
        } else if (answer.statusCode() != (method.equals("GET") ? 503 : 504)) {
          break;
        }
      }
      throw new BrokenPromise("as processes, the store gives no answer through " + member);
    } catch (IOException gone) {
      throw new BrokenPromise("the process of " + member + " has ended: "
          + new ClusterFolder(data).lastWords(member).orElse(gone.toString()));
    }
  }
}
