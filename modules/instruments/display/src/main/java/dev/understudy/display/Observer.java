package dev.understudy.display;

import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Node;
import dev.understudy.cluster.NodeView;
import dev.understudy.cluster.internal.LostWrites;
import dev.understudy.cluster.internal.control.EngineAccess;
import dev.understudy.cluster.internal.control.PictureSource;
import dev.understudy.cluster.live.NodeSummary;
import dev.understudy.cluster.live.Notice;
import dev.understudy.cluster.trace.TraceEvent;
import dev.understudy.display.internal.live.AlarmRow;
import dev.understudy.display.internal.live.Moment;
import dev.understudy.display.internal.live.Reporters;
import dev.understudy.display.internal.live.Story;
import io.vertx.core.Context;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/**
 * Keeps the {@link Story} of a cluster up to date, from its events and from summaries of its nodes.
 * Event loops only put these into a queue, because a node that waited for a frame could lose an
 * election.
 */
final class Observer {
  private static final Duration TIMEOUT = Duration.ofSeconds(2); // for a node that is stuck

  /** The summaries that were asked for at one time. */
  private record Round(long at, List<NodeSummary> summaries) {}

  private final Cluster cluster;
  private final Executor soon;
  private final PictureSource pictures;
  private final Reporters reporters = new Reporters();
  private final Story story; // guarded by this
  private final Queue<Object> unread =
      new ConcurrentLinkedQueue<>(); // events, notices, rounds and futures of rounds
  private final Object asking = new Object(); // unlike this, it is not held while a frame is drawn
  private final boolean wasClosed; // before this observer came, so the clock says nothing
  private volatile boolean isClosed;
  private volatile boolean hasReadPast;
  private Round latest = new Round(0, List.of()); // guarded by this
  private volatile CompletableFuture<?> polled = CompletableFuture.completedFuture(null);

  /** The executor runs the looks that an event asks for. In real time it must be no event loop. */
  Observer(Cluster cluster, Executor soon) {
    this.soon = soon;
    this.cluster = cluster;
    pictures = EngineAccess.of(cluster);
    refuseOtherProcesses();
    story = new Story(pictures.endings());
    pictures.listen(this::take);
    if (!cluster
        .members()
        .isEmpty()) { // a turn that began before we listened ends, and so is in the trace
      cluster.read(Node.class, node -> true);
    }
    readPast();
    cluster.onClose(() -> isClosed = true);
    wasClosed = isClosed;
    catchUp();
    Round first = askNodes().join();
    catchUp();
    if (!wasClosed) {
      story.complete(first.at(), first.summaries());
    }
    read(first);
    hasReadPast = true;
    if (cluster.isSimulated() && !wasClosed) {
      cluster.afterEachTurn(this::lookIfDue);
    }
  }

  /** Reads what is new, and returns the time since the last news. */
  synchronized Duration catchUp() {
    while (!unread.isEmpty()
        && !(unread.peek() instanceof CompletableFuture<?> open && !open.isDone())) {
      read(unread.poll());
    }
    reporters.chooseKeys(story.copies.followedKeys());
    return cluster.now().minusNanos(story.lastNewsAt());
  }

  synchronized void onAlarm(String name, AlarmRow.State state) {
    catchUp();
    story.onAlarm(name, state, cluster.now().toNanos());
  }

  /** Looks at the nodes as they are now. It waits for them if it may, so hold no lock. */
  void look() {
    catchUp();
    CompletableFuture<?> done = askNodes().thenAccept(unread::add);
    if (mayWait()) {
      done.join();
    }
  }

  /** Looks at the nodes without waiting, unless the last poll is still open. */
  void poll() {
    if (polled.isDone()) {
      lookLater();
    }
  }

  synchronized StoryPicture draw(String title, boolean isLast) {
    if (isLast) { // on an event loop, nobody could wait for these
      unread.removeIf(next -> next instanceof CompletableFuture<?> round && !round.isDone());
    }
    catchUp();
    story.advanceTo(wasClosed ? 0 : cluster.now().toNanos());
    return StoryPicture.of(
        title, new Moment(story, cluster.members(), cluster.network()::isCut, isLast));
  }

