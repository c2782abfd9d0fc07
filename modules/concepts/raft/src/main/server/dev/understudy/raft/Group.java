package dev.understudy.raft;

import static dev.understudy.cluster.InvariantBroken.unless;

import dev.understudy.chaos.Sometimes;
import dev.understudy.chaos.Within;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.trace.TraceEvent;
import dev.understudy.raft.Tickets.Peek;
import dev.understudy.raft.Tickets.Take;
import dev.understudy.raft.Tickets.Ticket;
import dev.understudy.storage.Command;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;

/** Servers that hand out {@link Tickets}, with the judges of everything that they do. */
final class Group {
  static final String CREDENTIAL = "open sesame";
  static final int SNAPSHOT_EVERY = 8;
  static final RaftOptions OPTIONS = RaftOptions.defaults()
      .withElectionTimeout(Duration.ofMillis(150))
      .withSessionTimeout(Duration.ofMillis(1500))
      .withBatchBytes(330)
      .withSnapshotEvery(SNAPSHOT_EVERY)
      .withOperator(CREDENTIAL::equals);
  static final String ONE_LEADER = "RF1 a term has one leader";
  static final String KEPT =
      "RS1 an answer shows all writes that were acknowledged before its call";
  static final String ONCE = "RS2 a command is applied once";
  static final String AGREE = "RS3 nodes at the same index have the same data and members";
  static final String SHORT = "RS4 the log stays short";
  static final String WORKS = "RS5 the group works while a majority of its voters does";

  final Cluster cluster;
  final SortedMap<String, RaftServer> nodes = new TreeMap<>();
  final Sometimes sometimes;
  private final Map<String, RaftClient<Tickets.Order, Ticket>> clients = new LinkedHashMap<>();
  private final Map<Long, String> leaders = new LinkedHashMap<>(); // by term
  private final Map<Long, Object> states = new LinkedHashMap<>(); // by commit index
  private final Map<String, Long> asked = new LinkedHashMap<>(); // by customer
  private final Map<String, Long> held = new LinkedHashMap<>();
  private final SortedSet<Long> tickets = new TreeSet<>();
  private final List<Runnable> verdicts = new ArrayList<>(); // a future would hide their exceptions
  private long highest; // of all answers

  Group(Cluster cluster, List<String> names, int founders, Sometimes sometimes) {
    this.cluster = cluster;
    this.sometimes = sometimes;
    var options = OPTIONS.withFounders(names.subList(0, founders));
    cluster.listen(this::hear);
    cluster.startEach(
        name -> nodes.compute(name, (_, _) -> new RaftServer(new Tickets(), options)),
        names.toArray(String[]::new));
  }

  private void hear(TraceEvent event) {
    if (event instanceof TraceEvent.RoleChanged change && change.role().equals("leader")) {
      sometimes.saw("leaders");
      String first = leaders.computeIfAbsent(change.epoch(), _ -> change.node());
      unless(first.equals(change.node()), ONE_LEADER, first + " and " + change.node() + " lead");
    } else if (event instanceof TraceEvent.Noted noted) {
      sometimes.saw("snapshots installed", ServerNote.INSTALLS.is(noted.remark()) ? 1 : 0);
      sometimes.saw("admissions", ServerNote.ADMITTED.is(noted.remark()) ? 1 : 0);
      sometimes.saw("transfers", ServerNote.TAKES_OVER.is(noted.remark()) ? 1 : 0);
    }
  }

  Future<Ticket> take(String customer) {
    long before = highest;
    long most = asked.merge(customer, 1L, Long::sum);
    return clients
        .computeIfAbsent(customer, name -> RaftClient.of(Tickets.class, cluster.client(name)))
        .submit(new Take(customer))
        .onSuccess(ticket -> judge(ticket, "writes", () -> {
          long had = Objects.requireNonNullElse(held.put(customer, ticket.held()), 0L);
          boolean isNew = ticket.number() > before && tickets.add(ticket.number());
          unless(isNew && ticket.held() > had, KEPT, () -> ticket + " follows number " + before);
          unless(ticket.held() <= most, ONCE, () -> ticket + " after " + most + " calls");
        }));
  }

  /** Reads on this very node, which may lead in its own eyes only. */
  void peek(String node) {
    long before = highest;
    askResident(node, new Peek())
        .onSuccess(ticket -> judge(
            ticket,
            "reads",
            () -> unless(
                ticket.number() >= before, KEPT, () -> ticket + " is read after " + before)));
  }

  Future<Ticket> askResident(String node, Tickets.Order order) {
    Command command = Tickets.ENCODING.writeCommand().apply(order);
    return nodes
        .get(node)
        .resident()
        .execute(command)
        .transform(RaftClient::resultOf)
        .map(Tickets.ENCODING.readResult());
  }

  private void judge(Ticket ticket, String kind, Runnable verdict) {
    sometimes.saw(kind);
    highest = Math.max(highest, ticket.number());
    verdicts.add(verdict);
  }

  RaftAdmin admin(String operator) {
    return new RaftAdmin(cluster.client(operator), CREDENTIAL);
  }

  <T> T must(Future<T> call) {
    cluster.await(call.otherwiseEmpty());
    check();
    unless(call.succeeded(), WORKS, () -> call.cause().getMessage());
    return call.result();
  }

  void check() {
    verdicts.forEach(Runnable::run);
    verdicts.clear();
    nodes.forEach((name, node) -> {
      // The only voter applies an entry before it is flushed. Nobody else can see that.
      if (cluster.isRunning(name) && node.commitIndex > 0 && !node.voters.equals(List.of(name))) {
        Object state = List.of(
            node.position(), node.data(), node.sessions.table(), node.membership.committed());
        Object first = states.computeIfAbsent(node.commitIndex, _ -> state);
        unless(first.equals(state), AGREE, () -> name + " has " + state + ", another " + first);
      }
    });
  }

  List<String> leading() {
    return nodes.keySet().stream()
        .filter(name -> cluster.isRunning(name) && nodes.get(name).isLeader())
        .toList();
  }

  String leader() {
    await(() -> leading().size() == 1 && nodes.get(leading().getFirst()).hasCommittedInTerm());
    return leading().getFirst();
  }

  Configuration members() {
    return nodes.get(leader()).membership.latest();
  }

  void await(BooleanSupplier condition) {
    new Within(cluster, Duration.ofSeconds(30))
        .until(
            () -> {
              check();
              return condition.getAsBoolean();
            },
            WORKS);
  }

  void pass(long millis) {
    cluster.runFor(Duration.ofMillis(millis));
    check();
  }

  /** All members catch up, restart with short logs on their disks, and have lost nothing. */
  void audit() {
    for (int i = 0; i < 2 * SNAPSHOT_EVERY; i++) {
      must(take("auditor"));
    }
    List<String> members = members().members();
    await(() ->
        members.stream().map(name -> nodes.get(name).commitIndex).distinct().count() == 1);
    pass(300);
    members.forEach(cluster::crash);
    for (String name : members) {
      cluster.restart(name);
      long length =
          nodes.get(name).log.lastIndex() - nodes.get(name).snapshots.last().index();
      unless(length <= 2 * SNAPSHOT_EVERY, SHORT, name + " has " + length + " entries");
    }
    leader();
    new TreeSet<>(asked.keySet()).forEach(customer -> must(take(customer)));
  }
}
