package dev.understudy.zoo.replica.chaos;

import dev.understudy.chaos.Described;
import dev.understudy.replication.Mode;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Objects;

/** What people do while replicas break. */
public sealed interface ReplicationAct extends Described {
  /** A client appends to the value, this number of times, and requests this durability, or "". */
  record Write(String client, int times, String wish) implements ReplicationAct {
    /** Without a wish. */
    public Write(String client, int times) {
      this(client, times, "");
    }

    public Write {
      Arguments.checkName(client);
      Arguments.checkTimes(times);
    }

    @Override
    public String words() {
      return client + " appends" + (times == 1 ? "" : ", " + times + " times")
          + (wish.isEmpty() ? "" : ", wishing for " + wish);
    }

    @Override
    public List<Record> simpler() {
      return times == 1
          ? List.of()
          : List.of(new Write(client, 1, wish), new Write(client, times - 1, wish));
    }
  }

  /** An operator promotes a replica after this time, unless it is already doing so. */
  record Promote(String operator, Duration reaction) implements ReplicationAct {
    public Promote {
      Arguments.checkName(operator);
      Arguments.checkDuration("reaction", reaction);
    }

    @Override
    public String words() {
      return operator + " promotes after " + reaction.toMillis() + " ms";
    }

    @Override
    public List<Record> simpler() {
      return reaction.toMillis() > 1
          ? List.of(new Promote(operator, reaction.dividedBy(2)))
          : List.of();
    }
  }

  /** A client reads the value, and requests this durability, or "". */
  record Read(String client, String wish) implements ReplicationAct {
    public Read {
      Arguments.checkName(client);
    }

    @Override
    public String words() {
      return client + " reads" + (wish.isEmpty() ? "" : ", wishing for " + wish);
    }
  }

  /** The operator switches the mode, unless it is already doing so. */
  record SwitchTo(Mode mode) implements ReplicationAct {
    public SwitchTo {
      Objects.requireNonNull(mode, "a switch needs the mode to which it leads");
    }

    @Override
    public String words() {
      return "operator switches to " + mode.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
  }
}
