package dev.understudy.display.internal.live;

import dev.understudy.cluster.NodeView;
import dev.understudy.cluster.Outcome;
import dev.understudy.cluster.SteadyWriter;
import dev.understudy.cluster.internal.BackupClient;
import dev.understudy.cluster.internal.FaultText;
import dev.understudy.cluster.internal.LostWrites;
import dev.understudy.cluster.internal.Traces;
import dev.understudy.cluster.internal.TypedKey;
import dev.understudy.cluster.internal.live.Endings;
import dev.understudy.cluster.internal.live.Endings.Stonith;
import dev.understudy.cluster.live.NodeSummary;
import dev.understudy.cluster.live.Notice;
import dev.understudy.cluster.trace.TraceEvent;
import dev.understudy.cluster.trace.TraceEvent.FaultKind;
import dev.understudy.display.internal.live.NodeRow.State;
import dev.understudy.display.internal.live.Spans.Span;
import dev.understudy.display.internal.markup.RoleColours;
import dev.understudy.storage.Command;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What is known about the nodes, faults and clients of a cluster. Its size is bounded: the
 * rows forget their oldest spans, and only the totals cover a long run.
 */
public final class Story {
  public static final String OTHERS = "other clients";
  private static final int MAX_CLIENTS = 4;
  private static final int MAX_ROLES = 32;
  private static final String CRASHES = " crashes";

  record News(long at, String text, Tone tone) {}

  /** The text of a bar, and what remains of it if there is little room. */
  record Label(String whole, String brief) {}

  /** A fault, and the node in whose own row it shows; "" if there is none. */
  record Trouble(Label label, String victim) {}

  final Map<String, NodeRow> nodes = new LinkedHashMap<>();
  final Map<String, ClientRow> clients = new LinkedHashMap<>();
  final Map<String, AlarmRow> alarms = new LinkedHashMap<>();
  final Map<Long, Span<Trouble>> faults = new LinkedHashMap<>(); // in effect, by number
  final Spans<Trouble> endedFaults = new Spans<>();
  final Marks backups = new Marks();
  final Highlights highlights = new Highlights();
  final Logs logs = new Logs(this);
  public final Copies copies = new Copies();

  private final Endings endings;
  private final Newsreel news = new Newsreel();
  private final Set<String> roles = new LinkedHashSet<>(); // the first that nodes have had
  private String termName = "epoch";
  private final long[] timeWithLeaders = new long[3]; // none, one, several; from the first on
  private long gaps; // without a leader
  private boolean isInGap;
  private boolean hasLed;
  private boolean hasOtherCalls; // than reads and writes of keys
  private long delayEndedAt = -FoldedAxis.SECOND;
  private OptionalLong firstLeaderAt = OptionalLong.empty(); // also if the trace has not kept it
  private long now;
  private long unknownUntil; // the trace had forgotten this time before the story began
  private boolean lacksMessages; // the same for early messages only
  private long changes; // of roles and faults, any of which may lose a write

  public Story(Endings endings) {
    this.endings = endings;
  }

  static String seconds(long nanos) {
    if (nanos > 0 && nanos < 95_000_000) { // a time that is not zero never looks as if it were
      return Math.max(1, nanos / 1_000_000) + " ms";
    }
    return String.format(Locale.ROOT, "%.1f s", nanos / 1e9);
  }

  /** Events of different threads may arrive slightly out of order, but time never goes back. */
  public void advanceTo(long at) {
    if (at > now && hasLed) {
      int leaders = Math.min(2, leaders().size());
      timeWithLeaders[leaders] += at - now;
      gaps += leaders == 0 && !isInGap ? 1 : 0;
      isInGap = leaders == 0;
    }
    now = Math.max(now, at);
    nodes.values().forEach(this::countIfAwake);
  }

