package dev.understudy.blueprint;

import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Handlers;
import dev.understudy.cluster.Node;
import dev.understudy.fencing.Fence.Stop;
import dev.understudy.fencing.Fence.Stopped;
import dev.understudy.fencing.FenceMethod;

/** The fence of notebook N13b: it revokes the old leader's access to the storage. */
record Firewall(String node) implements FenceMethod {
  record Admitted(String leader, long epoch) {}

  @Override
  public Node newNode(Cluster cluster) {
    return new Node() {
      private Admitted last; // durable

      @Override
      protected void onStart() {
        last = load(Admitted.class).orElse(new Admitted("", 0));
      }

      @Override
      protected Handlers handlers() {
        return Handlers.of().on(Stop.class, this::onStop);
      }

      private void onStop(String winner, Stop stop) {
        if (stop.epoch() < last.epoch()) {
          return; // a late order must not let an old leader in again
        }
        if (last.epoch() > 0 && !last.leader().equals(winner)) {
          cluster.cut(last.leader(), Blueprint.STORAGE);
        }
        cluster.mend(winner, Blueprint.STORAGE);
        last = new Admitted(winner, stop.epoch());
        save(last);
        reply(new Stopped(stop.epoch()));
      }
    };
  }
}
