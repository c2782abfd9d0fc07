package dev.understudy.zoo;

import dev.understudy.cluster.fault.Fault;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * A module's column in the table of faults: the tests that cause each kind, or the reason why none
 * does.
 */
public final class FaultColumn {
  private final String module;
  private final Map<Class<?>, Set<String>> evidence = new LinkedHashMap<>();
  private final Map<Class<?>, String> reasons = new LinkedHashMap<>();

  public FaultColumn(String module) {
    this.module = module;
  }

  /** Records that a test causes faults of this kind and checks the result. */
  public FaultColumn tested(Class<? extends Fault> kind, String by) {
    evidence.computeIfAbsent(kind, first -> new TreeSet<>()).add(by);
    return this;
  }

  /** Records why these kinds are not tested here. An earlier reason takes precedence. */
  public FaultColumn without(String reason, List<Class<? extends Fault>> kinds) {
    kinds.forEach(kind -> reasons.putIfAbsent(kind, reason));
    return this;
  }

  public String module() {
    return module;
  }

  /** The tests that cause faults of this kind; empty if there are none. */
  public Set<String> evidence(Class<? extends Fault> kind) {
    return new LinkedHashSet<>(evidence.getOrDefault(kind, Set.of()));
  }

  /** The reason why it is not tested; "" if it is, or if there is no reason. */
  public String reason(Class<? extends Fault> kind) {
    return evidence.containsKey(kind) ? "" : reasons.getOrDefault(kind, "");
  }
}
