package dev.understudy.distributed;

import dev.understudy.cluster.Handlers;
import dev.understudy.cluster.Node;
import dev.understudy.cluster.Outcome;
import dev.understudy.distributed.DistributedCluster.Client;
import dev.understudy.distributed.FaultMessage.Condition;
import dev.understudy.distributed.FaultMessage.Inspect;
import dev.understudy.distributed.FaultMessage.Kill;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.time.Duration;
import java.util.Optional;

/**
 * A member in any process of the cluster, possibly on another machine. It obeys if it was started
 * with {@link MemberProcess#obeyingClients}.
 */
public final class RemoteMember {
  private static final Duration PATIENCE = Duration.ofSeconds(5);
  private static final Duration BETWEEN_QUESTIONS = Duration.ofMillis(500);

  private final Client client;
  private final String name;

  /**
   * Creates access to the member with this name. The client must have joined with {@link
   * FaultMessage} as one of its protocols.
   */
  public RemoteMember(Client client, String name) {
    this.client = client;
    this.name = name;
  }

  /** Sends a command, and returns the condition of the member; empty if it does not answer. */
  public Optional<Condition> order(FaultMessage order) {
    Orderer orderer = client.cluster().join(client.newName(), new Orderer());
    Optional<Condition> before = await(orderer.reach(name));
    if (before.isEmpty() || order instanceof Inspect) {
      return before;
    }
    Optional<Condition> after = await(orderer.order(name, order));
    return order instanceof Kill ? before : after; // it may end before its answer has left
  }

  private Optional<Condition> await(Future<Outcome<Condition>> answer) {
    Outcome<Condition> outcome = client.cluster().await(answer);
    return outcome instanceof Outcome.Ok<Condition> ok ? Optional.of(ok.value()) : Optional.empty();
  }

  private static final class Orderer extends Node {
    /** Asks repeatedly, because messages are lost if the first TLS handshake of a JVM is slow. */
    Future<Outcome<Condition>> reach(String member) {
      return begin(answer -> inspect(member, PATIENCE.dividedBy(BETWEEN_QUESTIONS), answer));
    }

    private void inspect(String member, long left, Promise<Outcome<Condition>> answer) {
      if (left == 0 || answer.future().isComplete()) {
        answer.tryComplete(Outcome.fail("no answer"));
        return;
      }
      ask(member + FaultNode.SUFFIX, new Inspect(), PATIENCE, Condition.class, outcome -> {
        if (outcome.isOk()) {
          answer.tryComplete(outcome);
        }
      });
      setTimer("again", BETWEEN_QUESTIONS, () -> inspect(member, left - 1, answer));
    }

    Future<Outcome<Condition>> order(String member, FaultMessage order) {
      return begin(answer -> ask(
          member + FaultNode.SUFFIX, (Record) order, PATIENCE, Condition.class, answer::complete));
    }

    @Override
    protected Handlers handlers() {
      return Handlers.of().answers(Condition.class);
    }

    @Override
    public Record state() {
      return new Condition("client", 0);
    }
  }
}
