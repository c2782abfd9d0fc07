package dev.understudy.chaos.keyvalue;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.chaos.ChaosRun;
import dev.understudy.chaos.ChaosRun.Result;
import dev.understudy.chaos.Sometimes;
import dev.understudy.chaos.Violation;
import dev.understudy.chaos.hunt.Script;
import dev.understudy.chaos.keyvalue.KeyValueAct.Ask;
import dev.understudy.cluster.ClientMessage.Done;
import dev.understudy.cluster.ClientMessage.NotLeader;
import dev.understudy.cluster.ClientMessage.Request;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Handlers;
import dev.understudy.cluster.Node;
import dev.understudy.cluster.trace.Recorder.Keep;
import dev.understudy.storage.Command;
import dev.understudy.storage.KeyValueStore;
import java.util.List;
import java.util.SortedMap;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KeyValueSubjectTest {
  /** The mistakes that a primary can make. */
  enum Mistake {
    NONE,
    TWO_LEADERS,
    SILENT,
    DIVERGES,
    FORGETS,
    READS_THE_PAST
  }

  /** The message from the primary to its copy. */
  record Write(Command command) {}

  /** Athens executes commands and forwards them. There are no faults here, so that is enough. */
  private static final class Primary extends Node {
    record State(SortedMap<String, String> data) {}

    private final Mistake mistake;
    private final KeyValueStore store = new KeyValueStore();

    Primary(Mistake mistake) {
      this.mistake = mistake;
    }

    private boolean isPrimary() {
      return self().equals("athens");
    }

    @Override
    protected void onStart() {
      if (isPrimary() || mistake == Mistake.TWO_LEADERS) {
        traceRole("leader", 1);
      }
    }

    @Override
    protected Handlers handlers() {
      return Handlers.of(Write.class)
          .on(Write.class, (from, write) -> apply(write.command()))
          .on(Request.class, this::onRequest);
    }

    private String apply(Command command) {
      return store.apply(command);
    }

    private void onRequest(String client, Request request) {
      Command command = request.command();
      if (!isPrimary()) {
        reply(new NotLeader(request.sequence(), "athens"));
      } else if (mistake == Mistake.READS_THE_PAST && command.isReadOnly()) {
        reply(new Done(request.sequence(), client.equals("auditor") ? apply(command) : "<0>"));
      } else if (mistake == Mistake.FORGETS && !command.isReadOnly()) {
        reply(new Done(request.sequence(), null));
      } else if (mistake != Mistake.SILENT) {
        reply(new Done(request.sequence(), apply(command)));
        if (mistake != Mistake.DIVERGES) {
          peers().forEach(peer -> send(peer, new Write(command)));
        }
      }
    }

    @Override
    public State state() {
      return new State(store.snapshot());
    }
  }

  private record Protocol(Mistake mistake) implements KeyValueProtocol {
    @Override
    public List<Class<?>> messages() {
      return List.of(Write.class);
    }

    @Override
    public Members start(Cluster cluster, List<String> nodes, Sometimes sometimes) {
      cluster.start(() -> new Primary(mistake), nodes.toArray(String[]::new));
      return new Members() {
        @Override
        public Object content(String node) {
          return cluster.state(node, Primary.State.class);
        }
      };
    }
  }

  @ParameterizedTest
  @CsvSource({
    "NONE, ''",
    "TWO_LEADERS, KV1",
    "SILENT, KV2",
    "DIVERGES, KV3",
    "FORGETS, KV4",
    "READS_THE_PAST, KV5"
  })
  @DisplayName(
      "Each promise is checked: a protocol that breaks it is caught, and a correct one passes")
  void judges(Mistake mistake, String broken) {
    KeyValueSubject subject = new KeyValueSubject("primary", new Protocol(mistake));
    Script script = new Script(subject, 1)
        .pass(1, 2)
        .act(new Ask("alice", new Command.Put("x", "<1>")))
        .pass(50, 60)
        .act(new Ask("bob", new Command.Get("x")))
        .pass(50, 60);
    Result run = ChaosRun.of(subject, script.of(2), Keep.NOTHING);
    assertThat(run.violation().map(Violation::invariant).orElse("")).isEqualTo(broken);
  }
}
