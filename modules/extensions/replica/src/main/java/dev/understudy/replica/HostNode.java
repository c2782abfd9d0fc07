package dev.understudy.replica;

import dev.understudy.cluster.Handlers;
import dev.understudy.cluster.Node;
import dev.understudy.replication.Chunk;
import dev.understudy.replication.Configuration;
import dev.understudy.replication.Entry;
import dev.understudy.replication.reads.ReadHost;
import dev.understudy.replication.reads.ReadRules;
import dev.understudy.replication.reads.Serving;
import io.vertx.core.AsyncResult;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * A node that holds a replica's data. What it does is divided among classes that act through its
 * {@link Host}.
 */
public abstract class HostNode extends Node {
  /** This node, as its parts see it. */
  protected final Host host = new Host();

  private ReplicaData data;
  private Supplier<ReadHost.Role> role;
  private Serving reads; // volatile: a reader without an answer asks again

  /** The configuration that this node saved last. */
  protected abstract Configuration configuration();

  /** Saves the next configuration. */
  protected abstract void configure(Configuration next);

  /** The maximum number of entries in one message. */
  protected int mostEntriesPerAppend() {
    return 256;
  }

  /**
   * The maximum number of answers that wait for followers, and of entries that are not committed.
   * Beyond this limit clients get {@code Busy} and retry.
   */
  protected int mostWaiting() {
    return 8192;
  }

  /** Adds the handlers for the messages of readers. */
  protected final Handlers withReads(Handlers handlers) {
    return Serving.addTo(handlers, () -> reads);
  }

  /** Answers readers from this data from now on. */
  protected final void serveReads(
      ReplicaData newData, Supplier<ReadHost.Role> newRole, ReadRules rules) {
    data = newData;
    role = newRole;
    reads = new Serving(host, rules);
  }

  /** To be called at the end of a turn: answers the readers that can be answered now. */
  protected final void answerReaders() {
    reads.endOfTurn();
  }

  /** What the parts of a replica may ask of their node. */
  public final class Host implements ReadHost {
    private Host() {}

    /** Null until the node serves reads. */
    ReplicaData data() {
      return data;
    }

    /** The name of the node. */
    public String self() {
      return HostNode.this.self();
    }

    /** Sends a message as soon as everything that this turn saved is durable. */
    @Override
    public void send(String to, Record message) {
      HostNode.this.send(to, message);
    }

    /** Writes a remark for people into the trace. */
    public void trace(String remark) {
      HostNode.this.trace(remark);
    }

    @Override
    public Duration now() {
      return HostNode.this.now();
    }

    @Override
    public void setTimer(String name, Duration delay, Runnable action) {
      HostNode.this.setTimer(name, delay, action);
    }

    /** The configuration that the node saved last. */
    public Configuration configuration() {
      return HostNode.this.configuration();
    }

    /** Saves the next configuration. */
    public void configure(Configuration next) {
      HostNode.this.configure(next);
    }

    /** Saves a record, which replaces the last one of its type. */
    public void save(Record record) {
      HostNode.this.save(record);
    }

    /** Appends an entry to the durable log. */
    public void append(Entry entry) {
      HostNode.this.append(entry);
    }

    /** Writes records that are about to be removed to a file of this name, for the operator. */
    public void setAside(String name, List<? extends Record> records) {
      HostNode.this.setAside(name, records);
    }

    /** Removes the entries after this index from the durable log. */
    public void truncate(long length) {
      truncateLog(length);
    }

    /**
     * Replaces the front of the durable log by a snapshot, in the background.
     *
     * @return false, and nothing happens, while an earlier snapshot is being written
     */
    public boolean compact(Snapshot snapshot) {
      return compactLog(snapshot.index(), snapshot.chunks());
    }

    <T> void offload(Supplier<T> work, Consumer<AsyncResult<T>> then) {
      HostNode.this.offload(work, then);
    }

    /** The place of this node among the members in the order of their names, from 0. */
    long rank() {
      return peers().stream().filter(peer -> peer.compareTo(self()) < 0).count();
    }

    /** Replaces the whole durable log by a snapshot, and removes what was staged. */
    public void replace(Snapshot snapshot) {
      replaceLog(snapshot.index(), snapshot.chunks());
    }

    /** Saves a chunk of an incomplete snapshot next to the log. */
    public void stage(Chunk chunk) {
      HostNode.this.stage(chunk);
    }

    /** Removes the chunks that were staged. */
    public void unstage() {
      HostNode.this.unstage();
    }

    @Override
    public long applied() {
      return data.applied();
    }

    @Override
    public long committed() {
      return data.committed();
    }

    @Override
    public long base() {
      return data.log().base();
    }

    @Override
    public long epochAt(long index) {
      return data.log().epochAt(index);
    }

    @Override
    public String get(String key) {
      return data.get(key);
    }

    @Override
    public Role role() {
      return role.get();
    }
  }
}
