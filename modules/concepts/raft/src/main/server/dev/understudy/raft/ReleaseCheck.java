package dev.understudy.raft;

import dev.understudy.cluster.ClientMessage.Request;
import dev.understudy.forms.internal.Advice;
import dev.understudy.forms.internal.Doubts;
import dev.understudy.forms.internal.Narrowing;
import dev.understudy.raft.EncodedMachine.Unreadable;
import dev.understudy.raft.Releases.Forms;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Decides whether this release of an application may follow the cluster's last one. It is refused if it
 * is out of order or has a {@linkplain Doubts doubt}. All of this follows from the {@link ReleaseTable}.
 */
final class ReleaseCheck {
  private static final String ABANDONED = "data of a release that was taken back is still stored."
      + " Take a snapshot on each member with the last release, or return to the other, because ";
  private static final String NUMBER_IN_USE = " was last seen with other types or rules under this"
      + " number. First start it with the release before";

  /**
   * Saved when a release starts that is new to the folder. From then on the table does not prove that
   * it has run here, because a member announces its release before it has all that it must check.
   */
  record ReleaseIsNew() {}

  private final RaftServer raft;

  // Volatile.
  private ReleaseTable checked;
  private boolean trustsTable; // only during the start
  private boolean hasRunHere; // the folder said so at the start

  ReleaseCheck(RaftServer raft) {
    this.raft = raft;
  }

  void begin(Optional<ReleaseIsNew> saved) {
    trustsTable = saved.isEmpty();
  }

  /** All checks of the start have passed. */
  void onStarted() {
    if (trustsTable && !hasRunHere) {
      raft.host.save(new ReleaseIsNew());
    }
    trustsTable = false;
  }

  /** Throws an {@link Unreadable} if this release must not run. A new member learns the table late. */
  void checkTable() {
    Readings<?, ?> own = raft.machine.readings;
    hasRunHere |= trustsTable && raft.releases.latest().runs(raft.self(), own.own, own.number);
    raft.machine.toleratesLoss = hasRun();
    ReleaseTable table = raft.releases.latest().withoutMembers();
    if (table.equals(checked)) {
      return;
    }
    int last = Math.max(1, table.number());
    List<String> doubts = new ArrayList<>(own.catalog.unusedRules());
    if (table.last().isPresent() && (own.number > 0 || last > 1)) {
      Forms previous = table.last().get();
      checkOrder(previous, last);
      doubts.addAll(own.number > last ? between(previous, own.own).find() : List.of());
    } else if (isRollback(table.line(), own.own)) {
      refuseRollback(open(table.line(), own.own));
    } else {
      doubts.addAll(open(table.line(), own.own));
    }
    if (!doubts.isEmpty() && !isExcused()) {
      throw Unreadable.doubt(cannotRun(), String.join(". And: ", doubts));
    }
    checked = table;
  }

  /** True if this release has run on this folder, or on all voters. */
  private boolean hasRun() {
    Readings<?, ?> own = raft.machine.readings;
    Optional<Forms> last = raft.releases.latest().last();
    return hasRunHere
        || last.filter(it -> own.commands.isOwn(it.commands()) && own.states.isOwn(it.state()))
            .isPresent();
  }

  /** Up to 1.6.0, a release without a number ran despite its doubts. Its folders must still open. */
  private boolean isExcused() {
    return raft.machine.readings.number == 0 && hasRun();
  }

  private void refuseRollback(List<String> doubts) {
    if (!doubts.isEmpty() && !isExcused()) {
      List<String> causes = doubts.stream().map(Advice::withoutRule).toList();
      throw Unreadable.rollback(
          cannotRun(), "the newer release had this doubt: " + String.join(". And: ", causes), "");
    }
  }

  /** No warning, because most annotations do no harm, and a snapshot fails for those that do. */
  void logAnnotations() {
    Set<String> annotations = raft.machine.readings.annotations();
    if (!annotations.isEmpty()) {
      raft.monitor.note("its stored types have Jackson annotations, which also apply to commands"
          + " and snapshots, so an ignored field is lost at a restart: "
          + String.join(", ", annotations));
    }
  }

  private void checkOrder(Forms previous, int last) {
    Readings<?, ?> own = raft.machine.readings;
    int number = Math.max(1, own.number);
    String next = "If this is a new release, write TypeRules.release(" + (last + 1) + ")";
    refuseIf(
        Math.abs(number - last) > 1,
        "the cluster's last release is " + last + ", and none may be skipped. First run release "
            + (number > last ? last + 1 : last - 1) + " on every voter. " + next);
    boolean isInLine =
        own.commands.isInLine(own.own.commands()) && own.states.isInLine(own.own.state());
    refuseIf(
        number <= last && !previous.equals(own.own) && !(number < last && isInLine),
        "its types or rules are not those that the cluster has run as release " + number + ". "
            + next);
  }