  /** False on an event loop, from where a cluster may be shut down. */
  boolean mayWait() {
    return cluster.isSimulated() || !Context.isOnEventLoopThread();
  }

  private void take(TraceEvent event) {
    if (isClosed) {
      return;
    }
    boolean beginsRepair =
        event instanceof TraceEvent.FaultEnded || event instanceof TraceEvent.RoleChanged;
    if (beginsRepair && hasReadPast) {
      soon.execute(this::lookLater); // the repair may be over before the next poll
    }
    boolean dies = event instanceof TraceEvent.FaultBegan fault && Story.isFatal(fault.kind());
    boolean returns = event instanceof TraceEvent.FaultEnded end && Story.stopsNode(end.kind());
    if ((dies || returns) && hasReadPast) {
      unread.add(askNodes()); // what the nodes have at this moment is read before the event
    }
    unread.add(event);
  }

  private void lookLater() {
    catchUp();
    polled = askNodes().thenAccept(unread::add);
  }

  /** In virtual time. No event tells of a role in a field, so that needs a look after each turn. */
  private synchronized void lookIfDue() {
    List<NodeSummary.Role> roles =
        latest.summaries().stream().map(NodeSummary::role).toList();
    boolean hasRoleInField = roles.stream().noneMatch(NodeSummary.Role::isTraced)
        && roles.stream().anyMatch(role -> !role.name().isEmpty());
    boolean isDue = cluster.now().minusNanos(latest.at()).compareTo(Alarms.POLL_INTERVAL) >= 0;
    if (isDue || hasRoleInField || latest.summaries().isEmpty()) {
      look();
      catchUp();
    }
  }

  /** All nodes answer the rounds in the same order. One that throws or is stuck is left out. */
  private CompletableFuture<Round> askNodes() {
    long at;
    List<Future<NodeSummary>> answers;
    synchronized (asking) {
      at = cluster.now().toNanos();
      answers = pictures.look(reporters.reader());
    }
    CompletableFuture<Void> ended = new CompletableFuture<>();
    Future.join(answers).onComplete(all -> ended.complete(null));
    return ended
        .completeOnTimeout(null, TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
        .thenApply(_ -> new Round(
            at, answers.stream().filter(Future::succeeded).map(Future::result).toList()));
  }

  /** Reads the trace, and each earlier announcement at its place in it. */
  private void readPast() {
    pictures.onAnnouncement(unread::add);
    List<TraceEvent> past = cluster.trace().events();
    Set<Object> queued = Collections.newSetFromMap(new IdentityHashMap<>());
    queued.addAll(unread);
    Deque<Notice> notices = new ArrayDeque<>();
    unread.stream().filter(Notice.class::isInstance).map(Notice.class::cast).forEach(notices::add);
    for (TraceEvent event : past) {
      while (!notices.isEmpty() && notices.peek().atNanos() <= event.atNanos()) {
        unread.remove(notices.peek());
        read(notices.remove());
      }
      if (!queued.contains(event)) {
        read(event);
      }
    }
  }

  private void read(Object next) {
    if (next instanceof TraceEvent event) {
      reporters.onEvent(event, story::onNotice);
      story.read(event);
      if (event instanceof TraceEvent.Noted note && LostWrites.in(note.remark()).isPresent()) {
        story.onLosses(note.node(), pictures.lossesOf(note.node()));
      }
    } else if (next instanceof Notice notice) {
      story.onNotice(notice);
    } else if (next instanceof CompletableFuture<?> answered) {
      read(answered.join());
    } else if (next instanceof Round round && round.at() >= latest.at()) {
      latest = round;
      long at = wasClosed ? story.now() : round.at();
      round.summaries().forEach(summary -> reporters.onSummary(summary, at, story::onNotice));
      story.onSummaries(at, round.summaries());
    }
  }

  private void refuseOtherProcesses() {
    if (cluster.placement().isEmpty()) {
      return;
    }
    List<String> here = cluster.view().nodes().stream().map(NodeView::name).toList();
    if (!here.containsAll(cluster.members())) {
      throw new IllegalArgumentException("a live picture must see all of the members "
          + cluster.members() + ", but this process runs " + (here.isEmpty() ? "none" : here)
          + ": use Cluster.local(), or watch a cluster of processes in its dashboard");
    }
  }
}
