package example.chain;

import dev.understudy.cluster.Handlers;
import dev.understudy.cluster.Node;
import example.chain.ChainNode.Alive;
import example.chain.ChainNode.Probe;
import example.chain.ChainNode.View;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Removes silent members from the chain, but never the last one. A removed member stays out. */
public class ChainMaster extends Node {
  static final Duration PERIOD = Duration.ofMillis(100);
  static final int MAX_MISSED_PROBES = 3;

  final List<String> members;
  final Map<String, Integer> missed = new TreeMap<>(); // volatile
  View view; // durable

  public ChainMaster(String... members) {
    this.members = Stream.of(members).sorted().toList();
  }

  @Override
  protected Handlers handlers() {
    return Handlers.of().on(Alive.class, (member, _) -> missed.remove(member));
  }

  @Override
  protected void onStart() {
    view = load(View.class).orElse(new View(1, members));
    probe();
  }

  void probe() {
    for (var member : view.chain()) {
      if (missed.merge(member, 1, Integer::sum) > MAX_MISSED_PROBES
          && view.chain().size() > 1) {
        view = new View(
            view.epoch() + 1,
            view.chain().stream().filter(it -> !it.equals(member)).toList());
        save(view);
      }
    }
    members.forEach(member -> send(member, new Probe(view)));
    setTimer("probe", PERIOD, this::probe);
  }
}
