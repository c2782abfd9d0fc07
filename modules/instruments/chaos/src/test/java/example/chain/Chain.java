package example.chain;

import dev.understudy.cluster.Cluster;

/** Starts a chain of three members, and the master that watches them. */
public final class Chain {
  static final String[] NAMES = {"athens", "byzantium", "cyrene"};

  private Chain() {}

  public static Cluster start(Cluster cluster) {
    return cluster.start(ChainNode::new, NAMES).attach(() -> new ChainMaster(NAMES), "master");
  }
}
