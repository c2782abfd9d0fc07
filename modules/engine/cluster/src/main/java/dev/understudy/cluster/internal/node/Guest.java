package dev.understudy.cluster.internal.node;

import dev.understudy.cluster.ClientMessage;
import dev.understudy.cluster.ConnectionRefused;
import dev.understudy.cluster.Handlers;
import dev.understudy.cluster.internal.HostedRole;
import dev.understudy.cluster.internal.journal.Journal;
import java.util.List;
import java.util.function.Consumer;

/** A node that runs in the turns of another: see {@link Handlers#hosts}. */
public final class Guest {
  /** What a guest has written, in the trace. Its readers must not take it for the host's log. */
  record OfGuest(String name, Object saved) {
    @Override
    public String toString() {
      return name + ": " + saved;
    }
  }

  private final String name;
  private final NodeCore node;
  private final Consumer<String> onRole;
  private GuestJournal journal; // null until it has a host
  private boolean hasReported;

  public Guest(String name, NodeCore node, Consumer<String> onRole) {
    this.name = name;
    this.node = node;
    this.onRole = onRole;
  }

  String name() {
    return name;
  }

  public NodeCore node() {
    return node;
  }

  /** Connects the guest to a host that is starting, or throws if they cannot run together. */
  Guest moveInto(NodeCore host) {
    GuestJournal inHost = new GuestJournal(this, host.storage().journal());
    if (!node.prepareAsGuest(this, host, inHost)) {
      throw refusedBy(
          host,
          "'" + node.self() + "' has used this instance already: create a new"
              + " node for each member and each start");
    }
    journal = inHost;
    node.verticle().init(host.context().owner(), host.context());
    host.life().end().onComplete(ended -> node.life().kill(), node.life()::fail);
    HandlerTable handlers = node.hooks.handlers();
    try {
      node.dispatcher().register(handlers);
    } catch (IllegalStateException | IllegalArgumentException unfit) {
      throw refusedBy(host, unfit.getMessage());
    }
    checkFits(host);
    return this;
  }

  private void checkFits(NodeCore host) {
    if (node.dispatcher().handlers().guest() != null) {
      throw cannot("host another node");
    }
    if (host.hooks.speaksBeforeFlush() || node.hooks.speaksBeforeFlush()) {
      throw refusedBy(
          host,
          "their messages leave together, so neither may override"
              + " speaksBeforeFlush: use replyBeforeFlush for single messages");
    }
    List<String> clashes =
        host.dispatcher().handlers().sharedWith(node.dispatcher().handlers()).stream()
            .filter(type -> type != ClientMessage.Request.class && type != ConnectionRefused.class)
            .map(Class::getName)
            .toList();
    if (!clashes.isEmpty()) {
      throw refusedBy(
          host, "both handle " + String.join(", ", clashes) + ": give each its own message types");
    }
  }

  void recover(Journal.Recovered ofHost) {
    node.recover(journal.recover(ofHost));
  }

  /** Handles a message if it is for the guest. Returns false if the host has to handle it. */
  boolean takes(HandlerTable ofHost, String from, long id, Object message) {
    if (!node.dispatcher().handlers().has(message)) {
      return false;
    }
    boolean isShared = ofHost.has(message);
    if (!isShared || message instanceof ConnectionRefused) {
      node.dispatcher().dispatch(from, id, message);
    }
    return !isShared;
  }

  void endTurn() {
    node.hooks.endOfTurn();
  }

  /** The trace gets a remark, because all its readers take a change of role for the member's. */
  void report(String role, long epoch) {
    node.trace(HostedRole.remark(role, epoch));
    hasReported = true;
    onRole.accept(role);
  }

  /** True once it has reported a role. Its host knows of no other. */
  boolean hasReported() {
    return hasReported;
  }

  OfGuest labelled(Object saved) {
    return new OfGuest(name, saved);
  }

  IllegalStateException cannot(String action) {
    return new IllegalStateException(
        this + " cannot " + action + ": make it the host, or run it as a node of its own");
  }

  private IllegalStateException refusedBy(NodeCore host, String reason) {
    return new IllegalStateException(
        this + " cannot run in " + host.verticle().getClass().getName() + ", because " + reason);
  }

  @Override
  public String toString() {
    return "the guest '" + name + "' (" + node.verticle().getClass().getName() + ")";
  }
}
