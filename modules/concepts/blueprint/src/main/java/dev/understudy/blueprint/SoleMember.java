package dev.understudy.blueprint;

import dev.understudy.cluster.Handlers;
import dev.understudy.cluster.Node;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The election of {@link Blueprint#oneServer}: a member without peers has won. */
final class SoleMember extends Node {
  static final Supplier<Node> ELECTION = SoleMember::new;

  static void checkAlone(List<String> members) {
    if (members.size() > 1) {
      throw new IllegalArgumentException("Blueprint.oneServer() is for one member, but got "
          + members + ": give one name, or use Blueprint.of(mode, election)");
    }
  }

  @Override
  protected Handlers handlers() {
    return Handlers.of();
  }

  @Override
  protected void onStart() {
    checkAlone(Stream.concat(Stream.of(self()), peers().stream()).toList());
    traceRole("leader", 1);
  }
}
