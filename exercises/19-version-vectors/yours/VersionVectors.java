import dev.understudy.activeactive.ActiveActiveMessage;
import dev.understudy.activeactive.ActiveActiveMessage.Context;
import dev.understudy.activeactive.ActiveActiveMessage.Read;
import dev.understudy.activeactive.ActiveActiveMessage.Refused;
import dev.understudy.activeactive.ActiveActiveMessage.Sync;
import dev.understudy.activeactive.ActiveActiveMessage.Update;
import dev.understudy.activeactive.ActiveActiveMessage.Values;
import dev.understudy.activeactive.ActiveActiveMessage.Write;
import dev.understudy.activeactive.ActiveActiveNode;
import dev.understudy.activeactive.Dot;
import dev.understudy.activeactive.HybridTime;
import dev.understudy.activeactive.Version;
import dev.understudy.activeactive.VersionVector;
import dev.understudy.cluster.Handlers;
import dev.understudy.cluster.Node;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * A store for shopping carts that accepts writes at every node, and a client that fills the carts.
 */
public final class VersionVectors {
  private VersionVectors() {}

  /**
   * Adds an item to a cart, of which the client has read {@code found}. A cart is a text: its items
   * in alphabetical order, separated by spaces.
   */
  static Write add(String item, String key, Values found) {
    // This adds the item to the first cart that was found, and ignores the others.
    String cart = found.values().isEmpty() ? "" : found.values().getFirst() + " ";
    return new Write(key, cart + item, Context.NONE);
  }

  /** Stores carts, and exchanges them with the other nodes. */
  static final class Store extends Node {
    private static final Duration SYNC_INTERVAL = Duration.ofMillis(50);

    // Durable: a log of updates, from which a restarted node rebuilds these fields.
    private final SortedMap<String, List<Version>> versions = new TreeMap<>(); // by key
    private VersionVector known =
        VersionVector.EMPTY; // writes that are in versions or were replaced

    @Override
    protected Handlers handlers() {
      return Handlers.of().on(ActiveActiveMessage.class, (_, message) -> onMessage(message));
    }

    private void onMessage(ActiveActiveMessage message) {
      switch (message) {
        case Read(String key) -> reply(values(key));
        case Write write -> onWrite(write);
        case Sync sync -> onSync(sync);
        case Update update -> onUpdate(update);
        case Values _, Refused _ -> {} // answers, which only clients get
      }
    }

    @Override
    protected void onStart() {
      loadLog(Update.class).forEach(this::apply);
      sync();
    }

    /** Replaces what the client had seen of this key, and nothing else. */
    private void onWrite(Write write) {
      // Which writes had the client seen?
      // And what if this node has lost its disk? Then it counts from 1 again. See disk().
      VersionVector seen = VersionVector.EMPTY;
      String replica = self();
      Dot dot = new Dot(replica, known.last(replica) + 1);
      long wallClock = wallClock().toEpochMilli();
      Version version =
          new Version(write.key(), write.value(), dot, seen, wallClock, HybridTime.ZERO);
      accept(new Update(known, List.of(version), known.with(dot)));
      reply(values(write.key()));
    }

    /** The versions of a key that remain. */
    private static List<Version> keep(List<Version> all) {
      // The last writer wins. Keep all versions but those that a client has replaced.
      return all.stream().max(Comparator.comparing(Version::wallClock)).stream().toList();
    }

    /** The answer to a read. The client sends the context along with its next write to this key. */
    private Values values(String key) {
      List<Version> kept = versions.getOrDefault(key, List.of());
      List<String> values =
          kept.stream().map(Version::value).filter(Objects::nonNull).toList();
      // Which writes has the client now seen, directly or through later ones?
      VersionVector seen = VersionVector.EMPTY;
      return new Values(values, new Context(seen, HybridTime.ZERO));
    }

    private void sync() {
      if (!peers().isEmpty()) {
        send(peers().get(random().nextInt(peers().size())), new Sync(known));
      }
      setTimer("sync", SYNC_INTERVAL, this::sync);
    }

    /** Another node sends the writes that it knows, and asks for the others. */
    private void onSync(Sync sync) {
      List<Version> all = versions.values().stream().flatMap(List::stream).toList();
      // This sends all versions each time. Which of them does the other node lack?
      List<Version> missing = all;
      reply(new Update(sync.known(), missing, known));
    }

    /**
     * Handles the answer to a sync: a node that knows {@code since} and gets these versions knows
     * {@code known}.
     */
    private void onUpdate(Update update) {
      if (known.contains(update.known())) {
        return; // nothing new
      }
      // This node may have lost its disk since it asked. Is the answer still complete?
      accept(update);
    }

    private void accept(Update update) {
      append(update);
      apply(update);
    }

    private void apply(Update update) {
      // A version may arrive from several nodes. Count it once.
      update.versions().forEach(this::add);
      known = known.merge(update.known());
    }

    private void add(Version version) {
      List<Version> present = versions.getOrDefault(version.key(), List.of());
      List<Version> kept =
          keep(Stream.concat(present.stream(), Stream.of(version)).toList());
      versions.put(
          version.key(),
          kept.stream().sorted(Comparator.comparing(Version::dot)).toList());
    }

    @Override
    public ActiveActiveNode.State state() {
      return new ActiveActiveNode.State(new TreeMap<>(versions), known, 0, 0);
    }
  }
}
