package dev.understudy.election;

/** The messages of {@link TermBullyNode}: those of {@link BullyMessage}, with terms. */
public sealed interface TermMessage {
  /** Asks a node with a higher name whether it is alive; with the latest term that is known. */
  record Election(long term) implements TermMessage {}

  /** Answers {@link Election}: the sender is alive and takes over if there is no coordinator. */
  record Answer() implements TermMessage {}

  /** Tells all nodes who is coordinator of this term; repeated as a heartbeat. */
  record Coordinator(long term) implements TermMessage {}
}
