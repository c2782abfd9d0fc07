package dev.understudy.blueprint;

import dev.understudy.activeactive.ConflictStrategy;
import dev.understudy.backup.Restore;
import dev.understudy.cluster.Client;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Outcome;
import dev.understudy.raft.RaftClient;
import dev.understudy.raft.StateMachine;
import dev.understudy.replication.Mode;
import dev.understudy.storage.Commit;
import io.vertx.core.Future;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;

/** The same data in each kind of design: one text, to which clients append. */
enum Diary {
  KEYS,
  MACHINE,
  WITHOUT_LEADER;

  /** Like an append, it answers with the text before. It refuses a word with a question mark. */
  static final class Text implements StateMachine<String, String, String> {
    private String text = "";

    @Override
    public String apply(String word) {
      if (word.contains("?")) {
        throw new IllegalStateException("no questions");
      }
      String before = text;
      text += word;
      return before;
    }

    @Override
    public boolean isReadOnly(String word) {
      return word.isEmpty();
    }

    @Override
    public String snapshot() {
      return text;
    }

    @Override
    public void restore(String state) {
      text = state;
    }
  }

  Blueprint design(Mode mode) {
    return switch (this) {
      case KEYS -> Till.keysIn(mode);
      case MACHINE -> Till.keysIn(mode).replicating(Text::new);
      case WITHOUT_LEADER -> Blueprint.activeActive(new ConflictStrategy.Siblings());
    };
  }

  /** The text before the word; empty unless the write was acknowledged. */
  Future<Optional<String>> append(Client client, String word) {
    return this == MACHINE
        ? RaftClient.of(Text.class, client)
            .submit(word)
            .map(Optional::of)
            .otherwise(Optional.empty())
        : (word.isEmpty() ? client.get("text") : client.append("text", word))
            .map(outcome -> outcome instanceof Outcome.Ok<String> ok
                ? Optional.of(Objects.toString(ok.value(), ""))
                : Optional.empty());
  }

  String write(Cluster cluster, String word) {
    return cluster.await(append(cluster.client("alice"), word)).orElseThrow();
  }

  String read(Cluster cluster) {
    return write(cluster, "");
  }

  /** The text of a new cluster that begins at this point. */
  String at(Restore point) {
    try (Cluster cluster = design(Mode.SYNC).restoring(point).start(Cluster.simulated(1), "x")) {
      return read(cluster);
    }
  }

  static Predicate<Commit> writeOf(String word) {
    return write -> write.command().toString().contains(word);
  }
}
