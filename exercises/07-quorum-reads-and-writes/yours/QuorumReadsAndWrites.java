import dev.understudy.cluster.ClientMessage.Done;
import dev.understudy.cluster.ClientMessage.Request;
import dev.understudy.cluster.Outcome;
import dev.understudy.quorum.Ballot;
import dev.understudy.quorum.Change.Copy;
import dev.understudy.quorum.Coordination;
import dev.understudy.quorum.Host;
import dev.understudy.quorum.QuorumMessage.Consent;
import dev.understudy.quorum.QuorumMessage.Found;
import dev.understudy.quorum.QuorumMessage.Proposal;
import dev.understudy.quorum.QuorumMessage.Read;
import dev.understudy.quorum.QuorumMessage.Standing;
import dev.understudy.quorum.QuorumMessage.Store;
import dev.understudy.quorum.QuorumMessage.Stored;
import dev.understudy.quorum.QuorumMessage.Survey;
import dev.understudy.quorum.Rules;
import dev.understudy.quorum.Version;
import dev.understudy.storage.Command;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Handles the requests of clients as their coordinator. It asks the n owners of the key, and
 * continues when r or w of them have answered. There is no leader. The owners' side, with their
 * answers and their disks, is given.
 *
 * <p>A write takes three rounds. <em>Survey</em>: which versions does the key have, and does this
 * write have one already? <em>Proposal</em>: give the write this version. <em>Store</em>: store the
 * copy. A read takes one round, and a second one if too few owners have what it found.
 */
public class QuorumReadsAndWrites implements Coordination {
  private static final Duration PATIENCE = Duration.ofSeconds(1);
  private static final int LONGEST_RETREAT_MILLIS = 50;

  /** A request under way. */
  private static final class Task {
    final Request request;

    /** Identifies this attempt at the write. */
    Ballot ballot = Ballot.NONE;

    private String round = ""; // the current question to the owners

    Task(Request request) {
      this.request = request;
    }

    String key() {
      return request.command().key();
    }

    String name() {
      return request.client() + " " + request.sequence();
    }
  }

  private final Host host;
  private final Rules rules; // with n, r and w

  // Volatile: a client without an answer retries.
  private final SortedMap<String, Task> underWay = new TreeMap<>();
  private long attempts;

  /** Creates the coordinator of a node. The rules contain n, r and w. */
  public QuorumReadsAndWrites(Host host, Rules rules) {
    this.host = host;
    this.rules = rules;
  }

  /** Asks the owners for their copies of the key. */
  private void read(Task task) {
    ask(task, new Read(task.key()), Found.class, found -> {
      // Called after each answer, with all answers so far. The read continues as soon as it
      // has a quorum.
    });
  }

  /** Handles the copies that a read has found, in the order of the answers. */
  private void onFound(Task task, List<Copy> copies) {
    // The reader gets the newest value, and no later reader may get an older one. A second
    // round is only for a value that could still disappear.
  }

  /**
   * Asks the owners for their versions of the key, and whether this write already has a version.
   */
  private void survey(Task task) {
    task.ballot = host.ballot(++attempts);
    Request request = task.request;
    Survey survey = new Survey(request.client(), request.sequence(), task.key(), task.ballot);
    ask(task, survey, Standing.class, standings -> {
      // A version is proposed as soon as no completed write or agreed attempt can be
      // overlooked.
    });
  }

  /** Chooses the version of this write. */
  private Version version(Request request, List<Standing> standings) {
    // A write has one version, even if its client has tried it before at other nodes: a
    // version that may have been agreed on stays. Any other write is newer than all that were
    // complete when it began.
    return Version.NONE;
  }

  /** Asks the owners to agree on this version of the write. */
  private void propose(Task task, Version version) {
    Request request = task.request;
    Proposal proposal = new Proposal(request.client(), request.sequence(), task.ballot, version);
    ask(task, proposal, Consent.class, consents -> {
      // The copy is stored as soon as every later survey is sure to find this version. The
      // result of a write is null.
    });
  }

  /** Asks the owners to store a copy, and then sends this result to the client. */
  private void store(Task task, Copy copy, String result) {
    ask(task, new Store(copy, ""), Stored.class, stored -> {
      // The client is answered as soon as every later read is sure to find this copy.
    });
  }

  // The code below is complete. Use it, and leave it as it is.

  @Override
  public void onRequest(Request request) {
    Task task = new Task(request);
    if (underWay.putIfAbsent(task.name(), task) != null) {
      return;
    }
    host.after("task " + task.name(), PATIENCE, () -> leave(task));
    if (request.command().isReadOnly()) {
      read(task);
    } else {
      survey(task);
    }
  }

  /** Sends the result to the client, and ends the task. */
  private void finish(Task task, String result) {
    leave(task);
    host.cancel("task " + task.name());
    host.tell(task.request.client(), new Done(task.request.sequence(), result));
  }

  private void leave(Task task) {
    underWay.remove(task.name());
    task.round = "left"; // late answers are ignored
  }

  /**
   * Asks all owners of the task's key. After each answer, {@code then} gets all answers to this
   * question so far, one per owner, until the task asks the next question. If an owner knows of a
   * later attempt at this write, the task starts again.
   */
  private <A extends Record> void ask(
      Task task, Record question, Class<A> type, Consumer<List<A>> then) {
    Map<String, A> answers = new LinkedHashMap<>();
    String round = question + " " + task.ballot;
    task.round = round;
    for (String owner : host.owners(task.key())) {
      host.question(owner, question, PATIENCE, type, outcome -> {
        if (task.round.equals(round) && outcome instanceof Outcome.Ok(A answer)) {
          if (promised(answer).compareTo(task.ballot) > 0) {
            retreat(task, promised(answer));
          } else {
            answers.put(owner, answer);
            then.accept(List.copyOf(answers.values()));
          }
        }
      });
    }
  }

  /** The latest attempt at this write that the owner knows of, if the answer contains it. */
  private static Ballot promised(Record answer) {
    return switch (answer) {
      case Standing standing -> standing.promised();
      case Consent consent -> consent.promised();
      default -> Ballot.NONE;
    };
  }

  /** Another coordinator works on the same write. Lets it finish, and then starts again. */
  private void retreat(Task task, Ballot later) {
    attempts = Math.max(attempts, later.round());
    task.round = "retreat";
    Duration retreat = Duration.ofMillis(1 + host.chance(LONGEST_RETREAT_MILLIS));
    host.after("again " + task.name(), retreat, () -> {
      if (task.round.equals("retreat")) {
        survey(task);
      }
    });
  }

  /** The copy that a command creates. A delete creates a tombstone, which has a date. */
  private Copy copyOf(Command command, Version version) {
    return command instanceof Command.Put(String key, String value)
        ? new Copy(key, value, version, 0)
        : new Copy(command.key(), null, version, host.dateMillis());
  }

  @Override
  public List<String> underWay() {
    return underWay.values().stream()
        .map(task -> task.name() + " " + task.round)
        .toList();
  }

  @Override
  public long round() {
    return attempts;
  }
}
