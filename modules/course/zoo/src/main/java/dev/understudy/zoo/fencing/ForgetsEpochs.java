package dev.understudy.zoo.fencing;

import dev.understudy.fencing.LeaseServer;
import java.time.Duration;

/** Z9: keeps the lowest epoch in memory only, so after a restart the old leader gets a lease again. */
public final class ForgetsEpochs extends LeaseServer {
  public ForgetsEpochs(Duration length) {
    super(length);
  }

  @Override
  protected void remember(Record lowest) {}
}
