package dev.understudy.chaos.store;

import dev.understudy.cluster.ClientMessage.Done;
import dev.understudy.cluster.ClientMessage.NotLeader;
import dev.understudy.cluster.ClientMessage.Request;
import dev.understudy.cluster.Handlers;
import dev.understudy.cluster.Log;
import dev.understudy.cluster.Node;
import dev.understudy.storage.ExactlyOnceStore;
import dev.understudy.storage.ExactlyOnceStore.Answer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Viewstamped Replication with read leases and without snapshots, with at most one flaw. */
final class Viewstamped extends Node {
  enum Flaw {
    NONE,
    ANSWERS_BEFORE_SYNC,
    APPLIES_OLD_REQUESTS,
    LONGEST_LOG_WINS,
    OBEYS_OLD_PRIMARY,
    READS_WHEN_IDLE,
    RESTART_FORGETS_VIEW,
    RESTART_FORGETS_LEASE,
    SAVES_VIEW_BEFORE_LOG,
    LEASE_NEVER_ENDS,
    LEASE_WITHOUT_MARGIN,
    LEASE_FROM_ARRIVAL,
    LEASE_ON_WALL_CLOCK,
    TWO_ARE_A_QUORUM
  }

  record Views(long current, long lastNormal) {}

  record Prepare(long view, long after, List<Request> entries, long commit, long sentAt) {}

  record PrepareOk(long view, long length, long sentAt) {}

  record StartViewChange(long view) {}

  record DoViewChange(long view, long lastNormal, List<Request> log) {}

  record GetState(long view) {}

  record StartView(long view, List<Request> log) {}

  private static final int LEASE_MILLIS = 400;

  private final Flaw flaw;
  private long view; // durable, like the next two
  private long lastNormal;
  private Log<Request> log;
  private final ExactlyOnceStore store = new ExactlyOnceStore(); // volatile, like all below
  private final Map<String, Long> lengths = new TreeMap<>();
  private final Map<String, Long> leases = new TreeMap<>();
  private final Map<String, DoViewChange> votes = new TreeMap<>();
  private long commit;
  private long inherited;
  private Duration boundUntil = Duration.ZERO;

  Viewstamped(Flaw flaw) {
    this.flaw = flaw;
  }

  @Override
  protected Handlers handlers() {
    return Handlers.of()
        .on(Request.class, this::onRequest)
        .on(Prepare.class, this::onPrepare)
        .on(PrepareOk.class, this::onPrepareOk)
        .on(StartViewChange.class, (from, start) -> join(start.view()))
        .on(DoViewChange.class, this::onDoViewChange)
        .on(GetState.class, this::onGetState)
        .on(StartView.class, this::onStartView);
  }

  @Override
  protected boolean speaksBeforeFlush() {
    return flaw == Flaw.ANSWERS_BEFORE_SYNC;
  }

  @Override
  protected void onStart() {
    Views views = load(Views.class).orElse(new Views(0, 0));
    view = views.current();
    lastNormal = views.lastNormal();
    log = openLog(Request.class);
    inherited = log.lastIndex();
    if (flaw != Flaw.RESTART_FORGETS_LEASE) {
      boundUntil = now().plusMillis(LEASE_MILLIS);
    }
    restartTimer();
    beat();
  }

  private void onRequest(String client, Request request) {
    if (!isPrimary()) {
      reply(new NotLeader(request.sequence(), primary()));
    } else if (request.command().isReadOnly()) {
      reply(
          commit >= inherited && hasLease()
              ? new Done(request.sequence(), store.get(request.command().key()))
              : new NotLeader(request.sequence(), ""));
    } else if (!log.slice(commit + 1, log.lastIndex()).contains(request)) {
      log.append(request);
      peers().forEach(peer -> prepare(peer, log.lastIndex() - 1));
      commitWhatAQuorumHas();
    }
  }

  private void beat() {
    if (isPrimary()) {
      peers().forEach(peer -> prepare(peer, lengths.getOrDefault(peer, log.lastIndex())));
      commitWhatAQuorumHas();
    }
    setTimer("beat", Duration.ofMillis(100), this::beat);
  }

  private void prepare(String peer, long after) {
    send(peer, new Prepare(view, after, log.slice(after + 1, log.lastIndex()), commit, clock()));
  }

  private void onPrepare(String from, Prepare prepare) {
    boolean isObeyed = prepare.view() < view && flaw == Flaw.OBEYS_OLD_PRIMARY;
    if (prepare.view() < view && !isObeyed) {
      reply(new StartViewChange(view));
    } else if (prepare.view() > lastNormal) {
      reply(new GetState(prepare.view()));
    } else {
      boundUntil = now().plusMillis(LEASE_MILLIS);
      restartTimer();
      long index = prepare.after();
      for (Request entry : prepare.entries()) {
        if (index++ == log.lastIndex()) {
          log.append(entry);
        }
      }
      apply(Math.min(prepare.commit(), log.lastIndex()));
      reply(new PrepareOk(prepare.view(), log.lastIndex(), prepare.sentAt()));
    }
  }

