package dev.understudy.replica;

import dev.understudy.replication.Configuration;
import dev.understudy.replication.ReplicationMessage.Standing;
import dev.understudy.replication.ReplicationMessage.Standing.Disks;
import dev.understudy.replication.ReplicationMessage.Survey;
import dev.understudy.replication.SurveyAnswers;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Gets a new epoch for a leader that has restarted, and may have lost entries that it shipped.
 *
 * <p>Nothing is acknowledged before it is on the leader's disk. So its log still has every
 * acknowledged write, unless another replica has led since. A majority that promises the new epoch
 * and knows of no later leader rules that out. The replica gives its own promise last, so an attempt
 * that fails does not keep it from following such a leader.
 */
final class Succession {
  private static final Duration INTERVAL = Duration.ofMillis(100);

  private final long ledEpoch;
  private final String self;
  private final List<String> peers;
  private final HostNode.Host host;

  // Volatile: after another restart, the others refuse this epoch and it asks for the next one.
  private final SortedMap<String, Disks> promises = new TreeMap<>();
  private long epoch;
  private boolean isReplaced;

  Succession(long ledEpoch, String self, List<String> peers, HostNode.Host host) {
    this.ledEpoch = ledEpoch;
    this.self = self;
    this.peers = peers;
    this.host = host;
    epoch = ledEpoch + 1;
  }

  /** The configuration with which the new epoch begins. The in-sync members stay the same. */
  Configuration first() {
    return new Configuration(
        epoch, 0, host.configuration().mode(), host.configuration().members());
  }

  /** Asks those that have not promised, in place of heartbeats: a later epoch ends both. */
  void ask() {
    if (!isReplaced) {
      peers.stream()
          .filter(peer -> !promises.containsKey(peer))
          .forEach(peer -> host.send(peer, new Survey(epoch)));
      host.setTimer("heartbeat", INTERVAL, this::ask);
    }
  }

  /** Takes an answer. True if its own promise, with these disks, would complete a majority. */
  boolean onStanding(String peer, Standing standing, Disks own) {
    if (Math.max(standing.lastEpoch(), standing.configuration().epoch()) > ledEpoch) {
      isReplaced = true;
    } else if (standing.promised() && standing.epoch() == epoch) {
      promises.put(peer, standing.disks());
    } else if (standing.epoch() >= epoch && !promises.containsKey(peer)) {
      epoch = standing.epoch() + 1;
      promises.clear();
    }
    SortedMap<String, Disks> all = new TreeMap<>(promises);
    all.put(self, own);
    SurveyAnswers.removeLost(all, disks -> disks);
    return !isReplaced && all.containsKey(self) && 2 * all.size() > peers.size() + 1;
  }
}
