package dev.understudy.replication.suite;

import dev.understudy.cluster.Node;
import dev.understudy.replica.Replica;
import dev.understudy.replication.Configuration;
import dev.understudy.replication.Mode;
import dev.understudy.replication.ReplicationMessage.Promote;
import dev.understudy.replication.ReplicationMessage.Survey;
import dev.understudy.replication.SemiSync;
import java.util.List;

/** Runs the suite of the exercise on semi-sync and sync with our own replica. */
class ReplicaSemiSyncAndSyncTest extends SemiSyncAndSyncSuite {
  @Override
  protected Node replica(Mode mode, SemiSync semiSync) {
    return new Replica(mode, semiSync);
  }

  @Override
  protected View view(Record state) {
    Replica.State seen = (Replica.State) state;
    return new View(seen.log(), seen.isAlone(), seen.configuration().members());
  }

  /** Under a new epoch of the same leader. */
  @Override
  protected List<Record> removal(long order, List<String> inSync) {
    long epoch = order + 1;
    return List.of(new Survey(epoch), new Promote(new Configuration(epoch, 0, Mode.SYNC, inSync)));
  }
}
