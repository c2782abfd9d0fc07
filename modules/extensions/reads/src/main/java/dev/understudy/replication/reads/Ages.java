package dev.understudy.replication.reads;

import dev.understudy.cluster.Position;
import dev.understudy.replication.reads.ReadMessage.Age;
import dev.understudy.replication.reads.ReadMessage.AskAge;
import dev.understudy.replication.reads.ReadMessage.Confirm;
import dev.understudy.replication.reads.ReadMessage.Confirmed;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Determines how old the knowledge of a replica is, by its own clock alone. A leader asks the other
 * members: if a majority knows of no later epoch, no other leader had committed anything at the time
 * of the question. Every other replica asks the one that it follows, which answers with its own age,
 * and so on up to the leader.
 *
 * <p>It asks only while a reader is waiting, and at most once per interval.
 *
 * <p>An answer says: the log up to this entry contains everything that was committed a certain time
 * before a certain moment. It applies to the replica's own data as soon as the replica has that
 * entry. Of the answers that do not apply yet, the oldest and the newest are kept. The oldest applies
 * soon, even if newer ones keep arriving.
 */
final class Ages {
  /** The minimum time between two questions, which is that between two heartbeats of a leader. */
  static final Duration INTERVAL = Duration.ofMillis(50);

  private static final Duration PATIENCE = Duration.ofSeconds(1);
  private static final int MOST_ROUNDS = 32; // an answer that is later than this is useless

  /** A question: to the members, by a leader of this epoch, or to the upstream, in epoch 0. */
  private record Round(long epoch, Position committed, int members, List<String> confirming) {}

  /** A replica that follows this one and waits for its age. */
  private record Asker(AskAge question, Duration until) {}

  /** Everything that was committed {@code age} before {@code since} is in the log up to this entry. */
  private record Known(Duration since, Duration age, Position committed) {}

  private final ReadHost host;
  private final ReadRules rules;

  // A round is identified by its time, so answers to an earlier incarnation belong to none.
  private final TreeMap<Duration, Round> rounds = new TreeMap<>();
  private final TreeMap<String, Asker> askers = new TreeMap<>();
  private Duration lastAsked;

  private Known held; // applies to the data of this replica; null if there is none, like the others
  private Known next; // the oldest that does not apply yet
  private Known freshest; // the newest that does not apply yet

  Ages(ReadHost host, ReadRules rules) {
    this.host = host;
    this.rules = rules;
  }

  /** Whether a replica that follows this one is waiting. */
  boolean isAsked() {
    return !askers.isEmpty();
  }

  /** Begins a round, unless the last one is too recent. */
  void ask() {
    Duration now = host.now();
    if (lastAsked != null && now.minus(lastAsked).compareTo(INTERVAL) < 0) {
      return;
    }
    ReadHost.Role role = host.role();
    if (!role.upstream().isEmpty()) {
      begin(now, new Round(0, Position.NONE, 0, List.of()));
      host.send(role.upstream(), new AskAge(now));
    } else if (role.mayVouch()) {
      long committed = host.committed();
      Position position = new Position(host.epochAt(committed), committed);
      Round round = new Round(role.epoch(), position, role.others().size() + 1, new ArrayList<>());
      begin(now, round);
      role.others().forEach(other -> host.send(other, new Confirm(role.epoch(), now)));
      count(now, round);
    }
  }

  private void begin(Duration now, Round round) {
    lastAsked = now;
    rounds.put(now, round);
    if (rounds.size() > MOST_ROUNDS) {
      rounds.pollFirstEntry();
    }
  }

  void onAskAge(String from, AskAge question) {
    askers.put(from, new Asker(question, host.now().plus(PATIENCE)));
    Known best = best();
    if (best != null && age(best, host.now()).compareTo(INTERVAL) <= 0) {
      answerAll();
    } else {
      ask();
    }
  }

  void onAge(Age answer) {
    if (rounds.remove(answer.asked()) != null) {
      hear(answer.asked(), rules.heard(answer.age()), answer.committed());
    }
  }

  /** A member that knows of a later epoch does not answer: another leader may have committed entries. */
  void onConfirm(String leader, Confirm question) {
    if (host.role().isMember() && question.epoch() == host.role().epoch()) {
      host.send(leader, new Confirmed(question.epoch(), question.asked()));
    }
  }

  void onConfirmed(String from, Confirmed answer) {
    Round round = rounds.get(answer.asked());
    if (round != null && round.epoch == answer.epoch() && !round.confirming.contains(from)) {
      round.confirming.add(from);
      count(answer.asked(), round);
    }
  }

  private void count(Duration asked, Round round) {
    if (rules.isConfirmed(round.confirming.size() + 1, round.members)) {
      rounds.remove(asked);
      hear(asked, Duration.ZERO, round.committed);
    }
  }

  private void hear(Duration asked, Duration age, Position committed) {
    Known heard = new Known(rules.since(asked, host.now()), age, committed);
    if (next == null) {
      next = heard;
    } else {
      freshest = fresher(freshest, heard);
    }
    answerAll();
  }

  private void answerAll() {
    askers.forEach((name, asker) -> {
      Known best = best();
      Duration age = rules.told(age(best, host.now()));
      host.send(name, new Age(asker.question.asked(), age, best.committed));
    });
    askers.clear();
  }

  /** Asks again for the replicas that wait, and forgets those that have waited long: they ask again. */
  void tick() {
    askers.values().removeIf(asker -> asker.until.compareTo(host.now()) <= 0);
    if (isAsked()) {
      ask();
    }
  }

  /**
   * The maximum age, at this moment, of the data up to this index: it contains everything that was
   * committed longer ago. Null if that is unknown.
   *
   * @param holds whether the replica has applied the entry at a position
   */
  Duration ageAt(Duration moment, long index, Predicate<Position> holds) {
    if (held != null && !holds.test(held.committed)) {
      held = null; // the entry was removed, so this is about another log
    }
    if (freshest != null && holds.test(freshest.committed)) {
      held = fresher(held, freshest);
      next = null;
      freshest = null;
    } else if (next != null && holds.test(next.committed)) {
      held = fresher(held, next);
      next = freshest;
      freshest = null;
    }
    return held == null || held.committed.index() > index ? null : age(held, moment);
  }

  private Known best() {
    return fresher(fresher(held, next), freshest);
  }

  /** The age at this moment. What was learned later was not younger then than when it was learned. */
  private Duration age(Known known, Duration moment) {
    Duration elapsed = moment.minus(known.since);
    return elapsed.isNegative() ? known.age : rules.atMost(elapsed).plus(known.age);
  }

  private Known fresher(Known one, Known other) {
    if (one == null || other == null) {
      return one == null ? other : one;
    }
    Duration later = one.since.compareTo(other.since) > 0 ? one.since : other.since;
    return age(one, later).compareTo(age(other, later)) < 0 ? one : other;
  }
}
