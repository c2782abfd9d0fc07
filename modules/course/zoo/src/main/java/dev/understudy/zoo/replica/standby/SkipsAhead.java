package dev.understudy.zoo.replica.standby;

import dev.understudy.replica.ReplicaData;
import dev.understudy.replication.ReplicationMessage.Append;

/** R4: appends what its upstream sends, even if entries are missing in between. */
public final class SkipsAhead extends NarrowStandby {
  public SkipsAhead(String... upstreams) {
    super(
        new NarrowRules() {
          @Override
          protected Append placed(Append append, ReplicaData copy) {
            boolean isGap = append.previousIndex() > copy.lastIndex();
            return isGap
                ? new Append(
                    append.epoch(),
                    copy.lastIndex(),
                    copy.log().lastEpoch(),
                    append.entries(),
                    copy.lastIndex() + append.entries().size())
                : append;
          }
        },
        upstreams);
  }
}
