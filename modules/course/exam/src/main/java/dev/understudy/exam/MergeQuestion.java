package dev.understudy.exam;

import dev.understudy.crdt.OrSet;
import dev.understudy.crdt.TwoPhaseSet;
import dev.understudy.exam.ExamQuestion.Part;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** What do these replicas merge to? {@link OrSet} and {@link TwoPhaseSet} answer. */
final class MergeQuestion {
  private static final List<String> ITEMS = List.of("egg", "jam", "tea");
  private static final String TEXT = """
      Three replicas keep a shopping list as an OR-set, which is empty at first. A box adds (+) or \
      removes (−) an item at its replica. An arrow brings the whole state of its sender, which the \
      receiver merges into its own. Which items are present?""";

  /** A replica and, for the explanation, its tags and tombstones. A tag is the number of a step. */
  private static final class Replica {
    private OrSet set = OrSet.EMPTY;
    private final SortedMap<Integer, String> tags = new TreeMap<>();
    private final SortedSet<Integer> tombstones = new TreeSet<>();

    void merge(Replica other) {
      set = set.merge(other.set);
      tags.putAll(other.tags);
      tombstones.addAll(other.tombstones);
    }

    Part part(String prompt) {
      List<String> additions = tags.entrySet().stream()
          .map(tag -> tag.getValue() + " " + tag.getKey())
          .toList();
      return answer(
          prompt,
          set.elements(),
          "Additions, with their steps as tags: %s. Tombstones: %s."
              .formatted(Draft.words(additions), Draft.words(tombstones)));
    }
  }

  private final List<Replica> replicas = List.of(new Replica(), new Replica(), new Replica());
  private final Set<String> lastWins = new TreeSet<>(); // the result if all steps were on one list
  private TwoPhaseSet twoPhase = TwoPhaseSet.EMPTY;

  private MergeQuestion() {}

  static Draft draw(Dice dice) {
    Gossip gossip = Gossip.draw(dice);
    MergeQuestion question = new MergeQuestion();
    List<String> labels = new ArrayList<>();
    for (Gossip.Step step : gossip.steps()) {
      question.replicas.get(step.to()).merge(question.replicas.get(step.from()));
      labels.add(
          step.isChange() ? question.change(step.to(), dice.pick(ITEMS), labels.size() + 1) : "");
    }
    List<Part> parts = question.parts();
    return parts.isEmpty() ? Draft.REJECTED : new Draft(TEXT, gossip.picture(labels), parts);
  }

  /** Removes the item if the replica has it, and adds it otherwise. Returns the label. */
  private String change(int node, String item, int step) {
    Replica replica = replicas.get(node);
    if (replica.set.elements().contains(item)) {
      replica.set = replica.set.merge(replica.set.remove(item));
      replica.tags.keySet().stream()
          .filter(tag -> replica.tags.get(tag).equals(item))
          .forEach(replica.tombstones::add);
      twoPhase = twoPhase.merge(twoPhase.remove(item));
      lastWins.remove(item);
      return "−" + item;
    }
    replica.set = replica.set.merge(replica.set.add(Gossip.NODES.get(node), item));
    replica.tags.put(step, item);
    twoPhase = twoPhase.merge(twoPhase.add(item));
    lastWins.add(item);
    return "+" + item;
  }

  /** None if a union of the three lists, or the last change of each item, gives the merged list. */
  private List<Part> parts() {
    Replica merged = new Replica();
    Set<String> union = new TreeSet<>();
    List<Part> parts = new ArrayList<>();
    for (Replica replica : replicas) {
      merged.merge(replica);
      union.addAll(replica.set.elements());
      parts.add(replica.part("At " + Gossip.NODES.get(parts.size()) + ", after step 12"));
    }
    parts.add(merged.part("After all three have then merged"));
    parts.add(answer(
        "After all three have merged, had it been a two-phase set",
        twoPhase.elements(),
        "Its tombstones name items, so an item that any replica has removed never returns. Removed: %s."
            .formatted(Draft.words(new TreeSet<>(twoPhase.removed().elements())))));
    Set<String> result = merged.set.elements();
    return result.equals(union) || result.equals(lastWins) ? Collections.emptyList() : parts;
  }

  private static Part answer(String prompt, Set<String> items, String reason) {
    return new Part(prompt, Draft.selections(ITEMS), Draft.words(new TreeSet<>(items)), reason);
  }
}
