package dev.understudy.stateless;

import dev.understudy.cluster.ClientMessage;
import dev.understudy.cluster.ClientMessage.Request;

/** The messages between a load balancer and its API nodes. */
public sealed interface StatelessMessage {
  /** From a load balancer: handle this request, and send me the answer. */
  record Work(Request request) implements StatelessMessage {}

  /** From an API node: the answer for the client of that request. */
  record Worked(String client, long sequence, ClientMessage answer) implements StatelessMessage {}

  /** From an API node: the database did not answer, so the outcome of that request is unknown. */
  record NoDatabase(String client, long sequence) implements StatelessMessage {}

  /** From a load balancer: are you running? */
  record Check() implements StatelessMessage {}

  /** The answer. */
  record Healthy() implements StatelessMessage {}
}
