package dev.understudy.blueprint;

import static dev.understudy.cluster.internal.CausalText.readAgain;

import dev.understudy.activeactive.ActiveActiveMessage.Context;
import dev.understudy.activeactive.ActiveActiveMessage.Write;
import dev.understudy.activeactive.ActiveActiveNode;
import dev.understudy.activeactive.ConflictStrategy;
import dev.understudy.activeactive.ConflictStrategy.Merge;
import dev.understudy.activeactive.ConflictStrategy.Siblings;
import dev.understudy.activeactive.HybridTime;
import dev.understudy.activeactive.Version;
import dev.understudy.activeactive.VersionVector;
import dev.understudy.blueprint.ActiveTickets.Ticket;
import dev.understudy.blueprint.internal.MemoryLimit;
import dev.understudy.blueprint.internal.SiblingText;
import dev.understudy.blueprint.internal.WriteProgress;
import dev.understudy.cluster.ClientMessage.Done;
import dev.understudy.cluster.ClientMessage.Rejected;
import dev.understudy.cluster.ClientMessage.Request;
import dev.understudy.cluster.Handlers;
import dev.understudy.cluster.SessionMessage.Forgotten;
import dev.understudy.cluster.SessionMessage.Stamp;
import dev.understudy.cluster.SessionMessage.Stamped;
import dev.understudy.cluster.internal.CausalText;
import dev.understudy.cluster.internal.CausalText.Reading;
import dev.understudy.cluster.internal.Leaderless;
import dev.understudy.cluster.internal.RefusalTag;
import dev.understudy.cluster.internal.TypedKey;
import dev.understudy.cluster.internal.control.EngineAccess;
import dev.understudy.cluster.protocol.RequestFilter;
import dev.understudy.replication.Entry;
import dev.understudy.storage.Command;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A member without a leader that the ordinary client can use. It reads and writes in the client's
 * place. With siblings or a merge, a put or a delete replaces the versions of the {@linkplain
 * ReadContext context that it brings}. Without one, a put loses no value, and a delete is refused. An
 * append to {@link SiblingText siblings} extends one of them. Commands with a condition are refused.
 *
 * <p><b>A write is applied at most once.</b> A member cannot know what another has done with an
 * earlier attempt, and even a second put does harm: it undoes the writes in between. So a write takes
 * two steps. The client first gets a ticket from any member, which changes nothing. It keeps the first
 * ticket, and only the member that gave it executes the write. If that member has restarted or cannot
 * be reached, the outcome is unknown, and the client's next write gets a ticket from another.
 */
final class ActiveReplica extends ActiveActiveNode implements Leaderless, WriteProgress {
  /** The most characters of a key and its value. A version must fit into one record of a journal. */
  static final int MAX_LENGTH = 2_000_000;

  /** Members that refused each other's versions would differ, so in effect any clock is accepted. */
  private static final Duration MAX_OFFSET = ChronoUnit.MILLENNIA.getDuration();

  private static final Duration FORWARD_TIMEOUT = Duration.ofMillis(200);

  /** A put without a context is refused if its key has this many siblings. */
  static final int MAX_SIBLINGS = 100;

  private static final long ALIAS_BITS = (1L << 48) - 1;

  private static final String NO_CONDITIONS = "without a leader, a condition may hold at two"
      + " members at once: use put or append, or a design with a leader";

  /** A request with a ticket that the sender did not give. */
  record Forwarded(Request request) {}

  /** The reason why a write has changed nothing. */
  private static final class Refusal extends Exception {
    private static final long serialVersionUID = 1;

    Refusal(String reason) {
      super(reason);
    }
  }

  private final ConflictStrategy conflicts;
  private final List<Entry> restored;
  private final ActiveGuard backup = new ActiveGuard(this, this::known, this::acceptUpdate);

  // Volatile: a restart makes all tickets invalid, so none is used twice.
  private final ActiveTickets tickets = new ActiveTickets();
  private String alias = ""; // of this start, from its first write on
  private long maxBytes; // of the versions; a restart may have another heap

  ActiveReplica(ConflictStrategy conflicts, List<Entry> restored) {
    super(conflicts, MAX_OFFSET);
    this.conflicts = conflicts;
    this.restored = restored;
  }

  @Override
  protected Handlers handlers() {
    return backup
        .addTo(super.handlers())
        .on(Request.class, RequestFilter.keysOnly(this, this::onRequest))
        .on(Forwarded.class, (peer, forwarded) -> redeem(forwarded.request()));
  }

  @Override
  protected void onStart() {
    maxBytes = MemoryLimit.bytesOf(EngineAccess.of(this));
    super.onStart();
    backup.start(restored);
  }

  // Requests

