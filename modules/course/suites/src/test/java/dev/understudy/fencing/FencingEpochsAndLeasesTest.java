package dev.understudy.fencing;

import dev.understudy.cluster.Node;
import dev.understudy.fencing.suite.EpochsAndLeasesSuite;
import java.time.Duration;

class FencingEpochsAndLeasesTest extends EpochsAndLeasesSuite {
  @Override
  protected Node storage() {
    return new FencedStorage();
  }

  @Override
  protected Node leaseServer(Duration length) {
    return new LeaseServer(length);
  }

  @Override
  protected Holder lease(int servers, Duration length, Duration margin) {
    Lease lease = new Lease(servers, length, margin);
    return new Holder(lease::onGranted, lease::isValid);
  }
}
