package dev.understudy.zoo.stateless;

import dev.understudy.stateless.Database;

/** X3 removed: answers before the write is durable. */
public final class DatabaseAcksBeforeFlush extends Database {
  @Override
  protected boolean speaksBeforeFlush() {
    return true;
  }
}