  private void onPrepareOk(String from, PrepareOk ok) {
    if (isPrimary() && ok.view() == view) {
      lengths.merge(from, Math.min(ok.length(), log.lastIndex()), Math::max);
      leases.merge(from, flaw == Flaw.LEASE_FROM_ARRIVAL ? clock() : ok.sentAt(), Math::max);
      commitWhatAQuorumHas();
    }
  }

  private void commitWhatAQuorumHas() {
    Stream.concat(Stream.of(log.lastIndex()), lengths.values().stream())
        .sorted(Comparator.reverseOrder())
        .skip(quorum() - 1)
        .findFirst()
        .ifPresent(this::apply);
  }

  private void apply(long upTo) {
    while (commit < upTo) {
      Request request = log.get(++commit);
      Answer answer = store.apply(request.client(), request.sequence(), request.command());
      if (!answer.hasResult() && flaw == Flaw.APPLIES_OLD_REQUESTS) {
        store.apply("again", commit, request.command());
      } else if (answer.hasResult() && isPrimary()) {
        send(request.client(), new Done(request.sequence(), answer.result()));
      }
    }
  }

  private boolean hasLease() {
    long millis = flaw == Flaw.LEASE_WITHOUT_MARGIN ? LEASE_MILLIS : LEASE_MILLIS * 6 / 10;
    long granted = leases.values().stream()
        .filter(since -> clock() - since < millis || flaw == Flaw.LEASE_NEVER_ENDS)
        .count();
    return granted + 1 >= quorum() || (flaw == Flaw.READS_WHEN_IDLE && commit == log.lastIndex());
  }

  private void restartTimer() {
    setTimer("view", Duration.ofMillis(LEASE_MILLIS + random().nextLong(200)), () -> {
      if (!isPrimary()) {
        join(view + 1);
      }
      restartTimer();
    });
  }

  private void join(long next) {
    if (next > view && now().compareTo(boundUntil) >= 0) {
      view = next;
      if (flaw != Flaw.RESTART_FORGETS_VIEW) {
        save(new Views(view, lastNormal));
      }
      votes.clear();
      restartTimer();
      peers().forEach(peer -> send(peer, new StartViewChange(view)));
      send(primary(), new DoViewChange(view, lastNormal, log.entries()));
    }
  }

  private void onDoViewChange(String from, DoViewChange vote) {
    join(vote.view());
    if (vote.view() != view || lastNormal == view) {
      return;
    }
    votes.put(from, vote);
    if (votes.size() >= quorum()) {
      Comparator<DoViewChange> byView =
          Comparator.comparingLong(one -> flaw == Flaw.LONGEST_LOG_WINS ? 0 : one.lastNormal());
      List<Request> best = votes.values().stream()
          .max(byView.thenComparingInt(one -> one.log().size()))
          .orElseThrow()
          .log();
      install(view, best);
      peers().forEach(peer -> send(peer, new StartView(view, best)));
      beat();
    }
  }

  private void onGetState(String from, GetState get) {
    if (isPrimary() && get.view() == view) {
      reply(new StartView(view, log.entries()));
    }
  }

  private void onStartView(String from, StartView start) {
    if (start.view() >= view && start.view() > lastNormal) {
      install(start.view(), start.log());
      restartTimer();
    }
  }

  private void install(long next, List<Request> entries) {
    view = next;
    save(new Views(view, flaw == Flaw.SAVES_VIEW_BEFORE_LOG ? view : lastNormal));
    int common = 0;
    while (common < Math.min(entries.size(), log.lastIndex())
        && log.get(common + 1L).equals(entries.get(common))) {
      common++;
    }
    if (common < log.lastIndex()) {
      log.truncate(common);
    }
    entries.subList(common, entries.size()).forEach(log::append);
    lastNormal = view;
    save(new Views(view, lastNormal));
    inherited = log.lastIndex();
    lengths.clear();
    leases.clear();
  }

  private boolean isPrimary() {
    return lastNormal == view && primary().equals(self());
  }

  private String primary() {
    List<String> members = new ArrayList<>(peers());
    members.add(self());
    members.sort(null);
    return members.get((int) (view % members.size()));
  }

  private int quorum() {
    int majority = (peers().size() + 1) / 2 + 1;
    return flaw == Flaw.TWO_ARE_A_QUORUM ? Math.min(2, majority) : majority;
  }

  private long clock() {
    return flaw == Flaw.LEASE_ON_WALL_CLOCK ? wallClock().toEpochMilli() : now().toMillis();
  }
}
