package dev.understudy.benchmarks.processes;

import dev.understudy.benchmarks.processes.Contender.Round;
import dev.understudy.drills.EtcdComparison.Putter;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import java.util.zip.DataFormatException;
import org.HdrHistogram.Histogram;

/**
 * The process of a library's clients, which starts as cold as its members. It answers once when it has
 * written, and then with a round to each line {@code WRITERS CLIENTS BYTES MILLISECONDS}.
 */
final class LibraryDriver {
  /** Begins each answer, because a library may print lines of its own. */
  private static final String ANSWER = "answer ";

  private LibraryDriver() {}

  /** Runs until its input ends: {@code CLIENT_CLASS ADDRESSES PID…}. */
  public static void main(String[] arguments)
      throws ReflectiveOperationException, InterruptedException {
    List<Long> members = Stream.of(arguments).skip(2).map(Long::valueOf).toList();
    List<Putter> clients = new ArrayList<>(List.of(connect(arguments[0], arguments[1])));
    writeFirst(clients.getFirst());
    IO.println(ANSWER);
    for (String line = IO.readln(); line != null; line = IO.readln()) {
      int[] order = Stream.of(line.split(" ")).mapToInt(Integer::parseInt).toArray();
      while (clients.size() < order[1]) {
        clients.add(connect(arguments[0], arguments[1]));
      }
      List<Putter> ofWriters =
          order[1] == 1 ? Collections.nCopies(order[0], clients.getFirst()) : clients;
      Round round = Contender.of(members, ofWriters)
          .write(order[0], Contender.values(order[2]), Duration.ofMillis(order[3]));
      IO.println(ANSWER + textOf(round));
    }
    System.exit(0);
  }

  @SuppressWarnings("unchecked") // a peer is not compiled against our classes
  private static Putter connect(String type, String addresses) throws ReflectiveOperationException {
    Object client = Class.forName(type).getDeclaredConstructor(String.class).newInstance(addresses);
    return ((BiFunction<String, String, CompletionStage<?>>) client)::apply;
  }

  private static void writeFirst(Putter client) throws InterruptedException {
    while (true) {
      try {
        client.put("first", "bear").toCompletableFuture().join();
        break;
      } catch (CompletionException early) {
        Thread.sleep(50);
      }
    }
    Object previous = client.put("first", "fox").toCompletableFuture().join();
    if (!"bear".equals(previous)) {
      throw new IllegalStateException("expected the previous value bear, but got " + previous);
    }
  }

  private static String textOf(Round round) {
    ByteBuffer micros = ByteBuffer.allocate(round.micros().getNeededByteBufferCapacity());
    int length = round.micros().encodeIntoCompressedByteBuffer(micros);
    return round.writesPerSecond() + " " + round.processorMicrosPerWrite() + " "
        + Base64.getEncoder().encodeToString(Arrays.copyOf(micros.array(), length));
  }

  /** Empty for a line that is no answer. */
  static Optional<String> answerIn(String line) {
    return Optional.of(line)
        .filter(it -> it.startsWith(ANSWER))
        .map(it -> it.substring(ANSWER.length()));
  }

  static Round roundIn(String answer) {
    String[] words = answer.split(" ", -1);
    try {
      return new Round(
          Double.parseDouble(words[0]),
          Histogram.fromString(words[2]),
          Double.parseDouble(words[1]));
    } catch (DataFormatException wrong) {
      throw new IllegalArgumentException("expected a round, but got " + answer, wrong);
    }
  }
}
