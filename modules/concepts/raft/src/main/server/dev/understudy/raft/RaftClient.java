package dev.understudy.raft;

import dev.understudy.cluster.Client;
import dev.understudy.cluster.Outcome;
import dev.understudy.cluster.Outcome.Cause;
import dev.understudy.storage.Command;
import io.vertx.core.AsyncResult;
import io.vertx.core.Future;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A client of a {@link StateMachine} that {@link RaftServer}s or a blueprint replicate. It finds the leader and
 * retries, and each command is applied at most once. With a plain {@link Client} its commands run one
 * after the other, in the order of the calls. With {@link Client#concurrent} many are in flight.
 *
 * @param <C> the commands
 * @param <R> their results
 */
public final class RaftClient<C, R> {
  /** The most commands that may wait for their results; further ones are refused at once. */
  public static final int MOST_WAITING = 10_000;

  static {
    MachineStore.offerToOtherModules();
  }

  private final AtomicInteger waiting = new AtomicInteger();
  private final Encoding<C, R> encoding;
  private final ClassLoader classes;
  private final Client client;

  private RaftClient(Class<?> machine, Client client) {
    this.encoding = Encoding.at(client, machine);
    this.classes = machine.getClassLoader();
    this.client = client;
  }

  /** Sends the commands of this machine through a client of any world. */
  public static <C, R> RaftClient<C, R> of(
      Class<? extends StateMachine<C, R, ?>> machine, Client client) {
    return new RaftClient<>(machine, client);
  }

  /**
   * Executes a write, or a read if the machine says that the command {@link StateMachine#isReadOnly is
   * read-only}. With Raft, both are linearizable. If a verticle calls this, the future completes on its context.
   *
   * @return the result; or a failure with a {@link RefusedException}, or with an {@link
   *     OutcomeUnknownException} after a bug in {@code apply} or at the client's deadline. In a sequential
   *     client, the commands behind one that reaches its deadline fail with an {@link OverloadedException}
   */
  public Future<R> submit(C command) {
    Objects.requireNonNull(command, "the command is null");
    Command encoded;
    try {
      encoded = encoding.writeCommand().apply(command);
    } catch (IllegalArgumentException unwritable) {
      return Future.failedFuture(new RefusedException(unwritable.getMessage()));
    }
    if (waiting.incrementAndGet() > MOST_WAITING) {
      waiting.decrementAndGet();
      return Future.failedFuture(new OverloadedException(MOST_WAITING
          + " commands of this client are waiting: submit again when some have ended"));
    }
    return client
        .offer(encoded)
        .andThen(ended -> waiting.decrementAndGet())
        .transform(ended -> resultOf(ended, classes))
        .map(this::read);
  }

  private R read(String result) {
    try {
      return encoding.readResult().apply(result);
    } catch (IllegalArgumentException unreadable) {
      throw new OutcomeUnknownException("the command was applied, but this client cannot read its"
          + " result, so upgrade the client: " + unreadable.getMessage());
    }
  }

  static Future<String> resultOf(AsyncResult<Outcome<String>> call) {
    return resultOf(call, RaftClient.class.getClassLoader());
  }

  /** The future of a call fails only if the client was down, and so has sent nothing. */
  private static Future<String> resultOf(AsyncResult<Outcome<String>> call, ClassLoader classes) {
    Outcome<String> outcome =
        call.succeeded() ? call.result() : Outcome.fail(call.cause().getMessage());
    return Future.succeededFuture(valueOf(outcome, classes));
  }

  private static String valueOf(Outcome<String> outcome, ClassLoader classes) {
    return switch (outcome) {
      case Outcome.Ok(String value) -> value;
      case Outcome.Fail(Cause cause, String reason) -> throw failure(cause, reason, classes);
      case Outcome.Unknown<String> unknown -> throw new OutcomeUnknownException(unknown.reason());
    };
  }

  private static RuntimeException failure(Cause cause, String reason, ClassLoader classes) {
    Answer answer = ApplyFailure.corrected(Answer.refused(reason), classes);
    if (answer.kind() != Answer.Kind.REFUSED) {
      return new OutcomeUnknownException(answer.text());
    }
    return ApplyFailure.thrownIn(reason)
        .<RefusedException>map(thrown -> new MachineRefusedException(thrown, classes))
        .orElseGet(() -> cause == Cause.OVERLOADED
            ? new OverloadedException(reason)
            : new RefusedException(reason));
  }
}
