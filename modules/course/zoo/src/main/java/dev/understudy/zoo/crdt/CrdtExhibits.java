package dev.understudy.zoo.crdt;

import dev.understudy.chaos.hunt.Exhibit;
import dev.understudy.chaos.hunt.ExhibitEntry;
import dev.understudy.crdt.CrdtNode;
import dev.understudy.crdt.OrSet;
import dev.understudy.crdt.TombstoneNode;
import dev.understudy.zoo.crdt.chaos.SetSubject;
import java.util.List;
import java.util.function.Supplier;

/** The broken twins of {@link CrdtNode} and {@link TombstoneNode}. */
public final class CrdtExhibits {
  private CrdtExhibits() {}

  /** All of them. */
  public static List<Exhibit> all() {
    return List.of(
        set("Z21", RemovesUnseen::new, "D3")
            .does("takes an element that a peer has never seen for one that it has removed")
            .needs("two changes at once", ""),
        tombstones("Z21.1", DropsAfterTime::new)
            .does(
                "drops a tombstone after a fixed time, also when a replica has not seen the removal")
            .needs("a replica that is away for longer", "Cassandra's gc_grace_seconds"),
        tombstones("crdt-1", TakesLateMessages::new)
            .does("merges messages from before a removal whose tombstone it has dropped")
            .needs("a late message", ""),
        set("crdt-2", KeepsItsName::new, "D3")
            .does("numbers its changes from 1 again, under the same name, when its disk was lost")
            .needs("a lost disk", ""),
        set("crdt-3", OnlyDeltas::new, "D1")
            .does("sends each change once, and never the whole value")
            .needs("a lost message", ""));
  }

  private static ExhibitEntry set(
      String number, Supplier<? extends CrdtNode<OrSet>> twin, String invariant) {
    return new ExhibitEntry(number, twin.get(), invariant)
        .subjects(
            name -> SetSubject.orSet(name, twin),
            SetSubject.orSet("crdt-set", () -> new CrdtNode<>(OrSet.EMPTY)));
  }

  private static ExhibitEntry tombstones(String number, Supplier<? extends TombstoneNode> twin) {
    return new ExhibitEntry(number, twin.get(), "D5")
        .subjects(
            name -> SetSubject.tombstones(name, twin),
            SetSubject.tombstones("crdt-tombstones", TombstoneNode::new));
  }
}
