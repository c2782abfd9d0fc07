import dev.understudy.cluster.Handlers;
import dev.understudy.cluster.Node;
import dev.understudy.failover.FailoverMessage.Check;
import dev.understudy.failover.FailoverMessage.Opinion;
import dev.understudy.failover.FailoverMessage.Route;
import dev.understudy.failover.FailoverMessage.Routed;
import dev.understudy.failover.Orchestrator.Settings;
import dev.understudy.fencing.Fence.Stop;
import dev.understudy.fencing.Fence.Stopped;
import dev.understudy.replication.Configuration;
import dev.understudy.replication.Mode;
import dev.understudy.replication.ReplicationMessage.Promote;
import dev.understudy.replication.ReplicationMessage.Promoted;
import dev.understudy.replication.ReplicationMessage.Standing;
import dev.understudy.replication.ReplicationMessage.Survey;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Replaces a failed leader. It watches the leader, fences it, surveys the members, and watches the
 * one that it has promoted. Messages get lost, so each step is repeated until it is done.
 *
 * <p>Everything that a handler saves is on disk before anything that it sends leaves the node.
 */
public class FailoverController extends Node {
  private static final Duration INTERVAL = Duration.ofMillis(100);
  private static final Duration PATIENCE = Duration.ofMillis(300);

  enum Phase {
    WATCH,
    FENCE,
    SURVEY
  }

  /** The latest epoch, the last member that was told to lead, and whether it is being replaced. */
  record Leadership(long epoch, String leader, boolean isReplaced) {}

  /** The state that tests can see. */
  record State(Phase phase, long epoch, String leader) {}

  private final Settings settings;

  // Durable, in a Leadership.
  private long epoch;
  private String leader;

  // Volatile.
  private Phase phase;
  private final SortedMap<String, Opinion> opinions = new TreeMap<>(); // by observer
  private final SortedSet<String> stopped = new TreeSet<>(); // the fences that have confirmed
  private final SortedMap<String, Standing> standings = new TreeMap<>(); // by member

  FailoverController(Settings settings) {
    this.settings = settings;
  }

  @Override
  protected Handlers handlers() {
    return Handlers.of()
        .on(Opinion.class, this::onOpinion)
        .on(Stopped.class, this::onStopped)
        .on(Standing.class, this::onStanding)
        .on(Promoted.class, this::onPromoted)
        .answers(Routed.class);
  }

  @Override
  protected void onStart() {
    Leadership last =
        load(Leadership.class).orElse(new Leadership(1, Collections.min(peers()), false));
    epoch = last.epoch();
    leader = last.leader();
    if (last.isReplaced()) {
      fence(); // it crashed during a failover, and does not know which fences have confirmed
    } else {
      watch();
    }
  }

  /** An observer says whether it suspects the leader. It may be the only one that does. */
  private void onOpinion(String observer, Opinion opinion) {
    if (phase != Phase.WATCH || opinion.epoch() != epoch) {
      return;
    }
    opinions.put(observer, opinion);
    // A failed leader must be replaced, but a broken link to an observer must not depose a
    // working one. The settings say how much agreement is enough.
  }

  /** A fence confirms that no leader of an epoch before this one can do harm any more. */
  private void onStopped(String fence, Stopped message) {
    // The failover must not go on while the old leader may still do harm, nor wait for more
    // fences than the settings demand. What does this message prove?
  }

  /** A member answers the survey: whether it promises you this epoch, and where its log ends. */
  private void onStanding(String member, Standing standing) {
    // The choice may rely only on logs that no earlier leader can extend any more.
  }

  /** Called when the members have had time to answer the survey. */
  private void choose() {
    // The next leader must have every acknowledged write; each is on the disks of a majority.
    // If the answers cannot prove that of any member, the failover must not get stuck.
  }

  // The code below is complete. Use it, and leave it as it is.

  /** Asks the observers, and repeats the order to lead, which the leader may have missed. */
  private void watch() {
    phase = Phase.WATCH;
    opinions.clear(); // an observer that has failed must not count
    settings.observers().forEach(observer -> send(observer, new Check(epoch, leader)));
    send(leader, new Promote(new Configuration(epoch, 0, Mode.QUORUM, peers())));
    setTimer("next", INTERVAL, this::watch);
  }

  private void onPromoted(String member, Promoted message) {
    if (phase == Phase.WATCH && message.epoch() == epoch) {
      send(settings.router(), new Route(epoch, leader));
    }
  }

  /** Each attempt has an epoch of its own, which is never used again. */
  private void beginEpoch() {
    epoch++;
    save(new Leadership(epoch, leader, true));
  }

  private void fence() {
    phase = Phase.FENCE;
    beginEpoch();
    stopped.clear();
    sendStop();
  }

  private void sendStop() {
    settings.fences().forEach(fence -> send(fence, new Stop(leader, epoch)));
    setTimer("next", PATIENCE, this::sendStop);
  }

  private void survey() {
    phase = Phase.SURVEY;
    beginEpoch();
    standings.clear();
    peers().forEach(member -> send(member, new Survey(epoch)));
    setTimer("next", PATIENCE, this::choose);
  }

  private void promote(String member) {
    leader = member;
    save(new Leadership(epoch, leader, false));
    watch();
  }

  @Override
  public State state() {
    return new State(phase, epoch, leader);
  }
}
