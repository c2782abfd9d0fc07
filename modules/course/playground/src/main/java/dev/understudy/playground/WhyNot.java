package dev.understudy.playground;

import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.ClusterProbe;
import dev.understudy.cluster.NodeView;
import dev.understudy.cluster.fault.Fault;
import dev.understudy.cluster.internal.control.EngineAccess;
import dev.understudy.failover.Orchestrator;
import dev.understudy.fencing.FencedStorage;
import dev.understudy.replication.Operator;
import dev.understudy.zoo.games.BasketGame.Shop;
import dev.understudy.zoo.games.Match;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** Says in one line why a mission is not won yet: the first thing that the run lacks. It only reads. */
final class WhyNot {
  private static final String WRITE = "x+= "; // and its number, as a view shows it

  private final Cluster cluster;
  private final Match match;
  private final List<Scene.Span> spans;
  private final Duration held;
  private final Map<String, NodeView> views = new TreeMap<>();
  private final List<String> members;
  private final List<String> leaders; // the latest term first

  /** Looks at a run in which the promise of the goal has been broken for the time {@code held}. */
  WhyNot(Cluster cluster, Match match, List<Scene.Span> spans, Duration held) {
    this.cluster = cluster;
    this.match = match;
    this.spans = spans;
    this.held = held;
    cluster.view().nodes().forEach(view -> views.put(view.name(), view));
    members = cluster.members();
    leaders = cluster.leaders();
  }

  /** For a run that a node has ended, because it found another promise broken. */
  static String afterEnd(Verdict last) {
    return "another broken promise has ended the run: " + last.words() + ". Go back in time.";
  }

  String of(String mission) {
    if (!views.keySet().containsAll(members) || cluster.now().toMillis() < LiveRun.CHECK_MILLIS) {
      return "the run has only just begun.";
    }
    List<String> starting = views.keySet().stream().filter(this::isStarting).toList();
    if (!starting.isEmpty()) {
      return starting.get(0) + " is starting. Press Play if the run is paused.";
    }
    return switch (mission) {
      case "unsynced-write" -> backup("athens", 1);
      case "lost-disk" -> backup("vault", 1);
      case "stale-backup" -> backup("vault", 10);
      case "lost-write" -> lostWrite();
      case "stalled-writes" -> stalledWrites();
      case "false-alarm" -> falseAlarm();
      case "two-coordinators" -> twoCoordinators();
      case "double-vote" -> doubleVote();
      case "stale-leader" -> staleLeader();
      case "stuck-failover" -> stuckFailover();
      case "split-brain", "defeat-lease" -> overwrite();
      case "fast-clock" -> fastClock();
      case "lost-item" -> lostItem();
      case "wrong-parts" -> wrongParts();
      default -> throw new IllegalStateException("WhyNot has no line for the mission " + mission);
    };
  }

  /** The mission is to lose this many writes, which the disk of the node {@code safe} lacks. */
  private String backup(String safe, int needed) {
    int lost = match.ledger().lost().size();
    if (views.get("athens").role().equals("restoring") && !isDown("athens")) {
      return "athens does not serve yet: it is waiting for its backup from the vault.";
    } else if (isDown("athens")) {
      boolean isWiped =
          new ClusterProbe(cluster).faults().containsValue(new Fault.DiskLost("athens"));
      long servedUntil =
          (long) reigns().stream().mapToDouble(Scene.Span::to).max().orElse(0);
      long gone = match.ledger().lostSince(Duration.ofMillis(servedUntil));
      return gone >= needed
          ? "you have lost %s, but athens is still down. Restart it.".formatted(writes(gone))
          : gone > 0
              ? "a restore will lose only %s, not ten.".formatted(writes(gone))
              : "every acknowledged write is "
                  + (isWiped ? "in the vault, or on its way." : "on the disk of athens.");
    } else if (lacks("athens") > 0) {
      return unread("athens");
    }
    return (lost > 0
            ? "you have lost only " + writes(lost) + (lost < needed ? "" : " in several restores")
                + ", and "
            : "athens still has every write, and ")
        + (safe.equals("vault") ? "the vault" : "its disk") + " lacks " + writes(lacksOnDisk(safe))
        + ".";
  }

  private String lostWrite() {
    Operator.State operator = cluster.state("operator", Operator.State.class);
    if (!leaders.isEmpty() && lacks(leaders.get(0)) > 0) {
      return unread(leaders.get(0));
    } else if (operator.isPromoting()) {
      return operator.answers().size() > members.size() / 2
          ? "a majority has answered the operator. It waits up to 0.5 s for the rest, and then promotes."
          : "the operator is still asking the replicas. It needs answers from a majority, and has "
              + operator.answers().size() + ".";
    }
    List<String> behind = members.stream().filter(node -> lacks(node) > 0).toList();
    return behind.size() < members.size() - 1
        ? "a follower has every acknowledged write, and the operator would promote that one."
        : "%s lack acknowledged writes, but neither has been promoted.".formatted(names(behind));
  }

