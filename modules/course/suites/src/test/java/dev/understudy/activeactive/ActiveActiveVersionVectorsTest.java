package dev.understudy.activeactive;

import dev.understudy.activeactive.ActiveActiveMessage.Values;
import dev.understudy.activeactive.ActiveActiveMessage.Write;
import dev.understudy.activeactive.ConflictStrategy.Siblings;
import dev.understudy.activeactive.scenario.Shopper;
import dev.understudy.activeactive.suite.VersionVectorsSuite;
import dev.understudy.cluster.Node;
import dev.understudy.zoo.activeactive.chaos.ActiveActiveSubject;

class ActiveActiveVersionVectorsTest extends VersionVectorsSuite {
  @Override
  protected Node store() {
    return new ActiveActiveNode(new Siblings(), ActiveActiveSubject.MAX_OFFSET);
  }

  @Override
  protected Write add(String item, String key, Values found) {
    return Shopper.write(item, key, found);
  }
}