  public void read(TraceEvent event) {
    if (Traces.isHistoryMark(event)) {
      unknownUntil = Traces.forgottenUntilNanos(event);
    }
    lacksMessages |= Traces.isMark(event);
    NodeRow actor = nodes.get(event.where());
    if (actor != null && actor.waking != null) {
      actor.waking.read(event);
    }
    advanceTo(Math.max(event.atNanos(), unknownUntil));
    if (event instanceof TraceEvent.RoleChanged
        || event instanceof TraceEvent.FaultBegan
        || event instanceof TraceEvent.FaultEnded) {
      changes++;
    }
    if (event instanceof TraceEvent.Joined e && !e.client()) {
      node(e.node());
    } else if (event instanceof TraceEvent.Started e) {
      onStart(e.node(), e.incarnation());
    } else if (event instanceof TraceEvent.RoleChanged e) {
      node(e.node()).tracesRoles = true;
      onRole(e.node(), e.role(), e.epoch());
    } else if (event instanceof TraceEvent.Noted e) {
      onNote(e);
    } else if (event instanceof TraceEvent.FaultBegan e) {
      onFault(e);
    } else if (event instanceof TraceEvent.FaultEnded e) {
      onEnd(e);
    } else if (event instanceof TraceEvent.ClientCalled e && !isAudit(e)) {
      onCall(e);
    } else if (event instanceof TraceEvent.ClientReturned e && !isAudit(e)) {
      onReturn(e);
    }
  }

  /** Takes from the first summaries what the trace does not say, and so has no known time. */
  public void complete(long at, List<NodeSummary> summaries) {
    advanceTo(at);
    for (NodeSummary seen : summaries) {
      NodeRow node = node(seen.name());
      NodeSummary.Role role = seen.role();
      if (node.roles.last().from() > at && node.hasChanged()) {
        continue; // an event has overtaken the summary
      }
      if (!seen.node().isDown()) {
        node.become(
            now, role.name().isEmpty() ? NodeRow.UP : State.ofRole(role.name(), role.term()));
        noteRole(role.name());
        hasLed |= node.hasLeadingRole();
      } else if (!node.isDown()) {
        node.become(now, NodeRow.DOWN);
      }
    }
  }

  public void onSummaries(long at, List<NodeSummary> summaries) {
    advanceTo(at);
    summaries.forEach(this::onSummary);
    boolean isDisturbed = !faults.isEmpty()
        || (!endedFaults.isEmpty() && now - endedFaults.last().to() < FoldedAxis.SECOND);
    copies.update(now, summaries(), isDisturbed).forEach(key -> tell(key.inWords(), key.differ));
    logs.measure();
  }

  public void onNotice(Notice notice) {
    advanceTo(notice.atNanos());
    News told = new News(now, notice.text(), Marks.toneOf(notice));
    switch (notice.kind()) {
      case WRITTEN -> node(notice.node()).work.add(now, notice);
      case GRANTED -> {
        node(notice.node()).work.begin(now, notice);
        news.addOrCount(now, told.text(), told.tone());
      }
      case EXPIRED -> onExpiry(notice);
      case BACKUP, RESTORED, DROPPED -> {
        (notice.node().isEmpty() ? backups : node(notice.node()).marks).add(now, notice);
        highlight(told);
      }
      case REFUSED, OVERWRITTEN -> onStaleWrite(notice, told);
    }
  }

  /** Without a fault, a lease runs out only because its holder has handed over. */
  private void onExpiry(Notice notice) {
    node(notice.node()).work.end(notice.atNanos());
    if (!faults.isEmpty()) {
      node(notice.node()).marks.add(notice.atNanos(), notice);
      highlight(new News(notice.atNanos(), notice.text(), Tone.PROTECTION));
    }
  }

  private void onStaleWrite(Notice notice, News told) {
    if (now - delayEndedAt < FoldedAxis.SECOND / 2) { // its sender may be long dead
      highlights.addOnce(new News(delayEndedAt, "delayed messages arrive", Tone.PLAIN));
    }
    node(notice.node()).marks.add(now, notice);
    news.addOrCount(now, told.text(), told.tone());
    String fence = notice.kind() == Notice.Kind.REFUSED ? "epoch fence: " : "";
    highlights.addOrCount(new News(now, fence + told.text(), told.tone()));
  }

