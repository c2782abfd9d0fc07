package dev.understudy.raft;

import dev.understudy.cluster.Client;
import dev.understudy.cluster.ClientMessage.Request;
import dev.understudy.cluster.Handlers;
import dev.understudy.cluster.internal.codec.Convoy.LongResult;
import dev.understudy.cluster.internal.codec.Convoy.Received;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Delivers the results for which a {@link ConvoyAnswer} has no room, and then that answer. They go one at
 * a time, each when the client has the one before: together they would clog its connection until that
 * counts as dead.
 */
final class LongResults {
  /** What the client of this entry still has to get. */
  private static final class Delivery {
    final Request entry;
    final SortedMap<Integer, Answer> byPlace;
    Record answer; // null until the entry's reads are added

    Delivery(Request entry, SortedMap<Integer, Answer> byPlace) {
      this.entry = entry;
      this.byPlace = byPlace;
    }
  }

  private final RaftServer raft;

  // Volatile. The results are committed, so a member goes on with them when it no longer leads.
  private final Map<String, Delivery> byClient = new TreeMap<>();

  LongResults(RaftServer raft) {
    this.raft = raft;
  }

  Handlers addTo(Handlers handlers) {
    return handlers.on(Received.class, (_, received) -> onReceived(received));
  }

  /** True for such a result, which its answer must not overtake. */
  static boolean isOne(Record message) {
    return message instanceof LongResult;
  }

  /** Sends the result of a read, of which a convoy has at most one. If it is lost, the read is repeated. */
  void sendNow(Request convoy, int place, Answer result) {
    raft.host.send(convoy.client(), messageOf(convoy, place, result));
  }

  /** Keeps the results of writes until their client has them, or has stopped asking. */
  void hold(Request entry, SortedMap<Integer, Answer> byPlace) {
    if (!byPlace.isEmpty()) {
      byClient.put(entry.client(), new Delivery(entry, byPlace));
    }
  }

  /** What to send for this answer to a request or its retry: the next result that is held, if any is. */
  Record before(Request request, Record answer) {
    return find(request.client(), request.sequence())
        .map(delivery -> {
          delivery.answer = delivery.answer == null ? answer : delivery.answer;
          return next(delivery);
        })
        .orElse(answer);
  }

  private void onReceived(Received received) {
    find(received.client(), received.sequence())
        .filter(delivery -> delivery.byPlace.remove(received.place()) != null)
        .ifPresent(delivery -> raft.host.send(received.client(), next(delivery)));
  }

  private Optional<Delivery> find(String client, long sequence) {
    return Optional.ofNullable(byClient.get(client))
        .filter(delivery -> delivery.entry.sequence() == sequence);
  }

  private Record next(Delivery delivery) {
    String client = delivery.entry.client();
    if (delivery.byPlace.isEmpty()) {
      byClient.remove(client);
      return delivery.answer;
    }
    raft.host.setTimer("long results " + client, Client.DEADLINE, () -> byClient.remove(client));
    int place = delivery.byPlace.firstKey();
    return messageOf(delivery.entry, place, delivery.byPlace.get(place));
  }

  private static Record messageOf(Request convoy, int place, Answer result) {
    Function<Answer, Record> message =
        it -> new LongResult(convoy.client(), convoy.sequence(), place, ConvoyAnswer.resultOf(it));
    return message.apply(EncodedMachine.sendable(result, message));
  }
}
