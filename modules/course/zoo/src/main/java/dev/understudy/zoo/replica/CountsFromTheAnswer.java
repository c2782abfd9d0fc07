package dev.understudy.zoo.replica;

import dev.understudy.replica.Replica;
import dev.understudy.replication.Mode;
import dev.understudy.replication.SemiSync;
import dev.understudy.replication.reads.ReadRules;
import dev.understudy.zoo.replica.chaos.ReadsSubject;
import java.time.Duration;

/** V2: counts the age from the arrival of the answer, and not from the question. */
public final class CountsFromTheAnswer extends Replica {
  public CountsFromTheAnswer() {
    super(
        Mode.QUORUM, SemiSync.DEFAULT, new RulesOfReads(new ReadRules(ReadsSubject.SLOWEST_CLOCK) {
          @Override
          protected Duration since(Duration asked, Duration answered) {
            return answered;
          }
        }));
  }
}
