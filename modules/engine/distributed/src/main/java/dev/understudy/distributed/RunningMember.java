package dev.understudy.distributed;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import dev.understudy.cluster.RecordCodec;
import dev.understudy.launch.Program;
import io.vertx.core.buffer.Buffer;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;

/**
 * The process of a member on this machine, controlled from outside by signals and through its admin
 * endpoint.
 */
public final class RunningMember {
  private static final Duration TO_SAY_HOW_IT_IS = Duration.ofSeconds(3);
  private static final Duration TO_OBEY = Duration.ofSeconds(20);
  private static final Duration TO_BE_COLLECTED = Duration.ofMillis(500);
  private static final long POLL_NANOS = 1_000_000;
  private static final HttpClient HTTP =
      HttpClient.newBuilder().connectTimeout(TO_OBEY).build();

  /**
   * The status that a member reports.
   *
   * @param name its name
   * @param role the current role of its node
   * @param term its term or epoch
   * @param dropped the number of messages that it could not send, or refused to handle
   */
  public record Status(String name, String role, long term, long dropped) {}

  private final String name;
  private final Endpoint endpoint;
  private final ProcessHandle process;

  private RunningMember(String name, Endpoint endpoint, ProcessHandle process) {
    this.name = name;
    this.endpoint = endpoint;
    this.process = process;
  }

  /** Finds the member with this name in the cluster of this folder; empty if it does not run. */
  public static Optional<RunningMember> find(Path data, String name) {
    return Endpoint.read(data.resolve(name))
        .flatMap(found -> found.process().map(one -> new RunningMember(name, found, one)));
  }

  /** Its process id. */
  public long pid() {
    return process.pid();
  }

  /**
   * Kills the process (SIGKILL), so that none of its code runs any more, and waits until it has
   * ended. Its parent gets a moment to collect it, which a script may never do.
   */
  public void kill() {
    process.destroyForcibly();
    while (!endpoint.hasEnded()) {
      LockSupport.parkNanos(POLL_NANOS);
    }
    process
        .onExit()
        .completeOnTimeout(process, TO_BE_COLLECTED.toMillis(), MILLISECONDS)
        .join();
  }

  /**
   * Pauses the process (SIGSTOP), which does not notice. On Linux this waits until it has stopped.
   * On a system without signals the process pauses its node instead.
   */
  public void pause() {
    if (signal("STOP")) {
      awaitStop();
    } else {
      order("/pause");
    }
  }

  /** Linux gives the signal to one thread. Until that one gets a processor, the others go on. */
  private void awaitStop() {
    long began = System.nanoTime();
    while (endpoint.isKnownToRun()) {
      if (System.nanoTime() - began > TO_OBEY.toNanos()) {
        throw new IllegalStateException(name + " still runs " + TO_OBEY.toSeconds()
            + " s after SIGSTOP: if another command has resumed it, pause it again");
      }
      LockSupport.parkNanos(POLL_NANOS);
    }
  }

  /** Resumes a paused process (SIGCONT). */
  public void resume() {
    if (!signal("CONT")) {
      order("/resume");
    }
  }

  /** False if this system has no signals, or no program that sends them. */
  private boolean signal(String signal) {
    if (File.separatorChar == '\\') {
      return false; // the kill of Git or Cygwin numbers processes in its own way
    }
    try {
      Process kill = Program.of("kill", "-" + signal, Long.toString(pid())).start();
      if (kill.waitFor() != 0) {
        throw new IllegalStateException(name + " has ended: look at its log");
      }
      return true;
    } catch (IOException missing) {
      return false;
    } catch (InterruptedException hurry) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted", hurry);
    }
  }

  /** Returns its status; empty if it does not answer, for example because it is paused. */
  public Optional<Status> status() {
    return ask("/status", TO_SAY_HOW_IT_IS)
        .map(json -> new RecordCodec().decode(Buffer.buffer(json), Status.class));
  }

  /** Drops all from its process to that of another, also after a restart. The way back stays open. */
  public void cut(String to) {
    order("/cut?" + to);
  }

  /** Ends every cut. */
  public void heal() {
    order("/heal");
  }

  private void order(String path) {
    if (ask(path, TO_OBEY).isEmpty()) {
      throw new IllegalStateException(name + " does not answer: if it is paused, resume it first");
    }
  }

  private Optional<String> ask(String path, Duration patience) {
    HttpRequest request = HttpRequest.newBuilder(
            URI.create("http://127.0.0.1:" + endpoint.port() + path))
        .timeout(patience)
        .header("Authorization", "Bearer " + endpoint.token())
        .POST(HttpRequest.BodyPublishers.noBody())
        .build();
    try {
      HttpResponse<String> answer = HTTP.send(request, HttpResponse.BodyHandlers.ofString());
      if (answer.statusCode() == 400) {
        throw new IllegalArgumentException(answer.body());
      }
      return Optional.of(answer.body()).filter(text -> answer.statusCode() == 200);
    } catch (IOException silent) {
      return Optional.empty();
    } catch (InterruptedException hurry) {
      Thread.currentThread().interrupt();
      return Optional.empty();
    }
  }
}
