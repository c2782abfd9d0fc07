package dev.understudy.explorer;

import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Envelope;
import dev.understudy.cluster.OffloadTime;
import dev.understudy.cluster.Situation;
import dev.understudy.cluster.Steps;
import dev.understudy.cluster.trace.Trace;
import dev.understudy.cluster.trace.TraceEvent.ClientCalled;
import dev.understudy.cluster.trace.TraceEvent.ClientReturned;
import java.time.Duration;
import java.util.List;

/**
 * A real cluster of a subject, after its opening. It is moved by choices, or a single node of it by
 * inputs.
 */
final class Stage implements Moment, AutoCloseable {
  private static final long SEED = 1;

  // A drawn time would be state that no situation shows.
  private final Cluster cluster = Cluster.simulated(SEED).offloadTime(OffloadTime.FIXED);
  private final List<Act> script;
  private final Steps steps;

  Stage(Subject subject) {
    script = List.copyOf(subject.opening().apply(cluster));
    steps = Steps.of(cluster);
    for (Act act : script) {
      if (!names().contains(act.who())) {
        throw new IllegalArgumentException("the act '" + act.words() + "' is done at '" + act.who()
            + "', which does not exist: name one of " + names());
      }
    }
  }

  List<Act> script() {
    return script;
  }

  List<String> members() {
    return cluster.members();
  }

  long nowNanos() {
    return cluster.now().toNanos();
  }

  /** Lets time pass between two steps, without firing timers. */
  void pause(Duration pause) {
    steps.passTo(cluster.now().plus(pause));
  }

  /** Applies a choice to the whole cluster. */
  void take(Choice choice) {
    switch (choice) {
      case Choice.Deliver deliver ->
        steps.deliver(underWay(deliver.from(), deliver.to(), deliver.message()));
      case Choice.Drop drop -> steps.lose(underWay(drop.from(), drop.to(), drop.message()));
      case Choice.Flush flush -> steps.finishFlush(flush.node());
      case Choice.Crash crash -> steps.crash(crash.node(), crash.unsynced());
      case Choice.Restart restart -> steps.restart(restart.node());
      case Choice.Timer timer ->
        steps.fire(timer.node(), Duration.ofNanos(Math.max(timer.atNanos(), due(timer.node()))));
      case Choice.FromOutside outside -> act(outside.number());
    }
  }

  private long due(String node) {
    return situation(node).timers().values().stream()
        .mapToLong(nanos -> nanos)
        .min()
        .orElse(0);
  }

  private Envelope underWay(String from, String to, Object message) {
    return steps.underWay().stream()
        .filter(envelope -> envelope.from().equals(from) && envelope.to().equals(to))
        .filter(envelope -> envelope.message().equals(message))
        .findFirst()
        .orElseThrow(() -> new IllegalStateException(
            "%s is not under way from %s to %s: the search has led where the cluster does not go"
                .formatted(message, from, to)));
  }

  private void act(int number) {
    Act act = script.get(number);
    steps.act(act.who(), act.action());
  }

  /** Applies an event to one node, and returns the messages that it sends. */
  List<Envelope> take(String node, Input input) {
    int before = steps.underWay().size();
    steps.passTo(Duration.ofNanos(input.atNanos()));
    switch (input.what()) {
      case Input.Received received -> steps.receive(received.envelope());
      case Input.Flushed _ -> steps.finishFlush(node);
      case Input.Crashed crashed -> steps.crash(node, crashed.unsynced());
      case Input.Restarted _ -> steps.restart(node);
      case Input.TimerDue _ -> steps.fire(node, Duration.ofNanos(input.atNanos()));
      case Input.Acted acted -> act(acted.number());
    }
    List<Envelope> all = steps.underWay();
    return all.subList(before, all.size());
  }

  Trace trace() {
    return cluster.trace();
  }

  @Override
  public List<String> names() {
    return steps.names();
  }

  @Override
  public Situation situation(String name) {
    return steps.situation(name);
  }

  @Override
  public List<ClientCalled> calls(String client) {
    return events(ClientCalled.class, client);
  }

  @Override
  public List<ClientReturned> returns(String client) {
    return events(ClientReturned.class, client);
  }

  private <E extends dev.understudy.cluster.trace.TraceEvent> List<E> events(
      Class<E> type, String lane) {
    return cluster.trace().events().stream()
        .filter(event -> type.isInstance(event) && event.where().equals(lane))
        .map(type::cast)
        .toList();
  }

  @Override
  public void close() {
    cluster.close();
  }
}
