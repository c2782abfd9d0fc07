package dev.understudy.projects.basket;

import java.util.List;

/**
 * What a shopper and the node of its region say to each other. An answer repeats the number of its
 * request. The messages between regions are the learner's own.
 */
public sealed interface BasketMessage {
  /** The number of the request, which a shopper uses only once. */
  long request();

  /** Puts an item into the basket. It counts as a new add even if the item is there already. */
  record Add(long request, String item) implements BasketMessage {}

  /** Cancels the adds of this item that the region knows, which may be none. */
  record Remove(long request, String item) implements BasketMessage {}

  /** Asks what is in the basket. */
  record Look(long request) implements BasketMessage {}

  /** Acknowledges an {@link Add} or a {@link Remove}. */
  record Done(long request) implements BasketMessage {}

  /** Answers a {@link Look} with the items, in any order. */
  record Items(long request, List<String> items) implements BasketMessage {
    /** Copies the list. */
    public Items {
      items = List.copyOf(items);
    }
  }
}