  private String stalledWrites() {
    if (held.toMillis() > 50) { // a working follower answers sooner
      return "a majority has had alice's write for " + seconds(held)
          + ". Keep her waiting for 1 s.";
    } else if (leaders.stream().allMatch(this::isPaused)) {
      return "no leader is working. That stops every design, not only this one.";
    }
    return match.ledger().outages().stream().anyMatch(outage -> outage.to().equals(cluster.now()))
        ? "alice waits, but the leader knows of no majority that has her write."
        : match.isByHand()
            ? "alice has no write to wait for. Send one."
            : "alice does not wait: the leader gets an answer from every follower.";
  }

  private String falseAlarm() {
    Scene.Span fault = spans.stream()
        .filter(span -> !span.kind().equals("leads"))
        .max(Comparator.comparingDouble(Scene.Span::to))
        .orElse(new Scene.Span("", "", 0, 0, 0));
    if (fault.to() - fault.from() > Goal.MAX_HICCUP.toMillis()) {
      return "a fault of more than 0.5 s is no hiccup. Heal all, let it settle, and be quicker.";
    } else if (Goal.isElectingAgain(cluster) || leaders.size() > 1) {
      return "an election has begun, but it is a false alarm only if your faults end within 0.5 s.";
    }
    return "every follower has heard a heartbeat before its timeout ran out.";
  }

  private String twoCoordinators() {
    if (leaders.isEmpty()) {
      return "nobody leads now. A coordinator that has crashed does not count.";
    }
    return Goal.isElectingAgain(cluster)
        ? "an election is running, and no second node has won it yet."
        : "only %s leads. Another takes over when it hears from no later name, while %<s still runs."
            .formatted(leaders.get(0));
  }

  private String doubleVote() {
    long term = reigns().stream().mapToLong(Scene.Span::term).max().orElse(0);
    List<String> remember = members.stream()
        .filter(node -> !isDown(node) && views.get(node).term() >= term)
        .toList();
    if (term == 0) {
      return "nobody has won a term yet, so none can be won twice.";
    } else if (remember.size() > members.size() / 2) {
      return "%s remember term %s, so the next election is for a new one."
          .formatted(names(remember), term);
    }
    return "a majority has forgotten term %s, but has not elected anybody. ".formatted(term)
        + (members.stream().anyMatch(this::isDown)
            ? "Crashed nodes do not vote."
            : "A message from a node that remembers would remind them.");
  }

  private String staleLeader() {
    List<String> behind = members.stream().filter(node -> lacks(node) > 0).toList();
    if (behind.isEmpty()) {
      return "every node has every acknowledged write, so any of them may lead.";
    } else if (leaders.isEmpty()) {
      return "%s is behind, but has not won an election. It must ask a voter before that one campaigns."
          .formatted(behind.get(0));
    }
    return behind.contains(leaders.get(0))
        ? leaders.get(0) + " fell behind after its election. It must win one while it is behind."
        : "%s is behind, but the leader is %s, which has every entry."
            .formatted(behind.get(0), leaders.get(0));
  }

  private String stuckFailover() {
    if (!cluster.isRunning("orchestrator")) {
      return "the orchestrator is down, so it waits for nothing.";
    } else if (isPaused("orchestrator")) {
      return "the orchestrator is paused, so it waits for you, and not for its fence.";
    } else if (orchestrator().phase() == Orchestrator.Phase.FENCE) {
      return "the orchestrator has waited " + seconds(held)
          + " for the power switch. It takes 2 s.";
    }
    return orchestrator().epoch() > 1
        ? "the power switch has answered, so the failover went past the fence."
        : "the orchestrator has heard of no suspicion, so it needs no fence.";
  }

  private String overwrite() {
    if (!cluster.isRunning("storage")
        || isPaused("storage")
        || !cluster.isRunning("orchestrator")) {
      return "it takes a working storage, and an orchestrator that promotes a successor.";
    }
    String successor = orchestrator().leader();
    List<Scene.Span> former =
        reigns().stream().filter(span -> !span.node().equals(successor)).toList();
    if (former.isEmpty()) {
      return reigns().stream().anyMatch(span -> span.term() > 1)
          ? "the orchestrator still reaches %s and has promoted it again, so it has no successor."
              .formatted(successor)
          : orchestrator().epoch() > 1
              ? "the failover has not promoted a successor yet."
              : "the orchestrator has heard of no suspicion, so " + successor
                  + " has no successor.";
    }
    Scene.Span old = former.get(former.size() - 1);
    if (isDown(old.node())) {
      return "the old leader is down, and writes nothing.";
    } else if (!leaders.contains(old.node())) {
      return "the old leader has heard of the new epoch, and has stepped down.";
    } else if (cluster.network().isCut(old.node(), "storage")) {
      return "the old leader cannot reach the storage.";
    } else if (cluster.state("storage", FencedStorage.State.class).accepted().stream()
        .noneMatch(write -> write.epoch() > old.term())) {
      return "the successor has written no checkpoint yet, so there is nothing to overwrite.";
    } else if (isPaused(old.node())) {
      return "the old leader is paused, and writes nothing until you resume it.";
    }
    return views.containsKey("lock")
        ? "the old leader's lease has ended by its own clock, so it has stopped writing."
        : "the old leader's next checkpoint has not arrived yet.";
  }

