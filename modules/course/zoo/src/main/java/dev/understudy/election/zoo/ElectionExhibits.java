package dev.understudy.election.zoo;

import dev.understudy.chaos.hunt.Exhibit;
import dev.understudy.chaos.hunt.ExhibitEntry;
import dev.understudy.cluster.Node;
import dev.understudy.election.BullyNode;
import dev.understudy.zoo.election.chaos.ElectionSubject;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;

/** The broken twins of {@link dev.understudy.election.TermBullyNode}. */
public final class ElectionExhibits {
  private ElectionExhibits() {}

  /** All of them; the first one is the textbook algorithm. */
  public static List<Exhibit> all() {
    return List.of(
        twin("Z25", BullyNode::new)
            .does("has no terms, and lets a node with a higher name take over whenever it returns")
            .needs("a coordinator that is cut off, or a late message", "Garcia-Molina 1982"),
        twin("election-1", NextTerm::new)
            .does("takes the latest term plus one, which another node may take as well")
            .needs("a partition", ""));
  }

  private static ExhibitEntry twin(String number, Function<Duration, ? extends Node> twin) {
    return new ExhibitEntry(number, twin.apply(Duration.ofSeconds(1)), "E3")
        .subjects(name -> new ElectionSubject(name, twin), new ElectionSubject());
  }
}
