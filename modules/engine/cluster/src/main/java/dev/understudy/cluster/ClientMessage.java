package dev.understudy.cluster;

import dev.understudy.storage.Command;

/** The messages between clients and members, which are the same for every protocol. */
public sealed interface ClientMessage {
  /**
   * A request to execute a command once. Client and sequence number identify it: a member that gets
   * it again does not execute it again, and gives the same answer.
   *
   * @param client the name of the client
   * @param sequence counts the client's operations from 1
   * @param command what to do
   * @param wish an option that the protocol defines, such as a durability level or Raft's kind of
   *     request; "" for the default. It may begin with a {@link SessionMessage.Stamped stamp}
   */
  record Request(String client, long sequence, Command command, String wish)
      implements ClientMessage {
    /** Creates a request with the default option. */
    public Request(String client, long sequence, Command command) {
      this(client, sequence, command, "");
    }

    @Override
    public String toString() {
      return "Request[client=" + client + ", sequence=" + sequence + ", command=" + command
          + (wish.isEmpty() ? "" : ", wish=" + wish) + "]";
    }
  }

  /**
   * The command was executed. The result stays, as far as the protocol's mode promises.
   *
   * @param sequence the number of the operation
   * @param result its result, which may be null
   * @param position its position in the log; a replica that has this entry shows the change
   */
  record Done(long sequence, String result, Position position) implements ClientMessage {
    /** The answer of a protocol without a replicated log. */
    public Done(long sequence, String result) {
      this(sequence, result, Position.NONE);
    }

    @Override
    public String toString() {
      return "Done[sequence=" + sequence + ", result=" + result + "]";
    }
  }

  /** Not executed: ask {@code leader}, or any other member if that is "". */
  record NotLeader(long sequence, String leader) implements ClientMessage {}

  /** Not executed, and a retry will not help. */
  record Rejected(long sequence, String reason) implements ClientMessage {}

  /** Not executed, because too many requests are waiting: retry later. */
  record Busy(long sequence, int waiting) implements ClientMessage {}
}