  /** Takes the stretches of lost writes that the latest audit of a client has found. */
  public void onLosses(String client, List<LostWrites> stretches) {
    if (clients.containsKey(client)) {
      clients.get(client).losses = stretches;
    }
  }

  public void onAlarm(String name, AlarmRow.State state, long at) {
    advanceTo(at);
    AlarmRow alarm = alarms.computeIfAbsent(name, _ -> new AlarmRow(now));
    if (alarm.set(state, now)) {
      tell("“" + name + "” " + (alarm.isSilent() ? "ends" : alarm.inWords()), !alarm.isSilent());
    }
  }

  public long now() {
    return now;
  }

  public long lastNewsAt() {
    return news.lastAt();
  }

  List<News> news(boolean tellsOfLeaders) {
    return news.all(this::term, tellsOfLeaders);
  }

  List<NodeSummary> summaries() {
    return nodes.values().stream()
        .map(node -> node.summary)
        .filter(Objects::nonNull)
        .toList();
  }

  /** True if what is counted from messages may be too little. */
  boolean lacksMessages() {
    return lacksMessages;
  }

  /** The totals count from this time. */
  long knownSince() {
    return unknownUntil;
  }

  /** From this time on, all rows are complete. */
  long completeSince() {
    return Stream.<Stream<Spans<?>>>of(
            Stream.of(endedFaults, backups.spans),
            nodes.values().stream()
                .flatMap(
                    node -> Stream.of(node.roles, node.pauses, node.marks.spans, node.lag.spans)),
            clients.values().stream()
                .flatMap(client -> Stream.of(client.outcomes, client.lookUps, client.waits)),
            alarms.values().stream().map(alarm -> alarm.states))
        .flatMap(rows -> rows)
        .mapToLong(Spans::forgottenUntil)
        .reduce(Math.max(unknownUntil, news.forgottenUntil()), Math::max);
  }

  boolean hasChangedSince(ClientRow.Audit audit) {
    return changes > audit.changes();
  }

  /** True if each call that is acknowledged, and is no look-up, is known to be a write. */
  boolean knowsWrites() {
    return !hasOtherCalls;
  }

  boolean hasLed() {
    return hasLed;
  }

  /** True if nodes only follow or stand for election. Roles of one's own may need no leader. */
  boolean awaitsFirstLeader() {
    return !hasLed && !roles.isEmpty() && roles.stream().noneMatch(RoleColours::isOwn);
  }

  String colourOf(String role) {
    return new RoleColours(roles).of(role);
  }

  OptionalLong firstLeaderAt() {
    return firstLeaderAt;
  }

  List<String> leaders() {
    return nodes.keySet().stream().filter(name -> nodes.get(name).leads()).toList();
  }

  long timeWithoutLeader() {
    return timeWithLeaders[0];
  }

  long gaps() {
    return gaps;
  }

  long timeWithSeveralLeaders() {
    return timeWithLeaders[2];
  }

  /** What follows the name of a role. */
  String term(long term) {
    return term == 0 ? "" : ", " + termName + " " + term;
  }

  private void onStart(String name, int incarnation) {
    NodeRow node = nodes.get(name); // null for a client
    if (incarnation > 1) {
      boolean isEmpty = node != null && node.is(NodeRow.NO_DISK);
      tell(name + " restarts" + (isEmpty ? " with an empty disk" : ""), false);
    }
    if (node != null) {
      node.incarnation = incarnation;
      if (node.isDown()) { // unless it has traced a role already
        node.become(now, NodeRow.UP);
        node.tracesRoles = false;
      }
    }
  }

