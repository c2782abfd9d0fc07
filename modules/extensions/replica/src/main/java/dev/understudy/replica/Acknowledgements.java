package dev.understudy.replica;

import dev.understudy.cluster.ClientMessage.Done;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/**
 * The answers that a leader must not send yet. Each waits until its entry is as safe as requested.
 * Those with the same request are in one queue, in the order of the log.
 */
final class Acknowledgements {
  /** A waiting answer as a value; the wish is "" if it waits for the mode of the cluster. */
  record State(String wish, long index, String client, long sequence) {}

  private record Waiting(long index, String client, Done answer) {}

  private final HostNode.Host host;
  private final ArrayDeque<Waiting> byMode = new ArrayDeque<>();
  private final List<ArrayDeque<Waiting>> byWish = new ArrayList<>();
  private int wished;

  Acknowledgements(HostNode.Host host) {
    this.host = host;
    Durability.all().forEach(wish -> byWish.add(new ArrayDeque<>()));
  }

  /** The number of waiting answers. */
  int waiting() {
    return byMode.size() + wished;
  }

  /** The durabilities that clients have requested and that answers wait for. */
  List<Durability> wishes() {
    return wished == 0
        ? List.of()
        : Durability.all().stream().filter(wish -> !queue(wish).isEmpty()).toList();
  }

  /** Adds an answer. If the wish is null, it waits for the mode of the cluster. */
  void add(long index, String client, Done answer, Durability wish) {
    queue(wish).add(new Waiting(index, client, answer));
    wished += wish == null ? 0 : 1;
  }

  /**
   * Sends the answers with this wish, up to this index.
   *
   * @return the number of entries after {@code shared}, which no follower needed to have
   */
  int send(Durability wish, long index, long shared) {
    ArrayDeque<Waiting> queue = queue(wish);
    int alone = 0;
    while (!queue.isEmpty() && queue.peek().index() <= index) {
      Waiting next = queue.poll();
      wished -= wish == null ? 0 : 1;
      alone += next.index() > shared ? 1 : 0;
      host.send(next.client(), next.answer());
    }
    return alone;
  }

  private ArrayDeque<Waiting> queue(Durability wish) {
    return wish == null ? byMode : byWish.get(wish.number());
  }

  List<State> state() {
    List<State> all = new ArrayList<>();
    addTo(all, byMode, "");
    wishes().forEach(wish -> addTo(all, queue(wish), wish.wish()));
    return List.copyOf(all);
  }

  private static void addTo(List<State> all, Iterable<Waiting> queue, String wish) {
    for (Waiting one : queue) {
      all.add(new State(wish, one.index(), one.client(), one.answer().sequence()));
    }
  }
}
