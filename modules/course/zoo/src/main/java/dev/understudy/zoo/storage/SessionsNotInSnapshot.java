package dev.understudy.zoo.storage;

import dev.understudy.storage.ExactlyOnceStore.Session;
import dev.understudy.storage.StoreTwin;
import java.util.Collections;
import java.util.Iterator;
import java.util.Map;

/** S1: takes the values for the whole state, and forgets which commands it has answered. */
public final class SessionsNotInSnapshot implements StoreTwin {
  @Override
  public Iterator<Map.Entry<String, Session>> sessions(
      Iterator<Map.Entry<String, Session>> sessions) {
    return Collections.emptyIterator();
  }
}
