package dev.understudy.cluster.protocol;

import java.util.function.ToLongBiFunction;

/**
 * A sorted map or set that never changes, however deep one looks, and shares most of its parts with
 * its earlier versions. A cluster neither copies nor watches it, and looks only at its new parts.
 */
public interface PersistentCollection {
  /** The number of keys or elements. */
  int size();

  /**
   * Adds up a term for each key and its value; the elements of a set are keys.
   *
   * @param term a constant, because the shared parts remember their sums for each term
   */
  long sum(ToLongBiFunction<Object, Object> term);
}
