package dev.understudy.zoo.replica.standby;

/** R4: sends its downstreams everything that it has, committed or not. */
public final class FeedsUncommitted extends NarrowRules {
  @Override
  protected long fedUpTo(long committed, long lastIndex) {
    return lastIndex;
  }
}
