package dev.understudy.replication;

import dev.understudy.cluster.Handlers;
import dev.understudy.cluster.Node;
import dev.understudy.cluster.Outcome;
import dev.understudy.replication.ReplicationMessage.NotSwitched;
import dev.understudy.replication.ReplicationMessage.Promote;
import dev.understudy.replication.ReplicationMessage.Promoted;
import dev.understudy.replication.ReplicationMessage.Standing;
import dev.understudy.replication.ReplicationMessage.Survey;
import dev.understudy.replication.ReplicationMessage.Switch;
import dev.understudy.replication.ReplicationMessage.Switched;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A scripted operator that is told of a failure, needs a fixed time to react, and then promotes the
 * most up-to-date member. It detects no failures itself.
 *
 * <p>It first asks the members to follow no epoch before a new one, which stops the old leader at
 * each member that promises this, and only then compares them. When a majority has promised, the
 * member among them with the latest (epoch, index) becomes the leader (O3).
 *
 * <p>It decides the {@link Configuration} with which an epoch begins. With SYNC only a member of
 * the latest configuration may lead, and members that did not promise are removed before a write is
 * acknowledged without them. So the same promotion also helps if a follower does not answer.
 * That needs {@code Replica}s: see {@link Mode#SYNC}.
 *
 * <p>It also asks the leader to change the mode.
 */
public class Operator extends Node {
  private static final Duration PATIENCE = Duration.ofMillis(500);

  /** How long a leader may take to change the mode. */
  private static final Duration MOST_PATIENCE = Duration.ofSeconds(10);

  /**
   * The state as seen by tests and tools: the last epoch that it tried, the replica that it
   * promoted last, the number of answers that it needs, the answers so far, and whether it is at
   * work.
   */
  public record State(
      long epoch,
      String promoted,
      int pending,
      SortedMap<String, Standing> answers,
      boolean isPromoting) {}

  private final SortedMap<String, Standing> answers = new TreeMap<>();
  private long epoch = 1;
  private int pending;
  private String promoted = "";
  private Promise<String> waiting;
  private long orders;
  private ModeChange change; // the last one; null if there was none

  /**
   * Promotes a new leader after the operator's reaction time, and retries until that succeeds.
   *
   * @return the name of the new leader; fails if this operator is already promoting one
   */
  public Future<String> promoteAfter(Duration reaction) {
    return begin(promise -> {
      if (waiting != null) {
        promise.fail(self() + " is promoting already: wait until that is done");
        return;
      }
      waiting = promise;
      setTimer("react", reaction, this::survey);
    });
  }

  /**
   * Asks the leader to change to this mode.
   *
   * @return the mode, when only that applies; fails if there is no leader, if another change is in
   *     progress, or if it takes too long, in which case the mode may still change later
   */
  public Future<Mode> switchTo(Mode mode) {
    return begin(promise -> {
      if (change != null && !change.isOver()) {
        promise.fail(self() + " is switching the mode already: wait until that is done");
        return;
      }
      change = new ModeChange(++orders, mode, peers().size(), promise);
      peers().forEach(member -> send(member, new Switch(orders, mode)));
      ModeChange mine = change;
      setTimer("switch", MOST_PATIENCE, () -> mine.giveUp(MOST_PATIENCE.toSeconds()));
    });
  }

  @Override
  protected Handlers handlers() {
    return Handlers.of(Switched.class, NotSwitched.class)
        .on(Switched.class, (_, switched) -> change.onSwitched(switched.order()))
        .on(NotSwitched.class, (_, answer) -> change.onNotSwitched(answer))
        .answers(Standing.class, Promoted.class);
  }

  @Override
  public State state() {
    return new State(epoch, promoted, pending, new TreeMap<>(answers), waiting != null);
  }

  private void survey() {
    epoch++;
    answers.clear();
    pending = peers().size();
    for (String member : peers()) {
      ask(
          member,
          new Survey(epoch),
          PATIENCE,
          Standing.class,
          outcome -> onAnswer(member, outcome));
    }
  }

  private void onAnswer(String member, Outcome<Standing> outcome) {
    if (outcome instanceof Outcome.Ok(Standing standing)) {
      answers.put(member, standing);
    }
    if (--pending == 0) {
      choose();
    }
  }

  /**
   * Counts only members that promised this epoch to this operator, so no other operator can have a
   * majority for it.
   */
  private void choose() {
    long latest = answers.values().stream().mapToLong(Standing::epoch).max().orElse(0);
    String rejoining = rejoining();
    removeLost(answers);
    answers.values().removeIf(standing -> !standing.promised());
    int needed = answersNeeded(peers().size());
    SortedMap<String, Standing> counted =
        new SurveyAnswers(answers, peers().size()).counted(needed);
    answers.keySet().retainAll(counted.keySet());
    if (answers.size() < needed) {
      again("only " + answers.size() + " of " + peers().size() + " promise" + rejoining);
      epoch = Math.max(epoch, latest); // a member may follow a later epoch
      return;
    }
    SortedMap<String, Standing> candidates = mayLead(answers);
    if (candidates.isEmpty()) {
      again("nobody of " + configuration(answers).members() + " promises");
    } else {
      promote(choice(candidates), first(candidates));
    }
  }

  private String rejoining() {
    List<String> names = answers.entrySet().stream()
        .filter(answer -> !answer.getValue().disks().joined())
        .map(Map.Entry::getKey)
        .toList();
    return names.isEmpty()
        ? ""
        : ", and " + String.join(" and ", names)
            + (names.size() == 1
                ? " has lost its disk and rejoins"
                : " have lost their disks and rejoin");
  }

  /** Ignores promises that a member made with a disk that is lost by now. */
  protected void removeLost(SortedMap<String, Standing> standings) {
    SurveyAnswers.removeLost(standings, Standing::disks);
  }

  /** The configuration with which the epoch begins. */
  private Configuration first(SortedMap<String, Standing> candidates) {
    Mode mode = configuration(answers).mode();
    List<String> members = mode == Mode.SYNC ? List.copyOf(candidates.keySet()) : peers();
    return new Configuration(epoch, 0, mode, members);
  }

  private void again(String reason) {
    trace(reason + ": promotes nobody");
    setTimer("again", random().nextBoolean() ? PATIENCE : PATIENCE.dividedBy(3), this::survey);
  }

  /** All members or, with SYNC, those in sync, with which the new epoch then begins. */
  protected SortedMap<String, Standing> mayLead(SortedMap<String, Standing> standings) {
    SortedMap<String, Standing> candidates = new TreeMap<>(standings);
    candidates.keySet().retainAll(configuration(standings).members());
    return candidates;
  }

  /**
   * The latest configuration that any of a majority knows. Nothing was acknowledged only by a later
   * one, because a configuration takes effect only when a majority has saved it.
   */
  private static Configuration configuration(SortedMap<String, Standing> standings) {
    return standings.values().stream()
        .map(Standing::configuration)
        .max(Configuration.BY_VERSION)
        .orElseThrow();
  }

  /**
   * The number of members that must have promised before one of them is promoted: a majority, which
   * has a member in common with every other majority, including those that acknowledged writes.
   */
  protected int answersNeeded(int members) {
    return members / 2 + 1;
  }

  /** The member with the latest (epoch, index), or the first by name if several are equal. */
  protected String choice(SortedMap<String, Standing> standings) {
    return new SurveyAnswers(standings, standings.size()).mostRecent().orElseThrow();
  }

  private void promote(String member, Configuration first) {
    ask(member, new Promote(first), PATIENCE, Promoted.class, outcome -> {
      if (outcome.isOk()) {
        promoted = member;
        Promise<String> done = waiting;
        waiting = null;
        done.complete(member);
      } else {
        survey();
      }
    });
  }

  /** An operator's request to change the mode, and its progress. */
  private static final class ModeChange {
    private final long order;
    private final Mode mode;
    private final Promise<Mode> promise;
    private int unanswered;
    private String reason = "";

    ModeChange(long order, Mode mode, int members, Promise<Mode> promise) {
      this.order = order;
      this.mode = mode;
      this.promise = promise;
      unanswered = members;
    }

    boolean isOver() {
      return promise.future().isComplete();
    }

    void onSwitched(long answered) {
      if (answered == order) {
        promise.tryComplete(mode);
      }
    }

    /** Fails only when all members have refused, because a leader that refuses may be a deposed one. */
    void onNotSwitched(NotSwitched answer) {
      if (answer.order() != order) {
        return;
      }
      reason = answer.reason().isEmpty() ? reason : answer.reason();
      if (--unanswered == 0) {
        promise.tryFail(
            reason.isEmpty() ? "nobody leads: promote somebody, then switch the mode" : reason);
      }
    }

    void giveUp(long seconds) {
      promise.tryFail((reason.isEmpty() ? "" : reason + "; ") + "no leader has switched to " + mode
          + " within " + seconds + " s, though it may still do so: look at its status");
    }
  }
}
