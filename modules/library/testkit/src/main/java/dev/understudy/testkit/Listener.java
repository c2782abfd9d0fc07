package dev.understudy.testkit;

import static dev.understudy.cluster.InvariantBroken.unless;

import dev.understudy.raft.RaftServer;
import dev.understudy.raft.StateMachine;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/** Checks a watch: its listener hears some of the results that one machine gives after each write. */
record Listener<C, R>(String member, RaftServer server, C query, List<R> heard) {
  private static final String IN_ORDER = "SM11 a listener sees only committed states, in order";
  private static final String LAST = "SM12 a listener hears the last result in the end";

  static <C, R> Listener<C, R> on(String member, RaftServer server, C query) {
    Listener<C, R> listener = new Listener<>(member, server, query, new ArrayList<>());
    server.<R>watch(query, listener.heard::add);
    return listener;
  }

  /** Replays the writes of the run on a new machine. A member that is current has applied all. */
  void check(StateMachine<C, R, ?> machine, List<C> writes, boolean isCurrent) {
    Codecs<C, R, ?> codecs = Codecs.of(machine.getClass());
    int matched = 0;
    for (int applied = 0; applied <= writes.size(); applied++) {
      if (applied > 0) {
        Reference.apply(machine, Codecs.copy(codecs.commands(), writes.get(applied - 1)));
      }
      Future<R> now = Reference.apply(machine, query);
      while (matched < heard.size() && hasHeard(codecs, matched, now)) {
        matched++;
      }
    }
    Supplier<String> words = () -> "a watch of " + query + " on " + member + " heard " + heard;
    unless(matched == heard.size(), IN_ORDER, words);
    Future<R> last = Reference.apply(machine, query);
    unless(
        !isCurrent || last.failed() || (matched > 0 && hasHeard(codecs, matched - 1, last)),
        LAST,
        () -> words.get() + ", and the last result is " + last.result());
  }

  private boolean hasHeard(Codecs<C, R, ?> codecs, int call, Future<R> result) {
    return Reference.isSame(codecs.results(), Future.succeededFuture(heard.get(call)), result);
  }
}
