package dev.understudy.coordination;

import io.vertx.core.Future;
import java.time.Duration;
import java.util.List;

/**
 * A coordination service: keys with revisions, ephemeral keys, watches and locks. All of it belongs
 * to a session. When the session ends, its ephemeral keys are deleted, and every future that is not
 * complete fails with a {@link SessionExpired}.
 */
public interface Coordination {
  /**
   * A change of a key.
   *
   * @param revision counts the changes of all keys together; with gaps
   * @param value the new value; null if the key was deleted
   */
  record Change(long revision, String key, String value) {}

  /**
   * The answer to {@link #claim}.
   *
   * @param isGranted whether the key is ours now
   * @param revision the revision at which it was created for us, or was found to be taken
   */
  record Claim(boolean isGranted, long revision) {}

  /** The session has ended. Its last requests may or may not have been executed. */
  final class SessionExpired extends RuntimeException {
    private static final long serialVersionUID = 1;

    /** Names the session that has ended. */
    public SessionExpired(String session) {
      super("the session of " + session + " has expired: begin again in a new one");
    }
  }

  /** The name of this session. */
  String self();

  /** The latest value of a key, or null. */
  Future<String> get(String key);

  /** Sets a key, which stays when the session ends. Returns the revision. */
  Future<Long> put(String key, String value);

  /** Deletes a key. Returns the revision. */
  Future<Long> delete(String key);

  /** Creates an ephemeral key with the name of this session as value, unless the key exists. */
  Future<Claim> claim(String key);

  /**
   * A watch: all changes of keys with this prefix after this revision, oldest first, as soon as
   * there are any. To miss none, call this again with the revision of the last one.
   */
  Future<List<Change>> changes(String prefix, long after);

  /** Completes after this time, unless the session ends before. */
  Future<Void> pause(Duration time);

  /**
   * Waits until this session holds a lock, which is released by {@link #delete}. Returns the fencing
   * token: each holder's is higher than that of all earlier ones.
   */
  default Future<Long> lock(String key) {
    return claim(key)
        .compose(claim -> claim.isGranted()
            ? Future.succeededFuture(claim.revision())
            : changes(key, claim.revision()).compose(changes -> lock(key)));
  }
}
