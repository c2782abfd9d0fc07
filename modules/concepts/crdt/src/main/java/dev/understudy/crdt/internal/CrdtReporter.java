package dev.understudy.crdt.internal;

import dev.understudy.cluster.live.InspectedNode;
import dev.understudy.cluster.live.NodeSummary;
import dev.understudy.cluster.live.Reporter;
import dev.understudy.crdt.GCounter;
import dev.understudy.crdt.GSet;
import dev.understudy.crdt.LwwRegister;
import dev.understudy.crdt.MergingNode;
import dev.understudy.crdt.MvRegister;
import dev.understudy.crdt.OrMap;
import dev.understudy.crdt.OrSet;
import dev.understudy.crdt.PnCounter;
import dev.understudy.crdt.TwoPhaseSet;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Shows a live picture the value of a {@link MergingNode}, without what only merging needs. */
public final class CrdtReporter implements Reporter {
  private static final int MAX_ELEMENTS = 200;

  private record Shown(Record value) implements NodeSummary.Value {
    @Override
    public boolean isPresent() {
      return !LwwRegister.EMPTY.equals(value);
    }

    @Override
    public boolean isMerged() {
      return !(value instanceof LwwRegister);
    }

    @Override
    public String toString() {
      return text(value);
    }
  }

  @Override
  public Optional<NodeSummary> describe(InspectedNode inspected, List<String> keys) {
    return inspected.node() instanceof MergingNode<?> node
        ? Optional.of(inspected
            .below(MergingNode.class)
            .summary()
            .withValues(Collections.singletonMap("", new Shown(node.state()))))
        : Optional.empty();
  }

  private static String text(Object value) {
    return switch (value) {
      case GCounter counter -> text(counter.value());
      case PnCounter counter -> text(counter.value());
      case LwwRegister register ->
        register.equals(LwwRegister.EMPTY) ? NodeSummary.NO_VALUE : register.value();
      case MvRegister register -> text(register.values());
      case GSet set -> text(set.elements());
      case TwoPhaseSet set -> text(set.elements());
      case OrSet set -> text(set.elements());
      case OrMap<?> map ->
        inBraces(map.keys(), key -> key + ": " + text(map.get(key).orElseThrow()));
      case Set<?> set -> inBraces(set, String::valueOf);
      case Record own -> components(own);
      case null, default -> String.valueOf(value);
    };
  }

  private static <T> String inBraces(Set<T> elements, Function<T, String> text) {
    String end = elements.size() > MAX_ELEMENTS ? ", … " + elements.size() + " in all}" : "}";
    return elements.stream()
        .limit(MAX_ELEMENTS)
        .map(text)
        .collect(Collectors.joining(", ", "{", end));
  }

  /** A user's record may consist of CRDTs, and its name would fill the box. */
  private static String components(Record own) {
    List<String> parts = new ArrayList<>();
    for (RecordComponent component : own.getClass().getRecordComponents()) {
      Method accessor = component.getAccessor();
      accessor.trySetAccessible();
      try {
        parts.add(component.getName() + ": " + text(accessor.invoke(own)));
      } catch (ReflectiveOperationException hidden) {
        return own.toString();
      }
    }
    return String.join(", ", parts);
  }
}
