package example.chain;

import dev.understudy.cluster.ClientMessage.Done;
import dev.understudy.cluster.ClientMessage.NotLeader;
import dev.understudy.cluster.ClientMessage.Request;
import dev.understudy.cluster.Handlers;
import dev.understudy.cluster.Log;
import dev.understudy.cluster.Node;
import dev.understudy.storage.ExactlyOnceStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Chain replication (van Renesse and Schneider, 2004). A request enters at the head, passes every
 * member in order, and is answered by the tail. A {@link ChainMaster} removes silent members.
 *
 * <p>Reads pass the chain too. The paper lets the tail answer them alone, which is right only if a
 * removed member has really stopped.
 */
public class ChainNode extends Node {
  /** The members in their order. Each removal raises the epoch. */
  public record View(long epoch, List<String> chain) {}

  /** The master's question, which also spreads its view. */
  public record Probe(View view) {}

  public record Alive() {}

  public record Forward(long epoch, long after, List<Request> entries) {}

  public record Have(long epoch, long last) {}

  static final Duration RETRY = Duration.ofMillis(100);

  final ExactlyOnceStore store = new ExactlyOnceStore(); // volatile: the log rebuilds it
  Log<Request> log; // durable
  View view; // durable
  long sent; // volatile: the last index sent to the successor
  long confirmed; // volatile: the last index that the successor has

  @Override
  protected Handlers handlers() {
    return Handlers.of()
        .on(Request.class, this::onRequest)
        .on(Forward.class, this::onForward)
        .on(Have.class, this::onHave)
        .on(Probe.class, this::onProbe);
  }

  @Override
  protected void onStart() {
    var members = new ArrayList<>(peers());
    members.add(self());
    members.sort(null);
    log = openLog(Request.class);
    log.entries().forEach(it -> store.apply(it.client(), it.sequence(), it.command()));
    adopt(load(View.class).orElse(new View(1, members)));
    retry();
  }

  protected void onRequest(String from, Request request) {
    if (place() == 0) {
      accept(request);
    } else {
      reply(new NotLeader(request.sequence(), view.chain().getFirst()));
    }
  }

  void accept(Request request) {
    log.append(request);
    var answer = store.apply(request.client(), request.sequence(), request.command());
    if (isTail() && answer.hasResult()) {
      send(request.client(), new Done(request.sequence(), answer.result()));
    }
  }

  void onForward(String from, Forward forward) {
    if (forward.epoch() != view.epoch()) {
      return;
    }
    long index = forward.after();
    for (var entry : forward.entries()) {
      if (index++ == log.lastIndex()) {
        accept(entry);
      }
    }
    reply(new Have(view.epoch(), log.lastIndex()));
  }

  void onHave(String from, Have have) {
    if (have.epoch() != view.epoch()) {
      return;
    }
    confirmed = Math.max(confirmed, have.last());
    sent = Math.max(sent, confirmed);
  }

  void onProbe(String master, Probe probe) {
    if (probe.view().epoch() > view.epoch()) {
      save(probe.view());
      adopt(probe.view());
    }
    reply(new Alive());
  }

  void adopt(View next) {
    view = next;
    sent = 0;
    confirmed = 0;
    traceRole(role(), view.epoch());
  }

  String role() {
    return switch (place()) {
      case -1 -> "removed";
      case 0 -> "head";
      default -> isTail() ? "tail" : "middle";
    };
  }

  void retry() {
    sent = confirmed;
    setTimer("retry", RETRY, this::retry);
  }

  @Override
  protected void endOfTurn() {
    if (place() < 0 || isTail() || sent >= log.lastIndex()) {
      return;
    }
    var entries = log.slice(sent + 1, log.lastIndex());
    send(view.chain().get(place() + 1), new Forward(view.epoch(), sent, entries));
    sent = log.lastIndex();
  }

  int place() {
    return view.chain().indexOf(self());
  }

  boolean isTail() {
    return view.chain().getLast().equals(self());
  }
}
