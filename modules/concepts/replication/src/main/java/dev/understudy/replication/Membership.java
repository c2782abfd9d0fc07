package dev.understudy.replication;

import dev.understudy.replication.ReplicationMessage.Admit;
import dev.understudy.replication.ReplicationMessage.CatchingUp;
import dev.understudy.replication.ReplicationMessage.Configured;
import dev.understudy.replication.ReplicationMessage.Flushed;
import dev.understudy.replication.ReplicationMessage.Introduce;
import dev.understudy.replication.ReplicationMessage.Introduced;
import dev.understudy.replication.ReplicationMessage.Written;
import dev.understudy.replication.internal.SurveyAnswers;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Whether a replica is a member, and how a replica that has lost its disk becomes one again
 * (following Viewstamped Replication's recovery, Liskov and Cowling 2012, §4.3):
 *
 * <ol>
 *   <li>It promises nothing, does not lead and does not count, and asks the others which epoch they
 *       follow.
 *   <li>When so many have answered that every majority includes one of them, it accepts the latest
 *       epoch, and follows the leader of that or a later one.
 *   <li>A leader that has heard of the new disk no longer counts what the old one had. When the
 *       follower has everything that the leader had at that moment, the leader tells it so, and it
 *       is a member.
 * </ol>
 *
 * <p>A crash in between only costs time: the replica is not a member until that is durable.
 */
public final class Membership {
  /**
   * The number of a replica's disk, and what it knows about the disks of others. Messages about a
   * lost disk no longer count, even if they are still under way. Durable.
   *
   * <p>Without this, a quorum could combine what a replica said before it lost its disk with what
   * others said after they had told it their position (Michael and others, "Recovering Shared Objects
   * Without Stable Storage", 2017: their crash vectors).
   *
   * @param own the number of its own disk, counted from 1
   * @param joined whether it is a member with that disk
   * @param others the numbers of other replicas' disks by name, except for those that still have
   *     their first one
   */
  public record Disks(long own, boolean joined, SortedMap<String, Long> others) {
    /** A member that has its first disk and knows of none that was lost. */
    static final Disks FIRST = new Disks(1, true, new TreeMap<>());

    public Disks {
      others = Collections.unmodifiableSortedMap(new TreeMap<>(others));
    }

    /** Whether messages of this replica from this disk still count. */
    boolean counts(String name, long disk) {
      return disk >= others.getOrDefault(name, 1L);
    }

    /** Adds the number of another replica's disk. */
    Disks with(String name, long disk) {
      if (disk <= others.getOrDefault(name, 1L)) {
        return this;
      }
      SortedMap<String, Long> more = new TreeMap<>(others);
      more.put(name, disk);
      return new Disks(own, joined, more);
    }

    /** The same, as a member. */
    Disks asMember() {
      return new Disks(own, true, others);
    }

    @Override
    public String toString() {
      return "disk=" + own + (joined ? "" : " rejoining") + (others.isEmpty() ? "" : " " + others);
    }
  }

  /** The latest epoch and configuration that others follow. */
  record Latest(long epoch, Configuration configuration) {}

  private final List<String> others;
  private final Rules rules;
  private final HostNode.Host host;
  private Disks disks; // durable, or the data of a lost disk would count again
  private final SortedMap<String, Introduced> answers = new TreeMap<>(); // volatile: it asks again
  private boolean saidTooFew; // volatile: a remark for people

  /** Restores what was saved; an empty disk has nothing. */
  Membership(
      Optional<Disks> saved, int disk, List<String> others, Rules rules, HostNode.Host host) {
    disks = saved.orElse(new Disks(disk, disk == 1 || !rules.mustRejoin(), new TreeMap<>()));
    this.others = others;
    this.rules = rules;
    this.host = host;
  }

  boolean isMember() {
    return disks.joined();
  }

  Disks disks() {
    return disks;
  }

  /** Asks the replicas that have not answered as members. */
  void ask() {
    for (String other : others) {
      if (!answers.containsKey(other) || !answers.get(other).disks().joined()) {
        host.send(other, new Introduce(disks.own()));
      }
    }
  }

  /** Learns the number of a replica's disk. Returns whether it is new. */
  boolean learn(String name, long disk) {
    Disks more = disks.with(name, disk);
    boolean isNews = more != disks;
    if (isNews) {
      disks = more;
      host.save(disks);
    }
    return isNews;
  }

  /** Whether messages of this replica from this disk count. */
  boolean counts(String name, long disk) {
    return disks.counts(name, disk);
  }

  /** Returns the latest epoch and configuration as soon as enough others have answered. */
  Optional<Latest> onIntroduced(String from, Introduced told) {
    if (isMember() || told.to() != disks.own()) {
      return Optional.empty();
    }
    answers.put(from, told);
    answers
        .entrySet()
        .removeIf(e -> !disks.counts(e.getKey(), e.getValue().disks().own()));
    SurveyAnswers.removeLost(answers, Introduced::disks);
    List<Introduced> fromMembers =
        answers.values().stream().filter(answer -> answer.disks().joined()).toList();
    if (fromMembers.size() < rules.answersNeeded(others.size())) {
      sayIfTooFew();
      return Optional.empty();
    }
    answers.forEach((name, answer) -> learnFrom(name, answer.disks()));
    return Optional.of(new Latest(
        fromMembers.stream().mapToLong(Introduced::epoch).max().orElseThrow(),
        fromMembers.stream()
            .map(Introduced::configuration)
            .max(Configuration.BY_VERSION)
            .orElseThrow()));
  }

  private void learnFrom(String name, Disks known) {
    learn(name, known.own());
    known.others().forEach((other, disk) -> {
      if (!other.equals(host.self())) {
        learn(other, disk);
      }
    });
  }

  /** Reports that too many disks are lost, so nobody knows what those replicas had promised. */
  private void sayIfTooFew() {
    List<String> lost = new ArrayList<>();
    answers.forEach((name, answer) -> {
      if (!answer.disks().joined()) {
        lost.add(name);
      }
    });
    int needed = rules.answersNeeded(others.size());
    if (!saidTooFew && others.size() - lost.size() < needed) {
      saidTooFew = true;
      host.trace("cannot rejoin: " + needed + " of " + others + " must report their epochs, and "
          + String.join(" and ", lost) + (lost.size() == 1 ? " has" : " have")
          + " lost the disk, too: restore a backup");
    }
  }

  /** A leader says that this replica has caught up. Returns whether it is a member from now on. */
  boolean onAdmit(Admit admit) {
    if (isMember() || admit.disk() != disks.own()) {
      return false;
    }
    disks = disks.asMember();
    host.save(disks);
    host.trace("is a member again, on disk " + disks.own());
    return true;
  }

  /** Adds the number of the disk to an answer. A replica that is not a member only reports its position. */
  Record signed(Record answer) {
    if (answer instanceof Flushed flushed) {
      return isMember()
          ? new Flushed(flushed.epoch(), flushed.index(), flushed.applied(), disks.own())
          : new CatchingUp(flushed.epoch(), flushed.index(), disks.own());
    }
    return answer;
  }

  Written written(long epoch, long index) {
    return new Written(epoch, index, disks.own());
  }

  Configured configured(Configuration saved) {
    return new Configured(saved.epoch(), saved.version(), disks.own());
  }

  /** The replicas that have answered. */
  List<String> introducedTo() {
    return List.copyOf(answers.keySet());
  }
}