  /** The same at the start, with the forms of the stored commands and of the snapshot, which may be null. */
  void checkFolder(Set<String> commands, String state) {
    Readings<?, ?> own = raft.machine.readings;
    ReleaseTable table = raft.releases.latest();
    for (Forms other : table.known()) {
      if ((commands.contains(other.commands()) && own.commands.isAbandoned(other.commands()))
          || (other.state().equals(state) && own.states.isAbandoned(state))) {
        for (String doubt : between(other, own.own).find()) {
          refuseIf(!isExcused(), ABANDONED + doubt);
        }
      }
    }
    for (String member : table.numbers().keySet()) {
      boolean hasNumber = own.number > table.number() && table.numbers().get(member) == own.number;
      refuseIf(hasNumber && !table.runs(member, own.own, own.number), member + NUMBER_IN_USE);
    }
    if (table.last().isEmpty() || table.runs(raft.self(), own.own, own.number)) {
      return;
    }
    Forms previous = table.last().get();
    if (own.number > Math.max(1, table.number())) {
      refuseIf(
          (commands.contains(own.own.commands())
                  && own.commands.isEarlier(own.own.commands(), previous.commands()))
              || (own.own.state().equals(state) && own.states.isEarlier(state, previous.state())),
          "it has the form of an earlier release, whose data is still stored and would pass for its"
              + " own. First take a snapshot on each member with the last release");
    } else if ((Math.max(1, own.number) < table.number() || isRollback(table.line(), own.own))
        && !isExcused()
        && hasCommandSince(previous)) {
      List<String> narrower = Narrowing.of(own.catalog, own.own.state(), previous.state());
      if (!narrower.isEmpty()) {
        throw Unreadable.narrowingRollback(cannotRun(), String.join(". And: ", narrower));
      }
    }
  }

  /** True if the log has a command that a member may have applied with that release. */
  private boolean hasCommandSince(Forms release) {
    boolean hasCome = raft.releases.committed().known().contains(release);
    for (long index = raft.commitIndex + 1; index <= raft.log.lastIndex(); index++) {
      Request request = raft.log.get(index).request();
      if (RequestKind.of(request) == RequestKind.RELEASES) {
        hasCome =
            ReleaseTable.decode(Encoding.unpack(request.command())).known().contains(release);
      } else if (hasCome && RequestKind.isCommand(request) && !Leases.accepts(request.command())) {
        return true;
      }
    }
    return false;
  }

  /** The releases of the line that lead to this one, which is its last or follows it. */
  private static List<Forms> before(List<Forms> line, Forms release) {
    boolean isLast = !line.isEmpty() && line.getLast().equals(release);
    return line.subList(0, line.size() - (isLast ? 1 : 0));
  }

  private boolean isRollback(List<Forms> line, Forms release) {
    List<Forms> before = before(line, release);
    List<Forms> known = raft.releases.latest().known();
    return before.contains(release) && known.indexOf(release) < known.indexOf(before.getLast());
  }

  /** The doubts that stand for this release. In a rollback they are those of the newer one. */
  private List<String> open(List<Forms> line, Forms release) {
    List<Forms> before = before(line, release);
    return isRollback(line, release)
        ? between(release, before.getLast()).find()
        : after(before, release);
  }

  /**
   * The doubts of the step to this release. If it only changes rules, they may answer the doubts of the
   * last change of the types.
   */
  private List<String> after(List<Forms> line, Forms release) {
    if (line.isEmpty()) {
      return List.of();
    }
    Forms previous = line.getLast();
    List<String> doubts = new ArrayList<>(between(previous, release).find());
    Forms base = line.stream()
        .filter(earlier -> !between(earlier, release).hasSameTypes())
        .reduce((earlier, later) -> later)
        .orElse(previous);
    if (!base.equals(previous) && doubts.addAll(open(line, previous))) {
      doubts.retainAll(between(base, release).find());
    }
    return doubts;
  }

  private Doubts between(Forms earlier, Forms later) {
    return new Doubts(raft.machine.readings.catalog, earlier.both(), later.both());
  }

  private void refuseIf(boolean condition, String why) {
    if (condition) {
      throw new Unreadable(cannotRun(), why);
    }
  }

  private String cannotRun() {
    int number = raft.machine.readings.number;
    String release = number > 0 ? "release " + number : "release 1 (without a number)";
    return raft.self() + " cannot run " + release;
  }
}
