package dev.understudy.cluster;

import dev.understudy.cluster.internal.NodeHandle;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Passes each call on to a node. */
final class HandleOfNode extends NodeHandle {
  private final Node node;

  HandleOfNode(Node node) {
    this.node = node;
  }

  @Override
  public boolean isGuest() {
    return node.asGuest != null;
  }

  @Override
  public List<String> peers() {
    return node.peers();
  }

  @Override
  public int disk() {
    return node.disk();
  }

  @Override
  public Duration now() {
    return node.now();
  }

  @Override
  public void send(String to, Record message) {
    node.send(to, message);
  }

  @Override
  public void reply(Record message) {
    node.reply(message);
  }

  @Override
  public void setTimer(String name, Duration delay, Runnable action) {
    node.setTimer(name, delay, action);
  }

  @Override
  public void cancelTimer(String name) {
    node.cancelTimer(name);
  }

  @Override
  public void trace(String remark) {
    node.trace(remark);
  }

  @Override
  public <R extends Record> Optional<R> load(Class<R> type) {
    return node.load(type);
  }

  @Override
  public void save(Record state) {
    node.save(state);
  }

  @Override
  public <R extends Record> List<R> loadStaged(Class<R> type) {
    return node.loadStaged(type);
  }

  @Override
  public void stage(Record part) {
    node.stage(part);
  }

  @Override
  public void unstage() {
    node.unstage();
  }

  @Override
  public boolean compactLog(long index, List<? extends Record> snapshot) {
    return node.compactLog(index, snapshot);
  }

  @Override
  public void runBeforeFlush(Runnable action) {
    node.runBeforeFlush(action);
  }
}
