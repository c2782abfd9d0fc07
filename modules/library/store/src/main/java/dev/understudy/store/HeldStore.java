package dev.understudy.store;

import io.vertx.core.Future;
import java.util.Map;
import java.util.function.Supplier;

/** A store whose folder is locked by this process, whether it is open or not. */
interface HeldStore extends AutoCloseable {
  /** The supported requests, by path. */
  Map<String, StoreEndpoint.Verb> verbs();

  /** Runs a task on the store's event loop, and waits for its result. */
  <T> T await(Supplier<Future<T>> work) throws InterruptedException;

  /** Releases the folder. */
  @Override
  void close();
}
