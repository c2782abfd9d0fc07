package dev.understudy.text;

/**
 * A sequence whose entries have weights. It finds the entry at a position, and the position of an
 * entry, in logarithmic time (amortised).
 *
 * <p>This is a splay tree (Sleator and Tarjan, "Self-Adjusting Binary Search Trees", 1985): each
 * access moves its entry to the root. An editor works on one place for a while, so most accesses
 * find their entry at once.
 */
final class SplayTree<T> {

  static final class Entry<T> {
    final T value;
    private int weight;
    private int total; // the weight of this entry and all below it
    private Entry<T> parent;
    private Entry<T> left;
    private Entry<T> right;

    private Entry(T value, int weight) {
      this.value = value;
      this.weight = weight;
      this.total = weight;
    }

    private void setLeft(Entry<T> child) {
      left = child;
      if (child != null) {
        child.parent = this;
      }
    }

    private void setRight(Entry<T> child) {
      right = child;
      if (child != null) {
        child.parent = this;
      }
    }

    private void addUp() {
      total = weight + total(left) + total(right);
    }
  }

  private Entry<T> root;

  /** Starts with a single entry, and returns it. */
  Entry<T> addFirst(T value, int weight) {
    root = new Entry<>(value, weight);
    return root;
  }

  private static int total(Entry<?> entry) {
    return entry == null ? 0 : entry.total;
  }

  /** The weight of all entries. */
  int total() {
    return root.total;
  }

  /** The weight of the entries before this one. */
  int position(Entry<T> entry) {
    splay(entry);
    return total(entry.left);
  }

  /** The entry that covers this position, which must be less than the total. */
  Entry<T> at(int position) {
    Entry<T> entry = root;
    int rest = position;
    while (true) {
      int before = total(entry.left);
      if (rest < before) {
        entry = entry.left;
      } else if (rest < before + entry.weight) {
        splay(entry);
        return entry;
      } else {
        rest -= before + entry.weight;
        entry = entry.right;
      }
    }
  }

  /** The entry after this one, or null if it is the last. */
  Entry<T> next(Entry<T> entry) {
    splay(entry);
    if (entry.right == null) {
      return null;
    }
    Entry<T> next = entry.right;
    while (next.left != null) {
      next = next.left;
    }
    splay(next);
    return next;
  }

  /** The entry before this one, which must not be the first. */
  Entry<T> previous(Entry<T> entry) {
    splay(entry);
    Entry<T> previous = entry.left;
    while (previous.right != null) {
      previous = previous.right;
    }
    splay(previous);
    return previous;
  }

  /** Adds an entry right after another one. */
  Entry<T> addAfter(Entry<T> entry, T value, int weight) {
    splay(entry);
    Entry<T> added = new Entry<>(value, weight);
    added.setRight(entry.right);
    added.addUp();
    entry.setRight(added);
    entry.addUp();
    return added;
  }

  /** Removes an entry, which must not be the first. */
  void remove(Entry<T> entry) {
    Entry<T> previous = previous(entry); // has the entry as its right child now
    previous.setRight(entry.right);
    previous.addUp();
  }

  void setWeight(Entry<T> entry, int weight) {
    splay(entry);
    entry.weight = weight;
    entry.addUp();
  }

  /** Moves an entry to the root, and about halves the depth of all entries on the way. */
  private void splay(Entry<T> entry) {
    while (entry.parent != null) {
      Entry<T> parent = entry.parent;
      if (parent.parent != null) {
        boolean isStraight = (parent.parent.left == parent) == (parent.left == entry);
        rotateUp(isStraight ? parent : entry);
      }
      rotateUp(entry);
    }
    root = entry;
  }

  /** Swaps an entry with its parent; the order of the sequence stays the same. */
  private static <T> void rotateUp(Entry<T> entry) {
    Entry<T> parent = entry.parent;
    Entry<T> grandparent = parent.parent;
    if (parent.left == entry) {
      parent.setLeft(entry.right);
      entry.setRight(parent);
    } else {
      parent.setRight(entry.left);
      entry.setLeft(parent);
    }
    entry.parent = grandparent;
    if (grandparent != null && grandparent.left == parent) {
      grandparent.left = entry;
    } else if (grandparent != null) {
      grandparent.right = entry;
    }
    parent.addUp();
    entry.addUp();
  }
}
