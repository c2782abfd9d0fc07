package dev.understudy.distributed.internal;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Writes and reads what a cluster file stores in the name of its protocol: the attached processes, the
 * options of a blueprint, or the class of a learner's node.
 */
public record ProtocolName(String base, List<String> attached) {
  private static final String MARK = " +";
  private static final String BLUEPRINT = "blueprint ";
  private static final String OWN_NODE = "node ";

  /** How a member comes back after its folder is lost. */
  public enum Rebuild {
    /** An operator replaces it. */
    BY_OPERATOR,
    /** It starts empty, because without a leader it has no votes to forget. */
    BY_ITSELF,
    NEVER
  }

  public static ProtocolName parse(String text) {
    List<String> parts = List.of(text.split(Pattern.quote(MARK), -1));
    return new ProtocolName(parts.get(0), parts.subList(1, parts.size()));
  }

  public static ProtocolName ofBlueprint(String options, List<String> attached) {
    return new ProtocolName(BLUEPRINT + options, attached);
  }

  public static ProtocolName ofOwnNode(String simpleName) {
    return new ProtocolName(OWN_NODE + simpleName, List.of());
  }

  /** The options of the command line; empty unless this is a blueprint. */
  public Optional<String> blueprintOptions() {
    return base.startsWith(BLUEPRINT + "--")
        ? Optional.of(base.substring(BLUEPRINT.length()))
        : Optional.empty();
  }

  public boolean isOwnNode() {
    return base.startsWith(OWN_NODE);
  }

  public Rebuild rebuild() {
    if (blueprintOptions().isPresent()) {
      return attached.isEmpty() ? Rebuild.BY_ITSELF : Rebuild.NEVER; // a leader has a storage
    }
    return isOwnNode() ? Rebuild.NEVER : Rebuild.BY_OPERATOR;
  }

  public String text() {
    return base + attached.stream().map(MARK::concat).collect(Collectors.joining());
  }
}
