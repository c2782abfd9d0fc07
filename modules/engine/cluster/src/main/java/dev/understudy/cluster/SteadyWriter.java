package dev.understudy.cluster;

import dev.understudy.cluster.internal.LostWrites;
import dev.understudy.cluster.internal.MachineHost;
import dev.understudy.cluster.internal.control.EngineAccess;
import dev.understudy.cluster.internal.control.Member;
import dev.understudy.storage.Command;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * A client that keeps writing while you break the cluster, and can say which of its acknowledged
 * writes are lost.
 *
 * <pre>{@code
 * var alice = SteadyWriter.start(cluster, "alice");
 * cluster.runFor(Duration.ofSeconds(1));
 * cluster.crash(cluster.awaitLeader());
 * cluster.runFor(Duration.ofSeconds(3));
 * System.out.println(alice.lost().size() + " of " + alice.receipts().size() + " writes are lost");
 * }</pre>
 *
 * <p>It puts each value to a new key, {@code alice/1}, {@code alice/2} and so on, and waits for the
 * outcome before it puts the next. It runs on the event loop of an ordinary {@link Client}, and
 * ends if that crashes. Any thread may call {@link #receipts} and {@link #stop}.
 */
public final class SteadyWriter {
  /** The client that reads the keys for {@link #lost}. It asks all members, unless you join it. */
  public static final String AUDITOR = "auditor";

  private static final Duration PAUSE = Duration.ofMillis(50);
  private static final Duration CATCHING_UP = Duration.ofSeconds(2);

  /**
   * An acknowledged write. The times are those of {@link Cluster#now}.
   *
   * @param sent when the client began its first attempt
   */
  public record Receipt(String key, String value, Duration sent, Duration acknowledged) {}

  private final Cluster cluster;
  private final Client client;
  private final Duration pause;
  private final List<Receipt> receipts = Collections.synchronizedList(new ArrayList<>());
  private volatile boolean isStopped;
  private Outcome<String> lastOutcome; // of tryWrite

  private SteadyWriter(Cluster cluster, Client client, Duration pause) {
    this.cluster = cluster;
    this.client = client;
    this.pause = pause;
  }

  /** Lets the {@link Cluster#client} with this name write, with a pause of 50 ms after each write. */
  public static SteadyWriter start(Cluster cluster, String name) {
    return start(cluster, name, PAUSE);
  }

  /** The same with another pause. With none, the client writes as fast as the cluster answers. */
  public static SteadyWriter start(Cluster cluster, String name, Duration pause) {
    SteadyWriter writer = create(cluster, name, pause);
    writer.client.begin(_ -> writer.keepWriting());
    return writer;
  }

  /** A writer that waits for {@link #write}, so that its counts are the same in every run. */
  public static SteadyWriter idle(Cluster cluster, String name) {
    SteadyWriter writer = create(cluster, name, PAUSE);
    writer.stop();
    return writer;
  }

  private static SteadyWriter create(Cluster cluster, String name, Duration pause) {
    Require.notNegative("pause", pause);
    if (AUDITOR.equals(name)) {
      throw new IllegalArgumentException(
          "'" + AUDITOR + "' is the client that looks for lost writes: give another name");
    }
    if (cluster.placement().isEmpty() && cluster.members().isEmpty()) {
      throw new IllegalStateException(
          "'" + name + "' has nobody to write to: start the members first");
    }
    for (Member member : cluster.core.members.all()) {
      if (member.lastStarted() != null
          && member.lastStarted().verticle() instanceof MachineHost host) {
        host.checkHasKeys("a SteadyWriter");
      }
    }
    return new SteadyWriter(cluster, cluster.client(name), pause);
  }

  /**
   * Runs the cluster until this many further writes are acknowledged.
   *
   * @throws IllegalStateException if one of them is not
   */
  public void write(int count) {
    int acknowledged = tryWrite(count, client.deadline);
    if (acknowledged < count) {
      throw new IllegalStateException("only " + acknowledged + " of " + count + " writes of '"
          + client.self() + "' were acknowledged: end the faults, or call tryWrite if you expect"
          + " that. The last one ended with " + lastOutcome);
    }
  }

  /**
   * Like {@link #write}, but gives up at the first write that is not acknowledged within the timeout.
   * That one gets no receipt, although it may take effect.
   *
   * @return how many were acknowledged
   */
  public int tryWrite(int count, Duration timeout) {
    if (count < 0 || Require.given("timeout", timeout).toMillis() < 1) {
      throw new IllegalArgumentException(
          "expected at least 0 writes and a timeout of at least 1 ms," + " but got " + count
              + " and " + timeout.toMillis() + " ms");
    }
    for (int done = 0; done < count; done++) {
      lastOutcome =
          cluster.await(client.begin(outcome -> put(nextNumber(), timeout).onComplete(outcome)));
      if (!lastOutcome.isOk()) {
        return done;
      }
      cluster.runFor(pause);
    }
    return count;
  }

  /** The writes that were acknowledged so far, the oldest first. */
  public List<Receipt> receipts() {
    return List.copyOf(receipts);
  }

  /** Begins no further write by itself. One that is in flight may still get its receipt. */
  public void stop() {
    isStopped = true;
  }

  /**
   * The receipts whose values the cluster does not return now. This runs the cluster while the
   * client {@link #AUDITOR} reads each key. A member may have to catch up first, so a write counts
   * as lost only if it is still missing two seconds later. The result is also noted in the
   * trace, so a live picture shows it.
   *
   * @throws IllegalStateException if nobody can tell yet: the cluster answers no read, or it is
   *     split and the answer would depend on the side
   */
  public List<Receipt> lost() {
    List<Receipt> given = receipts();
    awaitOneTruth();
    Set<String> leaders = new TreeSet<>(); // that were seen during a cut
    List<Receipt> missing = missing(given, leaders);
    int doubted = missing.size();
    int before = Integer.MAX_VALUE;
    while (!missing.isEmpty() && missing.size() < before) {
      before = missing.size();
      cluster.runFor(CATCHING_UP);
      missing = missing(missing, leaders);
    }
    if (leaders.size() > 1 && missing.size() < doubted) {
      throw cannotTell(
          String.join(" and ", leaders) + " take turns to lead, and have different writes");
    }
    Set<Receipt> gone = new LinkedHashSet<>(missing);
    EngineAccess.of(cluster)
        .noteLosses(
            client.self(),
            LostWrites.stretches(
                given.stream().map(Receipt::acknowledged).toList(),
                i -> gone.contains(given.get(i))));
    List<Duration> times = missing.stream().map(Receipt::acknowledged).toList();
    cluster.note(client.self(), LostWrites.at(times).remark());
    return missing;
  }

  @Override
  public String toString() {
    return client.self() + (isStopped ? " has stopped" : " keeps writing") + ", and has "
        + receipts.size() + " receipts";
  }

  private void keepWriting() {
    if (isStopped) {
      return;
    }
    long number = nextNumber();
    put(number, client.deadline).onSuccess(outcome -> {
      if (outcome.isOk() && pause.isZero()) {
        keepWriting();
      } else {
        Duration wait = pause.isZero() ? PAUSE : pause; // a refusal may come at once
        client.begin(_ -> client.setTimer("write after " + key(number), wait, this::keepWriting));
      }
    });
  }

  private long nextNumber() {
    return ++client.steadyWrites;
  }

  private String key(long number) {
    return client.self() + "/" + number;
  }

  private Future<Outcome<String>> put(long number, Duration timeout) {
    String value = "order " + number;
    Duration sent = cluster.now();
    return client.executeWithin(new Command.Put(key(number), value), timeout).onSuccess(outcome -> {
      if (outcome.isOk()) {
        receipts.add(new Receipt(key(number), value, sent, cluster.now()));
      }
    });
  }

  /** An old leader still returns the writes that its successor does not have. */
  private void awaitOneTruth() {
    if (!cluster.waitFor(() -> !isSplit(), Client.DEADLINE)) {
      List<String> leaders = cluster.leaders();
      throw cannotTell((leaders.size() > 1
              ? String.join(" and ", leaders) + " each take themselves for the leader"
              : "the members are cut off from each other, and none leads")
          + ", so the answer would depend on the member that is asked");
    }
  }

  private boolean isSplit() {
    List<String> leaders = cluster.leaders();
    if (!leaders.isEmpty() || cluster.placement().isPresent()) {
      return leaders.size() > 1;
    }
    return isCutAmong(cluster.members().stream().filter(cluster::isRunning).toList());
  }

  private boolean isCutAmong(List<String> nodes) {
    return nodes.stream()
        .anyMatch(from -> nodes.stream().anyMatch(to -> cluster.network().isCut(from, to)));
  }

  private List<Receipt> missing(List<Receipt> sought, Set<String> leaders) {
    boolean isCut = cluster.placement().isEmpty() && isCutAmong(cluster.members());
    List<Receipt> missing = new ArrayList<>();
    for (Receipt receipt : sought) {
      if (!isFound(receipt)) {
        missing.add(receipt);
      }
      if (isCut) {
        leaders.addAll(cluster.leaders());
      }
    }
    return List.copyOf(missing);
  }

  private boolean isFound(Receipt receipt) {
    Outcome<String> read = cluster.await(cluster.client(AUDITOR).get(receipt.key()));
    if (!read.isOk()) {
      throw cannotTell("the read of " + receipt.key() + " ends with " + read);
    }
    return read.equals(Outcome.ok(receipt.value()));
  }

  private IllegalStateException cannotTell(String reason) {
    return new IllegalStateException("cannot tell which writes of '" + client.self()
        + "' are lost: " + reason + ". End the faults, and ask again");
  }
}
