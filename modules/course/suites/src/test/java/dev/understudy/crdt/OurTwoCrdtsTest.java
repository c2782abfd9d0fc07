package dev.understudy.crdt;

import dev.understudy.crdt.suite.OnTrial;
import dev.understudy.crdt.suite.TwoCrdtsSuite;

/** The suite of the exercise, on our own classes. */
class OurTwoCrdtsTest extends TwoCrdtsSuite {
  @Override
  protected OnTrial.Counter<?> counter() {
    return new OnTrial.Counter<>(
        PnCounter.ZERO,
        PnCounter::value,
        (counter, replica, amount) -> counter.merge(counter.add(replica, amount)),
        PnCounter::merge);
  }

  @Override
  protected OnTrial.Basket<?> basket() {
    return new OnTrial.Basket<>(
        OrSet.EMPTY,
        OrSet::elements,
        (set, replica, item) -> set.merge(set.add(replica, item)),
        (set, item) -> set.merge(set.remove(item)),
        OrSet::merge);
  }
}
