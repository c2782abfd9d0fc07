package dev.understudy.cluster;

import org.junit.jupiter.api.AutoClose;

/** Gives each test an empty simulated cluster of seed 1, and closes it afterwards. */
public abstract class WithCluster {
  @AutoClose
  protected Cluster cluster = Cluster.simulated(1);

  /** Begins again, in an empty cluster of this seed. */
  protected final void useSeed(long seed) {
    cluster.close();
    cluster = Cluster.simulated(seed);
  }

  /** The node comes back with what its disk holds. */
  protected final void crashAndRestart(String node) {
    cluster.crash(node);
    cluster.restart(node);
  }
}
