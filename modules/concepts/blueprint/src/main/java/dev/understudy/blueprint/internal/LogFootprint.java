package dev.understudy.blueprint.internal;

import dev.understudy.cluster.ClientMessage.Done;
import dev.understudy.cluster.ClientMessage.Request;
import dev.understudy.cluster.protocol.ReplicatedStore;
import dev.understudy.storage.Command;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Estimates the memory that the applied entries of a log take, with the store that they have built.
 * The estimate never falls, so a member that is full stays full.
 *
 * <p>A value that was put is the very text in its entry, and takes nothing more. But an append makes a
 * copy of the value, and a machine may keep a copy of each command, and makes its results. Each client's session keeps the last result.
 */
public final class LogFootprint {
  /** The objects around the texts of an entry. Those of a key or a session take about as much. */
  public static final int OBJECT_BYTES = 350;

  private final ReplicatedStore store;
  private final boolean isMachine;
  private final Set<String> copiedKeys = new LinkedHashSet<>(); // whose last write was an append
  private final Map<String, Long> resultBytes = new LinkedHashMap<>(); // the most so far, by client
  private long maxResultBytes;
  private long bytes;

  public LogFootprint(ReplicatedStore store, boolean isMachine) {
    this.store = store;
    this.isMachine = isMachine;
  }

  public long bytes() {
    return bytes;
  }

  /** Counts a request that has just been applied, or was recognized as a retry. */
  public void add(Request request, Optional<Record> answer) {
    Command command = request.command();
    boolean isCopy = isMachine || copiedKeys.contains(command.key());
    long result = isCopy || command instanceof Command.Append ? bytesOf(answer) : 0;
    bytes += bytesOf(request);
    if (command instanceof Command.Append) {
      bytes += copiedKeys.add(command.key()) ? result : 0;
    } else if (command instanceof Command.Put || command instanceof Command.Delete) {
      copiedKeys.remove(command.key());
    }
    addSession(request.client(), isCopy ? result : 0);
  }

  private void addSession(String client, long result) {
    Long counted = resultBytes.get(client);
    if (counted == null || result > counted) {
      bytes += result + (counted == null ? OBJECT_BYTES : -counted);
      resultBytes.put(client, result);
      maxResultBytes = Math.max(maxResultBytes, result);
    }
  }

  /** What a request may add once it is applied, after other appends with this many characters. */
  public long forecast(Request request, long appendedBefore) {
    long result = isMachine ? maxResultBytes : 0;
    if (request.command() instanceof Command.Append append) {
      result = 2 * (store.lengthOf(append.key()) + appendedBefore);
    }
    return bytesOf(request) + result;
  }

  private long bytesOf(Request request) {
    Command command = request.command();
    long texts = MemoryLimit.bytesOf(command.length(), command.bytes());
    int copies = isMachine || command instanceof Command.Append ? 2 : 1;
    return OBJECT_BYTES + request.client().length() + copies * texts;
  }

  private static long bytesOf(Optional<Record> answer) {
    return answer.orElse(null) instanceof Done done ? MemoryLimit.bytesOf(done.result()) : 0;
  }
}