  private void onRequest(String from, Request request) {
    Command command = request.command();
    if (command.isReadOnly()) {
      onRead(request);
    } else if (hasCondition(command)) {
      send(request.client(), new Rejected(request.sequence(), NO_CONDITIONS));
    } else if (Stamped.parse(request.wish()).isEmpty()) {
      giveTicket(request);
    } else if (!redeem(request)) {
      forward(request);
    }
  }

  private void onRead(Request request) {
    KeyVersions here = versionsOf(request.command().key());
    String result = request.wish().equals(CausalText.READ)
        ? new Reading(here.text(), ReadContext.of(here).word()).text()
        : here.text();
    send(request.client(), new Done(request.sequence(), result));
  }

  @Override
  public boolean hasContexts() {
    return conflicts instanceof Siblings || conflicts instanceof Merge;
  }

  /** The number is random, so that no other member and no other start of this one has it. */
  private void giveTicket(Request request) {
    Ticket ticket = tickets.of(request.client()).orElse(null);
    if (ticket == null || ticket.sequence() < request.sequence()) {
      ticket = new Ticket(request.sequence(), random().nextLong() | Long.MIN_VALUE, null);
      tickets.put(request.client(), ticket);
    }
    send(request.client(), new Stamp(ticket.sequence(), ticket.number()));
  }

  /** Answers a request whose ticket is from here. A refusal is repeated too, so it stays true. */
  private boolean redeem(Request request) {
    Ticket ticket = tickets.of(request.client()).orElse(null);
    long number = Stamped.parse(request.wish()).orElseThrow().index();
    if (ticket == null || ticket.number() != number || ticket.sequence() != request.sequence()) {
      return false;
    }
    Record answer = ticket.answer() == null ? execute(request, number) : ticket.answer();
    tickets.put(request.client(), new Ticket(ticket.sequence(), number, answer));
    send(request.client(), answer);
    return true;
  }

  /** Perhaps only a message was lost. A client that gets its answer ignores the later one. */
  private void forward(Request request) {
    peers().forEach(peer -> send(peer, new Forwarded(request)));
    String reason = "the member that took this write has restarted or does not answer, and another"
        + " might apply it a second time: read the key before you write again";
    setTimer(
        "give up " + request.client() + " " + request.sequence(),
        FORWARD_TIMEOUT,
        () -> send(request.client(), new Forgotten(request.sequence(), reason)));
  }

  // Writes

  private Record execute(Request request, long ticket) {
    Command command = request.command();
    KeyVersions here = versionsOf(command.key());
    String before = here.text();
    try {
      Write write = writeOf(command, here, CausalText.contextIn(wishOf(request)));
      refuseIf(objection(write.key(), write.value()));
      refuseIfFull(write, here);
      if (hasContexts() && alias.isEmpty()) {
        // Two simulations with one seed have the same tickets, so the write counts too.
        alias = "+" + ((ticket ^ Objects.hash(write.key(), write.value(), before)) & ALIAS_BITS);
      }
      if (!tryWrite(write)) {
        throw new Refusal(
            "the clock of " + self() + " is or was more than 1,000 years ahead: set it right");
      }
      boolean isDelete = write.value() == null;
      return new Done(
          request.sequence(), isDelete ? here.coveredBy(write.context().seen()).text() : before);
    } catch (Refusal refusal) {
      return new Rejected(request.sequence(), refusal.getMessage());
    }
  }

  private static String wishOf(Request stamped) {
    return Stamped.parse(stamped.wish()).orElseThrow().wish();
  }

  private Write writeOf(Command command, KeyVersions here, Optional<String> context)
      throws Refusal {
    if (command instanceof Command.Append append) {
      KeyVersions extended = here.values().size() < 2 ? here : here.siblingToExtend(replicaId());
      return write(here, String.join("", extended.values()) + append.suffix(), extended.history());
    }
    refuseIf(objection(command));
    String value = command instanceof Command.Put put ? put.value() : null;
    if (!hasContexts()) {
      return write(here, value, here.history());
    } else if (context.isPresent()) {
      return write(here, value, replacedBy(context.get(), here));
    } else if (value == null) {
      throw new Refusal(readAgain("a delete without a context might remove unseen values"));
    }
    return conflicts instanceof Merge ? mergedInto(here, value) : nextTo(here, value);
  }

  private VersionVector replacedBy(String context, KeyVersions here) throws Refusal {
    return ReadContext.parse(context)
        .flatMap(read -> read.replaces(here, known()))
        .filter(seen -> seen.last(replica()) <= known().last(replica()))
        .orElseThrow(() -> new Refusal(readAgain("this context names values that " + self()
            + " has not got yet, or that are not from this cluster")));
  }