  private void onSummary(NodeSummary seen) {
    NodeRow node = node(seen.name());
    if (node.is(NodeRow.NO_DISK) || seen.node().incarnation() < node.incarnation) {
      return; // the node no longer has what was in that memory
    }
    NodeSummary.Role role = seen.role();
    if (role.saysTerm() && role.term() > 0) {
      termName = "term";
    }
    if (!role.isTraced() && !role.name().isEmpty() && !node.tracesRoles && !node.isDown()) {
      onRole(seen.name(), role.name(), role.term());
    }
    logs.dropped(node, seen).ifPresent(this::onNotice);
    node.summary = seen;
  }

  private void countIfAwake(NodeRow node) {
    if (node.waking != null && leaders().isEmpty()) {
      node.waking = null;
    } else if (node.waking != null && node.waking.goesOnLeading(now)) {
      timeWithLeaders[2] += leaders().size() == 1 ? now - node.waking.since : 0;
      node.waking = null;
    }
  }

  private void onRole(String name, String role, long term) {
    State before = node(name).state();
    boolean isWaking = node(name).waking != null;
    noteRole(role);
    node(name).become(now, State.ofRole(role, term));
    if (NodeView.isLeading(role) && !node(name).is(before)) {
      firstLeaderAt = hasLed || unknownUntil > 0 ? firstLeaderAt : OptionalLong.of(now);
      hasLed = true;
      news.addLead(now, name + " leads", term);
    } else if (before.isLeading() && !NodeView.isLeading(role)) {
      news.addLead(now, name + " stops leading", 0);
      if (!faults.isEmpty() || !leaders().isEmpty()) { // unlike a handover
        highlights.add(
            new News(now, name + (isWaking ? " wakes up and" : "") + " stops leading", Tone.PLAIN));
      }
    }
  }

  private void noteRole(String role) {
    if (!role.isEmpty() && roles.size() < MAX_ROLES) {
      roles.add(role);
    }
  }

  private void onNote(TraceEvent.Noted note) {
    String name = note.node();
    String remark = note.remark();
    if (endings.isOwnStop(note)) {
      onCrash(name, NodeRow.DOWN);
      tell(name + " " + remark.lines().findFirst().orElseThrow(), true);
    } else if (clients.containsKey(name)) {
      LostWrites.in(remark)
          .ifPresent(lost -> clients.get(name).onAudit(new ClientRow.Audit(lost, now, changes)));
    }
  }

  private void onFault(TraceEvent.FaultBegan fault) {
    String name = fault.where();
    NodeRow victim = nodes.get(name);
    if (fault.kind() == FaultKind.CRASH && victim != null && victim.isDown()) {
      return; // the power-off or the loss of a disk that causes it is shown
    }
    Optional<Stonith> stonith = endings.stonithIn(fault);
    if (stonith.isPresent()) {
      highlight(new News(now, stonith.get().inWords(), Tone.PROTECTION));
      onCrash(name, NodeRow.FENCED);
      return; // a fence at work is no fault
    }
    Label label = labelOf(fault);
    boolean showsInRow = stopsNode(fault.kind());
    faults.put(
        fault.fault(), new Span<>(now, Spans.OPEN, new Trouble(label, showsInRow ? name : "")));
    tell(label.whole(), true);
    copies.onFault();
    if (fault.kind() == FaultKind.DISK && victim != null) {
      if (victim.is(NodeRow.DOWN) && now - victim.roles.last().from() < NodeRow.AT_ONCE) {
        highlights.retract(name + CRASHES);
      }
      onCrash(name, NodeRow.NO_DISK);
      logs.onLostDisk(name, victim);
      victim.summary = null;
    } else if (isFatal(fault.kind())) {
      onCrash(name, fault.kind() == FaultKind.POWER_OFF ? NodeRow.OFF : NodeRow.DOWN);
      if (victim != null) {
        String text = name + (fault.kind() == FaultKind.CRASH ? CRASHES : " loses its power");
        highlights.add(new News(now, text, Tone.TROUBLE));
      }
    } else if (fault.kind() == FaultKind.PAUSE && victim != null) {
      victim.pause(now);
    }
  }

