package dev.understudy.zoo.replica.chaos;

import dev.understudy.chaos.Described;
import dev.understudy.cluster.fault.Fault;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;

/** What people do to members and standbys, and what happens to the standbys. */
public sealed interface TogetherAct extends Described {
  private static void checkName(String standby) {
    if (!TogetherSubject.STANDBYS.contains(standby)) {
      throw new IllegalArgumentException("there is no standby '" + standby + "', only "
          + String.join(" and ", TogetherSubject.STANDBYS));
    }
  }

  /** A person writes, or an operator acts. */
  record Members(ReplicationAct act) implements TogetherAct {
    public Members {
      Objects.requireNonNull(act, "an act of people with members needs to say which");
    }

    @Override
    public String words() {
      return act.words();
    }

    @Override
    public List<Record> simpler() {
      return act.simpler().stream()
          .<Record>map(less -> new Members((ReplicationAct) less))
          .toList();
    }
  }

  /** A person reads from a replica. */
  record Reads(ReadsAct.ReadHere act) implements TogetherAct {
    public Reads {
      Objects.requireNonNull(act, "an act of readers needs to say which");
    }

    @Override
    public String words() {
      return act.words();
    }

    @Override
    public List<Record> simpler() {
      return act.simpler().stream()
          .<Record>map(less -> new Reads((ReadsAct.ReadHere) less))
          .toList();
    }
  }

  /** The faults of a standby, in addition to those of the network. */
  enum Injury {
    CRASH,
    PAUSE,
    ISOLATION,
    FULL_DISK
  }

  /** A standby has this fault for some time. */
  record Injure(String standby, Injury injury, Duration lasting) implements TogetherAct {
    public Injure {
      checkName(standby);
      Objects.requireNonNull(injury, "an injury is of some kind");
      Arguments.checkDuration("lasting", lasting);
    }

    Fault fault() {
      return switch (injury) {
        case CRASH -> new Fault.Crash(standby, null);
        case PAUSE -> new Fault.Pause(standby);
        case ISOLATION -> new Fault.Isolate(standby);
        case FULL_DISK -> new Fault.DiskFull(standby, 100);
      };
    }

    @Override
    public String words() {
      return standby + " meets " + injury.name().toLowerCase(Locale.ROOT).replace('_', ' ')
          + " for " + lasting.toMillis() + " ms";
    }

    @Override
    public List<Record> simpler() {
      return lasting.toMillis() > 1
          ? Stream.<Record>of(new Injure(standby, injury, lasting.dividedBy(2))).toList()
          : List.of();
    }
  }

  /** A standby is promoted, unless one was promoted before. */
  record PromoteStandby(String standby) implements TogetherAct {
    public PromoteStandby {
      checkName(standby);
    }

    @Override
    public String words() {
      return standby + " is promoted";
    }
  }
}
