package dev.understudy.cluster.internal.control;

import dev.understudy.cluster.Node;
import dev.understudy.cluster.internal.control.MemberHandle.Feed;
import dev.understudy.cluster.internal.node.NodeCore;
import dev.understudy.cluster.trace.TraceEvent;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

/**
 * What the {@link MemberHandle}s of one member keep across its restarts. It moves their watchers to
 * each new node. Any thread may use it, and no code of a user runs under its lock.
 */
final class MemberWatches {
  /** Takes the values of a feed. */
  interface Watcher<V> {
    void onValue(V value);

    void onUnreadable(RuntimeException cause);

    /** The member will not start again. */
    void onClose();

    /** True once it needs no further value. */
    boolean hasEnded();
  }

  private final Member member;
  private final AtomicBoolean isListening = new AtomicBoolean();
  private final AtomicReference<NodeCore> watchedForEnd = new AtomicReference<>();
  private volatile boolean isClosed;

  // Guarded by this.
  private final Map<Object, Object> shared = new LinkedHashMap<>();
  private final Set<Watch<?>> watches = new LinkedHashSet<>();
  private int sweepAt; // the number of watches at which those that have ended are dropped

  MemberWatches(Member member) {
    this.member = member;
  }

  @SuppressWarnings("unchecked") // a key belongs to one type
  synchronized <T> T shared(Object key, Supplier<T> first) {
    return (T) shared.computeIfAbsent(key, _ -> first.get());
  }

  <V> void add(Events events, Feed<Node, V> feed, Watcher<V> watcher) {
    if (!isListening.getAndSet(true)) {
      events.recorder.listen(this::onEvent);
      events.onClose(this::close);
    }
    Watch<V> watch = new Watch<>(feed, watcher);
    register(watch).forEach(Watch::dropIfEnded);
    if (isClosed) {
      close();
    } else {
      follow(List.of(watch));
    }
  }

  /** Returns the watches to sweep: those of ended verticles would stay while their value is idle. */
  private synchronized List<Watch<?>> register(Watch<?> watch) {
    watches.add(watch);
    if (watches.size() < sweepAt) {
      return List.of();
    }
    List<Watch<?>> ended =
        watches.stream().filter(each -> each.watcher.hasEnded()).toList();
    sweepAt = 2 * (watches.size() - ended.size());
    return ended;
  }

  private synchronized List<Watch<?>> all() {
    return List.copyOf(watches);
  }

  private void onEvent(TraceEvent event) {
    if (event instanceof TraceEvent.Started started && started.node().equals(member.name)) {
      follow(all());
    }
  }

  private void follow(List<Watch<?>> some) {
    NodeCore node = member.node;
    if (node == null) {
      return;
    }
    some.forEach(watch -> watch.follow(node));
    if (watchedForEnd.getAndSet(node) != node && !node.life().end().isComplete()) {
      node.life().end().onSuccess(_ -> onEnd(node));
    }
  }

  /** A node that ends without a crash or a failure has ended with its cluster or its verticle. */
  private void onEnd(NodeCore node) {
    if (!member.hasCrashed() && member.node == node) {
      close();
    }
  }

  private void close() {
    isClosed = true;
    for (Watch<?> watch : all()) {
      watch.drop();
      watch.watcher.onClose();
    }
  }

  private final class Watch<V> {
    private final Feed<Node, V> feed;
    private final Watcher<V> watcher;
    private final AtomicReference<Runnable> cancel = new AtomicReference<>(() -> {});

    Watch(Feed<Node, V> feed, Watcher<V> watcher) {
      this.feed = feed;
      this.watcher = watcher;
    }

    void follow(NodeCore node) {
      try {
        Runnable next = feed.follow(node.verticle(), value -> pass(node, value));
        // Another thread may have followed a later node meanwhile.
        (member.node == node ? cancel.getAndSet(next) : next).run();
      } catch (IllegalArgumentException ofAnotherKind) {
        watcher.onUnreadable(ofAnotherKind);
      }
      dropIfEnded();
    }

    private void pass(NodeCore from, Supplier<V> supplier) {
      if (member.node == from && !watcher.hasEnded()) {
        read(supplier).ifPresent(watcher::onValue);
      }
      dropIfEnded();
    }

    private Optional<V> read(Supplier<V> supplier) {
      try {
        return Optional.of(supplier.get());
      } catch (RuntimeException unreadable) {
        watcher.onUnreadable(unreadable);
        return Optional.empty();
      }
    }

    void dropIfEnded() {
      if (watcher.hasEnded()) {
        drop();
      }
    }

    void drop() {
      synchronized (MemberWatches.this) {
        watches.remove(this);
      }
      cancel.getAndSet(() -> {}).run();
    }
  }
}