  /** True for a pause, and for every fault that takes a node down. */
  public static boolean stopsNode(FaultKind kind) {
    return isFatal(kind) || kind == FaultKind.PAUSE;
  }

  private static Label labelOf(TraceEvent.FaultBegan fault) {
    String kind = fault.kind().words();
    String detail = fault.detail().strip();
    return fault.kind() == FaultKind.DISK
        ? new Label(NodeRow.NO_DISK.name() + ": " + fault.where(), NodeRow.NO_DISK.name())
        : new Label(FaultText.label(kind, detail), kind);
  }

  private void onEnd(TraceEvent.FaultEnded end) {
    Span<Trouble> fault = faults.remove(end.fault());
    if (fault == null) {
      return;
    }
    endedFaults.add(fault.until(now));
    delayEndedAt = end.kind() == FaultKind.DELAY ? now : delayEndedAt;
    if (stopsNode(end.kind()) && nodes.containsKey(end.where())) {
      logs.onReturn(node(end.where()));
    }
    if (end.kind() == FaultKind.PAUSE && nodes.containsKey(end.where())) {
      NodeRow node = node(end.where());
      node.resume(now);
      node.waking = node.leads() && leaders().size() > 1 ? new Waking(now) : null;
    }
    if (!isFatal(end.kind()) && !endings.isCutShort(end) && now > fault.from()) {
      tell("the " + end.kind().words() + " ends", false);
    }
  }

  private void onCrash(String name, State state) {
    if (nodes.containsKey(name) && !node(name).is(NodeRow.NO_DISK)) {
      logs.onDeath(node(name));
      node(name).become(now, state);
    }
    clients.values().forEach(client -> client.onCrash(name, now));
  }

  private void onCall(TraceEvent.ClientCalled call) {
    boolean isLookUp = call.operation() instanceof Command command && command.isReadOnly();
    hasOtherCalls |= !(call.operation() instanceof Command command) || TypedKey.isIn(command);
    client(call.client()).onCall(call.client(), call.call(), isLookUp, now);
  }

  private void onReturn(TraceEvent.ClientReturned call) {
    String outcome = call.ok()
        ? ClientRow.OK
        : call.outcome() instanceof Outcome.Fail ? ClientRow.FAILED : ClientRow.UNKNOWN;
    ClientRow client = client(call.client());
    boolean isNew = !outcome.equals(client.lastOutcome());
    long wait = client.onReturn(call.client(), call.call(), outcome, now);
    if (isNew || (call.ok() && wait > ClientRow.LONG_WAIT)) {
      String after = wait > ClientRow.LONG_WAIT ? " after " + seconds(wait) : "";
      tell(call.client() + ": " + outcome + after, !call.ok());
    }
  }

  private NodeRow node(String name) {
    return nodes.computeIfAbsent(name, _ -> new NodeRow(now));
  }

  /** Clients may come and go indefinitely, so the later ones share a row. */
  private ClientRow client(String name) {
    boolean hasRow = clients.containsKey(name) || clients.size() < MAX_CLIENTS;
    return clients.computeIfAbsent(hasRow ? name : OTHERS, _ -> new ClientRow());
  }

  private void tell(String text, boolean isBad) {
    news.add(now, text, Tone.harmIf(isBad));
  }

  private void highlight(News told) {
    news.addOrCount(now, told.text(), told.tone());
    highlights.add(told);
  }

  private static boolean isAudit(TraceEvent call) {
    return call.where().equals(SteadyWriter.AUDITOR) || call.where().equals(BackupClient.NAME);
  }

  public static boolean isFatal(FaultKind kind) {
    return kind == FaultKind.CRASH || kind == FaultKind.POWER_OFF || kind == FaultKind.DISK;
  }
}
