package dev.understudy.sockets.internal.traffic;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Where one world differs from reality, and what it has refused. */
public final class Warnings {
  private static final int MAX_WARNINGS = 50;
  private static final String LOGGER = "dev.understudy.sockets.Agent"; // users configure this name
  private static final Set<String> LOGGED = ConcurrentHashMap.newKeySet();

  private final HttpLog log;
  private final Set<String> all = new LinkedHashSet<>();

  public Warnings(HttpLog log) {
    this.log = log;
  }

  /** Logs a message once, however many seeds have a reason for it. */
  public static void logOnce(String message) {
    if (LOGGED.add(message)) {
      System.getLogger(LOGGER).log(System.Logger.Level.WARNING, message);
    }
  }

  /** Adds a warning about the running task, which is also one of the events. */
  public void warn(String warning) {
    log.note(log.caller(), new Event.Remark(warning));
    add(warning);
    log.platform.onWarning(warning);
  }

  /** Adds a warning about the whole run. */
  public void add(String warning) {
    if (all.size() < MAX_WARNINGS && all.add(warning)) {
      logOnce(warning);
    }
  }

  public List<String> all() {
    return List.copyOf(all);
  }
}
