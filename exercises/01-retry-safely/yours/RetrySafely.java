import dev.understudy.cluster.ClientMessage;
import dev.understudy.cluster.ClientMessage.Busy;
import dev.understudy.cluster.ClientMessage.Done;
import dev.understudy.cluster.ClientMessage.NotLeader;
import dev.understudy.cluster.ClientMessage.Rejected;
import dev.understudy.cluster.ClientMessage.Request;
import dev.understudy.cluster.Handlers;
import dev.understudy.cluster.Node;
import dev.understudy.cluster.Outcome;
import dev.understudy.storage.Command;
import dev.understudy.storage.KeyValueStore;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A client and a store that make retries harmless. The {@link Caller} is the client: it gives each
 * command a number, and sends the command until it gets an answer. The {@link Store} is the single
 * node with the data. It recognises commands that it has already applied by client and number.
 */
public final class RetrySafely {
  private RetrySafely() {}

  /** A client. It has one command under way, the first of its calls. The others wait. */
  public static final class Caller extends Node {
    /** How long a command is retried before the caller gives up. */
    static final Duration DEADLINE = Duration.ofSeconds(10);

    /** How long it waits for an answer before it retries. */
    private static final Duration PATIENCE = Duration.ofMillis(200);

    private record Call(Command command, Promise<Outcome<String>> promise) {}

    /** The state that tests can see. */
    record State(long number, int calls) {}

    private final ArrayDeque<Call> calls = new ArrayDeque<>();

    /**
     * The number of the command under way, or else of the last one. The first command has number 1.
     */
    private long number;

    /**
     * Executes a command after all earlier ones. The future completes with what the client then
     * knows.
     */
    public Future<Outcome<String>> execute(Command command) {
      return begin(promise -> {
        calls.add(new Call(command, promise));
        if (calls.size() == 1) {
          beginCall();
        }
      });
    }

    /** Begins the first of the calls. */
    private void beginCall() {
      setTimer("give up", DEADLINE, this::giveUp);
      // The command gets a number that no earlier one had, and its first attempt() is now.
    }

    private void attempt() {
      Command command = calls.peek().command();
      // The store() must get the command although messages are lost, and be able to recognise
      // a retry. finish() cancels the timer "ask again".
    }

    /** Called when the store reports a command as done. The message may be late or repeated. */
    private void onDone(String store, Done done) {
      // Only the answer to the command under way may finish() it.
    }

    /** Called at the deadline, if there was no answer. */
    private void giveUp() {
      Command command = calls.peek().command();
      // The outcome must say exactly what the client knows. Outcome.fail means "it had no
      // effect and never will", Outcome.unknown means "it may have had one".
    }

    /** Completes the command under way with this outcome, and begins the next one. */
    private void finish(Outcome<String> outcome) {
      cancelTimer("ask again");
      cancelTimer("give up");
      calls.poll().promise().complete(outcome);
      if (!calls.isEmpty()) {
        beginCall();
      }
    }

    /** The only member of the cluster. */
    private String store() {
      return peers().getFirst();
    }

    @Override
    protected Handlers handlers() {
      return Handlers.of(ClientMessage.class)
          .on(Done.class, this::onDone)
          .answers(Request.class, NotLeader.class, Rejected.class, Busy.class);
    }

    @Override
    public State state() {
      return new State(number, calls.size());
    }
  }

  /**
   * A store on one node. Everything that a handler appends is on disk before anything that it sends
   * leaves the node. A crash clears all fields, but not what was appended.
   */
  public static final class Store extends Node {
    /** What the store remembers about a client: the number and the result of its last command. */
    record Session(long lastNumber, String lastResult) {}

    /** The state that tests can see. */
    record State(SortedMap<String, String> content) {}

    private final KeyValueStore values = new KeyValueStore();
    private final Map<String, Session> sessions = new TreeMap<>(); // by client name

    @Override
    protected void onStart() {
      // Clients must not notice a crash. loadLog(Request.class) returns what was appended,
      // oldest first.
    }

    /** Handles a request, which may be new, a retry, or an old one that arrives late. */
    private void onRequest(String from, Request request) {
      // No command is applied twice, or after a later one of its client. A client that may
      // still be waiting gets a reply(). Only what you append() survives a crash.
    }

    /** Applies a new request, and remembers it in the session of its client. */
    private Session apply(Request request) {
      String result = values.apply(request.command());
      // What will the store need when this request arrives again?
      return new Session(0, result);
    }

    @Override
    protected Handlers handlers() {
      return Handlers.of(ClientMessage.class)
          .on(Request.class, this::onRequest)
          .answers(Done.class, NotLeader.class, Rejected.class, Busy.class);
    }

    @Override
    public State state() {
      return new State(values.snapshot());
    }
  }
}
