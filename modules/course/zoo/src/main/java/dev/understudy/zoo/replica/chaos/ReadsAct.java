package dev.understudy.zoo.replica.chaos;

import dev.understudy.chaos.Described;
import java.time.Duration;
import java.util.List;

/** What people do that write to the leader and read from replicas. */
public sealed interface ReadsAct extends Described {
  /** A person appends to the value, this number of times. */
  record Append(String who, int times) implements ReadsAct {
    public Append {
      Arguments.checkName(who);
      Arguments.checkTimes(times);
    }

    @Override
    public String words() {
      return who + " appends" + (times == 1 ? "" : ", " + times + " times");
    }

    @Override
    public List<Record> simpler() {
      return times == 1 ? List.of() : List.of(new Append(who, 1), new Append(who, times - 1));
    }
  }

  /**
   * Somebody reads the one value at a replica, unless the last answer is still to come.
   *
   * @param mostAge so old may it be; null if it may be of any age
   */
  record ReadHere(String who, Duration mostAge) implements ReadsAct {
    public ReadHere {
      Arguments.checkName(who);
      if (mostAge != null && mostAge.isNegative()) {
        throw new IllegalArgumentException("mostAge is " + mostAge + ": give 0 or more, or null");
      }
    }

    @Override
    public String words() {
      return who + " reads"
          + (mostAge == null ? "" : " what is at most " + mostAge.toMillis() + " ms old");
    }

    @Override
    public List<Record> simpler() {
      return mostAge == null ? List.of() : List.of(new ReadHere(who, null));
    }
  }

  /** The operator promotes a replica after this time, unless it is already doing so. */
  record Promote(Duration reaction) implements ReadsAct {
    public Promote {
      Arguments.checkDuration("reaction", reaction);
    }

    @Override
    public String words() {
      return "operator promotes after " + reaction.toMillis() + " ms";
    }

    @Override
    public List<Record> simpler() {
      return reaction.toMillis() > 1 ? List.of(new Promote(reaction.dividedBy(2))) : List.of();
    }
  }
}
