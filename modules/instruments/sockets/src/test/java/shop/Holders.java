package shop;

import io.vertx.core.MultiMap;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import java.util.logging.Logger;

/** Static state of several kinds. Only one test uses it. */
@SuppressWarnings("ImmutableEnumChecker")
public final class Holders {
  private enum Registry {
    INSTANCE;

    final Map<String, List<String>> carts = new HashMap<>(Map.of("alice", new ArrayList<>()));
  }

  private static final Set<String> KEYS = new HashSet<>();
  private static final AtomicLong IDS = new AtomicLong();
  private static final JsonObject SESSIONS = new JsonObject();
  private static final int[] SLOTS = new int[1];
  private static final Optional<AtomicLong> SALES = Optional.of(new AtomicLong());
  private static final Semaphore PERMITS = new Semaphore(0);
  private static final MultiMap TAGS = MultiMap.caseInsensitiveMultiMap();
  private static int count;

  private static final Logger LOG = Logger.getLogger("holders");
  private static final List<String> TOYS = new ArrayList<>();
  private static final List<String> OF_THE_BANK = new ArrayList<>();

  static {
    offer("bear");
  }

  private Holders() {}

  private static void offer(String toy) {
    TOYS.add(toy);
  }

  /** Changes nine fields, and only reads two. The set changes only in the first run. */
  public static void sell() {
    LOG.fine(TOYS.get(0));
    KEYS.add("the same key");
    SESSIONS.put("last", IDS.incrementAndGet());
    SLOTS[0] = ++count;
    TAGS.add("sale", "number " + SALES.orElseThrow().incrementAndGet());
    PERMITS.release();
    Registry.INSTANCE.carts.get("alice").add("bear");
  }

  /** Changes a field that {@link #sell} does not use. */
  public static void charge() {
    OF_THE_BANK.add("charge");
  }
}