  private static Write mergedInto(KeyVersions here, String value) throws Refusal {
    String merged;
    try {
      merged = here.valuesWith(value).getFirst();
    } catch (KeyVersions.RuleFailed failed) {
      throw new Refusal(readAgain(failed.getMessage() + ". To replace the value"));
    }
    if (!fits(here.key(), merged)) {
      throw new Refusal(
          readAgain("a put without a context is merged in, and a key and its value may have "
              + MAX_LENGTH + " characters"));
    }
    return write(here, merged, here.history());
  }

  private static Write nextTo(KeyVersions here, String value) throws Refusal {
    List<String> siblings = here.siblings();
    if (siblings.stream().allMatch(value::equals)) {
      return write(here, value, here.history()); // no value goes
    }
    long length = value.length() + siblings.stream().mapToLong(String::length).sum();
    if (siblings.size() >= MAX_SIBLINGS || length > MAX_LENGTH) {
      throw new Refusal(readAgain("a put without a context adds a sibling, and a key takes "
          + MAX_SIBLINGS + " of them, with " + MAX_LENGTH + " characters in all"));
    }
    return write(here, value, VersionVector.EMPTY);
  }

  /** It needs no time, because this member's clock has observed all of its versions. */
  private static Write write(KeyVersions here, String value, VersionVector replaced) {
    return new Write(here.key(), value, new Context(replaced, HybridTime.ZERO));
  }

  /**
   * Each start writes under a new name. A member cannot tell whether its folder is an older copy, and
   * would then use dots again that its peers and the contexts of clients already have.
   */
  @Override
  protected String replica() {
    return replicaId() + alias;
  }

  /** The member and disk in the name of a replica. */
  static String withoutAlias(String replica) {
    return replica.replaceFirst("\\+\\d+$", "");
  }

  @Override
  public VersionVector writes() {
    return known();
  }

  // Refusals

  @Override
  public Optional<String> objection(Command command) {
    if (command instanceof Command.Put put) {
      return TypedKey.objectionOfStore(put).or(() -> objection(put.key(), put.value()));
    }
    return hasCondition(command) ? Optional.of(NO_CONDITIONS) : Optional.empty();
  }

  private static Optional<String> objection(String key, String value) {
    if (value != null && value.startsWith(SiblingText.PREFIX)) {
      return Optional.of("a value that begins with '" + SiblingText.PREFIX
          + "' would be read as siblings: choose one of them, or merge them");
    }
    return fits(key, value == null ? "" : value)
        ? Optional.empty()
        : Optional.of(
            "a key and its value may have " + MAX_LENGTH + " characters: use several keys");
  }

  /**
   * A full member still takes a write that replaces at least as much as it adds. A delete that replaces
   * nothing adds a tombstone, so those get a reserve. Versions from peers are never refused.
   */
  private void refuseIfFull(Write write, KeyVersions here) throws Refusal {
    boolean isDelete = write.value() == null;
    if (keptBytes() < (isDelete ? maxBytes + maxBytes / 4 : maxBytes)) {
      return;
    }
    KeyVersions replaced = here.coveredBy(write.context().seen());
    long freed = replaced.siblings().stream().mapToLong(String::length).sum();
    if (replaced.versions().isEmpty() || (!isDelete && write.value().length() > freed)) {
      throw new Refusal(
          RefusalTag.NO_ROOM.before(
              "no room: the data of " + self() + " has reached its limit of "
                  + MemoryLimit.text(maxBytes)
                  + ": delete or shorten values, or "
                  + MemoryLimit.howToRaise(EngineAccess.of(this))
                  + ". A deleted key keeps a small record, until you restore a backup into a new cluster"));
    }
  }

  private static void refuseIf(Optional<String> objection) throws Refusal {
    if (objection.isPresent()) {
      throw new Refusal(objection.get());
    }
  }

  private static boolean hasCondition(Command command) {
    return command instanceof Command.CompareAndSet || command instanceof Command.Conditional;
  }

  static boolean fits(String key, String value) {
    return key.length() + value.length() <= MAX_LENGTH;
  }

  // Backups

  /** False if the rule for conflicts drops one of two concurrent values. */
  boolean keepsSiblings() {
    List<Version> two = List.of(
        ActiveGuard.restoredVersion(new Command.Put("", "a"), 1, VersionVector.EMPTY),
        ActiveGuard.restoredVersion(new Command.Put("", "b"), 2, VersionVector.EMPTY));
    return conflicts.keep(two).size() == 2;
  }

  ConflictStrategy conflicts() {
    return conflicts;
  }

  // Reads

  /** The keys and values, as a client reads them here. */
  SortedMap<String, String> data() {
    SortedMap<String, String> data = new TreeMap<>();
    for (String key : state().versions().keySet()) {
      Optional.ofNullable(versionsOf(key).text()).ifPresent(text -> data.put(key, text));
    }
    return data;
  }

  private KeyVersions versionsOf(String key) {
    return new KeyVersions(conflicts, key, keptVersions(key));
  }
}