  private String fastClock() {
    ClusterProbe probe = new ClusterProbe(cluster);
    if (probe.faults().values().stream()
        .noneMatch(fault -> fault instanceof Fault.Skew || fault instanceof Fault.Drift)) {
      return "all clocks agree, so a later write gets a later stamp.";
    }
    return match.isByHand()
        ? "alice has stopped. It takes a write at a fast clock, and then one at a slower clock."
        : "no write has reached a replica that holds a stamp later than its own clock.";
  }

  private String lostItem() {
    boolean hasRemoved =
        match.acts().stream().anyMatch(act -> act instanceof Shop shop && !shop.adds());
    boolean hasTea = (match.note("athens") + match.note("byzantium")).contains("tea");
    if (hasRemoved && (!hasTea || !match.ledger().lost().isEmpty())) {
      return "you have removed milk, so its loss does not count. Lose the tea, or start over.";
    } else if (members.stream().anyMatch(node -> isDown(node) || isPaused(node))) {
      return "a replica is not working, so the baskets cannot be merged.";
    }
    return match.note("athens").equals(match.note("byzantium"))
        ? "both baskets are the same. A merge drops nothing unless both were changed apart."
        : "the baskets differ, but the replicas have not merged them yet.";
  }

  private String wrongParts() {
    if (!cluster.isRunning("storage")) {
      return "it takes a working storage.";
    } else if (!Goal.isOverwritten(cluster)) {
      return (match.ledger().lost().isEmpty() ? "" : "a write is lost, but ")
          + "no checkpoint is overwritten. That takes two leaders that both reach the storage.";
    }
    return !leaders.isEmpty() && lacks(leaders.get(0)) > 0
        ? unread(leaders.get(0))
        : "a checkpoint is overwritten, but alice has missed no acknowledged write.";
  }

  /** A leader lacks acknowledged writes, and alice does not know it yet. */
  private String unread(String leader) {
    String reason = leaders.size() > 1
        ? "The old leader still answers alice."
        : cluster.network().isCut("alice", leader) || cluster.network().isCut(leader, "alice")
            ? "Alice is cut off from that leader."
            : isPaused(leader)
                ? "That leader is paused."
                : "Alice will notice with her next write.";
    return "the log of %s lacks %s, but nobody has read it back. %s"
        .formatted(leader, writes(lacks(leader)), reason);
  }

  /** How many acknowledged writes that nobody has missed yet are absent from this node's log. */
  private long lacks(String node) {
    return lacks(node, Long.MAX_VALUE);
  }

  private long lacksOnDisk(String node) {
    return lacks(node, views.get(node).commitIndex());
  }

  private long lacks(String node, long lastIndex) {
    var tail = views.get(node).log(); // a view has only the end of a long log
    List<Integer> present = tail.stream()
        .filter(entry -> entry.index() <= lastIndex && entry.text().startsWith(WRITE))
        .map(entry -> Integer.valueOf(entry.text().substring(WRITE.length())))
        .toList();
    int first = present.isEmpty() || tail.get(0).index() == 1 ? 0 : present.get(0);
    List<Integer> lost = match.ledger().lost();
    return match.ledger().acknowledged().tailMap(first).keySet().stream()
        .filter(write -> !present.contains(write) && !lost.contains(write))
        .count();
  }

  /** The times in which a member led, by their term. */
  private List<Scene.Span> reigns() {
    return spans.stream()
        .filter(span -> span.kind().equals("leads"))
        .sorted(Comparator.comparingLong(Scene.Span::term))
        .toList();
  }

  private Orchestrator.State orchestrator() {
    return cluster.state("orchestrator", Orchestrator.State.class);
  }

  private boolean isDown(String node) {
    return views.get(node).status() == NodeView.Status.DOWN;
  }

  private boolean isStarting(String node) {
    return isDown(node) && !EngineAccess.member(cluster, node).hasCrashed();
  }

  private boolean isPaused(String node) {
    return views.get(node).status() == NodeView.Status.PAUSED;
  }

  private static String names(List<String> nodes) {
    return nodes.size() > 2 ? "all nodes" : String.join(" and ", nodes);
  }

  private static String writes(long count) {
    return (count == 0 ? "no" : count) + " acknowledged write" + (count == 1 ? "" : "s");
  }

  private static String seconds(Duration time) {
    return String.format(Locale.ROOT, "%.1f s", (time.toMillis() - time.toMillis() % 100) / 1e3);
  }
}
