package dev.understudy.chaos.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.cluster.ClientMessage.Done;
import dev.understudy.cluster.ClientMessage.Request;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Handlers;
import dev.understudy.cluster.Node;
import dev.understudy.storage.Command;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class NemesisTest {
  /** Only "a" answers, and that name is a part of almost every sentence. */
  private static final class Server extends Node {
    @Override
    protected Handlers handlers() {
      return Handlers.of().on(Request.class, (client, request) -> {
        if (self().equals("a")) {
          reply(new Done(request.sequence(), null));
        }
      });
    }
  }

  @Test
  @DisplayName("A story says who was serving only if the fault names that node")
  void serving() {
    try (Cluster cluster = Cluster.simulated(1).start(Server::new, "a", "b", "c")) {
      Workload workload = new Workload(cluster, true, line -> {});
      workload.writeOnce("writer", new Command.Put("toy", "bear"));
      List<String> story = new ArrayList<>();
      Nemesis nemesis = new Nemesis(cluster, workload, story::add);

      nemesis.inflict(Harm.CRASH, "b");
      nemesis.inflict(Harm.LOSS, "a");
      nemesis.partition(List.of("c"), List.of("a"));
      nemesis.inflict(Harm.CRASH, "a");

      assertThat(story)
          .containsExactly(
              "b crashes",
              "a third of all messages are lost",
              "no message passes between c and a (a was serving)",
              "a crashes (a was serving)");
    }
  }
}
