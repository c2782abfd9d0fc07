package dev.understudy.quorum;

import dev.understudy.cluster.ClientMessage.Request;
import java.util.List;

/**
 * The part of a {@link Keeper} that handles client requests: it asks the owners of a key and counts
 * their answers. {@code Coordinator} is the module's own; learners write another one in an
 * exercise.
 */
public interface Coordination {
  /**
   * Handles a put, get or delete of a client, and answers once r or w owners have done their part.
   * If too few do, the client gets no answer. It then retries here or at another node, under the
   * same number.
   */
  void onRequest(Request request);

  /** The requests under way, in words: the client, the current round and the answers so far. */
  List<String> underWay();

  /** The highest round that it has used or seen in a ballot. */
  long round();
}
