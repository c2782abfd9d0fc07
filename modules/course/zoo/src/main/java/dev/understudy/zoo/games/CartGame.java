package dev.understudy.zoo.games;

import dev.understudy.blueprint.Blueprint;
import dev.understudy.cluster.Cluster;
import java.util.List;
import java.util.stream.Stream;

/** One cart in an active-active design. At each member, the player can add a toy or read the cart. */
record CartGame(String name, Label label, Blueprint blueprint) implements Game {
  /** The client of this member adds the next toy, or else reads. */
  record Visit(String member, boolean adds) {}

  @Override
  public List<Integer> sizes() {
    return List.of(3);
  }

  @Override
  public List<Record> buttons() {
    return Stream.of(true, false)
        .<Record>flatMap(adds -> names().stream().limit(3).map(member -> new Visit(member, adds)))
        .toList();
  }

  @Override
  public String words(Record act) {
    Visit visit = (Visit) act;
    return (visit.adds() ? "add a toy at " : "read at ") + visit.member();
  }

  @Override
  public void setUp(Cluster cluster, List<String> nodes, Match match) {
    blueprint.start(cluster, nodes.toArray(String[]::new));
    Shoppers shoppers = new Shoppers(cluster, match.ledger(), blueprint);
    nodes.forEach(member -> match.describe(member, () -> shoppers.describe(member)));
    match.promise(Harm.LOST_WRITE, shoppers::checkToys);
    match.promise(Harm.STALE_READ, shoppers::checkReads);
    match.onAct(act -> {
      Visit visit = (Visit) act;
      if (visit.adds()) {
        shoppers.add(visit.member());
      } else {
        shoppers.read(visit.member());
      }
    });
  }
}
